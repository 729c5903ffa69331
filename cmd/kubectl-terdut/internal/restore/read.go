package restore

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/backup"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Read plans a restore of the database that an Application uses. It returns an error that explains the problem if the
// database cannot be restored. It does not modify the cluster.
func Read(ctx context.Context, c client.Reader, app *steward.Application, options Options, now time.Time) (*Plan, error) {
	usage, err := database.Read(ctx, c, app)
	if err != nil {
		return nil, err
	}
	list := &steward.ApplicationList{}
	if err = c.List(ctx, list, client.InNamespace(app.Namespace)); err != nil {
		return nil, err
	}
	all := applications(list.Items)
	for _, candidate := range all.withArchives(app, usage) {
		last := candidate.Status.Database
		last.PreviousArchive = cmp.Or(last.PreviousArchive, backup.ForgottenArchive(ctx, c, candidate))
	}
	// Ignore an invalid time here. newPlan rejects it later, with a message that includes the restorable time range.
	at, _ := parseMoment(options.Time, now)
	from, err := findSource(app, usage, all, at.Time)
	if err != nil {
		return nil, err
	}
	plan, err := newPlan(from, all, options, now)
	if err != nil || !plan.isNew {
		return plan, err
	}
	retained, err := readCluster(ctx, c, plan.Copy)
	if err == nil {
		return nil, fmt.Errorf("the Cluster %s already exists, so the copy would use its data instead of the "+
			"restored backup. Choose another --name", retained.Name)
	}
	return plan, client.IgnoreNotFound(err)
}

// readCluster returns the CloudNativePG Cluster whose name is derived from the name of the Application.
func readCluster(ctx context.Context, c client.Reader, app *steward.Application) (cluster *cnpg.Cluster, err error) {
	object := live.NewObject(kinds.Cluster)
	if err = c.Get(ctx, live.Key(app, steward.DatabaseName(app.Name)), object); err != nil {
		return nil, err
	}
	err = live.Decode(object, &cluster)
	return cluster, err
}
