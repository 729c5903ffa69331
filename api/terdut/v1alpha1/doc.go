// Package v1alpha1 defines the custom resources of the terdut module. A TerdutServer is an installation of the on-call
// server terdut-server. The other kinds describe objects on such a server: teams, escalation rules, dead man's switches
// and alert sources. The package contains only types and shared names, and no controller logic.
//
// The comments on the API types become the descriptions in the CRDs, and the kubectl plugin builds its validation
// advice from them. It quotes the first sentence for a missing field, and takes an example value from "such as X", "[a,
// b]" or "{k: v}".
//
// +kubebuilder:object:generate=true
// +kubebuilder:ac:generate=true
// +kubebuilder:ac:output:package="../../../applyconfig/terdut"
// +groupName=terdut.ryuvia.com
package v1alpha1
