package resource

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// ScheduleAdvice returns advice if o is an escalation rule that pages only the person on call, with no other target and
// no fallback topic. Otherwise it returns "". Such a rule pages nobody once the on-call schedule runs out, and no
// status reports this, because the operator does not read the schedule.
func ScheduleAdvice(o *unstructured.Unstructured) string {
	rule := &v1alpha1.TerdutEscalationRule{}
	if o.GroupVersionKind() != Rule.GroupVersionKind || runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, rule) != nil {
		return ""
	}
	if rule.Spec.FallbackTopic != "" || len(rule.Spec.Levels) == 0 {
		return ""
	}
	for _, level := range rule.Spec.Levels {
		for _, target := range level.Targets {
			if target.Kind != v1alpha1.TargetOnCall {
				return ""
			}
		}
	}
	return "this rule only pages the person on call, so nobody is paged while the on-call schedule is empty or has " +
		"run out. Add a target of kind user, or set spec.fallbackTopic"
}
