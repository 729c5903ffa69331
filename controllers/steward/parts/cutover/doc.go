// Package cutover moves the processes from one database to another, so that they never write to both at once. When the
// new database serves and no pod of a person has the old one, it stops all processes, and lets them start again after
// their last pod has ended. Until then, it starts no stopped process on the old database.
//
// A cutover lasts as long as the workload has the template with the old database. [spec.AnnotationOldDatabase] records that
// its stop has begun.
package cutover

// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=cronjobs,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=patch
