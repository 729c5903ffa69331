package child

import (
	"math"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// ClientResources returns the resources for each container of a pod that runs PostgreSQL client tools, such as psql.
// The values are adjusted to the given LimitRange rules. Both requests and limits are set, because a ResourceQuota may
// require both.
func ClientResources(rules []corev1.LimitRangeItem, containers int64) *corev1ac.ResourceRequirementsApplyConfiguration {
	requests := corev1.ResourceList{
		corev1.ResourceCPU:    resource.MustParse("100m"),
		corev1.ResourceMemory: resource.MustParse("64Mi"),
	}
	resources := corev1.ResourceRequirements{Requests: requests, Limits: requests.DeepCopy()}
	FitLimitRanges(resources, rules, containers)
	return corev1ac.ResourceRequirements().WithRequests(resources.Requests).WithLimits(resources.Limits)
}

// FitLimitRanges adjusts the given CPU and memory values, in place and as little as possible, so that they satisfy the
// LimitRange rules. The containers parameter is the number of containers in the pod. All of them must use these same
// resources.
func FitLimitRanges(resources corev1.ResourceRequirements, rules []corev1.LimitRangeItem, containers int64) {
	fitResource(resources, corev1.ResourceCPU, rules, containers)
	fitResource(resources, corev1.ResourceMemory, rules, containers)
}

// fitResource adjusts the request and the limit of one resource as little as possible to satisfy the LimitRange rules.
func fitResource(
	resources corev1.ResourceRequirements, name corev1.ResourceName, rules []corev1.LimitRangeItem, containers int64,
) {
	request := resources.Requests[name]
	limit, hasLimit := resources.Limits[name]
	var defaultLimits []resource.Quantity
	for _, rule := range rules {
		sharers := int64(1)
		// A rule of type Pod limits the sum over all containers.
		if rule.Type == corev1.LimitTypePod {
			sharers = containers
		}
		if minimum, found := rule.Min[name]; found {
			minimum = share(name, minimum, sharers, math.Ceil)
			request = larger(request, minimum)
			limit = larger(limit, minimum)
		}
		if maximum, found := rule.Max[name]; found {
			limit = smaller(limit, share(name, maximum, sharers, math.Floor))
		}
		if defaultLimit, found := rule.Default[name]; found {
			defaultLimits = append(defaultLimits, defaultLimit)
		}
	}

	// If the container has no limit, admission may use the default limit of any LimitRange in the namespace. The
	// request must therefore be compatible with each of these defaults.
	possibleLimits := defaultLimits
	if hasLimit {
		resources.Limits[name] = limit
		possibleLimits = []resource.Quantity{limit}
	}
	for _, possible := range possibleLimits {
		for _, rule := range rules {
			if ratio := rule.MaxLimitRequestRatio[name]; ratio.Sign() > 0 {
				request = larger(request, divide(name, possible, ratio, math.Ceil))
			}
		}
	}
	for _, possible := range possibleLimits {
		request = smaller(request, possible)
	}
	resources.Requests[name] = request
}

// share divides a pod's minimum or maximum evenly among its containers, and returns the amount for one container.
func share(name corev1.ResourceName, bound resource.Quantity, containers int64, round func(float64) float64) resource.Quantity {
	if containers == 1 {
		return bound
	}
	return divide(name, bound, *resource.NewQuantity(containers, resource.DecimalSI), round)
}

// divide returns limit / ratio, rounded to whole millicores for CPU and to whole MiB for memory.
func divide(name corev1.ResourceName, limit, ratio resource.Quantity, round func(float64) float64) resource.Quantity {
	const mebibyte = 1 << 20
	if name == corev1.ResourceCPU {
		millicores := float64(limit.MilliValue()*1000) / float64(ratio.MilliValue())
		return *resource.NewMilliQuantity(int64(round(millicores)), resource.DecimalSI)
	}
	mebibytes := float64(limit.MilliValue()) / float64(ratio.MilliValue()) / mebibyte
	return *resource.NewQuantity(int64(round(mebibytes))*mebibyte, resource.BinarySI)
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
