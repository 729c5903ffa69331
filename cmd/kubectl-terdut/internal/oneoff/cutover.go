package oneoff

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// checkCutover guards one-off commands during a cutover to another database. While the workload is stopped for the
// cutover, it rejects the run and psql commands, because their pod could stay connected to the old database. If the
// workload's pods use a different database than the spec selects, it tells the user which of the two the command
// connects to.
func (r *Runner) checkCutover(ctx context.Context, kind string) error {
	app := r.App
	if app.Spec.Workload == nil {
		return nil
	}
	workload := &appsv1.Deployment{}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(app), workload)
	// Ignore Forbidden, because the psql and dump commands must work without permission to read Deployments.
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return err
	}
	podSecret := spec.DatabaseSecretOf(&workload.Spec.Template.Spec)
	specSecret := spec.WorkloadOf(app).DatabaseSecret()
	switch {
	case spec.IsStoppedForCutover(workload) && kind != "dump":
		return fmt.Errorf("%s is stopped for a cutover to another database. Try again when %s shows its new pods",
			app.Name, resource.Application.Command("status", app))
	case !spec.IsCutover(podSecret, specSecret):
		return nil
	case kind == "run":
		r.Status.Say("The command connects to the database in Secret %s, which the pods of %s currently use. The spec "+
			"selects a different database, in Secret %s.",
			podSecret, app.Name, specSecret)
	default:
		r.Status.Say("Connecting to the database that the spec selects (Secret %s). The pods of %s use a different "+
			"database, in Secret %s.",
			specSecret, app.Name, podSecret)
	}
	return nil
}
