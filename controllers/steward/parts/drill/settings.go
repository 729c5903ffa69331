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

// settings is spec.database.backup.drill with its defaults.
type settings struct {
	// Schedule is nil if it cannot be parsed, and Invalid then says why.
	Schedule cron.Schedule
	Invalid  *status.Error
	Query    string
	Timeout  time.Duration
}

// Source is the state of the database that a drill copies.
type Source struct {
	// Archive is the folder that it writes to, or "".
	Archive string
	// Obstacle is why no drill can start or go on, or nil.
	Obstacle *status.Error
	// Serves is true if it can be asked for its last archived WAL file.
	Serves bool
}

// settingsOf returns the settings of the drills of an Application, or nil if it has none.
func settingsOf(app *v1alpha1.Application) *settings {
	if !spec.HasDrill(app) {
		return nil
	}
	drill := app.Spec.Database.Backup.Drill
	times := spec.SundayAsZero(spec.ExpandSchedule(cmp.Or(drill.Schedule, defaultSchedule)))
	var checked child.Child
	checked.CheckSchedule("database.backup.drill", times)
	schedule, _ := cron.ParseStandard(times)
	timeout, _ := time.ParseDuration(cmp.Or(string(drill.Timeout), defaultTimeout)) // the API server has checked it
	return &settings{
		Schedule: schedule,
		Invalid:  checked.SkipApply,
		Query:    cmp.Or(drill.Query, defaultQuery),
		Timeout:  timeout,
	}
}

// sourceOf returns the state of the database of an Application with drills.
func sourceOf(app *v1alpha1.Application, snap *live.Snapshot) Source {
	source := Source{Serves: snap.ClusterServes()}
	_, source.Archive = cnpg.Archive(snap.Database)
	switch {
	case app.Spec.Suspended:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonSuspended, "there are no drills while the Application is suspended")
	case spec.Effective(app).BackupSchedule == "":
		source.Obstacle = status.Waiting("", v1alpha1.ReasonInvalid,
			"a drill needs backups: set spec.database.backup.enabled to true, or remove spec.database.backup.drill")
	case !snap.BackupStoreExists:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonNoBackupStore, "a drill needs a backup store: ask the platform team")
	case source.Archive == "", snap.Window.LastBackup == nil,
		snap.Database.DeletionTimestamp != nil, database.WritesToOriginal(app, snap):
		source.Obstacle = spec.Progressing("a backup that a drill can restore: see the condition %s",
			v1alpha1.ConditionBackupReady)
	}
	return source
}

// Alerts returns what the alerts on drills depend on, or nil if there are none.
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
