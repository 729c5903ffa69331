package adoption

import (
	"context"
	"fmt"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

var adoptableKinds = []*kinds.Kind{kinds.Deployment, kinds.Service, kinds.ServiceAccount}

// NameConflict returns the problem to report when the name of a child is taken by an object that does not belong to the
// Application. If that object is being adopted, the problem describes the progress of the adoption.
func NameConflict(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref,
) error {
	advice := "Delete or rename it, or choose another name for this Application"
	if instead := adviceForData(ref); instead != "" {
		advice = instead
	}
	switch isAdoptable := ref.Name == app.Name && slices.Contains(adoptableKinds, ref.Kind); {
	case isAdoptable && isRequested(app):
		return progress(ctx, reader, app, snap)
	case isAdoptable:
		advice += ". If a running service uses it, adopt it instead, as described in docs/services/adopt.md"
	case slices.Contains(kinds.Routes, ref.Kind):
		advice = "To keep it, remove spec.route. To replace it without downtime, see docs/services/adopt.md"
	}
	return status.Conflict("", v1alpha1.ReasonNameConflict, "%s exists and belongs to another owner. %s", ref, advice)
}

// AwaitsNewPods reports whether a result belongs to a Service whose adoption waits only for the rollout of the workload.
// The state of that rollout is then more useful to report than the wait.
func AwaitsNewPods(app *v1alpha1.Application, snap *live.Snapshot, res *child.Result) bool {
	isWaiting := res.Conflict && status.HasReason(res.Err, v1alpha1.ReasonProgressing)
	isRollingOut := snap.Workload.Deployment != nil && !hasNewPods(snap)
	return res.Ref == kinds.Service.Named(app.Name) && isWaiting && isRollingOut
}

// adviceForData returns what to do about a foreign object that may hold data, or "" for any other object. Such an
// object cannot be renamed, and deleting it would destroy its data.
func adviceForData(ref kinds.Ref) string {
	const instead = "It may hold data, so keep it. To use it, %s. Otherwise choose another name for this Application"
	switch ref.Kind {
	case kinds.Cluster:
		return fmt.Sprintf(instead, "name its credentials in spec.database.secretRef, or import it into a second "+
			"Application as described in docs/services/import-database.md")
	case kinds.RabbitmqCluster, kinds.RedisFailover:
		return fmt.Sprintf(instead, "put its credentials into a Secret, and name that in the block's secretRef")
	case kinds.Claim:
		return fmt.Sprintf(instead, "list it in spec.workload.mounts")
	}
	return ""
}

// progress returns the problem to report while an adoption is blocked or in progress.
func progress(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	old, obstacle, err := readAdoptee(ctx, reader, app, snap)
	switch {
	case err != nil:
		return err
	case obstacle != nil:
		return status.RetryAfter(obstacle, status.PollInterval)
	case old.Deployment != nil:
		return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
			"Deployment %s is being adopted. Its pods keep serving until a rollout has replaced them",
			app.Name), stepInterval)
	case old.Account != nil:
		return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
			"ServiceAccount %s is being adopted", app.Name), stepInterval)
	}
	return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
		"Service %s will be adopted as soon as the new pods are ready. It keeps its address and ports",
		app.Name), status.PollInterval)
}
