package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
)

// ServerImage is the image of terdut-server.
//
// +kubebuilder:validation:XValidation:rule="!has(self.repository) || !self.repository.matches(':[^/]*$') || (has(self.digest) && self.digest != \"\") || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,fieldPath=".repository",message="repository has a tag: move it to image.tag"
type ServerImage struct {
	// repository of the image, without tag, such as registry.example.com/terdut-server;
	// git.ryuvia.com/niklas/terdut-server when empty.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^([a-z0-9]+([._:/-]+[a-zA-Z0-9]+)*)?$`
	Repository string `json:"repository,omitempty"`
	// tag of the image, such as v0.10.2; v0.10.2 when empty.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9_][A-Za-z0-9._-]*)?$`
	Tag string `json:"tag,omitempty"`
	// digest of the image: sha256: and 64 hexadecimal digits, such as
	// sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef. It takes precedence over the tag.
	// +optional
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:Pattern=`^(sha256:[a-f0-9]{64})?$`
	Digest string `json:"digest,omitempty"`
	// pullPolicy is Always, IfNotPresent or Never. When not set, Kubernetes decides:
	// Always for the tag latest, otherwise IfNotPresent.
	// +optional
	PullPolicy PullPolicy `json:"pullPolicy,omitempty"`
}

// PullPolicy says when the image is pulled.
//
// +kubebuilder:validation:Enum=Always;IfNotPresent;Never
type PullPolicy string

// ServerPod configures the server's pod. Other fields can be added to the Deployment
// by another field manager: the operator leaves alone what it does not set.
type ServerPod struct {
	// resources of the container, in place of the default: requests of 50m CPU
	// and 64Mi memory, no limits. An empty object means none at all.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!has(self.limits) || !('memory' in self.limits) || [type(self.limits['memory']) == int ? double(self.limits['memory']) : quantity(self.limits['memory']).asApproximateFloat()].all(n, n == 0.0 || n >= 1e6) || oldSelf.hasValue() && oldSelf.value().?limits.?memory.orValue(0) == self.limits['memory']",optionalOldSelf=true,message="limits.memory is a size such as 512Mi: 512m is half a byte, and a number without a unit counts bytes"
	Resources *ServerResources `json:"resources,omitempty"`
	// imagePullSecrets in the server's namespace.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	ImagePullSecrets []LocalRef `json:"imagePullSecrets,omitempty"`
	// nodeSelector is the labels that the pod's node must have.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	NodeSelector map[string]LabelValue `json:"nodeSelector,omitempty"`
	// tolerations of the pod.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`
	// affinity of the pod.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`
	// topologySpreadConstraints of the pod. One without a labelSelector counts
	// no pods.
	// +optional
	// +listType=map
	// +listMapKey=topologyKey
	// +listMapKey=whenUnsatisfiable
	// +kubebuilder:validation:MaxItems=16
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
	// priorityClassName of the pod, such as high-priority; the cluster's default when empty.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	PriorityClassName string `json:"priorityClassName,omitempty"`
	// podLabels are added to the pod.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance', 'app.kubernetes.io/managed-by']) && !k.startsWith('terdut.ryuvia.com/'))",message="the operator sets app.kubernetes.io/name, instance and managed-by and terdut.ryuvia.com/*: use other keys"
	PodLabels map[string]LabelValue `json:"podLabels,omitempty"`
	// podAnnotations are added to the pod.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, !k.startsWith('terdut.ryuvia.com/'))",message="the operator sets terdut.ryuvia.com/*: use other keys"
	PodAnnotations map[string]AnnotationValue `json:"podAnnotations,omitempty"`
	// args of the container, in place of those of the image; $(NAME) is replaced by the
	// environment variable of that name.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=4096
	Args []string `json:"args,omitempty"`
	// extraEnv are more environment variables of the container. They follow those that
	// the operator sets, and replace those of the same name.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	ExtraEnv []ServerEnvVar `json:"extraEnv,omitempty"`
	// extraVolumes of the pod.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumes []ServerVolume `json:"extraVolumes,omitempty"`
	// extraVolumeMounts mount extraVolumes into the container.
	// +optional
	// +listType=map
	// +listMapKey=mountPath
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumeMounts []ServerVolumeMount `json:"extraVolumeMounts,omitempty"`
	// podSecurityContext replaces the pod's security context. The default complies
	// with the Pod Security Standard restricted and runs as user 65532.
	// +optional
	PodSecurityContext *corev1.PodSecurityContext `json:"podSecurityContext,omitempty"`
	// containerSecurityContext replaces the container's security context. The default
	// complies with the Pod Security Standard restricted and has a read-only root.
	// +optional
	ContainerSecurityContext *corev1.SecurityContext `json:"containerSecurityContext,omitempty"`
}

// ServerResources are compute resources.
type ServerResources struct {
	// limits that the container may not exceed.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	Limits corev1.ResourceList `json:"limits,omitempty"`
	// requests are reserved for the container; equal to the limits where only these
	// are set.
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

// ServerEnvVar is one more variable of the container's environment.
//
// +kubebuilder:validation:XValidation:rule="!has(self.value) || self.value == \"\" || !has(self.valueFrom)",message="set value or valueFrom, not both"
// +kubebuilder:validation:XValidation:rule="!has(self.valueFrom) || [has(self.valueFrom.fieldRef), has(self.valueFrom.resourceFieldRef), has(self.valueFrom.configMapKeyRef), has(self.valueFrom.secretKeyRef), has(self.valueFrom.fileKeyRef)].filter(x, x).size() == 1",fieldPath=".valueFrom",message="set exactly one of fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef and fileKeyRef"
type ServerEnvVar struct {
	// name of the variable, such as HTTPS_PROXY.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	Name string `json:"name"`
	// value of the variable; $(NAME) is replaced by the variable of that name.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Value string `json:"value,omitempty"`
	// valueFrom says where the value is read from.
	// +optional
	ValueFrom *corev1.EnvVarSource `json:"valueFrom,omitempty"`
}

// ServerVolume is one more volume of the pod.
//
// +kubebuilder:validation:XValidation:rule="[has(self.configMap), has(self.secret), has(self.emptyDir), has(self.persistentVolumeClaim), has(self.projected), has(self.csi)].filter(x, x).size() == 1",message="set exactly one of configMap, secret, emptyDir, persistentVolumeClaim, projected and csi"
// +kubebuilder:validation:XValidation:rule="self.name != 'tmp'",fieldPath=".name",message="the operator has a volume named tmp: use another name"
// +kubebuilder:validation:XValidation:rule="!has(self.projected) || (has(self.projected.sources) && size(self.projected.sources) > 0)",fieldPath=".projected",message="projected needs at least one entry in sources: add one, or use emptyDir"
type ServerVolume struct {
	// name of the volume, such as certificates.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// configMap in the server's namespace.
	// +optional
	ConfigMap *corev1.ConfigMapVolumeSource `json:"configMap,omitempty"`
	// secret in the server's namespace.
	// +optional
	Secret *corev1.SecretVolumeSource `json:"secret,omitempty"`
	// emptyDir lives as long as the pod.
	// +optional
	EmptyDir *corev1.EmptyDirVolumeSource `json:"emptyDir,omitempty"`
	// persistentVolumeClaim in the server's namespace.
	// +optional
	PersistentVolumeClaim *corev1.PersistentVolumeClaimVolumeSource `json:"persistentVolumeClaim,omitempty"`
	// projected puts several sources into one directory.
	// +optional
	Projected *corev1.ProjectedVolumeSource `json:"projected,omitempty"`
	// csi is an ephemeral volume of a storage driver.
	// +optional
	CSI *corev1.CSIVolumeSource `json:"csi,omitempty"`
}

// ServerVolumeMount mounts one of extraVolumes into the container.
//
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || self.subPath == \"\" || !has(self.subPathExpr) || self.subPathExpr == \"\"",message="set subPath or subPathExpr, not both"
type ServerVolumeMount struct {
	// name of the volume, such as certificates.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// mountPath in the container, such as /etc/certificates. /tmp is writable already.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/[^:]*[^:/]$`
	// +kubebuilder:validation:XValidation:rule="self != '/tmp'",message="/tmp is writable already: use another path"
	MountPath string `json:"mountPath"`
	// subPath inside of the volume.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	SubPath string `json:"subPath,omitempty"`
	// subPathExpr is a subPath in which $(NAME) is replaced by a variable of
	// the container.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	SubPathExpr string `json:"subPathExpr,omitempty"`
	// readOnly forbids writing. Default false.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
}
