// Package live answers what exists. A [Reader] reads from the caches or the API server, and a [Snapshot] has the objects
// that several parts need. A fact that only one part reads belongs to that part.
package live

// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch
// +kubebuilder:rbac:groups=barmancloud.cnpg.io,resources=objectstores,verbs=list;watch
