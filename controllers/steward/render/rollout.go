package render

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationReplacing is on a Deployment while pods that ran alone give way to a revision with other settings.
const annotationReplacing = v1alpha1.Domain + "/replacing-single-pod"

// Replaced reports whether no process needs what only earlier revisions use: all have rolled out the wanted one.
// Pods that are ending may still use it.
func Replaced(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	if app.Spec.Workload == nil || app.DeletionTimestamp != nil {
		return true
	}
	hasServed := snap.Revisions.History.Find(choice.Wanted.Number).HasServed()
	return choice.Held == nil && (snap.Settled || hasRolledOut(app, snap, choice, choice.Wanted, !hasServed))
}

// hasRolledOut reports whether all processes have a revision, and no pods of another.
func hasRolledOut(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, key revision.Key, mustBeReady bool) bool {
	refs := snap.ExistingProcesses(app)
	for _, p := range spec.Processes(app) {
		if p.Kind != kinds.Job && key == choice.Wanted && !slices.Contains(refs, p.Ref) {
			return false
		}
	}
	return !slices.ContainsFunc(refs, func(ref kinds.Ref) bool {
		switch d := snap.PodsOf(app, ref).Deployment; {
		case !hasRevision(app, snap, choice, ref, key):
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

// serves reports whether a revision has all its pods, and at least one.
func serves(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, key revision.Key) bool {
	return anyDeployment(app, snap, choice, key, func(d *appsv1.Deployment) bool { return d.Status.AvailableReplicas > 0 }) && hasRolledOut(app, snap, choice, key, true)
}

// hasTimedOut reports whether the rollout of a revision has made no progress within its timeout.
func hasTimedOut(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, key revision.Key) bool {
	return !app.Spec.Suspended && anyDeployment(app, snap, choice, key, pods.TimedOut) || key == choice.Wanted && deadlinePassed(app, snap, choice)
}

// lacksDeadline reports whether the wanted revision has never served, and has a rollout for which Kubernetes keeps no deadline.
func lacksDeadline(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	wanted := choice.Wanted
	return !app.Spec.Suspended && !snap.Revisions.History.Find(wanted.Number).HasServed() &&
		anyDeployment(app, snap, choice, wanted, pods.LacksDeadline)
}

// IsOverdue reports whether a Deployment has passed the timeout of the wanted revision, in a rollout for which Kubernetes keeps
// no deadline.
func IsOverdue(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, d *appsv1.Deployment) bool {
	return pods.LacksDeadline(d) && deadlinePassed(app, snap, choice)
}

func deadlinePassed(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	since := snap.Revisions.History.Find(choice.Wanted.Number).Unready
	timeout := cmp.Or(ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).Timeout, "10m")
	return !since.IsZero() && snap.Now.Sub(since) >= time.Duration(spec.TimeoutSeconds(timeout))*time.Second && lacksDeadline(app, snap, choice)
}

// anyDeployment reports whether a Deployment with a revision has a property.
func anyDeployment(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, key revision.Key, property func(*appsv1.Deployment) bool) bool {
	return slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool {
		d := snap.PodsOf(app, ref).Deployment
		return d != nil && property(d) && hasRevision(app, snap, choice, ref, key)
	})
}

// isAlone reports whether a Deployment must not have a second pod, or be left to an autoscaler.
func isAlone(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	existing := snap.PodsOf(app, ref)
	deployment := existing.Deployment
	if deployment == nil || ptr.Deref(deployment.Spec.Replicas, 1) > 1 || existing.Autoscaler != "" || existing.HasOwnAutoscaler {
		return false
	}
	losesVolume := snap.IsPinnedNow(app, ref) && !spec.IsPinned(&app.Spec)
	return deployment.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || losesVolume
}

// ranAlone reports whether a process has an earlier revision that never had two pods.
func ranAlone(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, p spec.Process) bool {
	return p.Earlier != nil && choice.Run != choice.Wanted && slices.Contains(recordOf(app, snap, choice, choice.Run).Alone, p.Name)
}

// replacesSinglePod reports whether a process gets another revision while a pod that ran alone may exist.
// Kubernetes would apply a new number of pods to the old template first.
func replacesSinglePod(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, p spec.Process) bool {
	deployment := snap.PodsOf(app, p.Ref).Deployment
	switch {
	case snap.Settled, !isAlone(app, snap, p.Ref):
		return false
	case hasRevision(app, snap, choice, p.Ref, choice.Run):
		return deployment.Annotations[annotationReplacing] != "" && !pods.RolledOut(deployment)
	}
	return ptr.Deref(deployment.Spec.Replicas, 1) > 0 || !pods.RolledOut(deployment)
}

// RevisionStatus returns what runs and what is wanted, or nil without a workload. workload is its Deployment after this
// reconcile, or nil.
func RevisionStatus(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, workload *appsv1.Deployment) *v1alpha1.RevisionStatus {
	if app.Spec.Workload == nil {
		return nil
	}
	history := snap.Revisions.History
	out := &v1alpha1.RevisionStatus{Wanted: choice.Wanted.Number, ID: choice.Wanted.ID}
	if choice.RollbackTo != 0 {
		out.Rollback = &v1alpha1.RollbackStatus{To: choice.RollbackTo, Refusal: status.Shorten(choice.Refusal)}
	}
	before := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{})
	out.Running = before.Running
	out.Image = before.Image
	if workload == nil {
		return out
	}
	applied := cmp.Or(revision.KeyOf(workload.Annotations).Number, choice.Applied.Number)
	counted := workload.Status.ObservedGeneration >= workload.Generation
	switch {
	case applied != choice.Wanted.Number:
	case counted:
		out.NewPods = workload.Status.UpdatedReplicas
	case before.Wanted == choice.Wanted.Number:
		out.NewPods = min(before.NewPods, workload.Status.Replicas)
	}
	out.OldPods = workload.Status.Replicas - out.NewPods

	hasOldPods := !counted || workload.Status.UpdatedReplicas < workload.Status.Replicas
	if hasOldPods && out.Running != 0 {
		return out
	}
	if hasOldPods && choice.Applied.Number != 0 && choice.Applied.Number != applied {
		out.Running = choice.Applied.Number
		out.Image = history.Find(out.Running).Image
		return out
	}
	out.Running = applied
	out.Image = imageOf(workload)
	return out
}

// imageOf returns the image of our container in a Deployment, or "".
func imageOf(d *appsv1.Deployment) string {
	for i := range d.Spec.Template.Spec.Containers {
		if c := &d.Spec.Template.Spec.Containers[i]; c.Name == d.Name {
			return c.Image
		}
	}
	return ""
}
