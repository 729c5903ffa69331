package render

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// setScheduling sets the fields that choose the nodes of a process.
func (r *renderer) setScheduling(pod *corev1ac.PodSpecApplyConfiguration, p Process, d defaults) {
	pod.WithNodeSelector(p.spec.NodeSelector)
	for _, toleration := range p.spec.Tolerations {
		pod.WithTolerations(apply.As[corev1ac.TolerationApplyConfiguration](toleration))
	}
	if p.spec.PriorityClassName != "" {
		pod.WithPriorityClassName(p.spec.PriorityClassName)
	}
	if p.Kind != Deployment {
		return
	}
	overNodes := corev1ac.TopologySpreadConstraint().
		WithMaxSkew(1).
		WithTopologyKey(corev1.LabelHostname).
		WithWhenUnsatisfiable(corev1.ScheduleAnyway).
		WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(selector(p.label)))
	if d >= defaults04 && r.app.Spec.Volume == nil {
		// Only pods of one template count, or the old ones of a rollout would push the new ones together.
		overNodes.WithMatchLabelKeys(appsv1.DefaultDeploymentUniqueLabelKey)
		// Zones are no second constraint: on nodes without a zone, the scheduler would ignore both.
		overZones := apartBy(corev1.LabelTopologyZone, selector(p.label)).WithMatchLabelKeys(appsv1.DefaultDeploymentUniqueLabelKey)
		pod.WithAffinity(corev1ac.Affinity().WithPodAntiAffinity(preferApart(overZones)))
	}
	pod.WithTopologySpreadConstraints(overNodes)
}

// apartBy returns the term for pods with the labels that share the value of a label of their nodes.
func apartBy(nodeLabel string, podLabels map[string]string) *corev1ac.PodAffinityTermApplyConfiguration {
	return corev1ac.PodAffinityTerm().WithTopologyKey(nodeLabel).WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(podLabels))
}

// preferApart returns an anti-affinity that never keeps a pod from being scheduled.
func preferApart(term *corev1ac.PodAffinityTermApplyConfiguration) *corev1ac.PodAntiAffinityApplyConfiguration {
	return corev1ac.PodAntiAffinity().WithPreferredDuringSchedulingIgnoredDuringExecution(
		corev1ac.WeightedPodAffinityTerm().WithWeight(100).WithPodAffinityTerm(term))
}
