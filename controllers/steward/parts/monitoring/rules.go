package monitoring

import (
	"cmp"
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// renderRules returns the PrometheusRule with the built-in alerts, and the PrometheusRule with the team's custom
// alerts. Warnings about the custom alerts are attached to the team's PrometheusRule. If that object is not rendered,
// they are attached to the built-in one.
func renderRules(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts,
) []child.Child {
	teamRules, warnings := renderTeamRules(app, snap, running, facts)
	children := append(renderPartRules(app, snap, choice, running), teamRules...)
	if len(children) > 0 {
		last := &children[len(children)-1]
		last.Warnings = append(last.Warnings, warnings...)
	}
	return children
}

// renderPartRules returns the PrometheusRule with the built-in alerts for the processes and data services that belong
// to the Application. The rule does not depend on any other child, so one missing component does not disable the alerts
// for the others.
func renderPartRules(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) []child.Child {
	hosts, warnings := probedHosts(app, snap)
	parts := watchedParts(app, snap, choice, running)
	parts.Route = len(hosts) > 0
	begin, testWarnings := testAlertStart(app, snap)
	parts.TestAlert = begin
	group := alerts.For(app, spec.Effective(app), parts)
	if len(group.Rules) == 0 {
		return nil
	}
	file := alerts.File{Groups: []alerts.Group{group}}
	rules := child.Custom(app, kinds.PrometheusRule.Named(app.Name), objectMeta(app, snap), file)
	rules.Warnings = slices.Concat(warnings, testWarnings)
	return []child.Child{rules}
}

// watchedParts collects the input for package alerts. It lists the components of the Application that need alerts, and
// the failures that the operator has observed but that no metric shows.
func watchedParts(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) alerts.Parts {
	parts := alerts.Parts{
		Database:        hasDatabaseAlerts(app, snap),
		Queue:           snap.Manages(spec.Queue(app)),
		Cache:           snap.Manages(spec.Cache(app)),
		DataLost:        cmp.Or(guard.LostDatabase(app, snap), guard.LostVolume(app, snap)) != nil,
		BackupStoreLost: database.HasArchive(app, snap) && !snap.BackupStoreExists && snap.ArchiveDigest == "",
	}
	if database.HasArchive(app, snap) {
		parts.BackupSchedule = snap.BackupSchedule(app)
	}
	parts.LacksBackups = lacksBackups(app, snap)
	parts.DatabaseApart = parts.Database && app.Spec.Database.AntiAffinity != v1alpha1.AntiAffinityPreferred
	parts.DatabaseIsAwaited = isDatabaseAwaited(app, snap)
	parts.FullDisk = database.FullDiskAlert(app, snap)
	parts.FailoverGrace = backup.FailoverGrace(snap)
	parts.Drill = drill.Alerts(app)
	if parts.Cache && cache.DefaultedPolicy(app.Spec.Cache) == cache.NoEviction {
		parts.CacheCapacity = cache.Capacity(app.Spec.Cache)
	}
	cacheVolumes := spec.CacheVolumes(app)
	for _, s := range append(cacheVolumes[:], spec.Volume(app)) {
		if snap.Manages(s) {
			parts.Claims = append(parts.Claims, s.Name)
		}
	}
	parts.MayDrain = drainingDeployments(app, snap, choice, running)
	parts.VolumeBackups = backup.VolumeAlerts(app, snap)
	parts.KeyBackupFailed = backup.KeysHaveFailed(app)
	parts.Migration, parts.MigrationFailed = watchedMigration(app, snap, choice)
	parts.RolledBack = choice.RollbackTo != 0 && choice.Rejection == ""
	parts.RolloutFailed = !parts.RolledBack && choice.HasTimedOut(app, snap, choice.Run)
	for _, p := range running {
		if app.Spec.Suspended || snap.PodsOf(app, p.Ref).IsGated() {
			parts.Stopped = append(parts.Stopped, p.Name)
		}
		if snap.Foreign.Has(p.Ref) {
			continue
		}
		switch name := strings.TrimPrefix(p.Name, app.Name+"-"); {
		case p.IsWorkload():
			parts.Workload = true
			parts.Requests = ScrapeEndpoint(app, p) != nil
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, ""))
		case p.Kind == kinds.Deployment:
			parts.Workers = append(parts.Workers, name)
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, name))
		// A suspended job has no alerts, because there would be no later successful run to resolve them.
		case !process.IsSuspendedJob(app, snap, p):
			parts.Jobs = append(parts.Jobs, name)
			if problem := snap.PodsOf(app, p.Ref).Run.Problem; problem != nil && problem.Reason == v1alpha1.ReasonJobNotStarted {
				parts.JobsNotStarted = append(parts.JobsNotStarted, name)
			}
		}
	}
	return parts
}

// lacksBackups reports whether the Application's database should be backed up, but has no archive at all.
func lacksBackups(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if !snap.ExpectsBackups() || app.Spec.Suspended {
		return false
	}
	lacksStore := snap.Manages(spec.Database(app)) && snap.BackupSchedule(app) != "" && !database.HasArchive(app, snap)
	return lacksStore || (snap.UsesDatabaseWithoutBackups && spec.TierHasBackups(app))
}

// drainingDeployments returns the names of the Deployments that may have no ready pod while an old pod terminates,
// without this being an outage. These Deployments use the Recreate strategy and do not serve requests.
func drainingDeployments(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) (names []string) {
	for _, p := range running {
		if p.Kind == kinds.Deployment && !servesRequests(p) && process.Recreates(app, snap, choice, p) {
			names = append(names, p.Name)
		}
	}
	return names
}

// servesRequests reports whether a process has a port on which it receives requests. A worker's metrics port does not
// count, unless the route also sends requests to that worker.
func servesRequests(p spec.Process) bool {
	isScrapedOnly := func(port v1alpha1.Port) bool { return port.Name == metricsPort && !p.IsWorkload() && p.Path == "" }
	return slices.ContainsFunc(spec.PortsOf(p), func(port v1alpha1.Port) bool { return !isScrapedOnly(port) })
}

func hasDatabaseAlerts(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return snap.Manages(spec.Database(app)) && !awaitsDemotion(app, snap)
}

// awaitsDemotion reports whether the database is an import whose source still serves. Its alerts would all fire, because
// it has no primary, standbys or backups yet.
func awaitsDemotion(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Database == nil {
		return spec.ImportFrom(app) != "" && guard.LostDatabase(app, snap) == nil
	}
	return cnpg.IsImporting(snap.Database) && snap.Database.Spec.Replica.Token == ""
}

// isDatabaseAwaited reports whether the database is being restored and nothing depends on it yet. That is the case if
// the new database does not replace a lost one, and the workload does not use it yet.
func isDatabaseAwaited(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if guard.DatabaseSource(app, snap) == nil || cnpg.HasStarted(snap.Database) {
		return false
	}
	isLost := slices.ContainsFunc(app.Status.Protected, func(data v1alpha1.ProtectedData) bool { return data.Kind == kinds.Cluster.Kind })
	workload := snap.Workload.Deployment
	return !isLost && (workload == nil || spec.DatabaseSecretOf(&workload.Spec.Template.Spec) != spec.Database(app).Secret)
}

// watchedDeployment describes the sidecars and the autoscaler of a Deployment for package alerts. The worker parameter
// is the name of the worker, or "" for the workload.
func watchedDeployment(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, worker string,
) alerts.Deployment {
	d := alerts.Deployment{Worker: worker, Sidecars: p.SidecarNames()}
	if process.HasOwnAutoscaler(app, snap, choice, p) {
		d.Scaling = p.Scaling
	}
	return d
}

// watchedMigration reports whether the migration needs an alerting rule, and whether the operator has seen the
// migration fail or hang.
func watchedMigration(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) (isWatched, hasFailed bool) {
	if app.Spec.Migration == nil || snap.Foreign.Has(spec.MigrationJob(app)) {
		return false, false
	}
	hasFailed = choice.MigrationHasFailed(app, snap) || snap.Migration.Hangs != ""
	// When reverting to an earlier image, the operator may tolerate a failed migration, which the Job's metrics do not
	// show. The migration of a revert therefore has an alert only after the operator itself has counted it as failed.
	return hasFailed || !snap.Migration.IsRevert(), hasFailed
}
