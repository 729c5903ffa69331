package server

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// withSettings adds the image pull secrets, scheduling settings and extra volumes from the TerdutServer's spec to the
// pod spec.
func withSettings(pod *corev1ac.PodSpecApplyConfiguration, spec *v1alpha1.ServerPod) *corev1ac.PodSpecApplyConfiguration {
	for _, secret := range spec.ImagePullSecrets {
		pod.WithImagePullSecrets(corev1ac.LocalObjectReference().WithName(secret.Name))
	}
	if len(spec.NodeSelector) > 0 {
		pod.WithNodeSelector(plain(spec.NodeSelector))
	}
	for i := range spec.Tolerations {
		pod.WithTolerations(apply.As[corev1ac.TolerationApplyConfiguration](spec.Tolerations[i]))
	}
	if affinity := lean[corev1ac.AffinityApplyConfiguration](spec.Affinity); spec.Affinity != nil && affinity != nil {
		pod.WithAffinity(affinity)
	}
	for i := range spec.TopologySpreadConstraints {
		pod.WithTopologySpreadConstraints(apply.As[corev1ac.TopologySpreadConstraintApplyConfiguration](spec.TopologySpreadConstraints[i]))
	}
	if spec.PriorityClassName != "" {
		pod.WithPriorityClassName(spec.PriorityClassName)
	}
	for i := range spec.ExtraVolumes {
		pod.WithVolumes(volume(&spec.ExtraVolumes[i]))
	}
	return pod
}

// podLabels returns the labels for the server's pods. The operator's own labels take precedence over spec.podLabels.
func podLabels(in *Inputs) map[string]string {
	set := plain(in.Spec.PodLabels)
	maps.Copy(set, labels(in.Name))
	maps.Copy(set, serviceSelector(in))
	return set
}

// podSecurity returns the pod's security context. The default complies with the "restricted" Pod Security Standard, and
// spec.podSecurityContext replaces it entirely. If that field is an empty object, podSecurity returns nil.
func podSecurity(spec *v1alpha1.ServerPod) *corev1ac.PodSecurityContextApplyConfiguration {
	if spec.PodSecurityContext != nil {
		return lean[corev1ac.PodSecurityContextApplyConfiguration](spec.PodSecurityContext)
	}
	return corev1ac.PodSecurityContext().
		WithRunAsNonRoot(true).
		WithRunAsUser(uid).
		WithRunAsGroup(uid).
		WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault))
}

// containerSecurity returns the container's security context. The default complies with the "restricted" Pod Security
// Standard, and spec.containerSecurityContext replaces it entirely. If that field is an empty object, containerSecurity
// returns nil.
func containerSecurity(spec *v1alpha1.ServerPod) *corev1ac.SecurityContextApplyConfiguration {
	if spec.ContainerSecurityContext != nil {
		return lean[corev1ac.SecurityContextApplyConfiguration](spec.ContainerSecurityContext)
	}
	return corev1ac.SecurityContext().
		WithAllowPrivilegeEscalation(false).
		WithReadOnlyRootFilesystem(true).
		WithCapabilities(corev1ac.Capabilities().WithDrop("ALL"))
}

// resources returns the container's resource requirements. If spec.resources is not set, it returns default requests.
// If the field is set but has no requests or limits, it returns nil.
func resources(spec *v1alpha1.ServerPod) *corev1ac.ResourceRequirementsApplyConfiguration {
	if spec.Resources == nil {
		return corev1ac.ResourceRequirements().WithRequests(corev1.ResourceList{
			corev1.ResourceCPU:    resource.MustParse("50m"),
			corev1.ResourceMemory: resource.MustParse("64Mi"),
		})
	}
	requirements := corev1ac.ResourceRequirements()
	if len(spec.Resources.Limits) > 0 {
		requirements.WithLimits(rounded(spec.Resources.Limits))
	}
	if len(spec.Resources.Requests) > 0 {
		requirements.WithRequests(rounded(spec.Resources.Requests))
	}
	if requirements.Limits == nil && requirements.Requests == nil {
		return nil
	}
	return requirements
}

// rounded rounds resource quantities up to whole thousandths, as the API server does when it stores them.
func rounded(list corev1.ResourceList) corev1.ResourceList {
	out := make(corev1.ResourceList, len(list))
	for name, quantity := range list {
		quantity = quantity.DeepCopy()
		quantity.RoundUp(resource.Milli)
		out[name] = quantity
	}
	return out
}

// extraEnv converts spec.extraEnv to apply configurations.
func extraEnv(spec *v1alpha1.ServerPod) []*corev1ac.EnvVarApplyConfiguration {
	var out []*corev1ac.EnvVarApplyConfiguration
	for i := range spec.ExtraEnv {
		from := &spec.ExtraEnv[i]
		variable := corev1ac.EnvVar().WithName(from.Name)
		if from.Value != "" {
			variable.WithValue(from.Value)
		}
		if from.ValueFrom != nil {
			variable.WithValueFrom(apply.As[corev1ac.EnvVarSourceApplyConfiguration](valueSource(from.ValueFrom)))
		}
		out = append(out, variable)
	}
	return out
}

// extraMounts converts spec.extraVolumeMounts to apply configurations.
func extraMounts(spec *v1alpha1.ServerPod) []*corev1ac.VolumeMountApplyConfiguration {
	var out []*corev1ac.VolumeMountApplyConfiguration
	for i := range spec.ExtraVolumeMounts {
		out = append(out, apply.As[corev1ac.VolumeMountApplyConfiguration](spec.ExtraVolumeMounts[i]))
	}
	return out
}

func volume(from *v1alpha1.ServerVolume) *corev1ac.VolumeApplyConfiguration {
	from = from.DeepCopy()
	if from.Projected != nil {
		for i := range from.Projected.Sources {
			fillProjection(&from.Projected.Sources[i])
		}
	}
	return apply.As[corev1ac.VolumeApplyConfiguration](from)
}

// The API server would fill in these defaults inside atomic lists, which the operator owns as a whole. The operator
// sets them explicitly, so that the applied list equals the stored list.
const (
	defaultFieldVersion = "v1"
	defaultTokenSeconds = int64(3600)
)

func fillProjection(source *corev1.VolumeProjection) {
	if token := source.ServiceAccountToken; token != nil && token.ExpirationSeconds == nil {
		seconds := defaultTokenSeconds
		token.ExpirationSeconds = &seconds
	}
	if source.DownwardAPI == nil {
		return
	}
	for i := range source.DownwardAPI.Items {
		fillField(source.DownwardAPI.Items[i].FieldRef)
	}
}

func valueSource(from *corev1.EnvVarSource) *corev1.EnvVarSource {
	from = from.DeepCopy()
	fillField(from.FieldRef)
	return from
}

func fillField(field *corev1.ObjectFieldSelector) {
	if field != nil && field.APIVersion == "" {
		field.APIVersion = defaultFieldVersion
	}
}

// plain copies a map whose values have a string type into a map[string]string. The result is never nil.
func plain[V ~string](from map[string]V) map[string]string {
	out := make(map[string]string, len(from))
	for key, value := range from {
		out[key] = string(value)
	}
	return out
}

// lean converts a value to an apply configuration like apply.As, but removes empty objects that are not inside a list.
// An empty object has no effect, and no field manager can own it in server-side apply. lean returns nil if no fields
// remain.
func lean[C any](from any) *C {
	content := *apply.As[map[string]any](from)
	prune(content)
	if len(content) == 0 {
		return nil
	}
	return apply.As[C](content)
}

// prune recursively removes empty objects from content. It does not descend into lists.
func prune(content map[string]any) {
	for name, inner := range content {
		if object, ok := inner.(map[string]any); ok {
			if prune(object); len(object) == 0 {
				delete(content, name)
			}
		}
	}
}
