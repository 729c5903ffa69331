package application

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cutover"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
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

// Facts collects the state that the individual parts have read. Each part receives only its own field, never the whole
// struct.
type Facts struct {
	Database   database.Facts
	Cache      cache.Facts
	Queue      queue.Facts
	Process    process.Facts
	Migration  migration.Facts
	Cutover    cutover.Facts
	Route      route.Facts
	Backup     backup.Facts
	Keys       backup.KeyFacts
	Monitoring monitoring.Facts
	// RouteNow is the desired state of the route as decided during the read phase, before any child is written.
	RouteNow *route.Decision
	// Records lists the ControllerRevisions that this reconcile must create or update.
	Records []history.Record
	// Leftovers is the input for deciding what happens to children and data that are no longer in the spec.
	Leftovers decide.Facts
	// Drill describes the step that the restore drill took in this reconcile. It is set in the execute phase.
	Drill drill.Decision

	// choice is the choice of revision that Read made, before anything was written.
	choice *rollout.Choice
}

// Render returns the desired children of an Application. Each child comes after the children that it depends on.
//
// Render uses no client and no clock, and never sees the value of a Secret. It does modify pod templates that choice
// has cached, so do not render the same choice twice.
func Render(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts) []child.Child {
	running := choice.RunningProcesses(app, snap)
	url := route.URL(app, snap, &facts.Route)
	children := slices.Concat(
		under(v1alpha1.ConditionNetworkReady, isolation.Render(app, snap, running)),
		under(v1alpha1.ConditionDatabaseReady, database.Render(app, snap, &facts.Database)),
		under(v1alpha1.ConditionBackupReady, backup.RenderDatabase(app, snap, &facts.Backup)),
		backup.RenderRequested(app, snap, &facts.Database, &facts.Backup),
		under(v1alpha1.ConditionQueueReady, queue.Render(app, snap, &facts.Queue)),
		under(v1alpha1.ConditionCacheReady, cache.Render(app, snap, &facts.Cache)),
		under(v1alpha1.ConditionVolumeReady, volume.Render(app, snap, choice)),
		under(v1alpha1.ConditionWorkloadReady, process.RenderWorkload(app, snap, choice, running, &facts.Process)),
		under(v1alpha1.ConditionVolumeReady, volume.RenderRestore(app, snap)),
		under(v1alpha1.ConditionVolumeBackupReady, backup.RenderVolume(app, snap)),
		under(v1alpha1.ConditionKeyBackupReady, backup.RenderKeys(app, snap, &facts.Keys)),
		under(v1alpha1.ConditionMigrationReady, migration.Render(app, snap, choice, running, &facts.Migration)),
		under(v1alpha1.ConditionWorkersReady, process.RenderWorkers(app, snap, choice, running)),
		under(v1alpha1.ConditionJobsReady, process.RenderJobs(app, snap, choice, running)),
		under(v1alpha1.ConditionRouteReady, route.Render(app, snap, choice, running, &facts.Route)),
		under(v1alpha1.ConditionMonitoringReady, monitoring.Render(app, snap, choice, running, url, &facts.Monitoring)),
		under(v1alpha1.ConditionOnCallReady, monitoring.RenderOnCall(app, snap)),
	)
	isolation.HoldFirstPods(app, snap, children)
	cutover.Hold(app, snap, choice, running, &facts.Cutover, children)
	children = volume.StopForNewVolume(app, snap, choice, children)
	children = route.TurnBackFirst(app, snap, choice, running, children)
	volume.SetSELinuxLevel(app, snap, running, children)
	volume.KeepRunningGroup(running, children)
	return guard.SkipSavedSecrets(app, snap, children)
}

// under sets the condition in which the errors and warnings of the given children are reported.
func under(condition string, children []child.Child) []child.Child {
	for i := range children {
		children[i].Condition = condition
	}
	return children
}
