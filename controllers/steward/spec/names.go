package spec

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

const (
	// LabelName is the label that contains the name of the Application on the objects that the operator creates for it.
	// A pod may have another value from podLabels, so do not select the pods of a process by it.
	LabelName = "app.kubernetes.io/name"
	// LabelInstance is a label that contains the name of the Application, like LabelName. It is omitted from objects
	// that outlive the Application, because Argo CD prunes by this label.
	LabelInstance = "app.kubernetes.io/instance"
	// LabelFailover is the label that contains the name of a RedisFailover on its server and Sentinel pods.
	LabelFailover = "redisfailovers.databases.spotahome.com/name"
	// AnnotationMadeFor identifies the target that an object was created for, such as a database, a backup repository
	// or the hash of a password. It is set on Backups, restore Jobs, RedisFailovers and other objects that are valid
	// for only one target, so that the operator can detect an outdated object.
	AnnotationMadeFor = v1alpha1.Domain + "/made-for"
	// AnnotationRestartedAt is the pod template annotation that records when a restart was last requested, either with
	// kubectl or with the kubectl-terdut plugin.
	AnnotationRestartedAt = "kubectl.kubernetes.io/restartedAt"

	// DataVolume is the name of the pod volume that mounts a PersistentVolumeClaim.
	DataVolume = "data"
	// WaitContainer is the name of the init container that the operator adds to the pods of a migration or scheduled
	// job. It cannot collide with the name of the main container, which always contains a hyphen.
	WaitContainer = "wait"
)

// Selector returns the labels that select the pods of a Deployment. These labels must never change, because the
// selector of a Deployment is immutable.
func Selector(deployment string) map[string]string {
	return map[string]string{v1alpha1.LabelApplication: deployment}
}

// OwnPods returns the labels that select the pods of all processes of an Application, and the pod of its
// single-instance cache.
func OwnPods(app *v1alpha1.Application) map[string]string {
	return map[string]string{LabelInstance: app.Name, "app.kubernetes.io/managed-by": apply.FieldManager}
}

// HasAdoptAnnotation reports whether an Application requests an adoption, or whether a ServiceAccount permits one.
func HasAdoptAnnotation(o metav1.Object) bool {
	return o.GetAnnotations()[v1alpha1.AnnotationAdopt] == "true"
}

// MigrationJob returns a reference to the migration Job. The Job has the same name in every revision, so that two
// migrations can never run at the same time.
func MigrationJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(v1alpha1.MigrationName(app.Name))
}

// MigrationPods returns the labels that select the migration pods of an Application, regardless of their revision.
func MigrationPods(app *v1alpha1.Application) map[string]string {
	return Selector(app.Name + ".migration")
}

// DatabasePods returns the labels that select the pods of the CloudNativePG Cluster: both the PostgreSQL instances and
// the pods of the Cluster's Jobs.
func DatabasePods(app *v1alpha1.Application) map[string]string {
	return map[string]string{"cnpg.io/cluster": v1alpha1.DatabaseName(app.Name)}
}

// QueuePods returns the labels that select the RabbitMQ pods of an Application.
func QueuePods(app *v1alpha1.Application) map[string]string {
	return map[string]string{LabelName: v1alpha1.QueueName(app.Name), "app.kubernetes.io/component": "rabbitmq"}
}

// FailoverPods returns the labels that select the server and Sentinel pods of a highly available cache.
func FailoverPods(app *v1alpha1.Application) map[string]string {
	return map[string]string{LabelFailover: v1alpha1.CacheName(app.Name)}
}

// VolumeBackupCronJob returns a reference to the CronJob that backs up the volume. Unlike the CronJobs in spec.jobs, it
// is not one of the Application's processes and is not part of a revision.
func VolumeBackupCronJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.CronJob.Named(app.Name + ".backup")
}

// VolumeBackupJob returns a reference to the Job that runs an unscheduled backup of the volume.
func VolumeBackupJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(app.Name + ".backup-now")
}

// KeyBackupJob returns a reference to the Job that backs up the generated keys.
func KeyBackupJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(app.Name + ".keys")
}

// VolumeRestoreJob returns a reference to the Job that restores a backup into a new PersistentVolumeClaim.
func VolumeRestoreJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(app.Name + ".restore")
}

// ProcessLabel returns the value of LabelApplication for the pods of a worker, a scheduled job or the migration. The
// object parameter is the name of the corresponding Deployment, CronJob or Job.
func ProcessLabel(app *v1alpha1.Application, object string) string {
	return app.Name + "." + strings.TrimPrefix(object, app.Name+"-")
}

// BackupLabel returns the value of LabelApplication for the pods that back up the volume. The value contains two dots,
// so it cannot collide with the label of a process, which contains at most one.
func BackupLabel(app *v1alpha1.Application) string { return app.Name + ".data.backup" }

// KeySecret returns a reference to the Secret in which the operator stores a key from spec.workload.generate.
func KeySecret(app *v1alpha1.Application, key v1alpha1.GeneratedKey) kinds.Ref {
	return kinds.Secret.Named(v1alpha1.KeySecretName(app.Name, key.Name))
}

// NetworkPolicyOf returns a reference to the NetworkPolicy that protects a data service. The policy does not have to
// exist.
func NetworkPolicyOf(app *v1alpha1.Application, s DataService) kinds.Ref {
	if s.Condition == v1alpha1.ConditionCacheReady {
		return kinds.NetworkPolicy.Named(s.Name)
	}
	return kinds.NetworkPolicy.Named(app.Name + "." + s.Block)
}

// Digest returns a short hash of content. The hash is not salted, so do not use it for secret values.
func Digest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}
