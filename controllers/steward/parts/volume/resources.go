package volume

import (
	"maps"
	"math"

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
		fitLimitRanges(resources, corev1.ResourceCPU, snap.Volume.LimitRanges)
		fitLimitRanges(resources, corev1.ResourceMemory, snap.Volume.LimitRanges)
	case schedule != nil:
		maps.Copy(resources.Requests, resticContainer(&schedule.Spec.JobTemplate.Spec.Template).Resources.Requests)
	default:
		resources.Requests[corev1.ResourceCPU] = guessedCPU
	}
	return child.Requirements(resources, defaults.Latest)
}

// fitLimitRanges changes the request and the limit of one resource as little as the rules require. The pod has one container,
// so rules for pods and for containers are the same.
func fitLimitRanges(resources corev1.ResourceRequirements, name corev1.ResourceName, rules []corev1.LimitRangeItem) {
	request := resources.Requests[name]
	limit, hasLimit := resources.Limits[name]
	var defaultLimits []resource.Quantity
	for _, rule := range rules {
		if minimum, found := rule.Min[name]; found {
			request = larger(request, minimum)
			limit = larger(limit, minimum)
		}
		if maximum, found := rule.Max[name]; found {
			limit = smaller(limit, maximum)
		}
		if defaultLimit, found := rule.Default[name]; found {
			defaultLimits = append(defaultLimits, defaultLimit)
		}
	}

	// Admission may take the default of any LimitRange, so the request has to suit all of them.
	possibleLimits := defaultLimits
	if hasLimit {
		resources.Limits[name] = limit
		possibleLimits = []resource.Quantity{limit}
	}
	for _, possible := range possibleLimits {
		for _, rule := range rules {
			if ratio := rule.MaxLimitRequestRatio[name]; ratio.Sign() > 0 {
				request = larger(request, divide(name, possible, ratio))
			}
		}
	}
	for _, possible := range possibleLimits {
		request = smaller(request, possible)
	}
	resources.Requests[name] = request
}

// divide returns limit / ratio, rounded up to a millicore or a MiB.
func divide(name corev1.ResourceName, limit, ratio resource.Quantity) resource.Quantity {
	const mebibyte = 1 << 20
	if name == corev1.ResourceCPU {
		millicores := float64(limit.MilliValue()*1000) / float64(ratio.MilliValue())
		return *resource.NewMilliQuantity(int64(math.Ceil(millicores)), resource.DecimalSI)
	}
	mebibytes := float64(limit.MilliValue()) / float64(ratio.MilliValue()) / mebibyte
	return *resource.NewQuantity(int64(math.Ceil(mebibytes))*mebibyte, resource.BinarySI)
}

func larger(a, b resource.Quantity) resource.Quantity {
	if b.Cmp(a) > 0 {
		return b
	}
	return a
}

func smaller(a, b resource.Quantity) resource.Quantity {
	if b.Cmp(a) < 0 {
		return b
	}
	return a
}
