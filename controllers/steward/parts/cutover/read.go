package cutover

import (
	"context"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// pollInterval is short, because pods are not watched and the service is down.
const pollInterval = 3 * time.Second

// Facts says how far a cutover is. It is empty at all other times.
type Facts struct {
	move move
	// unready is the Cluster of the new database while it does not serve. Nothing is stopped until it does.
	unready string
	// running are the processes with the old database that have not stopped.
	running []kinds.Ref
	// pod is a pod with the old database that has not ended, or "".
	pod string
}

// Read fills in the facts. It sends requests only during a cutover.
func Read(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts,
) error {
	m := pendingMove(app, snap, choice)
	if m == nil {
		return nil
	}
	facts.move = *m
	if err := readTarget(ctx, reader, app, facts); err != nil || facts.unready != "" {
		return err
	}
	facts.running = slices.DeleteFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool {
		return snap.PodsOf(app, ref).HasStopped() || choice.HasRevision(app, snap, ref, choice.Run)
	})
	members, err := live.ListPods(ctx, app, reader.API, spec.OwnPods(app))
	for i := range members {
		if pod := &members[i]; !pods.HasEnded(pod) && databaseOf(app, &pod.Spec) == m.from {
			facts.pod = pod.Name
		}
	}
	return err
}

// readTarget notes if the new database is a Cluster that does not serve. Its Secret exists long before a restore has ended.
func readTarget(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts) error {
	provider := spec.Provider(facts.move.to)
	if provider == "" || app.Spec.Suspended {
		return nil
	}
	object, err := reader.Get(ctx, app, kinds.Cluster.Named(v1alpha1.DatabaseName(provider)), reader.Cached)
	if object == nil {
		return err
	}
	if cluster := apply.As[cnpg.Cluster](object); !cnpg.IsComplete(cluster) && !cnpg.AcceptsWrites(cluster) {
		facts.unready = cluster.Name
	}
	return nil
}
