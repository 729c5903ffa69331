package revisions

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// alreadyRuns reports whether the workload's Deployment is known to run the given revision with that revision's image.
// The Application's status is not sufficient for this, because it keeps reporting the previous revision as running
// until a rollout has finished.
func (r *Revisions) alreadyRuns(ctx context.Context, c client.Reader, number int64) bool {
	workload := &appsv1.Deployment{}
	if r.app.Status.Revision.Running != number || c.Get(ctx, client.ObjectKeyFromObject(r.app), workload) != nil {
		return false
	}
	image := live.Pods{Deployment: workload}.Image()
	return revision.KeyOf(workload.Annotations).Number == number && image == r.history.Find(number).Image
}

// describeNoChange returns the opening lines of the description of a rollback whose target revision is already running.
// The lines suggest an earlier revision that the user may have meant. The first choice is a revision that has served
// with the image in the current spec, as is the case after the user has reverted the manifest. The second choice is the
// earlier revision that served most recently.
func (r *Revisions) describeNoChange(running int64) []string {
	earlier := r.history.Before(running)
	advice := "Use --to to select another revision. To list the revisions, run " + r.command("history")
	if to := cmp.Or(earlier.WithImage(r.app.Spec.Workload.Image).LastServed().Number, earlier.LastServed().Number); to != 0 {
		advice = fmt.Sprintf("To go back to %s: %s --to %d", earlier.Find(to).Image, r.command("rollback"), to)
	}
	return []string{
		fmt.Sprintf("%s already runs revision %d, %s", r.Name(), running, r.history.Find(running).Image),
		fmt.Sprintf("This rollback does not change the running pods. It only prevents revision %d from rolling out.",
			r.Wanted()),
		advice,
	}
}
