package v1alpha1

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// The Sidecar type appears four times in the CRD schema, and twice it is a list nested in another list. To keep the
// schema small, sidecars use reduced versions of the Kubernetes types. Checks that would exceed the cost limit for CEL
// rules are done by the operator instead.

// Sidecar is an additional container that starts before the main container of its process. It keeps running until the
// main container has stopped, unless runOnce is set. It shares the pod's network, the Application's volume, the mounted
// claims and the scratch directories.
//
// +kubebuilder:validation:XValidation:rule="!has(self.runOnce) || !self.runOnce || !has(self.healthCheck) && (!has(self.ports) || size(self.ports) == 0)",message="a container with runOnce exits before the main container starts, so it cannot have ports or a healthCheck. Remove them, or remove runOnce"
type Sidecar struct {
	// name is the name of the sidecar container, such as proxy.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// image is the container image of the sidecar, such as nginx:1.29.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^\S+$`
	Image string `json:"image"`
	// runOnce makes this an init container, which must exit with 0 before the next container in the list starts. It
	// runs in every pod of its process. Defaults to false.
	// +optional
	RunOnce bool `json:"runOnce,omitempty"`
	// command replaces the entrypoint of the image.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Command []string `json:"command,omitempty"`
	// args are the arguments of the command.
	// +optional
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Args []string `json:"args,omitempty"`
	// env lists the sidecar's environment variables. A sidecar does not inherit any variables from its process. It
	// receives a credential only if env, command or args refer to it, as in $(PGHOST).
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Env []Variable `json:"env,omitempty"`
	// resources sets the requests and limits of the sidecar. The CPU request defaults to 25m. The memory request
	// defaults to the memory limit, or to 32Mi if there is no limit.
	// +optional
	Resources *Resources `json:"resources,omitempty"`
	// ports lists the ports that the sidecar listens on. The Service lists them after the ports of the main container.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=4
	Ports []Port `json:"ports,omitempty"`
	// healthCheck must pass before the next container in the pod starts. Without a health check, the next container
	// does not wait, and the sidecar is ready when its first port accepts connections.
	// +optional
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`
	// files maps paths to the content of files that are mounted into the sidecar. Anyone who can read ConfigMaps can
	// read these files.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Files map[string]string `json:"files,omitempty"`
	// secretFiles maps paths to the names of Secrets. Each Secret is mounted into the sidecar as a directory.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	SecretFiles map[string]string `json:"secretFiles,omitempty"`
	// runAsUser is the user ID that the sidecar runs as. Defaults to the runAsUser of its process, or else to the user
	// specified in the image.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	RunAsUser int64 `json:"runAsUser,omitempty"`
	// readOnlyRootFilesystem makes the root filesystem of the sidecar read-only. Defaults to the setting of its
	// process.
	// +optional
	ReadOnlyRootFilesystem *bool `json:"readOnlyRootFilesystem,omitempty"`
	// runAsGroup is the primary group ID that the sidecar runs as. Defaults to the runAsGroup of its process.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2147483647
	RunAsGroup int64 `json:"runAsGroup,omitempty"`
	// envFrom lists Secrets and ConfigMaps whose entries become environment variables of the sidecar. The pods restart
	// when these entries change.
	// +optional
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	EnvFrom []EnvSource `json:"envFrom,omitempty"`
}

// Variable is an environment variable of a sidecar.
//
// +kubebuilder:validation:XValidation:rule="!has(self.value) || !has(self.valueFrom)",message="a variable cannot have both value and valueFrom. Remove one of them"
type Variable struct {
	// name is the name of the variable, such as LOG_LEVEL.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._A-Za-z][-._A-Za-z0-9]*$`
	Name string `json:"name"`
	// value is the literal value of the variable. $(NAME) expands to an earlier variable or to a credential.
	// +optional
	// +kubebuilder:validation:MaxLength=32768
	Value string `json:"value,omitempty"`
	// valueFrom reads the value from a Secret, a ConfigMap or a field of the pod.
	// +optional
	ValueFrom *VariableSource `json:"valueFrom,omitempty"`
}

// VariableSource specifies where the value of a variable comes from. Exactly one field must be set.
//
// +kubebuilder:validation:MinProperties=1
// +kubebuilder:validation:MaxProperties=1
type VariableSource struct {
	// secretKeyRef selects a key of a Secret.
	// +optional
	SecretKeyRef *KeyRef `json:"secretKeyRef,omitempty"`
	// configMapKeyRef selects a key of a ConfigMap.
	// +optional
	ConfigMapKeyRef *KeyRef `json:"configMapKeyRef,omitempty"`
	// fieldRef selects a field of the pod.
	// +optional
	FieldRef *FieldRef `json:"fieldRef,omitempty"`
}

// KeyRef selects a key of a Secret or ConfigMap.
type KeyRef struct {
	// name is the name of the Secret or ConfigMap.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// key is the key to read from the Secret or ConfigMap.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key"`
	// optional allows the pods to start even if the object or the key does not exist.
	// +optional
	Optional bool `json:"optional,omitempty"`
}

// EnvSource is a Secret or ConfigMap whose entries become environment variables of a sidecar.
//
// +kubebuilder:validation:XValidation:rule="has(self.secretRef) != has(self.configMapRef)",message="an entry of envFrom must set exactly one of secretRef and configMapRef"
type EnvSource struct {
	// secretRef selects a Secret.
	// +optional
	SecretRef *SourceRef `json:"secretRef,omitempty"`
	// configMapRef selects a ConfigMap.
	// +optional
	ConfigMapRef *SourceRef `json:"configMapRef,omitempty"`
	// prefix is put before the name of each variable, such as PROXY_.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._A-Za-z][-._A-Za-z0-9]*$`
	Prefix string `json:"prefix,omitempty"`
}

// SourceRef selects a Secret or ConfigMap.
type SourceRef struct {
	// name is the name of the Secret or ConfigMap, such as proxy-settings.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
	// optional allows the pods to start even if the object does not exist.
	// +optional
	Optional bool `json:"optional,omitempty"`
}

// FieldRef selects a field of a pod.
type FieldRef struct {
	// fieldPath is the path of the pod field to read, such as status.podIP.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	FieldPath string `json:"fieldPath"`
}

// Resources contains the resource requests and limits of a container.
type Resources struct {
	// requests are the amounts of resources that are reserved for the container.
	// +optional
	// +kubebuilder:validation:MaxProperties=8
	Requests corev1.ResourceList `json:"requests,omitempty"`
	// limits are the maximum amounts of resources that the container may use.
	// +optional
	// +kubebuilder:validation:MaxProperties=8
	Limits corev1.ResourceList `json:"limits,omitempty"`
}

// Scratch is a temporary directory that starts empty in each new pod.
type Scratch struct {
	// name identifies the scratch directory, such as tmp.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// path is where the directory is mounted in all containers of the pod, such as /tmp.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/[^:]+$`
	Path string `json:"path"`
	// memory stores the directory in memory, where its files count toward the memory limit of the container that writes
	// them. By default, the directory is stored on the node's disk.
	// +optional
	Memory bool `json:"memory,omitempty"`
	// size limits the size of the directory, such as 512Mi. If a directory on disk exceeds the limit, the pod is
	// evicted. By default, there is no limit.
	// +optional
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,5}[MG]i?$`
	Size string `json:"size,omitempty"`
}

// AllPorts returns the ports of the workload, followed by the ports of its sidecars. It skips a sidecar port if an
// earlier port already uses the same name or number.
func (w *Workload) AllPorts() []Port {
	ports := slices.Clip(w.Ports)
	for i := range w.Sidecars {
		for _, port := range w.Sidecars[i].Ports {
			if !slices.ContainsFunc(ports, func(p Port) bool { return p.Name == port.Name || p.ContainerPort == port.ContainerPort }) {
				ports = append(ports, port)
			}
		}
	}
	return ports
}
