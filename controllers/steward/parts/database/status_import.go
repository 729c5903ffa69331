package database

import (
	"cmp"
	"context"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// replicaProblem returns an error that explains why a Cluster is a read-only replica, and what happens next.
func replicaProblem(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
	cluster *cnpg.Cluster, phase string,
) error {
	if !cnpg.IsImporting(cluster) {
		return status.Stalled("", v1alpha1.ReasonNotReady, "Cluster %s is read-only, because it was demoted to a "+
			"replica. Set spec.database.secretRef to the Secret of the Cluster that accepts writes", cluster.Name)
	}
	if mistake := renamed(app, snap, facts); mistake != nil {
		return mistake
	}
	state := cmp.Or(status.Shorten(phase), "it is starting")
	if !cnpg.InstancesAreReady(cluster) {
		members, err := live.ListPods(ctx, app, reader.API, spec.DatabasePods(app))
		if err != nil {
			return err
		}
		if stuck := pods.Problem(members); stuck != nil {
			state = stuck.Message
		}
		state = strings.TrimSuffix(state, ".") + ". If this persists, see " + logsCommand(cluster)
	}
	return importProblem(app, facts, cluster, state)
}
