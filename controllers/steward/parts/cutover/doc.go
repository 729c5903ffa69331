// Package cutover moves an Application's processes from one database to another, such as a restored copy, so that they
// never write to both at once. A database is identified by the Secret with its credentials. A change between two
// user-provided Secrets is not a cutover; see [spec.IsCutover].
//
// A cutover has three steps:
//   - Wait until the new database is ready, and until no foreign pod uses the old database. A foreign pod is a pod of
//     the Application that stopping the processes would not terminate, such as a console or a manually created Job.
//   - Stop all Deployments and CronJobs, and delete the Jobs that the CronJobs have scheduled.
//     [spec.AnnotationOldDatabase] on the workload's Deployment records that this step has begun.
//   - After the last pod of these processes has terminated, apply the new pod templates, which starts the processes on
//     the new database.
//
// Foreign pods delay a cutover only while the service is still up. If the stop has begun, or all Deployments are
// already scaled to zero, they only cause a warning. The annotation remains after the cutover until these pods are
// gone. The readiness of the new database is checked only if the name of its Secret identifies it as a
// CloudNativePG Cluster. The check is skipped while the Application that moves is suspended.
//
// [Read] determines the current step, [Hold] keeps the processes from being applied too early, and [Advance] stops
// them. A cutover lasts as long as the workload's pod template refers to the old database. During that time, only a
// rollback may start a stopped process on the old database.
package cutover

// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=cronjobs,verbs=patch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=patch
