// Package v1alpha1 defines the custom resources of the tend module. An App is a sandbox: a restricted namespace whose
// service can be promoted to production through a reviewed pull request. An AppClass contains the platform team's rules
// for Apps.
//
// The comments on the API types become the descriptions in the CRDs, and the kubectl plugin builds its validation
// advice from them. It quotes the first sentence for a missing field, and takes an example value from "such as X", "[a,
// b]" or "{k: v}".
//
// +kubebuilder:object:generate=true
// +kubebuilder:ac:generate=true
// +kubebuilder:ac:output:package="../../../applyconfig/tend"
// +groupName=tendtech.io
package v1alpha1
