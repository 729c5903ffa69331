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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// annotationReplacing is on a Deployment while pods that ran alone give way to a revision with other settings.
const annotationReplacing = v1alpha1.Domain + "/replacing-single-pod"

// Replaced reports whether no process needs what only earlier revisions use: all have rolled out the wanted one.
// Pods that are ending may still use it.
func Replaced(app *v1alpha1.Application, in Inputs) bool {
	if app.Spec.Workload == nil || app.DeletionTimestamp != nil {
		return true
	}
	r := newRenderer(app, in)
	hasServed := in.Revisions.History.Find(r.choice.Wanted.Number).HasServed()
	return r.choice.Held == nil && (in.settled || r.hasRolledOut(r.choice.Wanted, !hasServed))
}

// hasRolledOut reports whether all processes have a revision, and no pods of another.
func (r *renderer) hasRolledOut(key revision.Key, mustBeReady bool) bool {
	refs := r.liveProcesses()
	for _, p := range Processes(r.app) {
		if p.Kind != Job && key == r.choice.Wanted && !slices.Contains(refs, p.Ref) {
			return false
		}
	}
	return !slices.ContainsFunc(refs, func(ref Ref) bool {
		switch d := r.pods(ref).Deployment; {
		case !r.hasRevision(ref, key):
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
func (r *renderer) serves(key revision.Key) bool {
	return r.anyDeployment(key, func(d *appsv1.Deployment) bool { return d.Status.AvailableReplicas > 0 }) && r.hasRolledOut(key, true)
}

// hasTimedOut reports whether the rollout of a revision has made no progress within its timeout.
func (r *renderer) hasTimedOut(key revision.Key) bool {
	return !r.app.Spec.Suspended && r.anyDeployment(key, pods.TimedOut) || key == r.choice.Wanted && r.deadlinePassed()
}

// lacksDeadline reports whether the wanted revision has never served, and has a rollout for which Kubernetes keeps no deadline.
func (r *renderer) lacksDeadline() bool {
	wanted := r.choice.Wanted
	return !r.app.Spec.Suspended && !r.in.Revisions.History.Find(wanted.Number).HasServed() &&
		r.anyDeployment(wanted, pods.LacksDeadline)
}

// IsOverdue reports whether a Deployment has passed the timeout of the wanted revision, in a rollout for which Kubernetes keeps
// no deadline.
func IsOverdue(app *v1alpha1.Application, in Inputs, d *appsv1.Deployment) bool {
	return pods.LacksDeadline(d) && newRenderer(app, in).deadlinePassed()
}

func (r *renderer) deadlinePassed() bool {
	since := r.in.Revisions.History.Find(r.choice.Wanted.Number).Unready
	timeout := cmp.Or(ptr.Deref(r.app.Spec.Rollout, v1alpha1.Rollout{}).Timeout, "10m")
	return !since.IsZero() && r.in.Now.Sub(since) >= time.Duration(timeoutSeconds(timeout))*time.Second && r.lacksDeadline()
}

// anyDeployment reports whether a Deployment with a revision has a property.
func (r *renderer) anyDeployment(key revision.Key, property func(*appsv1.Deployment) bool) bool {
	return slices.ContainsFunc(r.liveProcesses(), func(ref Ref) bool {
		d := r.pods(ref).Deployment
		return d != nil && property(d) && r.hasRevision(ref, key)
	})
}

// isAlone reports whether a Deployment must not have a second pod, or be left to an autoscaler.
func (r *renderer) isAlone(ref Ref) bool {
	existing := r.pods(ref)
	deployment := existing.Deployment
	if deployment == nil || ptr.Deref(deployment.Spec.Replicas, 1) > 1 || existing.Autoscaler != "" || existing.HasOwnAutoscaler {
		return false
	}
	losesVolume := r.isPinnedNow(ref) && !isPinned(&r.app.Spec)
	return deployment.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || losesVolume
}

// ranAlone reports whether a process has an earlier revision that never had two pods.
func (r *renderer) ranAlone(p Process) bool {
	return p.earlier != nil && r.choice.Run != r.choice.Wanted && slices.Contains(r.recordOf(r.choice.Run).Alone, p.Name)
}

// replacesSinglePod reports whether a process gets another revision while a pod that ran alone may exist.
// Kubernetes would apply a new number of pods to the old template first.
func (r *renderer) replacesSinglePod(p Process) bool {
	deployment := r.pods(p.Ref).Deployment
	switch {
	case r.in.settled, !r.isAlone(p.Ref):
		return false
	case r.hasRevision(p.Ref, r.choice.Run):
		return deployment.Annotations[annotationReplacing] != "" && !pods.RolledOut(deployment)
	}
	return ptr.Deref(deployment.Spec.Replicas, 1) > 0 || !pods.RolledOut(deployment)
}

// RevisionStatus returns what runs and what is wanted, or nil without a workload. workload is its Deployment after this
// reconcile, or nil.
func RevisionStatus(app *v1alpha1.Application, in Inputs, choice Choice, workload *appsv1.Deployment) *v1alpha1.RevisionStatus {
	if app.Spec.Workload == nil {
		return nil
	}
	c, history := choice, in.Revisions.History
	out := &v1alpha1.RevisionStatus{Wanted: c.Wanted.Number, ID: c.Wanted.ID}
	if c.RollbackTo != 0 {
		out.Rollback = &v1alpha1.RollbackStatus{To: c.RollbackTo, Refusal: status.Shorten(c.Refusal)}
	}
	before := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{})
	out.Running = before.Running
	out.Image = before.Image
	if workload == nil {
		return out
	}
	applied := cmp.Or(revision.KeyOf(workload.Annotations).Number, c.Applied.Number)
	counted := workload.Status.ObservedGeneration >= workload.Generation
	switch {
	case applied != c.Wanted.Number:
	case counted:
		out.NewPods = workload.Status.UpdatedReplicas
	case before.Wanted == c.Wanted.Number:
		out.NewPods = min(before.NewPods, workload.Status.Replicas)
	}
	out.OldPods = workload.Status.Replicas - out.NewPods

	hasOldPods := !counted || workload.Status.UpdatedReplicas < workload.Status.Replicas
	if hasOldPods && out.Running != 0 {
		return out
	}
	if hasOldPods && c.Applied.Number != 0 && c.Applied.Number != applied {
		out.Running = c.Applied.Number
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
