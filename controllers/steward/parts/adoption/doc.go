// Package adoption brings a running Deployment and its Service under an Application, without an outage.
package adoption

// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;patch
