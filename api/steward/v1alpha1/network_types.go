package v1alpha1

// Network says who may connect to the pods of an Application, its database and its queue. Its own
// processes, Applications that use the Secret of a service, and the cluster's Gateway, Prometheus
// and data operators always may. Outgoing connections are not restricted.
type Network struct {
	// allowFrom are further Applications that may connect: to the ports of workload and workers,
	// to the database and to the queue.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	AllowFrom []NetworkPeer `json:"allowFrom,omitempty"`
}

// NetworkPeer is an Application with all its processes.
type NetworkPeer struct {
	// application is its name, such as checkout. It need not exist.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	Application string `json:"application"`
	// namespace that it is in, such as payments. Default: that of this Application.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
}
