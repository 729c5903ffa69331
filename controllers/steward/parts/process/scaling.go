package process

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	autoscalingv2ac "k8s.io/client-go/applyconfigurations/autoscaling/v2"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// measuringTime is how long an autoscaler may lack its metrics without a warning. New pods have none at first.
const measuringTime = 5 * time.Minute

// Size is the number of pods of a Deployment, and how they are replaced.
type Size struct {
	Replicas int32
	Recreate bool
	// alone is true if the Deployment is held at one pod, without an autoscaler, because its revision never had two.
	alone bool
	// replacing is true while such a single pod gives way to a revision with other settings.
	replacing bool
}

// SizeInSpec returns the size that the spec gives one of its Deployments when it is not suspended.
func SizeInSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) Size {
	if p.IsWorkload() {
		strategy := p.Workload.Strategy
		return Size{
			Replicas: spec.WorkloadReplicas(&app.Spec, spec.Tiers[app.Spec.Tier].Replicas),
			Recreate: strategy == string(appsv1.RecreateDeploymentStrategyType) || strategy == "" && spec.IsPinned(&app.Spec),
		}
	}
	replicas := ptr.Deref(p.Workload.Replicas, 1)
	if p.Scaling != nil {
		replicas = min(max(replicas, p.Scaling.MinReplicas, 1), p.Scaling.MaxReplicas)
	}
	// A single worker may be a scheduler, which must not run twice.
	return Size{Replicas: replicas, Recreate: replicas <= 1 && !MayScale(app, snap, p)}
}

// currentSize returns the size that a Deployment gets now.
func currentSize(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) Size {
	var size Size
	if p.Workload != nil {
		size = SizeInSpec(app, snap, p)
	} else {
		size.Replicas = ptr.Deref(p.Earlier.Deployment.Replicas, 1)
	}
	if p.Earlier != nil {
		kept := ptr.Deref(p.Earlier.Deployment.Strategy, appsv1ac.DeploymentStrategyApplyConfiguration{})
		size.Recreate = ptr.Deref(kept.Type, "") == appsv1.RecreateDeploymentStrategyType
	}
	isSingle := size.Recreate && size.Replicas <= 1 && p.Scaling == nil
	size.replacing = !isSingle && choice.ReplacesSinglePod(app, snap, p)
	size.alone = size.replacing || choice.RanAlone(app, snap, p)
	if size.alone {
		size.Replicas = min(size.Replicas, 1)
		size.Recreate = size.Recreate || size.replacing
	}
	if app.Spec.Suspended {
		size.Replicas = 0
	}
	return size
}

// Recreates reports whether the old pods of a Deployment end before its new pods start.
func Recreates(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	return currentSize(app, snap, choice, p).Recreate
}

// setsReplicas reports whether the operator writes the number of pods. A suspension leaves the number of an autoscaler alone
// if it starts no pod, because it is 0 or the stop gate holds.
func setsReplicas(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, size Size) bool {
	if existing := snap.PodsOf(app, p.Ref); app.Spec.Suspended && existing.IsScaledToZero() {
		return !existing.ScaledByOthers()
	}
	return size.Replicas == 0 || !isAutoscaled(app, snap, choice, p)
}

// appliedReplicas returns the number of pods that is written while no autoscaler has set it. Our autoscaler starts from
// the live number, so that no pod ends before the load is measured.
func appliedReplicas(existing live.Pods, p spec.Process, size Size) int32 {
	if existing.PausedReplicas != nil && size.Replicas > 0 { // a paused KEDA does not set its number again after a stop
		return *existing.PausedReplicas
	}
	if p.Scaling == nil || p.Workload.Replicas != nil || existing.Deployment == nil || size.alone || size.Replicas == 0 {
		return size.Replicas
	}
	return min(max(ptr.Deref(existing.Deployment.Spec.Replicas, 1), size.Replicas), p.Scaling.MaxReplicas)
}

// renderScaling returns the autoscaler and the disruption budget of a Deployment.
func renderScaling(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, replicas int32,
) (children []child.Child) {
	if HasOwnAutoscaler(app, snap, choice, p) {
		children = append(children, renderAutoscaler(app, p))
	}
	// A budget for one pod, or for pods that can only move together, would block every drain of their node.
	if replicas >= 2 && !hasPinnedPods(app, snap, choice, p) {
		children = append(children, child.DisruptionBudget(app, p.Ref, spec.Selector(p.Label)))
	}
	return children
}

// HasOwnAutoscaler reports whether the scaling of a process is in force. Two autoscalers of one Deployment disable each
// other.
func HasOwnAutoscaler(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	hasExternal := snap.PodsOf(app, p.Ref).HasScaler()
	return p.Scaling != nil && !app.Spec.Suspended && !hasExternal && !currentSize(app, snap, choice, p).alone
}

// MayScale reports whether the spec or an external autoscaler may give a process more pods than its replicas.
func MayScale(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	return p.Scaling != nil || snap.PodsOf(app, p.Ref).HasScaler()
}

// isAutoscaled reports whether the number of pods is left to an autoscaler. That is so only after it
// has set one: if we dropped a number that we own, it would become 1.
func isAutoscaled(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	existing := snap.PodsOf(app, p.Ref)
	// Ours is disabled at zero pods. Others, such as KEDA, scale to zero and back.
	isActive := existing.HasScaler() || HasOwnAutoscaler(app, snap, choice, p) && !existing.IsScaledToZero()
	return isActive && existing.ScaledByOthers()
}

func renderAutoscaler(app *v1alpha1.Application, p spec.Process) child.Child {
	scaling := p.Scaling
	hpaSpec := autoscalingv2ac.HorizontalPodAutoscalerSpec().
		WithScaleTargetRef(autoscalingv2ac.CrossVersionObjectReference().
			WithAPIVersion("apps/v1").WithKind(kinds.Deployment.Kind).WithName(p.Name)).
		WithMinReplicas(max(scaling.MinReplicas, 1)).WithMaxReplicas(scaling.MaxReplicas)
	metrics := scaling.Metrics
	if len(metrics) == 0 {
		metrics = []v1alpha1.ScalingMetric{{Type: "cpu", Target: 70}}
	}
	for _, metric := range metrics {
		target := autoscalingv2ac.MetricTarget().
			WithType(autoscalingv2.UtilizationMetricType).
			WithAverageUtilization(metric.Target)
		source := autoscalingv2ac.ResourceMetricSource().WithName(corev1.ResourceName(metric.Type)).WithTarget(target)
		hpaSpec.WithMetrics(autoscalingv2ac.MetricSpec().WithType(autoscalingv2.ResourceMetricSourceType).WithResource(source))
	}
	object := autoscalingv2ac.HorizontalPodAutoscaler(p.Name, app.Namespace).
		WithLabels(child.LabelsOf(app, p.Label)).
		WithSpec(hpaSpec)
	return child.Child{Ref: kinds.Autoscaler.Named(p.Name), Needs: []kinds.Ref{p.Ref}, Object: object}
}

// hasPinnedPods reports whether the pods of a process stay on the node of the volume, now or with the template of the spec.
func hasPinnedPods(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	return spec.IsPinned(&app.Spec) || snap.IsPinnedNow(app, p.Ref) && (!snap.Settled || choice.Held != nil)
}

// scalingWarnings returns a warning if a number of pods, in the spec or set by hand, has no effect.
func scalingWarnings(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) []warning.Warning {
	if text := SinglePodWarning(app, p, snap.Revisions.History.Find(choice.RollbackTo)); text != "" && choice.IsRolledBack() {
		return []warning.Warning{warning.Hint("%s", text)}
	}
	overruled := overruledWarning(app, snap, p)
	switch existing := snap.PodsOf(app, p.Ref); {
	case p.Scaling != nil && existing.HasScaler():
		return []warning.Warning{warning.Mistake("spec.%s has no effect, because %s scales the Deployment: remove one of them",
			scalingField(p), existing.Scaler())}
	case p.Scaling != nil && ptr.Deref(p.Workload.Replicas, 1) == 0:
		return []warning.Warning{warning.Mistake("spec.%s.replicas: 0 has no effect beside spec.%s: remove that to stop the pods",
			p.Field, scalingField(p))}
	case overruled != "":
		return []warning.Warning{warning.Mistake("%s", overruled)}
	case !HasOwnAutoscaler(app, snap, choice, p), !existing.IsScaledToZero(), !existing.ScaledByOthers():
		return nil
	case p.IsWorkload():
		return []warning.Warning{warning.Hint("the Deployment was scaled to 0, which is undone: set spec.suspended to stop the pods")}
	}
	return []warning.Warning{warning.Hint(
		"Deployment %s was scaled to 0, which is undone: to stop its pods, replace spec.%s by replicas: 0",
		p.Name, scalingField(p))}
}

// overruledWarning returns a warning if the spec stops a process that an external autoscaler wants to scale, or "".
func overruledWarning(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) string {
	existing := snap.PodsOf(app, p.Ref)
	if existing.Autoscaler == "" || app.Spec.Suspended || p.Workload == nil || SizeInSpec(app, snap, p).Replicas > 0 {
		return ""
	}
	text := fmt.Sprintf("spec.%s.replicas: 0 takes back each pod that %s starts: remove it to let that scale from zero",
		p.Field, existing.Scaler())
	if existing.ScaledObject != "" {
		text += ", or " + report.PauseAdvice(app, existing.ScaledObject)
	}
	return text
}

// measuringWarnings returns a warning if the autoscaler of a Deployment has lacked its metrics for some time. It leaves out
// the autoscaler's own message, which names another pod after each rollout.
func measuringWarnings(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []warning.Warning {
	existing := snap.PodsOf(app, p.Ref)
	fault := existing.ScalingFault
	isWanted := !app.Spec.Suspended && MayScale(app, snap, p)
	if fault == nil || !isWanted || untilMeasuringWarning(fault, snap.Now) > 0 {
		return nil
	}
	text := fmt.Sprintf("the autoscaler of %s cannot measure its load (%s), and so adds no pods: see kubectl -n %s describe hpa %s",
		p.Ref, fault.Reason, app.Namespace, cmp.Or(existing.Autoscaler, p.Name))
	if existing.Autoscaler == "" {
		text += ". It needs metrics-server, and requests in every container, including injected ones"
	}
	return []warning.Warning{warning.Hint("%s", text)}
}

// untilMeasuringWarning returns how much longer an autoscaler may lack its metrics without a warning.
func untilMeasuringWarning(fault *autoscalingv2.HorizontalPodAutoscalerCondition, now time.Time) time.Duration {
	return fault.LastTransitionTime.Add(measuringTime).Sub(now)
}

// SinglePodWarning returns a warning if a rollback to a revision gives a process of the spec fewer pods than the spec
// asks for, or "".
func SinglePodWarning(app *v1alpha1.Application, p spec.Process, target *revision.Record) string {
	if !slices.Contains(target.Alone, p.Name) || p.Workload == nil || p.Kind != kinds.Deployment {
		return ""
	}
	most := SizeInSpec(app, &live.Snapshot{}, p).Replicas
	if p.Scaling != nil {
		most = p.Scaling.MaxReplicas
	}
	if most <= 1 {
		return ""
	}
	return fmt.Sprintf("%s is limited to 1 pod instead of %d, because it ran alone in revision %d: "+
		"for more pods, put that version into the manifest", p.Ref, most, target.Number)
}

// kedaWarnings returns a warning if the number of pods is taken back although KEDA may have set it.
func kedaWarnings(existing live.Pods) []warning.Warning {
	if !existing.ScaledObjectsHidden {
		return nil
	}
	return []warning.Warning{warning.Hint("the scaling of Deployment %s is undone even if KEDA has paused it, "+
		"because the operator may not list scaledobjects: ask the platform team to update its role", existing.Deployment.Name)}
}

// scalingField returns the place of a process's scaling in the spec.
func scalingField(p spec.Process) string {
	if p.IsWorkload() {
		return "scaling"
	}
	return p.Field + ".scaling"
}
