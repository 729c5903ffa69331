// Package live reads the cluster state that the reconcile of an Application depends on. A [Reader] reads objects from
// the informer caches or from the API server. A [Snapshot] contains the state that is shared by several parts, which
// are the packages that each handle one aspect of an Application, such as its database or its route. State that only
// one part needs is read and stored by that part.
//
// Start with [Reader.Snapshot] and the comment on [Snapshot]. A child is an object that the operator creates for an
// Application. A process is the workload, a worker, a scheduled job or the migration.
//
// Two invariants must be preserved. Reading an Application that is in a steady state sends no requests to the API
// server. A Snapshot contains the keys of Secrets and hashes of their values, but never the values themselves.
package live

// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch
// +kubebuilder:rbac:groups=barmancloud.cnpg.io,resources=objectstores,verbs=list;watch
