package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
)

// ServerImage selects the container image of terdut-server.
//
// +kubebuilder:validation:XValidation:rule="!has(self.repository) || !self.repository.matches(':[^/]*$') || (has(self.digest) && self.digest != \"\") || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,fieldPath=".repository",message="repository must not contain a tag. Move the tag to image.tag"
type ServerImage struct {
	// repository is the image repository without a tag, such as registry.example.com/terdut-server. Defaults to
	// git.ryuvia.com/niklas/terdut-server.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^([a-z0-9]+([._:/-]+[a-zA-Z0-9]+)*)?$`
	Repository string `json:"repository,omitempty"`
	// tag is the image tag, such as v0.10.2. Defaults to v0.10.2.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9_][A-Za-z0-9._-]*)?$`
	Tag string `json:"tag,omitempty"`
	// digest pins the image to a digest, and takes precedence over the tag. It consists of sha256: followed by 64
	// hexadecimal digits, such as sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef.
	// +optional
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:Pattern=`^(sha256:[a-f0-9]{64})?$`
	Digest string `json:"digest,omitempty"`
	// pullPolicy is the image pull policy: Always, IfNotPresent or Never. If it is not set, Kubernetes uses Always for
	// the tag latest, and IfNotPresent otherwise.
	// +optional
	PullPolicy PullPolicy `json:"pullPolicy,omitempty"`
}

// PullPolicy determines when the kubelet pulls the image.
//
// +kubebuilder:validation:Enum=Always;IfNotPresent;Never
type PullPolicy string

// ServerPod configures the pod of a terdut-server. To set other fields, add them to the Deployment with a different
// field manager. The operator does not change fields that it does not set.
type ServerPod struct {
	// resources sets the requests and limits of the container, and completely replaces the default. The default
	// requests 50m CPU and 64Mi memory, and has no limits. An empty object removes all requests and limits.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!has(self.limits) || !('memory' in self.limits) || [type(self.limits['memory']) == int ? double(self.limits['memory']) : quantity(self.limits['memory']).asApproximateFloat()].all(n, n == 0.0 || n >= 1e6) || oldSelf.hasValue() && oldSelf.value().?limits.?memory.orValue(0) == self.limits['memory']",optionalOldSelf=true,message="limits.memory must be a size such as 512Mi. Check the unit: 512m means about half a byte, and a number without a unit means bytes"
	Resources *ServerResources `json:"resources,omitempty"`
	// imagePullSecrets lists the Secrets in the server's namespace that are used to pull the image.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	ImagePullSecrets []LocalRef `json:"imagePullSecrets,omitempty"`
	// nodeSelector lists the labels that a node must have to run the server's pod.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	NodeSelector map[string]LabelValue `json:"nodeSelector,omitempty"`
	// tolerations allow the server's pod to run on nodes with matching taints.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`
	// affinity sets the scheduling affinity of the server's pod.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`
	// topologySpreadConstraints controls how the server's pods are spread across the cluster. A constraint without a
	// labelSelector does not match any pods.
	// +optional
	// +listType=map
	// +listMapKey=topologyKey
	// +listMapKey=whenUnsatisfiable
	// +kubebuilder:validation:MaxItems=16
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
	// priorityClassName is the PriorityClass of the server's pod, such as high-priority. Defaults to the cluster's
	// default priority.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	PriorityClassName string `json:"priorityClassName,omitempty"`
	// podLabels are additional labels for the server's pod.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by']) && !k.startsWith('terdut.ryuvia.com/'))",message="the labels app.kubernetes.io/name, app.kubernetes.io/instance, app.kubernetes.io/managed-by and terdut.ryuvia.com/* are reserved for the operator. Use other keys"
	PodLabels map[string]LabelValue `json:"podLabels,omitempty"`
	// podAnnotations are additional annotations for the server's pod.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('terdut.ryuvia.com/'))",message="annotations with the prefix terdut.ryuvia.com/ are reserved for the operator. Use other keys"
	PodAnnotations map[string]AnnotationValue `json:"podAnnotations,omitempty"`
	// args replaces the default arguments of the image. $(NAME) expands to the value of the environment variable NAME.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=4096
	Args []string `json:"args,omitempty"`
	// extraEnv lists additional environment variables for the container. They are added after the variables that the
	// operator sets, and replace any of those with the same name.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	ExtraEnv []ServerEnvVar `json:"extraEnv,omitempty"`
	// extraVolumes lists additional volumes for the server's pod. Use extraVolumeMounts to mount them.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumes []ServerVolume `json:"extraVolumes,omitempty"`
	// extraVolumeMounts mounts volumes from extraVolumes into the container.
	// +optional
	// +listType=map
	// +listMapKey=mountPath
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumeMounts []ServerVolumeMount `json:"extraVolumeMounts,omitempty"`
	// podSecurityContext replaces the pod's default security context. The default complies with the restricted Pod
	// Security Standard and runs as user 65532.
	// +optional
	PodSecurityContext *corev1.PodSecurityContext `json:"podSecurityContext,omitempty"`
	// containerSecurityContext replaces the container's default security context. The default complies with the
	// restricted Pod Security Standard and makes the root filesystem read-only.
	// +optional
	ContainerSecurityContext *corev1.SecurityContext `json:"containerSecurityContext,omitempty"`
}

// ServerResources contains the resource requests and limits of the terdut-server container.
type ServerResources struct {
	// limits are the maximum amounts of resources that the container may use.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	Limits corev1.ResourceList `json:"limits,omitempty"`
	// requests are the amounts of resources that are reserved for the container. If a resource has a limit but no
	// request, the request defaults to the limit.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	Requests corev1.ResourceList `json:"requests,omitempty"`
}

// LabelValue is the value of a label, such as eu-west.
//
// +kubebuilder:validation:MaxLength=63
// +kubebuilder:validation:Pattern=`^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$`
type LabelValue string

// AnnotationValue is the value of an annotation.
//
// +kubebuilder:validation:MaxLength=4096
type AnnotationValue string

// ServerEnvVar is an additional environment variable for the terdut-server container.
//
// +kubebuilder:validation:XValidation:rule="!has(self.value) || self.value == \"\" || !has(self.valueFrom)",message="set value or valueFrom, not both"
// +kubebuilder:validation:XValidation:rule="!has(self.valueFrom) || [has(self.valueFrom.fieldRef), has(self.valueFrom.resourceFieldRef), has(self.valueFrom.configMapKeyRef), has(self.valueFrom.secretKeyRef), has(self.valueFrom.fileKeyRef)].filter(x, x).size() == 1",fieldPath=".valueFrom",message="set exactly one of fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef and fileKeyRef"
type ServerEnvVar struct {
	// name is the name of the variable, such as HTTPS_PROXY.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	Name string `json:"name"`
	// value is the literal value of the variable. $(NAME) expands to the value of the variable NAME.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Value string `json:"value,omitempty"`
	// valueFrom reads the value from another source, for example a Secret or a ConfigMap.
	// +optional
	ValueFrom *corev1.EnvVarSource `json:"valueFrom,omitempty"`
}

// ServerVolume is an additional volume for the terdut-server pod.
//
// +kubebuilder:validation:XValidation:rule="[has(self.configMap), has(self.secret), has(self.emptyDir), has(self.persistentVolumeClaim), has(self.projected), has(self.csi)].filter(x, x).size() == 1",message="set exactly one of configMap, secret, emptyDir, persistentVolumeClaim, projected and csi"
// +kubebuilder:validation:XValidation:rule="self.name != 'tmp'",fieldPath=".name",message="the volume name tmp is reserved for the operator. Use another name"
// +kubebuilder:validation:XValidation:rule="!has(self.projected) || (has(self.projected.sources) && size(self.projected.sources) > 0)",fieldPath=".projected",message="projected needs at least one entry in sources: add one, or use emptyDir"
type ServerVolume struct {
	// name is the name of the volume, such as certificates.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// configMap populates the volume from a ConfigMap in the server's namespace.
	// +optional
	ConfigMap *corev1.ConfigMapVolumeSource `json:"configMap,omitempty"`
	// secret populates the volume from a Secret in the server's namespace.
	// +optional
	Secret *corev1.SecretVolumeSource `json:"secret,omitempty"`
	// emptyDir is a temporary directory that is deleted together with the pod.
	// +optional
	EmptyDir *corev1.EmptyDirVolumeSource `json:"emptyDir,omitempty"`
	// persistentVolumeClaim uses a PersistentVolumeClaim in the server's namespace.
	// +optional
	PersistentVolumeClaim *corev1.PersistentVolumeClaimVolumeSource `json:"persistentVolumeClaim,omitempty"`
	// projected combines several volume sources in one directory.
	// +optional
	Projected *corev1.ProjectedVolumeSource `json:"projected,omitempty"`
	// csi is an ephemeral volume that a CSI driver provides.
	// +optional
	CSI *corev1.CSIVolumeSource `json:"csi,omitempty"`
}

// ServerVolumeMount mounts a volume from extraVolumes into the terdut-server container.
//
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || self.subPath == \"\" || !has(self.subPathExpr) || self.subPathExpr == \"\"",message="set subPath or subPathExpr, not both"
type ServerVolumeMount struct {
	// name is the name of a volume in extraVolumes, such as certificates.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// mountPath is where the volume is mounted in the container, such as /etc/certificates. It cannot be /tmp, which is
	// already a writable volume.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/[^:]*[^:/]$`
	// +kubebuilder:validation:XValidation:rule="self != '/tmp'",message="the operator already mounts a writable volume at /tmp. Use another path"
	MountPath string `json:"mountPath"`
	// subPath is the path within the volume to mount. Defaults to the root of the volume.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	SubPath string `json:"subPath,omitempty"`
	// subPathExpr is like subPath, but $(NAME) expands to the value of the container's environment variable NAME.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	SubPathExpr string `json:"subPathExpr,omitempty"`
	// readOnly mounts the volume read-only. Defaults to false.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
}
