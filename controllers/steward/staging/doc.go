// Package staging moves the databases that use an image catalog to the catalog's image, one at a time.
//
// CloudNativePG restarts every Cluster that refers to a catalog as soon as the catalog changes, and it does not recover
// from a faulty image. The operator therefore replaces the reference with the name of the running image, and changes
// that name itself. Start with [Reconciler.Reconcile]. The package uses these terms:
//
//   - A "pin" is the image in a Cluster's spec.imageName. A pinned Cluster "follows" the catalog that its
//     [AnnotationCatalog] names.
//   - A "test" is a Job that runs a new image with the database's locale and extensions, while the database serves.
//   - A "turn" is the update of one database. It lasts from the change of the pin until all instances run the new image.
//
// All progress is stored in annotations on the Clusters. They are written with patches, because operator version 0.11
// would remove applied annotations after a downgrade.
package staging

// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusterimagecatalogs,verbs=get
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=pods/eviction,verbs=create
