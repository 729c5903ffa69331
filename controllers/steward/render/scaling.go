package render

import (
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	autoscalingv2ac "k8s.io/client-go/applyconfigurations/autoscaling/v2"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// scaling returns the autoscaler and the disruption budget of a Deployment.
func (r *renderer) scaling(p Process, replicas int32) (children []Child) {
	if p.IsWorkload() && r.hasOwnAutoscaler() {
		children = append(children, r.autoscaler())
	}
	// A budget for one pod, or for pods that can only move together, would block every drain of their node.
	if replicas >= 2 && !r.mountsVolume(p) {
		children = append(children, r.disruptionBudget(p.Ref, selector(p.label)))
	}
	return children
}

// hasOwnAutoscaler reports whether spec.scaling is in force. Two autoscalers of one Deployment disable each other.
func (r *renderer) hasOwnAutoscaler() bool {
	return r.app.Spec.Scaling != nil && !r.app.Spec.Suspended && r.in.Workload.Autoscaler == "" && !r.size(r.processes[0]).alone
}

// scaledByOthers reports whether another field manager has set the number of pods.
func (p Pods) scaledByOthers() bool {
	return p.Live != nil && !apply.Owns(p.Live, "spec", "replicas")
}

// IsScaledWithoutAutoscaler reports whether somebody has set the number of pods, and no HorizontalPodAutoscaler explains that.
func (p Pods) IsScaledWithoutAutoscaler() bool {
	return p.Autoscaler == "" && !p.HasOwnAutoscaler && p.scaledByOthers()
}

// Scaler returns the external autoscaler. Its name is "" if there is none.
func (p Pods) Scaler() Ref {
	if p.IsScaledObject {
		return ScaledObject.Named(p.Autoscaler)
	}
	return Autoscaler.Named(p.Autoscaler)
}

// kedaWarnings returns a warning if the number of pods is taken back although KEDA may have set it.
func (p Pods) kedaWarnings() []string {
	if !p.ScaledObjectsHidden {
		return nil
	}
	return []string{fmt.Sprintf("the scaling of Deployment %s is undone even if KEDA has paused it, because the operator may not list "+
		"scaledobjects: ask the platform team to update its role", p.Live.Name)}
}

// autoscaled reports whether the number of pods is left to an autoscaler. That is so only after it
// has set one: if we dropped a number that we own, it would become 1.
func (r *renderer) autoscaled(p Process) bool {
	facts := r.pods(p.Ref)
	if !facts.scaledByOthers() {
		return false
	}
	// Ours is disabled at zero pods. Others, such as KEDA, scale to zero and back.
	return facts.Autoscaler != "" || p.IsWorkload() && r.hasOwnAutoscaler() && ptr.Deref(facts.Live.Spec.Replicas, 1) > 0
}

func (r *renderer) scalingWarnings() []string {
	switch {
	case r.app.Spec.Scaling != nil && r.in.Workload.Autoscaler != "":
		return []string{fmt.Sprintf("spec.scaling has no effect, because %s scales the Deployment: remove one of them",
			r.in.Workload.Scaler())}
	case r.hasOwnAutoscaler() && r.in.Workload.scaledByOthers() && !r.autoscaled(workloadOf(r.app)):
		return []string{"the Deployment was scaled to 0, which is undone: set spec.suspended to stop the pods"}
	}
	return nil
}

func (r *renderer) autoscaler() Child {
	scaling := r.app.Spec.Scaling
	spec := autoscalingv2ac.HorizontalPodAutoscalerSpec().
		WithScaleTargetRef(autoscalingv2ac.CrossVersionObjectReference().WithAPIVersion("apps/v1").WithKind(Deployment.Kind).WithName(r.app.Name)).
		WithMinReplicas(max(scaling.MinReplicas, 1)).WithMaxReplicas(scaling.MaxReplicas)
	targets := scaling.Metrics
	if len(targets) == 0 {
		targets = []v1alpha1.ScalingMetric{{Type: "cpu", Target: 70}}
	}
	for _, m := range targets {
		spec.WithMetrics(autoscalingv2ac.MetricSpec().WithType(autoscalingv2.ResourceMetricSourceType).WithResource(
			autoscalingv2ac.ResourceMetricSource().WithName(corev1.ResourceName(m.Type)).
				WithTarget(autoscalingv2ac.MetricTarget().WithType(autoscalingv2.UtilizationMetricType).WithAverageUtilization(m.Target))))
	}
	return Child{
		Ref: r.ref(Autoscaler), Needs: []Ref{r.ref(Deployment)},
		Object: autoscalingv2ac.HorizontalPodAutoscaler(r.app.Name, r.app.Namespace).WithLabels(r.labels()).WithSpec(spec),
	}
}

// disruptionBudget returns a budget that lets one pod of a child be evicted at a time.
func (r *renderer) disruptionBudget(of Ref, podLabels map[string]string) Child {
	return Child{
		Ref: Ref{DisruptionBudget, of.Name}, Needs: []Ref{of},
		Object: policyv1ac.PodDisruptionBudget(of.Name, r.app.Namespace).WithLabels(r.labels()).WithSpec(policyv1ac.PodDisruptionBudgetSpec().
			WithMaxUnavailable(intstr.FromInt32(1)).WithUnhealthyPodEvictionPolicy(policyv1.AlwaysAllow).
			WithSelector(metav1ac.LabelSelector().WithMatchLabels(podLabels))),
	}
}
