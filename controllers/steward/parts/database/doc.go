// Package database manages the PostgreSQL database of an Application, which runs as a CloudNativePG Cluster. It covers
// standbys, WAL archiving, restores, imports and major upgrades. Package backup schedules the backups.
//
// Start with [Render], which builds the Cluster from the state that [Read] has collected, and [Status], which computes
// the DatabaseReady condition. The package uses these terms:
//
//   - A "store" is an ObjectStore of the barman-cloud plugin, which describes a bucket.
//   - An "archive" is the folder in a store that contains the base backups and WAL files of one database.
//   - The "archiver" is the backup plugin's entry in the Cluster's spec.plugins. It names the store and the archive.
//   - The "previous" spec is the Cluster spec that the operator last rendered, which it saves in an annotation. The
//     live spec can differ, because manual changes that administrators make to the Cluster are preserved.
//   - A "managed" database is one that the Application's spec requests. A "retained" database has been removed from the
//     spec, but its Cluster is kept so that no data is lost.
//
// Two databases must never write to the same archive, because their WAL files have the same names.
package database

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters;databases,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=persistentvolumeclaims,verbs=list;patch
// +kubebuilder:rbac:groups="",resources=nodes,verbs=list
// +kubebuilder:rbac:groups="",resources=secrets,verbs=delete
