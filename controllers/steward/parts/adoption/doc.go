// Package adoption lets an Application take over an existing Deployment, Service and ServiceAccount of the same name
// without downtime. Users request this with the adopt annotation. obstacles.go explains how it works and checks whether
// it is safe.
package adoption

// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;list;patch
// +kubebuilder:rbac:groups="",resources=serviceaccounts,verbs=get;patch
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=list
