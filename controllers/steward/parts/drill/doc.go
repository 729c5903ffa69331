// Package drill runs restore drills, which verify that the backups of a database can be restored. A drill restores the
// backups into a temporary CloudNativePG Cluster, called the "copy", checks it, and deletes it again. Start reading at
// [Advance].
//
// A drill has three stages:
//
//  1. A Job queries the live database for the name of the last WAL file that it has archived.
//  2. CloudNativePG restores the backups into the copy. If a WAL file is missing, the restore stops there without an
//     error.
//  3. A second Job checks that the copy has replayed the WAL up to the file from stage 1, and then runs the query from
//     the Application's spec.
//
// The state of a drill is stored in status.drill. Objects are created only for a drill that the persisted status lists
// as running, and a result is persisted before the objects that produced it are deleted. The operator can therefore be
// restarted at any point.
package drill

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
