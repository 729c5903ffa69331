// Package drill proves that the backups of a database can be restored.
//
// A drill has three stages:
//
//  1. A Job asks the database for the WAL file that it has archived last.
//  2. CloudNativePG restores the archive into a copy. At a gap, that ends without an error.
//  3. A Job asks the copy where its recovery has ended, and sends the query of the spec.
//
// Its state is status.drill. An object is created only for a drill that the stored status has, and a result is stored before
// the objects that show it are deleted. So the operator may stop at any point.
package drill

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
