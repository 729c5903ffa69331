package revisions

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// pollInterval is how often the Application is read while waiting for the operator to accept or reject a rollback.
const pollInterval = 250 * time.Millisecond

// Rollback describes a planned rollback, which can be passed to [Revisions.Request].
type Rollback struct {
	// To is the number of the revision to roll back to.
	To int64
	// CutoverNotice is a notice that the rollback moves the pods to another database, and that the rows written since the last
	// cutover stay in the current database. It is empty if the database does not change.
	CutoverNotice string
	// Warning is set if the pods keep using their current database although the spec selects a different one.
	Warning string
	// Protection is a notice that the operator still keeps a filter or an annotation on the route that has been removed
	// from the spec. It is empty if there is none.
	Protection string
	// AlreadyRuns is true if the user did not choose a revision, and the workload already runs the revision that was
	// selected by default.
	AlreadyRuns bool
}

// PlanRollback checks and describes a rollback without changing the cluster. The chosen parameter is true if the user
// selected the target revision. Otherwise the revision number is ignored, and the default target is used.
func (r *Revisions) PlanRollback(ctx context.Context, c client.Reader, to int64, chosen bool) (Rollback, error) {
	if !chosen {
		to = r.defaultTarget()
	}
	if err := r.checkTarget(to, chosen); err != nil {
		return Rollback{}, err
	}
	rollback, err := r.planCutover(ctx, c, to, chosen)
	if err != nil {
		return Rollback{}, err
	}
	rollback.AlreadyRuns = !chosen && r.alreadyRuns(ctx, c, to)
	return rollback, nil
}

// defaultTarget returns the revision to roll back to if the user does not choose one. Among the revisions that are
// older than the current spec, it picks the one that served most recently, or 0 if none has served. If a rollback is
// already in effect, it returns that rollback's target, so that repeating the command does not go back further.
func (r *Revisions) defaultTarget() int64 {
	if r.isRolledBack() {
		return r.app.Status.Revision.Rollback.To
	}
	return r.history.Before(r.Wanted()).LastServed().Number
}

// isRolledBack reports whether a rollback is in effect, whether a user requested it or spec.rollout.onFailure triggered
// it.
func (r *Revisions) isRolledBack() bool {
	rollback := r.app.Status.Revision.Rollback
	return rollback != nil && rollback.Refusal == ""
}

// checkTarget returns an error if the Application and its revision history already show that the rollback is
// impossible. The operator later checks whether the dependencies of the target revision are available.
func (r *Revisions) checkTarget(to int64, chosen bool) error {
	name := r.Name()
	see := "see " + r.command("history")
	ready := meta.FindStatusCondition(r.app.Status.Conditions, steward.ConditionReady)
	switch {
	case r.app.Annotations[steward.Domain+"/paused"] == "true":
		return fmt.Errorf("%s is paused: first run %s", name, r.command("resume"))
	case ready == nil || ready.ObservedGeneration != r.app.Generation:
		return fmt.Errorf("the operator has not processed the latest change to %s yet. Try again in a moment", name)
	case to == 0 && !chosen:
		return fmt.Errorf("%s has no earlier revision whose pods were all ready. Correct the spec, or %s", name, see)
	case to == r.Wanted():
		return fmt.Errorf("cannot roll back to revision %d because the current spec describes that revision. To "+
			"return to it from a rollback, use --cancel", to)
	case !r.history.Has(to):
		return fmt.Errorf("%s has no revision %d: %s", name, to, see)
	case !r.history.Find(to).WasRolledOut():
		return fmt.Errorf("cannot roll back to revision %d of %s because there is no record that it was rolled out: %s",
			to, name, see)
	}
	return nil
}

// requestFor returns the content of the annotation that requests a rollback to the given revision.
func (r *Revisions) requestFor(to int64) revision.Rollback {
	return revision.Rollback{From: revision.Key{Number: r.Wanted(), ID: r.app.Status.Revision.ID}, To: to}
}

func rollbackRejected(to int64, reason string) error {
	return fmt.Errorf("revision %d cannot run, and nothing was changed: %s", to, reason)
}

// Request sets the rollback annotation on the Application, and waits until the operator accepts or rejects the
// rollback. If the rollback is rejected, Request restores the previous value of the annotation.
func (r *Revisions) Request(ctx context.Context, c client.Client, rollback Rollback, timeout time.Duration) error {
	current := r.app.Status.Revision
	request := r.requestFor(rollback.To)
	// The status may already show that the operator rejected an automatic rollback because it would change the
	// database. Remember that rejection, so that it is not mistaken for the response to this request.
	var policyRejection steward.RollbackStatus
	if rollback.CutoverNotice != "" && current.Rollback != nil && current.Rollback.Refusal != "" && revision.RollbackOf(r.app) != request {
		policyRejection = *current.Rollback
	}
	if err := r.annotate(ctx, c, request.String()); err != nil {
		return err
	}
	var response *steward.RevisionStatus
	pending, err := status.Await(ctx, terminal.New(io.Discard), pollInterval, timeout, func(ctx context.Context) (string, error) {
		now, err := getApplication(ctx, c, client.ObjectKeyFromObject(r.app))
		if err != nil {
			return "", err
		}
		response = cmp.Or(now.Status.Revision, &steward.RevisionStatus{})
		hasResponded := response.Rollback != nil && response.Rollback.To == rollback.To && *response.Rollback != policyRejection
		if hasResponded || response.Wanted != current.Wanted {
			return "", nil
		}
		return "the operator has not responded", nil
	})
	switch {
	case pending != "":
		return fmt.Errorf("the rollback was requested, but %s. Run kubectl terdut doctor, or use --cancel to "+
			"withdraw the request", pending)
	// Do not wrap err. If it is caused by an expired login, the plugin would replace this whole message with advice on
	// logging in.
	case err != nil:
		return fmt.Errorf("the rollback was requested, but the operator's response could not be read (%s). See %s",
			err.Error(), r.command("status"))
	case response.Wanted != current.Wanted:
		return errors.New("the spec changed after the rollback was requested, which ends the rollback. See " + r.command("history"))
	case response.Rollback.Refusal != "":
		rejection := rollbackRejected(rollback.To, response.Rollback.Refusal)
		return errors.Join(rejection, r.annotate(ctx, c, r.app.Annotations[steward.AnnotationRollback]))
	}
	return nil
}

// annotate sets the rollback annotation on the Application. An empty value removes the annotation.
func (r *Revisions) annotate(ctx context.Context, c client.Client, value string) error {
	var annotation *string
	if value != "" {
		annotation = &value
	}
	_, err := resource.Annotate(ctx, c, resource.Application.Object(r.app.Namespace, r.app.Name), "rollback", annotation)
	return err
}

// Cancellation is the result of [Revisions.CancelRollback].
type Cancellation struct {
	// Message tells the user whether a rollback was cancelled, and what happens next.
	Message string
	// CutoverNotice is a notice that cancelling the rollback moves the pods to another database, and that the rows written
	// since the last cutover stay in the current database. It is empty if the database does not change.
	CutoverNotice string
}

// CancelRollback removes the annotation that requests a rollback. It returns an error if the rollback was triggered
// automatically by spec.rollout.onFailure, because removing the annotation does not end an automatic rollback.
func (r *Revisions) CancelRollback(ctx context.Context, c client.Client) (Cancellation, error) {
	current, err := databaseOfPods(ctx, c, r.app)
	if err != nil {
		return Cancellation{}, err
	}
	if err = r.annotate(ctx, c, ""); err != nil {
		return Cancellation{}, err
	}
	wasRequested := revision.RollbackOf(r.app).From.Number == r.Wanted()
	if !wasRequested && r.isRolledBack() {
		return Cancellation{}, fmt.Errorf("%s was rolled back automatically by spec.rollout.onFailure, which "+
			"--cancel cannot undo. To retry revision %d, run %s",
			r.Name(), r.Wanted(), r.command("reconcile"))
	}
	if !wasRequested {
		return Cancellation{Message: r.Name() + " has no rollback to cancel"}, nil
	}

	cancelled := Cancellation{Message: fmt.Sprintf("cancelled the rollback of %s. The spec describes revision %d",
		r.Name(), r.Wanted())}
	hasPolicy := r.app.Spec.Rollout != nil && r.app.Spec.Rollout.OnFailure == steward.FailureRollback
	named := spec.WorkloadOf(r.app).DatabaseSecret()
	switch {
	case r.isRolledBack() && hasPolicy && r.history.Find(r.Wanted()).Failed:
		cancelled.Message += ". That revision failed, so spec.rollout.onFailure keeps the Application on the earlier " +
			"revision until you run " + r.command("reconcile")
	case spec.IsCutover(current, named):
		cancelled.CutoverNotice = cutoverNotice(r.Wanted(), current, named)
	}
	return cancelled, nil
}
