package drill

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
)

// The objects of a drill are not rendered together with the Application's other children, because their existence
// depends on the time rather than on the spec.

// annotationRun is the annotation on the drill Jobs and the temporary Cluster that identifies the drill that created
// them.
const annotationRun = v1alpha1.Domain + "/drill-run"

// copySpec is the spec of the temporary Cluster into which a drill restores the backups. It configures no plugins, so
// the temporary Cluster cannot write to the WAL archive.
type copySpec struct {
	cnpg.ClusterSpec `json:",inline"`
	// Superuser enables logins as the postgres user, which the drill needs to read where the recovery ended.
	Superuser bool `json:"enableSuperuserAccess"`
}

// render returns the drill object that ref identifies, which is either a Job or the temporary Cluster. It may only be
// called when [Source.Obstacle] is nil.
func render(
	app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, run string, limitRanges []corev1.LimitRangeItem,
) runtime.ApplyConfiguration {
	if ref.Kind == kinds.Job {
		return renderJob(app, snap, ref, run, limitRanges)
	}
	metadata := metav1.ObjectMeta{Labels: objectLabels(app), Annotations: map[string]string{annotationRun: run}}
	desired := cnpg.WithSettings(newCopySpec(app, snap), snap.Database.Annotations[cnpg.AnnotationSettings])
	return child.Custom(app, ref, metadata, desired).Object
}

// newCopySpec returns the spec of a drill's temporary Cluster. It has a single instance with the same image, resources
// and parameters as the live database, and it restores the entire archive.
func newCopySpec(app *v1alpha1.Application, snap *live.Snapshot) *copySpec {
	original := &snap.Database.Spec
	store, archive := cnpg.Archive(snap.Database)
	desired := &copySpec{Superuser: true, ClusterSpec: cnpg.ClusterSpec{
		Instances:            1,
		ImageName:            original.ImageName,
		ImageCatalogRef:      original.ImageCatalogRef,
		Resources:            original.Resources,
		Storage:              original.Storage,
		Affinity:             cnpg.Affinity{Placement: snap.DataNodes()},
		ServiceAccountName:   copyAccount(snap),
		SmartShutdownTimeout: 1,
	}}
	// Copy the pod labels of the live database, because the cloud identity that grants access to the bucket may depend
	// on one of them.
	desired.Inherited.Labels = labels.Merge(original.Inherited.Labels, markerLabels(app))
	desired.PostgreSQL.Parameters = original.PostgreSQL.Parameters
	// In log_min_messages, "log" ranks above "error", so errors are not logged. The error message of a failed query
	// could contain data from a row.
	desired.PostgreSQL.Parameters.LogLevel = "log"
	desired.SetMaxConnections(max(original.MaxConnections(), database.ArchivedMaxConnections(app, archive)))
	desired.RecoverFrom(store, archive)
	desired.Bootstrap.Recovery.Names = original.Names().WithoutDefaults()
	return desired
}

// copyAccount returns the name of the ServiceAccount for a drill's temporary Cluster. It reuses the live database's
// ServiceAccount if that one may be bound to an IAM role, and otherwise returns "" so that CloudNativePG creates one.
// Copying the serviceAccountTemplate would not work, because an IAM role trusts a ServiceAccount by its name.
func copyAccount(snap *live.Snapshot) string {
	original := &snap.Database.Spec
	if original.ServiceAccountTemplate != nil || snap.Site.BackupServiceAccount != "" {
		return cmp.Or(original.ServiceAccountName, snap.Database.Name)
	}
	return original.ServiceAccountName
}

// copyRef returns a reference to the temporary Cluster into which a drill restores the backups.
func copyRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Cluster.Named(v1alpha1.DrillName(app.Name))
}

// CopyLabels returns the labels that select the pods and PVCs of a drill's temporary Cluster.
func CopyLabels(app *v1alpha1.Application) map[string]string {
	return map[string]string{cnpg.LabelCluster: copyRef(app).Name}
}

// copyNames lists the objects that CloudNativePG creates for a drill's temporary Cluster and whose names could already
// be taken by a worker or by another Application. CloudNativePG would use such existing objects unchanged, so the drill
// checks for them first.
func copyNames(app *v1alpha1.Application) []kinds.Ref {
	name := copyRef(app).Name
	return []kinds.Ref{
		kinds.ServiceAccount.Named(name),
		kinds.Service.Named(name + "-rw"),
		kinds.Service.Named(name + "-ro"),
		kinds.Service.Named(name + "-r"),
		kinds.Secret.Named(name + "-app"),
		kinds.Secret.Named(name + "-superuser"),
	}
}

// Label returns the value of the application label on the objects of a restore drill.
func Label(app *v1alpha1.Application) string { return app.Name + ".drill" }

// markerLabels returns the labels for every object that belongs to a drill. They name the Application, and exclude the
// object from Velero backups of the namespace.
func markerLabels(app *v1alpha1.Application) map[string]string {
	return map[string]string{v1alpha1.LabelDrillOf: app.Name, "velero.io/exclude-from-backup": "true"}
}

// objectLabels returns the labels for the drill Jobs and the temporary Cluster.
func objectLabels(app *v1alpha1.Application) map[string]string {
	return labels.Merge(child.LabelsOf(app, Label(app)), markerLabels(app))
}
