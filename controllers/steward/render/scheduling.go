package render

import (
	"fmt"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// setScheduling sets the fields that choose the nodes of a process.
func setScheduling(app *v1alpha1.Application, pod *corev1ac.PodSpecApplyConfiguration, p spec.Process, d defaults.Set) {
	pod.WithNodeSelector(p.Workload.NodeSelector)
	for _, toleration := range p.Workload.Tolerations {
		pod.WithTolerations(apply.As[corev1ac.TolerationApplyConfiguration](toleration))
	}
	if p.Workload.PriorityClassName != "" {
		pod.WithPriorityClassName(p.Workload.PriorityClassName)
	}
	if p.Kind != kinds.Deployment {
		return
	}
	overNodes := corev1ac.TopologySpreadConstraint().
		WithMaxSkew(1).
		WithTopologyKey(corev1.LabelHostname).
		WithWhenUnsatisfiable(corev1.ScheduleAnyway).
		WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(spec.Selector(p.Label)))
	if d.SpreadsPods() && !spec.IsPinned(&app.Spec) {
		// Only pods of one template count, or the old ones of a rollout would push the new ones together.
		overNodes.WithMatchLabelKeys(appsv1.DefaultDeploymentUniqueLabelKey)
		// Zones are no second constraint: on nodes without a zone, the scheduler would ignore both.
		overZones := apartBy(corev1.LabelTopologyZone, spec.Selector(p.Label)).WithMatchLabelKeys(appsv1.DefaultDeploymentUniqueLabelKey)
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

// placementWarnings returns a warning if the volume keeps a process from the pods or the nodes that its spec suggests.
func placementWarnings(app *v1alpha1.Application, p spec.Process) (warnings []string) {
	if !spec.IsPinned(&app.Spec) {
		return nil
	}
	const wayOut = "keep the files in a bucket, or in a new volume that is shared"
	most := ptr.Deref(p.Workload.Replicas, 1)
	if p.Scaling != nil {
		most = p.Scaling.MaxReplicas
	}
	switch {
	case p.IsWorkload() && app.Spec.Tier == v1alpha1.TierCritical && p.Workload.Replicas == nil:
		warnings = append(warnings, "spec.volume leaves tier critical with one pod, which is down while it is replaced or its node is: "+
			wayOut+". To accept that, set spec.workload.replicas to 1")
	case p.Kind == kinds.Deployment && !p.IsWorkload() && most > fewPods:
		warnings = append(warnings, fmt.Sprintf("all of the up to %d pods of spec.%s must fit on the node of spec.volume: %s",
			most, p.Field, wayOut))
	}
	if !maps.Equal(p.Workload.NodeSelector, app.Spec.Workload.NodeSelector) {
		warnings = append(warnings, fmt.Sprintf("spec.%s.nodeSelector is not that of the workload, but both must run on the node of "+
			"spec.volume: move it to the workload, or %s", p.Field, wayOut))
	}
	return warnings
}

// fewPods is the number of pods of a worker that may share the node of the volume without a warning.
const fewPods = 2
