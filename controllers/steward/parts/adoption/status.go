package adoption

import (
	"context"
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// NameConflict returns the problem to report when the name of a child is taken by an object that does not belong to the
// Application. If that object is being adopted, the problem describes the progress of the adoption.
func NameConflict(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref,
) error {
	advice := "Delete or rename it, or choose another name for this Application"
	if instead := adviceForData(ref); instead != "" {
		advice = instead
	}
	if ref == kinds.Deployment.Named(app.Name) || ref == kinds.Service.Named(app.Name) {
		if isRequested(app) {
			return progress(ctx, reader, app, snap)
		}
		advice += ". If it is serving traffic, adopt it instead, as described in docs/services/adopt.md"
	}
	return status.Conflict("", v1alpha1.ReasonNameConflict, "%s exists and belongs to another owner. %s", ref, advice)
}

// adviceForData returns what to do about a foreign object that may hold data, or "" for any other object. Such an
// object cannot be renamed, and deleting it would destroy its data.
func adviceForData(ref kinds.Ref) string {
	const instead = "It may hold data, so keep it. To use it, %s. Otherwise choose another name for this Application"
	switch ref.Kind {
	case kinds.Cluster, kinds.RabbitmqCluster, kinds.RedisFailover:
		return fmt.Sprintf(instead, "put its credentials into a Secret, and name that in the block's secretRef")
	case kinds.Claim:
		return fmt.Sprintf(instead, "list it in spec.workload.mounts")
	}
	return ""
}

// progress returns the problem to report while the adoption of a Deployment or Service is blocked or in progress.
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
	}
	return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
		"Service %s will be adopted as soon as the new Deployment exists. It keeps its address and ports",
		app.Name), status.PollInterval)
}
