// Package isolation renders the NetworkPolicies of spec.network, and finds the other Applications that they must admit.
package isolation

// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
