package drill

import (
	"cmp"
	"time"

	"github.com/robfig/cron/v3"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	defaultSchedule = "0 5 * * 0"
	defaultQuery    = "select true"
	defaultTimeout  = "2h"
)

// settings contains the parsed values of spec.database.backup.drill, with defaults applied.
type settings struct {
	// Schedule is nil if the cron expression cannot be parsed. Invalid then contains the error.
	Schedule cron.Schedule
	Invalid  *status.Error
	Query    string
	Timeout  time.Duration
}

// Source describes the state of the live database whose backups a drill restores.
type Source struct {
	// Archive is the folder in the bucket to which the database writes its backups. It is empty if there is none.
	Archive string
	// Obstacle explains why no drill can start or continue, for example because there is no backup yet. It is nil if
	// drills can run.
	Obstacle *status.Error
	// Serves is true if the database is available, so that a drill can query it for its last archived WAL file.
	Serves bool
}

// settingsOf returns the drill settings of an Application. It returns nil if the Application has no drills configured.
func settingsOf(app *v1alpha1.Application) *settings {
	if !spec.HasDrill(app) {
		return nil
	}
	drill := app.Spec.Database.Backup.Drill
	times := spec.SundayAsZero(spec.ExpandSchedule(cmp.Or(drill.Schedule, defaultSchedule)))
	var checked child.Child
	checked.CheckSchedule("database.backup.drill", times)
	schedule, _ := cron.ParseStandard(times)
	// The API server has already validated the timeout.
	timeout, _ := time.ParseDuration(cmp.Or(string(drill.Timeout), defaultTimeout))
	return &settings{
		Schedule: schedule,
		Invalid:  checked.SkipApply,
		Query:    cmp.Or(drill.Query, defaultQuery),
		Timeout:  timeout,
	}
}

// sourceOf returns the state of the Application's live database, including any reason why drills cannot run.
func sourceOf(app *v1alpha1.Application, snap *live.Snapshot) Source {
	source := Source{Serves: snap.ClusterServes()}
	_, source.Archive = cnpg.Archive(snap.Database)
	switch {
	case app.Spec.Suspended:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonSuspended,
			"restore drills do not run while the Application is suspended")
	case snap.BackupSchedule(app) == "":
		source.Obstacle = status.Waiting("", v1alpha1.ReasonInvalid,
			"restore drills need backups. Set spec.database.backup.enabled to true, or remove spec.database.backup.drill")
	case !snap.BackupStoreExists:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonNoBackupStore,
			"restore drills need a backup store. Ask the platform team to set one up")
	case source.Archive == "", snap.Window.LastBackup == nil,
		snap.Database.DeletionTimestamp != nil, database.WritesToOriginal(app, snap):
		source.Obstacle = spec.Progressing("a backup that a drill can restore. See the %s condition",
			v1alpha1.ConditionBackupReady)
	}
	return source
}

// Alerts returns the inputs for the alert rules on restore drills. It returns nil if the Application has no drills
// configured or is suspended.
func Alerts(app *v1alpha1.Application) *alerts.Drill {
	settings := settingsOf(app)
	if settings == nil || app.Spec.Suspended {
		return nil
	}
	drills := cmp.Or(app.Status.Drill, &v1alpha1.DrillStatus{})
	watched := &alerts.Drill{Failed: drills.Last != nil && drills.Last.Result != v1alpha1.DrillPassed}
	if drills.Due != nil {
		watched.Deadline = drills.Due.Add(settings.Timeout)
	}
	return watched
}
