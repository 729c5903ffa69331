// Package cutover moves the processes from one database to another, so that they never write to both at once. When the
// new database serves, it stops all processes, and lets them start again after their last pod has ended.
//
// It stores nothing: a cutover lasts as long as the workload has the template with the old database.
package cutover

// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=cronjobs,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=delete
