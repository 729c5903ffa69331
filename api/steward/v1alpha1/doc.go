// Package v1alpha1 defines Application, the custom resource of the steward module. An Application describes a service
// together with its database, cache, queue and volume. The package also defines the conditions, labels, annotations and
// object names that the operator and the kubectl plugin share.
//
// The comments on the API types become the descriptions in the CRD, and the plugin builds its validation advice from
// them. It quotes the first sentence for a missing field, and takes an example value from "such as X", "[a, b]" or "{k:
// v}". The JSON of the workload, migration, workers, jobs and volume is hashed into revision IDs, so their JSON tags
// and field order must not change.
//
// +kubebuilder:object:generate=true
// +kubebuilder:ac:generate=true
// +kubebuilder:ac:output:package="../../../applyconfig/steward"
// +groupName=platform.steward.sh
package v1alpha1
