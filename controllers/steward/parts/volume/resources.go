package volume

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

var (
	// resticMemory is the lowest limit that restic gets, unless a LimitRange permits less.
	resticMemory = resource.MustParse("1Gi")
	// guessedCPU is restic's request where the LimitRanges are unknown. Most of them admit it.
	guessedCPU = resource.MustParse("100m")
)

// resticResources returns the smallest requests that the namespace admits, because the pod must fit on the node of the volume,
// however full that is. It sets limits where the workload has them: a quota may ask for those.
func resticResources(app *v1alpha1.Application, snap *live.Snapshot) *corev1ac.ResourceRequirementsApplyConfiguration {
	resources := corev1.ResourceRequirements{
		// Without an explicit 0, a quota would refuse the pod.
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("0"), corev1.ResourceMemory: resource.MustParse("128Mi")},
		Limits:   corev1.ResourceList{},
	}
	for name, limit := range ptr.Deref(app.Spec.Workload.Resources, corev1.ResourceRequirements{}).Limits {
		switch {
		case name == corev1.ResourceMemory && limit.Cmp(resticMemory) < 0:
			resources.Limits[name] = resticMemory
		case name == corev1.ResourceMemory, name == corev1.ResourceCPU:
			resources.Limits[name] = limit
		}
	}

	switch schedule := snap.Volume.Schedule; {
	case !snap.Volume.LimitRangesHidden:
		child.FitLimitRanges(resources, snap.Volume.LimitRanges, 1)
	case schedule != nil:
		maps.Copy(resources.Requests, resticContainer(&schedule.Spec.JobTemplate.Spec.Template).Resources.Requests)
	default:
		resources.Requests[corev1.ResourceCPU] = guessedCPU
	}
	return child.Requirements(resources, defaults.Latest)
}
