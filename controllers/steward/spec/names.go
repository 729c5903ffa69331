package spec

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

const (
	// LabelName has the name of the Application on its children.
	LabelName = "app.kubernetes.io/name"
	// LabelInstance has the same value. Children that outlive the Application lack it.
	LabelInstance = "app.kubernetes.io/instance"
	// LabelFailover has the name of a RedisFailover on its servers and Sentinels.
	LabelFailover = "redisfailovers.databases.spotahome.com/name"
	// AnnotationMadeFor is on a child that acts only once. It says for which database, archive or password.
	AnnotationMadeFor = v1alpha1.Domain + "/made-for"
	// AnnotationRestartedAt on a pod template says when a restart was last requested, by kubectl or by the plugin.
	AnnotationRestartedAt = "kubectl.kubernetes.io/restartedAt"

	// DataVolume is the name of a claim within a pod.
	DataVolume = "data"
	// WaitContainer is the name of the init container of a migration or job. It cannot collide with their main
	// container, whose name always contains a hyphen.
	WaitContainer = "wait"
)

// Selector returns the labels that select the pods of a Deployment. They can never change.
func Selector(deployment string) map[string]string {
	return map[string]string{v1alpha1.LabelApplication: deployment}
}

// OwnPods returns the labels of the pods of all processes and of a single cache.
func OwnPods(app *v1alpha1.Application) map[string]string {
	return map[string]string{LabelInstance: app.Name, "app.kubernetes.io/managed-by": apply.FieldManager}
}

// MigrationJob returns the Job of the migration. All versions have one name, so that no two run at once.
func MigrationJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(v1alpha1.MigrationName(app.Name))
}

// MigrationPods returns the labels of the pods of all migrations.
func MigrationPods(app *v1alpha1.Application) map[string]string {
	return Selector(app.Name + ".migration")
}

// DatabasePods returns the labels of the database's instances and of the pods of its Jobs.
func DatabasePods(app *v1alpha1.Application) map[string]string {
	return map[string]string{"cnpg.io/cluster": v1alpha1.DatabaseName(app.Name)}
}

// QueuePods returns the labels of the instances of the queue.
func QueuePods(app *v1alpha1.Application) map[string]string {
	return map[string]string{LabelName: v1alpha1.QueueName(app.Name), "app.kubernetes.io/component": "rabbitmq"}
}

// VolumeBackupCronJob returns the CronJob that backs up the volume. It is no process, and belongs to no revision.
func VolumeBackupCronJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.CronJob.Named(app.Name + ".backup")
}

// VolumeBackupJob returns the Job of a backup outside the schedule.
func VolumeBackupJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(app.Name + ".backup-now")
}

// VolumeRestoreJob returns the Job that fills a new claim.
func VolumeRestoreJob(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(app.Name + ".restore")
}

// ProcessLabel returns the value of LabelApplication on the pods of a worker, a job or the migration. object is the name of
// its Deployment, CronJob or Job.
func ProcessLabel(app *v1alpha1.Application, object string) string {
	return app.Name + "." + strings.TrimPrefix(object, app.Name+"-")
}

// BackupLabel returns the value of LabelApplication on the pods of backups. It has two dots, so it cannot collide with
// the label of a process.
func BackupLabel(app *v1alpha1.Application) string { return app.Name + ".data.backup" }

// KeySecret returns the Secret that stores a generated key.
func KeySecret(app *v1alpha1.Application, key v1alpha1.GeneratedKey) kinds.Ref {
	return kinds.Secret.Named(v1alpha1.KeySecretName(app.Name, key.Name))
}

// NetworkPolicyOf returns the NetworkPolicy that a data service has, or would have.
func NetworkPolicyOf(app *v1alpha1.Application, s DataService) kinds.Ref {
	if s.Condition == v1alpha1.ConditionCacheReady {
		return kinds.NetworkPolicy.Named(s.Name)
	}
	return kinds.NetworkPolicy.Named(app.Name + "." + s.Block)
}

// Digest returns a short hash of something that is no secret.
func Digest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}
