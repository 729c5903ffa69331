package rollout

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// AnnotationReplacing is set on a Deployment that was limited to a single pod, while that pod is being replaced by a
// revision without this limit.
const AnnotationReplacing = v1alpha1.Domain + "/replacing-single-pod"

// clockDelay is how long a rollout must last before the operator records a start time for its own timeout. The delay
// saves that write for rollouts that finish quickly.
const clockDelay = 30 * time.Second

// Replaced reports whether all processes have rolled out the revision in the spec, so that objects that only earlier
// revisions use are no longer needed. Terminating pods may still be using those objects. It also returns true if the
// Application has no workload or is being deleted.
func (choice *Choice) Replaced(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if app.Spec.Workload == nil || app.DeletionTimestamp != nil {
		return true
	}
	hasServed := snap.Revisions.History.Find(choice.Wanted.Number).HasServed()
	return choice.Held == nil && (snap.Settled || choice.hasRolledOut(app, snap, choice.Wanted, !hasServed))
}

// hasRolledOut reports whether all Deployments and CronJobs have the given revision, and no Deployment has pods of
// another revision left. If mustBeReady is true, all desired pods must also be available.
func (choice *Choice) hasRolledOut(app *v1alpha1.Application, snap *live.Snapshot, key revision.Key, mustBeReady bool) bool {
	refs := snap.ExistingProcesses(app)
	for _, p := range spec.Processes(app) {
		if p.Kind != kinds.Job && key == choice.Wanted && !slices.Contains(refs, p.Ref) {
			return false
		}
	}
	return !slices.ContainsFunc(refs, func(ref kinds.Ref) bool {
		switch d := snap.PodsOf(app, ref).Deployment; {
		case !choice.HasRevision(app, snap, ref, key):
			return true
		case d == nil:
			return false
		case mustBeReady:
			return !pods.RolledOut(d) || d.Status.AvailableReplicas < ptr.Deref(d.Spec.Replicas, 1)
		default:
			return d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas < d.Status.Replicas
		}
	})
}

// Serves reports whether the given revision is fully rolled out, with all desired pods available and at least one pod
// in total. It returns false if a user has edited the workload's image, because those pods do not show whether the
// revision works.
func (choice *Choice) Serves(app *v1alpha1.Application, snap *live.Snapshot, key revision.Key) bool {
	image := snap.Revisions.History.Find(key.Number).Image
	if workload := snap.Workload.Deployment; workload != nil && live.EditedImage(workload, app.Name, image) != "" {
		return false
	}
	hasReadyPod := func(d *appsv1.Deployment) bool { return d.Status.AvailableReplicas > 0 }
	return choice.anyDeployment(app, snap, key, hasReadyPod) && choice.hasRolledOut(app, snap, key, true)
}

// HasTimedOut reports whether the rollout of the given revision has made no progress within its timeout. It checks both
// the progress deadline of the Deployments and the timeout that the operator tracks itself.
func (choice *Choice) HasTimedOut(app *v1alpha1.Application, snap *live.Snapshot, key revision.Key) bool {
	if !app.Spec.Suspended && choice.anyDeployment(app, snap, key, pods.TimedOut) {
		return true
	}
	return key == choice.Wanted && choice.deadlinePassed(app, snap)
}

// LacksDeadline reports whether the operator has to enforce the rollout timeout itself, because the progress deadline
// of a Deployment does not cover its current state. This applies only to the revision in the spec, and only until its
// pods have all been ready once.
func (choice *Choice) LacksDeadline(app *v1alpha1.Application, snap *live.Snapshot) bool {
	wanted := choice.Wanted
	needsClock := func(d *appsv1.Deployment) bool { return choice.needsClock(app, snap, d) }
	return !app.Spec.Suspended && !snap.Revisions.History.Find(wanted.Number).HasServed() &&
		choice.anyDeployment(app, snap, wanted, needsClock)
}

// needsClock reports whether the operator has to time the rollout of a Deployment itself. The Deployment's progress
// deadline is unsuitable in three situations:
//   - With the Recreate strategy, the deadline keeps running while an old pod terminates. The operator starts timing
//     only after that pod's grace period.
//   - After some changes, Kubernetes considers the rollout complete and enforces no deadline.
//   - If a new pod keeps crashing, each restart resets the deadline.
//
// Healthy rollouts briefly look like the first and the last situation, so these two count only after clockDelay.
func (choice *Choice) needsClock(app *v1alpha1.Application, snap *live.Snapshot, d *appsv1.Deployment) bool {
	hasStarted := !snap.Revisions.History.Find(choice.Wanted.Number).Unready.IsZero()
	isSlow := hasStarted || snap.Now.Sub(apply.LastApplied(d)) >= clockDelay
	if pods.AwaitsOldPods(d) {
		return isSlow && snap.PodsOf(app, kinds.Deployment.Named(d.Name)).Draining == ""
	}
	return pods.LacksDeadline(d) || (isSlow && hasNoLastingPod(d))
}

// hasNoLastingPod reports whether a Deployment has new pods, but none of them has stayed ready for minReadySeconds. The
// Deployment's status does not show whether the available pods are old or new. The function relies on the fact that a
// rolling update removes an old pod only after a new pod has become available.
func hasNoLastingPod(d *appsv1.Deployment) bool {
	hasNewPods := d.Status.ObservedGeneration >= d.Generation && d.Status.UpdatedReplicas > 0
	oldPods := d.Status.Replicas - d.Status.UpdatedReplicas
	hasReplacedNone := oldPods >= ptr.Deref(d.Spec.Replicas, 1) && d.Status.AvailableReplicas <= oldPods
	return d.Spec.MinReadySeconds > 0 && hasNewPods && (d.Status.AvailableReplicas == 0 || hasReplacedNone)
}

// IsOverdue reports whether a Deployment has exceeded the rollout timeout that the operator tracks itself in cases
// where the Deployment's progress deadline is unsuitable.
func (choice *Choice) IsOverdue(app *v1alpha1.Application, snap *live.Snapshot, d *appsv1.Deployment) bool {
	return choice.deadlinePassed(app, snap) && choice.needsClock(app, snap, d)
}

// deadlinePassed reports whether the revision in the spec has been missing ready pods for the whole
// rollout timeout. The time is measured from the start time that the operator stored in the ControllerRevision.
func (choice *Choice) deadlinePassed(app *v1alpha1.Application, snap *live.Snapshot) bool {
	since := snap.Revisions.History.Find(choice.Wanted.Number).Unready
	return !since.IsZero() && snap.Now.Sub(since) >= longestTimeout(app) && choice.LacksDeadline(app, snap)
}

// longestTimeout returns the rollout timeout of the Deployment in the spec that may take the longest to start. All
// Deployments of a revision share one timer.
func longestTimeout(app *v1alpha1.Application) time.Duration {
	var longest int64
	for _, p := range spec.Processes(app) {
		if p.Kind == kinds.Deployment {
			seconds, _ := p.RolloutSeconds()
			longest = max(longest, seconds)
		}
	}
	return time.Duration(longest) * time.Second
}

// anyDeployment reports whether property returns true for at least one Deployment that has the given revision.
func (choice *Choice) anyDeployment(
	app *v1alpha1.Application, snap *live.Snapshot, key revision.Key, property func(*appsv1.Deployment) bool,
) bool {
	return slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool {
		d := snap.PodsOf(app, ref).Deployment
		return d != nil && property(d) && choice.HasRevision(app, snap, ref, key)
	})
}

// isAlone reports whether an existing Deployment is limited to a single pod, so that it must not be scaled up or handed
// to an autoscaler. This applies to a Deployment with at most one replica and no autoscaler, if it uses the Recreate
// strategy or is pinned to a single-node volume that the spec no longer has.
func isAlone(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	existing := snap.PodsOf(app, ref)
	deployment := existing.Deployment
	isAutoscaled := existing.HasScaler() || existing.HasOwnAutoscaler
	if deployment == nil || ptr.Deref(deployment.Spec.Replicas, 1) > 1 || isAutoscaled {
		return false
	}
	losesVolume := snap.IsPinnedNow(app, ref) && !spec.IsPinned(&app.Spec)
	return deployment.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || losesVolume
}

// RanAlone reports whether a process is held at an earlier revision in which it was limited to a single pod.
func (choice *Choice) RanAlone(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	return p.Held != nil && choice.Run != choice.Wanted &&
		slices.Contains(choice.recordOf(app, snap, choice.Run).Alone, p.Name)
}

// ReplacesSinglePod reports whether a Deployment that is limited to a single pod is moving to another revision, and its
// old pod may still exist. The replica count must not be raised yet, because Kubernetes would scale up the old pod
// template first.
func (choice *Choice) ReplacesSinglePod(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	deployment := snap.PodsOf(app, p.Ref).Deployment
	switch {
	case snap.Settled, !isAlone(app, snap, p.Ref):
		return false
	case choice.HasRevision(app, snap, p.Ref, choice.Run):
		return deployment.Annotations[AnnotationReplacing] != "" && !pods.RolledOut(deployment)
	}
	return ptr.Deref(deployment.Spec.Replicas, 1) > 0 || !pods.RolledOut(deployment)
}
