// Package isolation renders the NetworkPolicies that implement spec.network. It also finds the other Applications that
// use this Application's database, cache or queue, because the policies must admit their pods.
package isolation

// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
