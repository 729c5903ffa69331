package sandbox

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Caps returns the effective resource limits and budget of a sandbox. Each value comes from the App, unless the App
// does not set it or exceeds the AppClass's limit. In those cases the AppClass's limit is used.
func Caps(app *v1alpha1.App, class *v1alpha1.AppClass) v1alpha1.Caps {
	own, highest := ptr.Deref(app.Spec.ResourceCaps, v1alpha1.Caps{}), class.Spec.Caps
	caps := v1alpha1.Caps{
		CPU: lower(own.CPU, highest.CPU), Memory: lower(own.Memory, highest.Memory), Storage: lower(own.Storage, highest.Storage),
		Pods: highest.Pods, MonthlyCost: lower(own.MonthlyCost, highest.MonthlyCost),
	}
	if own.Pods > 0 {
		caps.Pods = min(own.Pods, highest.Pods)
	}
	return caps
}

// lower returns the smaller of two limits. An empty string means that a limit is not set, in which case the other one
// is returned.
func lower(own, highest string) string {
	if own == "" || exceeds(own, highest) {
		return highest
	}
	return own
}

// exceeds reports whether the first quantity is greater than the second. It returns false if either is empty, which
// means that no limit is set. Both must be valid quantities, which the CRD's validation guarantees for values from a
// spec.
func exceeds(own, highest string) bool {
	if own == "" || highest == "" {
		return false
	}
	wanted, allowed := resource.MustParse(own), resource.MustParse(highest)
	return wanted.Cmp(allowed) > 0
}

// CheckCaps returns an error if the App requests a higher limit than its AppClass allows. The sandbox still works in
// that case, because [Caps] uses the AppClass's limit.
func CheckCaps(app *v1alpha1.App, class *v1alpha1.AppClass) error {
	own, highest := ptr.Deref(app.Spec.ResourceCaps, v1alpha1.Caps{}), class.Spec.Caps
	for _, limit := range [][3]string{
		{"cpu", own.CPU, highest.CPU}, {"memory", own.Memory, highest.Memory}, {"storage", own.Storage, highest.Storage},
		{"pods", fmt.Sprint(own.Pods), fmt.Sprint(highest.Pods)}, {"monthlyCost", own.MonthlyCost, highest.MonthlyCost},
	} {
		if exceeds(limit[1], limit[2]) {
			return status.Stalled(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonCapsTooHigh,
				"spec.resourceCaps.%s is %s, but AppClass %s allows at most %s. Lower the value, or ask the platform "+
					"team for a higher limit",
				limit[0], limit[1], class.Name, limit[2])
		}
	}
	return nil
}

// Describe formats the limits of a sandbox for a condition message. It also returns a warning if the storage limit is
// below one megabyte, which usually means that the unit is missing. That mistake would otherwise go unnoticed until
// the first volume is created.
func Describe(caps v1alpha1.Caps) (string, warning.Warning) {
	text := fmt.Sprintf("%s CPU, %s memory, %s storage, %s", caps.CPU, caps.Memory, caps.Storage, plural.Count(caps.Pods, "pod", "pods"))
	if exceeds("1M", caps.Storage) {
		return text, warning.Mistake(
			"the storage limit is less than a megabyte, which is too small for any volume. Write a size such as 10Gi")
	}
	return text, warning.Warning{}
}

// QuotaWarnings returns a warning if the sandbox uses more resources than the given ResourceQuota allows. Kubernetes
// does not evict anything in that situation, but it rejects replacements for deleted pods and claims. There is no
// warning if the quota is nil or the sandbox is suspended.
func (s Sandbox) QuotaWarnings(quota *corev1.ResourceQuota) []warning.Warning {
	if quota == nil || s.Stop != "" {
		return nil
	}
	var exceeded []string
	for name, limit := range quota.Status.Hard {
		if used := quota.Status.Used[name]; used.Cmp(limit) > 0 {
			exceeded = append(exceeded, fmt.Sprintf("%s: %s of %s", name, used.String(), limit.String()))
		}
	}
	if len(exceeded) == 0 {
		return nil
	}
	slices.Sort(exceeded)
	return []warning.Warning{warning.Hint(
		"the sandbox uses more than ResourceQuota %s allows (%s), so a deleted pod or PersistentVolumeClaim may not "+
			"be replaced. Reduce the usage, or ask the platform team for a higher limit",
		quota.Name, strings.Join(exceeded, ", "))}
}

// Hard returns the hard limits of the sandbox's main ResourceQuota for the time when the sandbox is not suspended.
func (s Sandbox) Hard() corev1.ResourceList {
	caps := Caps(s.App, s.Class)
	cpu, memory := resource.MustParse(caps.CPU), resource.MustParse(caps.Memory)
	hard := corev1.ResourceList{
		corev1.ResourceRequestsCPU:           cpu,
		corev1.ResourceRequestsMemory:        memory,
		corev1.ResourceRequestsStorage:       resource.MustParse(caps.Storage),
		corev1.ResourcePods:                  *resource.NewQuantity(int64(caps.Pods), resource.DecimalSI),
		corev1.ResourceServicesLoadBalancers: {}, corev1.ResourceServicesNodePorts: {},
	}
	if s.Class.Spec.QuotaOn != v1alpha1.QuotaOnRequests {
		hard[corev1.ResourceLimitsCPU], hard[corev1.ResourceLimitsMemory] = cpu, memory
	}
	return hard
}

// Quota returns the sandbox's main ResourceQuota with the given hard limits. If the sandbox is suspended, the pod limit
// is set to zero, so that new pods are rejected.
func (s Sandbox) Quota(hard corev1.ResourceList) *corev1ac.ResourceQuotaApplyConfiguration {
	limits := corev1.ResourceList{}
	maps.Copy(limits, hard)
	if s.Stop != "" {
		limits[corev1.ResourcePods] = resource.Quantity{}
	}
	return corev1ac.ResourceQuota(QuotaName, s.Name()).WithLabels(s.Labels()).WithSpec(corev1ac.ResourceQuotaSpec().WithHard(limits))
}

// ExtraQuota returns the ResourceQuota for the AppClass's extraCaps, or nil if there are none.
//
// These limits are kept out of the main quota, because the API server rejects a quota that contains a misspelled
// resource name. Such a mistake must not block updates to the main quota, which a suspension uses to reject new pods.
func (s Sandbox) ExtraQuota() *corev1ac.ResourceQuotaApplyConfiguration {
	if len(s.Class.Spec.ExtraCaps) == 0 {
		return nil
	}
	hard := corev1.ResourceList{}
	for name, limit := range s.Class.Spec.ExtraCaps {
		enforced, quantity := enforcedName(name), resource.MustParse(string(limit))
		if other, isSet := hard[enforced]; !isSet || quantity.Cmp(other) < 0 {
			hard[enforced] = quantity
		}
	}
	return corev1ac.ResourceQuota(ExtraQuotaName, s.Name()).WithLabels(s.Labels()).WithSpec(corev1ac.ResourceQuotaSpec().WithHard(hard))
}

// enforcedName returns the name under which a ResourceQuota enforces a limit. Kubernetes accepts an extended resource,
// such as nvidia.com/gpu, with any prefix or none, but counts it only with the prefix "requests.".
func enforcedName(name string) corev1.ResourceName {
	domain, _, isQualified := strings.Cut(name, "/")
	isBuiltIn := domain == "count" || strings.HasSuffix(domain, "k8s.io") || strings.HasSuffix(domain, "kubernetes.io")
	if !isQualified || isBuiltIn || strings.HasPrefix(name, corev1.DefaultResourceRequestsPrefix) {
		return corev1.ResourceName(name)
	}
	return corev1.ResourceName(corev1.DefaultResourceRequestsPrefix + strings.TrimPrefix(name, "limits."))
}

// PriorityQuota returns a ResourceQuota that rejects pods with any PriorityClass other than the allowed ones.
func (s Sandbox) PriorityQuota(allowed []string) *corev1ac.ResourceQuotaApplyConfiguration {
	class := func(operator corev1.ScopeSelectorOperator) *corev1ac.ScopedResourceSelectorRequirementApplyConfiguration {
		return corev1ac.ScopedResourceSelectorRequirement().WithScopeName(corev1.ResourceQuotaScopePriorityClass).WithOperator(operator)
	}
	// The Exists expression is needed because NotIn alone would also match pods without a PriorityClass.
	others := corev1ac.ScopeSelector().WithMatchExpressions(class(corev1.ScopeSelectorOpExists))
	if len(allowed) > 0 {
		others.WithMatchExpressions(class(corev1.ScopeSelectorOpNotIn).WithValues(allowed...))
	}
	spec := corev1ac.ResourceQuotaSpec().WithHard(corev1.ResourceList{corev1.ResourcePods: {}}).WithScopeSelector(others)
	return corev1ac.ResourceQuota(PriorityQuotaName, s.Name()).WithLabels(s.Labels()).WithSpec(spec)
}

// LimitRange returns a LimitRange with default requests and limits for the containers in the sandbox. The defaults are
// needed because a ResourceQuota on CPU or memory rejects containers that do not specify a value.
func (s Sandbox) LimitRange() runtime.ApplyConfiguration {
	caps := Caps(s.App, s.Class)
	capped := func(cpu, memory string) corev1.ResourceList {
		return corev1.ResourceList{
			corev1.ResourceCPU:    resource.MustParse(lower(caps.CPU, cpu)),
			corev1.ResourceMemory: resource.MustParse(lower(caps.Memory, memory)),
		}
	}
	requests := capped("50m", "64Mi")
	limits := corev1.ResourceList{}
	if s.Class.Spec.QuotaOn != v1alpha1.QuotaOnRequests {
		limits = capped("500m", "512Mi")
	}
	// If the AppClass caps ephemeral storage, give containers a default limit for it. The quota would otherwise admit a
	// container without that limit, and would not count the storage that it uses.
	if disk := string(s.Class.Spec.ExtraCaps[string(corev1.ResourceLimitsEphemeralStorage)]); disk != "" {
		requests[corev1.ResourceEphemeralStorage] = resource.MustParse(lower(disk, "64Mi"))
		limits[corev1.ResourceEphemeralStorage] = resource.MustParse(lower(disk, "1Gi"))
	}
	defaults := corev1ac.LimitRangeItem().WithType(corev1.LimitTypeContainer).WithDefaultRequest(requests)
	if len(limits) > 0 {
		defaults.WithDefault(limits)
	}
	return corev1ac.LimitRange(QuotaName, s.Name()).WithLabels(s.Labels()).WithSpec(corev1ac.LimitRangeSpec().WithLimits(defaults))
}
