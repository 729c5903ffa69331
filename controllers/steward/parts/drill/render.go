package drill

import (
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
)

// Render renders the copy or a Job of a drill. [SourceOfDrill] must have no obstacle.
func Render(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, run string) runtime.ApplyConfiguration {
	if ref.Kind == kinds.Job {
		return drillJob(app, snap, ref, run)
	}
	metadata := metav1.ObjectMeta{Labels: drillLabels(app), Annotations: map[string]string{annotationDrillRun: run}}
	return child.Custom(app, ref, metadata, newCopySpec(app, snap)).Object
}

// CopyRef returns the Cluster that a drill restores.
func CopyRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Cluster.Named(v1alpha1.DrillName(app.Name))
}

// CopyLabels returns the labels of the pods and claims of the copy.
func CopyLabels(app *v1alpha1.Application) map[string]string {
	return map[string]string{"cnpg.io/cluster": CopyRef(app).Name}
}

// copyNames returns the objects that CloudNativePG creates for the copy, and whose names a worker or another Application
// may have. It would use them as they are.
func copyNames(app *v1alpha1.Application) []kinds.Ref {
	name := CopyRef(app).Name
	return []kinds.Ref{
		kinds.ServiceAccount.Named(name), kinds.Service.Named(name + "-rw"), kinds.Service.Named(name + "-ro"), kinds.Service.Named(name + "-r"),
		kinds.Secret.Named(name + "-app"), kinds.Secret.Named(name + "-superuser"),
	}
}

// Label returns the value of the label application on the objects of a drill.
func Label(app *v1alpha1.Application) string { return app.Name + ".drill" }

// This file has what package drill needs to know of an Application, and the copy that a drill restores. The objects of a drill
// are no result of Render: they follow from the time, and not from the spec.

// annotationDrillRun is on the copy and the Jobs of a drill. It tells them from those of an earlier one.
const annotationDrillRun = v1alpha1.Domain + "/drill-run"

// drillMarks returns the labels of all that belongs to a drill. It is not worth a place in a backup of the namespace.
func drillMarks(app *v1alpha1.Application) map[string]string {
	return map[string]string{v1alpha1.LabelDrillOf: app.Name, "velero.io/exclude-from-backup": "true"}
}

func drillLabels(app *v1alpha1.Application) map[string]string {
	labels := child.LabelsOf(app, Label(app))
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
	desired.SetMaxConnections(max(existing.MaxConnections(), database.ArchivedMaxConnections(app, archive)))
	desired.RecoverFrom(store, archive)
	return desired
}
