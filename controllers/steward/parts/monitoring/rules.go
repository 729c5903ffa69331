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

// renderRules returns our PrometheusRule and the team's. Ours has the warnings about the team's alerts if none of them applies.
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

// renderPartRules returns the alerts on all parts that are ours. It needs no other child, so that one part
// that is missing leaves the others watched.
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

// watchedParts returns the parts that get alerts, and the failures that only the operator knows of.
func watchedParts(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) alerts.Parts {
	parts := alerts.Parts{
		Database:        snap.Manages(spec.Database(app)),
		Backups:         database.HasArchive(app, snap),
		Queue:           snap.Manages(spec.Queue(app)),
		Cache:           snap.Manages(spec.Cache(app)),
		DataLost:        cmp.Or(guard.LostDatabase(app, snap), guard.LostVolume(app, snap)) != nil,
		BackupStoreLost: database.HasArchive(app, snap) && !snap.BackupStoreExists && snap.ArchiveDigest == "",
	}
	parts.DatabaseApart = parts.Database && app.Spec.Database.AntiAffinity != v1alpha1.AntiAffinityPreferred
	parts.DatabaseIsAwaited = isDatabaseAwaited(app, snap)
	parts.FullDisk = database.FullDiskAlert(app, snap)
	parts.FailoverGrace = backup.FailoverGrace(snap)
	parts.Drill = drill.Alerts(app)
	if parts.Cache && cache.EvictionPolicy(app.Spec.Cache) == cache.NoEviction {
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
	parts.Migration, parts.MigrationFailed = watchedMigration(app, snap, choice)
	parts.RolledBack = choice.RollbackTo != 0 && choice.Refusal == ""
	parts.RolloutFailed = !parts.RolledBack && choice.HasTimedOut(app, snap, choice.Run)
	for _, p := range running {
		if app.Spec.Suspended || snap.PodsOf(app, p.Ref).IsGated() {
			parts.Stopped = append(parts.Stopped, p.Name)
		}
		switch name := strings.TrimPrefix(p.Name, app.Name+"-"); {
		case snap.Foreign.Has(p.Ref):
		case p.IsWorkload():
			parts.Workload = true
			parts.Requests = ScrapeEndpoint(app, p) != nil
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, ""))
		case p.Kind == kinds.Deployment:
			parts.Workers = append(parts.Workers, name)
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, name))
		case process.IsSuspendedJob(app, snap, p): // no run would end an alert
		default:
			parts.Jobs = append(parts.Jobs, name)
			if problem := snap.PodsOf(app, p.Ref).Run.Problem; problem != nil && problem.Reason == v1alpha1.ReasonJobNotStarted {
				parts.JobsNotStarted = append(parts.JobsNotStarted, name)
			}
		}
	}
	return parts
}

// drainingDeployments returns the names of the Deployments for which the wait for an old pod is no outage.
func drainingDeployments(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) (names []string) {
	for _, p := range running {
		if p.Kind == kinds.Deployment && !servesRequests(p) && process.Recreates(app, snap, choice, p) {
			names = append(names, p.Name)
		}
	}
	return names
}

// servesRequests reports whether a process has a port, other than the port at which a worker is only scraped.
func servesRequests(p spec.Process) bool {
	isScrapedOnly := func(port v1alpha1.Port) bool { return port.Name == metricsPort && !p.IsWorkload() && p.Path == "" }
	return slices.ContainsFunc(spec.PortsOf(p), func(port v1alpha1.Port) bool { return !isScrapedOnly(port) })
}

// isDatabaseAwaited reports whether a restore fills a database that replaces no lost one, and that the workload does not have yet.
func isDatabaseAwaited(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if guard.DatabaseSource(app, snap) == nil || cnpg.HasStarted(snap.Database) {
		return false
	}
	isLost := slices.ContainsFunc(app.Status.Protected, func(data v1alpha1.ProtectedData) bool { return data.Kind == kinds.Cluster.Kind })
	workload := snap.Workload.Deployment
	return !isLost && (workload == nil || spec.DatabaseSecretOf(&workload.Spec.Template.Spec) != spec.Database(app).Secret)
}

// watchedDeployment returns the sidecars and the autoscaler of the workload or of a worker.
func watchedDeployment(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, worker string,
) alerts.Deployment {
	d := alerts.Deployment{Worker: worker, Sidecars: p.SidecarNames()}
	if process.HasOwnAutoscaler(app, snap, choice, p) {
		d.Scaling = p.Scaling
	}
	return d
}

// watchedMigration reports whether the migration gets an alert, and whether it has failed.
func watchedMigration(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) (isWatched, hasFailed bool) {
	if app.Spec.Migration == nil || snap.Foreign.Has(spec.MigrationJob(app)) {
		return false, false
	}
	hasFailed = choice.MigrationHasFailed(app, snap) || snap.Migration.Hangs != ""
	// The metrics of a revert's Job do not say whether a failure is tolerated.
	return hasFailed || !snap.Migration.IsRevert(), hasFailed
}
