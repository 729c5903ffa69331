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

// metricsGracePeriod is how long an autoscaler may lack its metrics before the operator warns about it. New pods have
// no metrics at first.
const metricsGracePeriod = 5 * time.Minute

// annotationWorkerStopped marks the Deployment of a worker that has no pods because its entry in spec.workers sets
// replicas to 0, as opposed to a suspension of the whole Application or a decision of an autoscaler.
const annotationWorkerStopped = v1alpha1.Domain + "/worker-stopped"

// Size holds the replica count and the update strategy of a Deployment.
type Size struct {
	// Replicas is the desired number of pods.
	Replicas int32
	// Recreate is true for the Recreate strategy, and false for a rolling update.
	Recreate bool
	// alone is true if the Deployment is limited to one pod and has no autoscaler, because it runs or is replacing a
	// revision that never had two pods at once.
	alone bool
	// replacing is true while a pod that must run alone is being replaced by a revision with a different replica count
	// or strategy.
	replacing bool
}

// SizeInSpec returns the replica count and update strategy that the spec defines for a Deployment. It ignores whether
// the Application is suspended.
func SizeInSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) Size {
	if p.IsWorkload() {
		strategy := p.Workload.Strategy
		return Size{
			Replicas: spec.WorkloadReplicas(&app.Spec, spec.Tiers[app.Spec.Tier].Replicas),
			Recreate: strategy == string(appsv1.RecreateDeploymentStrategyType) ||
				(strategy == "" && spec.IsPinned(&app.Spec)),
		}
	}
	replicas := ptr.Deref(p.Workload.Replicas, 1)
	if p.Scaling != nil {
		replicas = min(max(replicas, p.Scaling.MinReplicas, 1), p.Scaling.MaxReplicas)
	}
	// A worker with one replica and no autoscaler uses Recreate. It may be a scheduler, which must never run twice at
	// the same time.
	return Size{Replicas: replicas, Recreate: replicas <= 1 && !MayScale(app, snap, p)}
}

// currentSize returns the replica count and update strategy to apply to a Deployment now. Unlike [SizeInSpec], it takes
// into account a suspension, an earlier revision that still runs, and pods that must run alone.
func currentSize(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) Size {
	var size Size
	if p.Workload != nil {
		size = SizeInSpec(app, snap, p)
	} else {
		size.Replicas = ptr.Deref(p.Held.Deployment.Replicas, 1)
	}
	if p.Held != nil {
		kept := ptr.Deref(p.Held.Deployment.Strategy, appsv1ac.DeploymentStrategyApplyConfiguration{})
		size.Recreate = ptr.Deref(kept.Type, "") == appsv1.RecreateDeploymentStrategyType
	}
	isSingle := size.Recreate && size.Replicas <= 1 && p.Scaling == nil
	size.replacing = !isSingle && choice.ReplacesSinglePod(app, snap, p)
	size.alone = size.replacing || choice.RanAlone(app, snap, p)
	if size.alone {
		size.Replicas = min(size.Replicas, 1)
		size.Recreate = size.Recreate || size.replacing
	}
	if app.Spec.Suspended || isStoppedWorker(app, snap, p) {
		size.Replicas = 0
	}
	return size
}

// isStoppedWorker reports whether a worker is stopped by its own replicas field. A worker may have been removed from
// the spec while an earlier revision still has its Deployment. In that case, it remains stopped if it was before.
func isStoppedWorker(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	if p.Workload != nil {
		return !p.IsWorkload() && SizeInSpec(app, snap, p).Replicas == 0
	}
	deployment := snap.PodsOf(app, p.Ref).Deployment
	return deployment != nil && deployment.Annotations[annotationWorkerStopped] != ""
}

// Recreates reports whether a Deployment terminates its old pods before it starts new ones.
func Recreates(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	return currentSize(app, snap, choice, p).Recreate
}

// setsReplicas reports whether the operator sets spec.replicas on a Deployment, instead of leaving the field to an
// autoscaler. Suspending the Application normally sets the field to 0. An autoscaler's value is left alone if no pod
// can start anyway, either because the value is already 0 or because a scheduling gate blocks the pods.
func setsReplicas(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, size Size) bool {
	if existing := snap.PodsOf(app, p.Ref); app.Spec.Suspended && existing.IsScaledToZero() {
		return !existing.ScaledByOthers()
	}
	return size.Replicas == 0 || !isAutoscaled(app, snap, choice, p)
}

// appliedReplicas returns the replica count that the operator writes as long as no autoscaler has taken over the field.
// With spec.scaling and no explicit replicas, it keeps the live count within the configured bounds, so that no pod is
// terminated before the autoscaler has measured the load.
func appliedReplicas(existing live.Pods, p spec.Process, size Size) int32 {
	// A paused ScaledObject does not restore its replica count after the Deployment was stopped, so restore it here.
	if existing.PausedReplicas != nil && size.Replicas > 0 {
		return *existing.PausedReplicas
	}
	if p.Scaling == nil || p.Workload.Replicas != nil || existing.Deployment == nil || size.alone || size.Replicas == 0 {
		return size.Replicas
	}
	return min(max(ptr.Deref(existing.Deployment.Spec.Replicas, 1), size.Replicas), p.Scaling.MaxReplicas)
}

// renderScaling returns the HorizontalPodAutoscaler and the PodDisruptionBudget of a Deployment, where these are
// needed.
func renderScaling(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, replicas int32,
) (children []child.Child) {
	if HasOwnAutoscaler(app, snap, choice, p) {
		children = append(children, renderAutoscaler(app, p))
	}
	// Omit the budget for a single pod, and for pods that must stay on the same node as their volume. It would block
	// every drain of that node.
	if replicas >= 2 && !hasPinnedPods(app, snap, choice, p) {
		children = append(children, child.DisruptionBudget(app, p.Ref, spec.Selector(p.Label)))
	}
	return children
}

// HasOwnAutoscaler reports whether the operator renders a HorizontalPodAutoscaler for a process. This requires scaling
// in the spec. There is no autoscaler while the Application is suspended, while the process is limited to one pod, or
// if an external autoscaler exists, because two autoscalers for one Deployment disable each other.
func HasOwnAutoscaler(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	hasExternal := snap.PodsOf(app, p.Ref).HasScaler()
	return p.Scaling != nil && !app.Spec.Suspended && !hasExternal && !currentSize(app, snap, choice, p).alone
}

// MayScale reports whether a process has an autoscaler, either configured in the spec or external, that may change its
// replica count.
func MayScale(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	return p.Scaling != nil || snap.PodsOf(app, p.Ref).HasScaler()
}

// isAutoscaled reports whether the operator leaves a Deployment's spec.replicas to an autoscaler. This is true only
// after another field manager has set the field. If the operator stopped applying the field while it was the only
// owner, Kubernetes would reset it to 1.
func isAutoscaled(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	existing := snap.PodsOf(app, p.Ref)
	// The operator's HorizontalPodAutoscaler is inactive at zero replicas. External autoscalers such as KEDA can scale
	// to zero and back.
	isActive := existing.HasScaler() || (HasOwnAutoscaler(app, snap, choice, p) && !existing.IsScaledToZero())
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

// hasPinnedPods reports whether the pods of a process must run on the node that has the Application's volume attached,
// according to either the spec or the live Deployment. When "kubectl terdut plan" simulates the final state, the live
// Deployment counts only if it stays at an earlier revision.
func hasPinnedPods(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	return spec.IsPinned(&app.Spec) || (snap.IsPinnedNow(app, p.Ref) && (!snap.Settled || choice.Held != nil))
}

// scalingWarnings returns a warning if a replica count or scaling setting has no effect. It covers settings in the spec
// as well as manual scaling of the Deployment.
func scalingWarnings(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) []warning.Warning {
	if text := SinglePodWarning(app, p, snap.Revisions.History.Find(choice.RollbackTo)); text != "" && choice.IsRolledBack() {
		return []warning.Warning{warning.Hint("%s", text)}
	}
	overruled := overruledWarning(app, snap, p)
	switch existing := snap.PodsOf(app, p.Ref); {
	case p.Scaling != nil && existing.HasScaler():
		return []warning.Warning{warning.Mistake(
			"spec.%s has no effect, because %s scales the Deployment. Remove either the field or that autoscaler",
			scalingField(p), existing.Scaler())}
	case p.Scaling != nil && ptr.Deref(p.Workload.Replicas, 1) == 0:
		return []warning.Warning{warning.Mistake(
			"spec.%s.replicas: 0 has no effect while spec.%s is set. To stop the pods, remove spec.%[2]s",
			p.Field, scalingField(p))}
	case overruled != "":
		return []warning.Warning{warning.Mistake("%s", overruled)}
	case !HasOwnAutoscaler(app, snap, choice, p), !existing.IsScaledToZero(), !existing.ScaledByOthers():
		return nil
	case p.IsWorkload():
		return []warning.Warning{warning.Hint(
			"the Deployment was scaled to 0, but the operator scales it up again. To stop the pods, set spec.suspended")}
	}
	return []warning.Warning{warning.Hint(
		"Deployment %s was scaled to 0, but the operator scales it up again. To stop its pods, replace spec.%s with "+
			"replicas: 0",
		p.Name, scalingField(p))}
}

// overruledWarning returns a warning if the spec sets replicas to 0 for a process that has an external autoscaler. The
// operator then reverts every scale-up. Otherwise it returns "".
func overruledWarning(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) string {
	existing := snap.PodsOf(app, p.Ref)
	if existing.Autoscaler == "" || app.Spec.Suspended || p.Workload == nil || SizeInSpec(app, snap, p).Replicas > 0 {
		return ""
	}
	text := fmt.Sprintf(
		"spec.%s.replicas: 0 stops each pod that %s starts. Remove replicas to let it scale from zero",
		p.Field, existing.Scaler())
	if existing.ScaledObject != "" {
		text += ", or " + report.PauseAdvice(app, existing.ScaledObject)
	}
	return text
}

// missingMetricsWarnings returns a warning if a Deployment's autoscaler has lacked its metrics for metricsGracePeriod.
// The warning omits the autoscaler's own message, which contains a pod name and so would change with every rollout.
func missingMetricsWarnings(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []warning.Warning {
	existing := snap.PodsOf(app, p.Ref)
	fault := existing.ScalingFault
	isWanted := !app.Spec.Suspended && MayScale(app, snap, p)
	if fault == nil || !isWanted || untilMetricsWarning(fault, snap.Now) > 0 {
		return nil
	}
	text := fmt.Sprintf("the autoscaler of %s cannot measure the load (%s), so it does not add pods. For details, "+
		"run kubectl -n %s describe hpa %s",
		p.Ref, fault.Reason, app.Namespace, cmp.Or(existing.Autoscaler, p.Name))
	if existing.Autoscaler == "" {
		text += ". The autoscaler needs metrics-server, and resource requests in every container, including injected ones"
	}
	return []warning.Warning{warning.Hint("%s", text)}
}

// untilMetricsWarning returns the time that remains until the operator warns that an autoscaler lacks its metrics.
func untilMetricsWarning(fault *autoscalingv2.HorizontalPodAutoscalerCondition, now time.Time) time.Duration {
	return fault.LastTransitionTime.Add(metricsGracePeriod).Sub(now)
}

// SinglePodWarning returns a warning if rolling back to the target revision limits a process to one pod although the
// spec allows more. This happens if the process ran as a single pod in that revision. Otherwise it returns "".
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
	return fmt.Sprintf("%s is limited to 1 pod instead of %d because it ran as a single pod in revision %d. To run "+
		"more pods, change the manifest to that version", p.Ref, most, target.Number)
}

// kedaWarnings returns a warning if a Deployment was scaled externally and the operator lacks permission to list
// ScaledObjects. The operator then reverts the replica count, even though a paused ScaledObject may have set it.
func kedaWarnings(existing live.Pods) []warning.Warning {
	if !existing.ScaledObjectsHidden {
		return nil
	}
	return []warning.Warning{warning.Hint("the operator reverts external scaling of Deployment %s, even if a paused "+
		"KEDA ScaledObject has set the replica count. It cannot detect ScaledObjects, because it lacks permission to "+
		"list scaledobjects. Ask the platform team to update the operator's role", existing.Deployment.Name)}
}

// scalingField returns the path of a process's scaling field, relative to the spec.
func scalingField(p spec.Process) string {
	if p.IsWorkload() {
		return "scaling"
	}
	return p.Field + ".scaling"
}
