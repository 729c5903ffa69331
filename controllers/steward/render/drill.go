package render

import (
	"cmp"
	"maps"
	"time"

	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// DrillSettings is spec.database.backup.drill with its defaults.
type DrillSettings struct {
	// Schedule is nil if it cannot be parsed, and Invalid then says why.
	Schedule cron.Schedule
	Invalid  *status.Error
	Query    string
	Timeout  time.Duration
}

// Drill returns the settings of the drills of an Application, or nil if it has none.
func Drill(app *v1alpha1.Application) *DrillSettings {
	if !spec.HasDrill(app) {
		return nil
	}
	block := app.Spec.Database.Backup.Drill
	times := spec.SundayAsZero(spec.FiveFields(cmp.Or(block.Schedule, "0 5 * * 0")))
	var checked child.Child
	checked.CheckSchedule("database.backup.drill", times)
	settings := &DrillSettings{Invalid: checked.SkipApply, Query: cmp.Or(block.Query, "select true")}
	settings.Schedule, _ = cron.ParseStandard(times)
	settings.Timeout, _ = time.ParseDuration(cmp.Or(string(block.Timeout), "2h")) // the API server has checked it
	return settings
}

// DrillSource is the state of the database that a drill copies.
type DrillSource struct {
	// Archive is the folder that it writes to, or "".
	Archive string
	// Obstacle is why no drill can start or go on, or nil.
	Obstacle *status.Error
	// Serves is true if it can be asked for its last archived WAL file.
	Serves bool
}

// SourceOfDrill returns the state of the database of an Application with drills.
func SourceOfDrill(app *v1alpha1.Application, snap *live.Snapshot) DrillSource {
	source := DrillSource{Serves: snap.ClusterServes()}
	_, source.Archive = cnpg.Archive(snap.Database)
	switch {
	case app.Spec.Suspended:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonSuspended, "there are no drills while the Application is suspended")
	case spec.Effective(app).BackupSchedule == "":
		source.Obstacle = status.Waiting("", v1alpha1.ReasonInvalid,
			"a drill needs backups: set spec.database.backup.enabled to true, or remove spec.database.backup.drill")
	case !snap.BackupStoreExists:
		source.Obstacle = status.Waiting("", v1alpha1.ReasonNoBackupStore, "a drill needs a backup store: ask the platform team")
	case source.Archive == "", snap.Window.LastBackup == nil, snap.Database.DeletionTimestamp != nil, database.WritesToOriginal(app, snap):
		source.Obstacle = spec.Progressing("a backup that a drill can restore: see the condition %s", v1alpha1.ConditionBackupReady)
	}
	return source
}

// watchedDrill returns what the alerts on drills depend on, or nil if there are none.
func watchedDrill(app *v1alpha1.Application) *alerts.Drill {
	settings := Drill(app)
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

// ForDrill renders the copy or a Job of a drill. [SourceOfDrill] must have no obstacle.
func ForDrill(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, run string) runtime.ApplyConfiguration {
	if ref.Kind == kinds.Job {
		return drillJob(app, snap, ref, run)
	}
	metadata := metav1.ObjectMeta{Labels: drillLabels(app), Annotations: map[string]string{AnnotationDrillRun: run}}
	return child.Custom(app, ref, metadata, newCopySpec(app, snap)).Object
}

// DrillCopy returns the Cluster that a drill restores.
func DrillCopy(app *v1alpha1.Application) kinds.Ref {
	return kinds.Cluster.Named(v1alpha1.DrillName(app.Name))
}

// DrillCopyLabels returns the labels of the pods and claims of the copy.
func DrillCopyLabels(app *v1alpha1.Application) map[string]string {
	return map[string]string{"cnpg.io/cluster": DrillCopy(app).Name}
}

// DrillCopyNames returns the objects that CloudNativePG creates for the copy, and whose names a worker or another Application
// may have. It would use them as they are.
func DrillCopyNames(app *v1alpha1.Application) []kinds.Ref {
	name := DrillCopy(app).Name
	return []kinds.Ref{
		kinds.ServiceAccount.Named(name), kinds.Service.Named(name + "-rw"), kinds.Service.Named(name + "-ro"), kinds.Service.Named(name + "-r"),
		kinds.Secret.Named(name + "-app"), kinds.Secret.Named(name + "-superuser"),
	}
}

// drillLabel returns the value of the label application on the objects of a drill.
func drillLabel(app *v1alpha1.Application) string { return app.Name + ".drill" }

// This file has what package drill needs to know of an Application, and the copy that a drill restores. The objects of a drill
// are no result of Render: they follow from the time, and not from the spec.

// AnnotationDrillRun is on the copy and the Jobs of a drill. It tells them from those of an earlier one.
const AnnotationDrillRun = v1alpha1.Domain + "/drill-run"

// drillMarks returns the labels of all that belongs to a drill. It is not worth a place in a backup of the namespace.
func drillMarks(app *v1alpha1.Application) map[string]string {
	return map[string]string{v1alpha1.LabelDrillOf: app.Name, "velero.io/exclude-from-backup": "true"}
}

func drillLabels(app *v1alpha1.Application) map[string]string {
	labels := child.LabelsOf(app, drillLabel(app))
	maps.Copy(labels, drillMarks(app))
	return labels
}

// copySpec is the spec of the copy. It has no plugins, so it cannot archive.
type copySpec struct {
	cnpg.ClusterSpec `json:",inline"`
	// Superuser can read where the recovery has ended.
	Superuser bool `json:"enableSuperuserAccess"`
	Inherited struct {
		Labels map[string]string `json:"labels"`
	} `json:"inheritedMetadata"`
}

// newCopySpec returns one instance that is like those of the database, and restores all of its archive.
func newCopySpec(app *v1alpha1.Application, snap *live.Snapshot) *copySpec {
	existing := &snap.Database.Spec
	store, archive := cnpg.Archive(snap.Database)
	desired := &copySpec{Superuser: true, ClusterSpec: cnpg.ClusterSpec{
		Instances: 1, ImageName: existing.ImageName, ImageCatalogRef: existing.ImageCatalogRef, Resources: existing.Resources,
		Storage: existing.Storage, ServiceAccountName: existing.ServiceAccountName, SmartShutdownTimeout: 1,
	}}
	desired.Inherited.Labels = drillMarks(app)
	desired.PostgreSQL.Parameters = existing.PostgreSQL.Parameters
	desired.PostgreSQL.Parameters.LogLevel = "log" // which is above error: the message of a failed query may quote a row
	desired.SetMaxConnections(max(existing.MaxConnections(), database.ConnectionsOf(app, archive)))
	desired.RecoverFrom(store, archive)
	return desired
}

// isolatedDrill returns the copy, which has the data of the database. Its policy is there before each drill.
func isolatedDrill(app *v1alpha1.Application) []isolatedPods {
	if !spec.HasDrill(app) {
		return nil
	}
	members := DrillCopyLabels(app)
	return []isolatedPods{{
		Ref:     kinds.NetworkPolicy.Named(drillLabel(app)),
		members: members,
		rules:   []*child.IngressRule{child.Admit([]*child.PolicyPeer{child.PodPeer(spec.Selector(drillLabel(app)))}, child.PortNumbers(spec.PostgresPort)...)},
		site:    map[site.Role][]intstr.IntOrString{site.RoleDatabaseOperator: child.PortNumbers(spec.PostgresStatusPort, spec.PostgresPort)},
	}}
}
