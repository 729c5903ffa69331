// Package history stores each revision of an Application's processes in a ControllerRevision, so that a rollback can
// return to it. The code calls such a ControllerRevision a record. Its data contains the Deployments and CronJobs and
// never changes. Its annotations contain the facts that are learned later, such as the result of the migration, and
// whether the revision has served, which means that all its pods have been ready.
//
// [Pending] computes the records to write, and [Write] writes them before any other child changes. Otherwise a crash
// could lose information that only the old child holds, such as the failure of a migration Job.
package history

// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=get;list;watch;create;patch;delete
