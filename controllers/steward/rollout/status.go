package rollout

import (
	"cmp"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// rollbackInterval is the requeue interval during a rollback. Polling is needed because the operator does not watch
// Secrets that only the earlier revision reads.
const rollbackInterval = 45 * time.Second

// Status returns the value of status.revision, which shows the running revision and the revision in the spec. It
// returns nil if the Application has no workload. The workload parameter is the Deployment after the writes of this
// reconcile, and may be nil.
func (choice *Choice) Status(
	app *v1alpha1.Application, snap *live.Snapshot, workload *appsv1.Deployment,
) *v1alpha1.RevisionStatus {
	if app.Spec.Workload == nil {
		return nil
	}
	history := snap.Revisions.History
	out := &v1alpha1.RevisionStatus{Wanted: choice.Wanted.Number, ID: choice.Wanted.ID}
	if choice.RollbackTo != 0 {
		out.Rollback = &v1alpha1.RollbackStatus{To: choice.RollbackTo, Refusal: status.Shorten(choice.Rejection)}
	}
	before := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{})
	out.Running = before.Running
	out.Image = before.Image
	if workload == nil {
		return out
	}
	applied := cmp.Or(revision.KeyOf(workload.Annotations).Number, choice.Applied.Number)
	counted := workload.Status.ObservedGeneration >= workload.Generation
	if applied == choice.Wanted.Number {
		if counted {
			out.NewPods = workload.Status.UpdatedReplicas
		} else if before.Wanted == choice.Wanted.Number {
			out.NewPods = min(before.NewPods, workload.Status.Replicas)
		}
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
	out.Image = live.Pods{Deployment: workload}.Image()
	return out
}

// RollbackProblem returns the error that reports a requested rollback in the Ready condition. It returns nil if no
// rollback is requested. It also returns nil while the Application is suspended, because no revision is running then.
func (choice *Choice) RollbackProblem(app *v1alpha1.Application) error {
	if choice.RollbackTo == 0 || app.Spec.Suspended {
		return nil
	}
	return status.RetryAfter(status.On(choice.Held, v1alpha1.ConditionReady), rollbackInterval)
}

// HowToRollBack returns a sentence to append to the message about a failed rollout. The sentence gives the rollback
// command, or explains why the rollback is rejected. It returns "" if there is no other revision that has served, or if
// a rollback is already in progress.
func (choice *Choice) HowToRollBack(app *v1alpha1.Application, snap *live.Snapshot) string {
	if choice.Rejection != "" {
		return fmt.Sprintf(". The rollback to revision %d is rejected: %s", choice.RollbackTo, choice.Rejection)
	}
	last := snap.Revisions.History.LastServed().Number
	if last == 0 || last == choice.Run.Number || choice.RollbackTo != 0 {
		return ""
	}
	if choice.advisesRollback(app, snap) {
		if rejection := checkSameDatabase(app, snap, last); rejection != "" {
			return fmt.Sprintf(". A rollback to revision %d would be rejected: %s", last, rejection)
		}
	}
	return fmt.Sprintf(". To return to revision %d, run kubectl terdut rollback -n %s application/%s",
		last, app.Namespace, app.Name)
}

// advisesRollback reports whether the status should consider suggesting a rollback. This is the case if the rollout of
// the revision in the spec has timed out, that revision is not the one that served last, and no rollback or other hold
// is in effect.
func (choice *Choice) advisesRollback(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return choice.Held == nil && choice.Applied == choice.Wanted &&
		snap.Revisions.History.LastServed().Number != choice.Wanted.Number && choice.HasTimedOut(app, snap, choice.Wanted)
}
