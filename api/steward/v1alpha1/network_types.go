package v1alpha1

// Network defines which clients may connect to the pods, database and queue of an Application. Some clients are always
// allowed: the Application's own processes, other Applications that use the Secret of one of its data services, and the
// cluster's Gateway, Prometheus and data service operators. Outgoing connections are not restricted.
type Network struct {
	// allowFrom lists other Applications that may connect to the ports of the workload and the workers, to the database
	// and to the queue. The Application's own processes do not need to be listed. Changing the list does not restart
	// any pods.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	AllowFrom []NetworkPeer `json:"allowFrom,omitempty"`
}

// NetworkPeer identifies an Application whose processes are all allowed to connect.
type NetworkPeer struct {
	// application is the name of the Application that may connect, such as checkout. It does not have to exist yet.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	Application string `json:"application"`
	// namespace is the namespace of the Application that may connect, such as payments. Defaults to the namespace of
	// this Application.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
}
