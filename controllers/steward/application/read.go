package application

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cutover"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/queue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// Read is the first phase of a reconcile. It returns the snapshot of the Application's objects, and the facts that each
// part reads in addition. The plugin's plan and render commands use it too. In the operator, reading an Application
// that is in a steady state uses only the cache and sends no API requests.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application) (*live.Snapshot, *Facts, error) {
	snap, err := reader.Snapshot(ctx, app)
	if err != nil {
		return nil, nil, err
	}
	facts := &Facts{}
	for _, read := range []func() error{
		func() error { return history.Read(ctx, reader, app, snap) },
		// migration.Read clears snap.Retry if the migration Job has already handled the retry request.
		func() error { return migration.Read(ctx, reader, app, snap) },
		func() error { return guard.Read(ctx, reader, app, snap) },
		func() error { return database.Read(ctx, reader, app, snap, &facts.Database) },
		func() error { return cache.Read(ctx, reader, app, snap, &facts.Cache) },
		func() error { return queue.Read(ctx, reader, app, snap, &facts.Queue) },
		func() error { return process.Read(ctx, reader, app, snap, &facts.Process) },
		func() error { return rollout.ReadDrains(ctx, reader, app, snap) },
		func() error { return isolation.Read(ctx, reader, app, snap) },
		func() error { return route.Read(ctx, reader, app, snap, &facts.Route) },
		func() error { return volume.Read(ctx, reader, app, snap) },
		func() error { return backup.Read(ctx, reader, app, snap, &facts.Backup) },
		func() error { return backup.ReadKeys(ctx, reader, app, snap, &facts.Keys) },
		func() error { return monitoring.Read(ctx, reader, app, snap, &facts.Monitoring) },
	} {
		if err = read(); err != nil {
			return nil, nil, err
		}
	}

	// The remaining reads depend on which revision runs, and that choice needs everything that was read above.
	facts.Records, err = history.ReadPending(ctx, reader, app, snap)
	if err != nil {
		return nil, nil, err
	}
	if err = rollout.ReadHeld(ctx, reader, app, snap); err != nil {
		return nil, nil, err
	}
	choice := rollout.Choose(app, snap)
	facts.choice = choice
	if err = rollout.ReadHeldHashes(ctx, reader, app, snap, choice); err != nil {
		return nil, nil, err
	}
	if err = process.ReadLastPods(ctx, reader, app, snap, choice); err != nil {
		return nil, nil, err
	}
	if err = migration.ReadRestart(ctx, reader, app, snap, choice, &facts.Migration); err != nil {
		return nil, nil, err
	}
	if err = cutover.Read(ctx, reader, app, snap, choice, &facts.Cutover); err != nil {
		return nil, nil, err
	}
	facts.Leftovers, err = decide.Read(ctx, reader, app, snap, choice)
	facts.RouteNow = &route.Decision{}
	if app.Spec.Route != nil {
		facts.RouteNow = route.Decide(app, snap, choice, choice.RunningProcesses(app, snap), &facts.Route)
	}
	facts.Leftovers.KeepsFormerRoute = facts.RouteNow.Former == route.FormerServes
	return snap, facts, err
}
