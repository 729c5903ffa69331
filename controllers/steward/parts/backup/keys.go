package backup

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Generated keys rarely change, so they have no schedule. One Job saves them, and remains as the record of that backup.
// It is replaced when a key, the password or the bucket changes. No snapshot of the keys is ever deleted.

// keysTimeout turns a pod that cannot be created or started into a failed backup.
const keysTimeout = 10 * time.Minute

// KeyFacts contains the state of the backup of the generated keys.
type KeyFacts struct {
	// Job is the Job that backs up the keys, or nil if it does not exist.
	Job *batchv1.Job
	// Exit describes how restic ended in a failed Job. It is nil if restic did not run.
	Exit *corev1.ContainerStateTerminated
	// PasswordVersion is the resourceVersion of the Secret with restic's password.
	PasswordVersion string
}

// keysToSave returns the generated keys that must be backed up: those in use, if the Application's data is backed up. The
// tier decides for a database that the Application does not manage.
func keysToSave(app *v1alpha1.Application, snap *live.Snapshot) []v1alpha1.GeneratedKey {
	workload := app.Spec.Workload
	if workload == nil || len(workload.Generate) == 0 || !snap.ExpectsBackups() || snap.Site.NoVolumeBackups {
		return nil
	}
	usesOtherDatabase := app.Spec.Database != nil && !spec.Database(app).Managed && spec.TierHasBackups(app)
	if !usesOtherDatabase && snap.BackupSchedule(app) == "" && snap.VolumeBackupSchedule(app) == "" {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(workload.Generate), func(key v1alpha1.GeneratedKey) bool {
		return guard.IsOverridden(app, snap, key)
	})
}

// keysSubject identifies what the Job saves, and where. It reveals nothing about the values of the keys.
func keysSubject(app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) string {
	address := ptr.Deref(snap.Volume.Store, restic.Store{}).Address(volume.KeyRepository(app))
	inputs := fmt.Append(nil, address, " ", facts.PasswordVersion)
	for _, key := range keysToSave(app, snap) {
		version := ptr.Deref(snap.Versions[spec.KeySecret(app, key)], live.SourceVersion{})
		inputs = fmt.Append(inputs, " ", key.Name, "=", version.ResourceVersion)
	}
	return spec.Digest(inputs)
}

// keysAreSaved reports whether the existing Job has saved the current keys.
func keysAreSaved(app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) bool {
	return live.JobCondition(facts.Job, batchv1.JobComplete) != nil &&
		facts.Job.Annotations[spec.AnnotationMadeFor] == keysSubject(app, snap, facts)
}

// keysObstacle returns the reason why the keys cannot be backed up now, or nil if they can.
func keysObstacle(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := volume.LacksStore(snap, "the generated keys are not backed up"); problem != nil {
		return problem
	}
	if app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonSuspended, "no backups are taken while the Application is suspended")
	}
	for _, key := range keysToSave(app, snap) {
		if secret := spec.KeySecret(app, key); !snap.Keys[secret].Has(key.Name) {
			return spec.Progressing("the key in %s", secret)
		}
	}
	return nil
}

// RenderKeys returns the Job that backs up the generated keys. A failed Job is recreated after volumeRetryInterval.
func RenderKeys(app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) []child.Child {
	keys := keysToSave(app, snap)
	if len(keys) == 0 || (keysObstacle(app, snap) != nil && !keysAreSaved(app, snap, facts)) {
		return nil
	}
	job := volume.OneShotJob(app, snap, spec.KeyBackupJob(app), keysSubject(app, snap, facts), keysJobSpec(app, snap, keys), facts.Job)
	job.Needs = []kinds.Ref{kinds.ServiceAccount.Named(app.Name)}
	job.Obsolete = job.Obsolete || isDueForRetry(snap, facts.Job)
	return []child.Child{job}
}

func keysJobSpec(app *v1alpha1.Application, snap *live.Snapshot, keys []v1alpha1.GeneratedKey) *batchv1ac.JobSpecApplyConfiguration {
	secrets := corev1ac.ProjectedVolumeSource()
	for _, key := range keys {
		name := spec.KeySecret(app, key).Name
		file := corev1ac.KeyToPath().WithKey(key.Name).WithPath(name + "/" + key.Name)
		secrets.WithSources(corev1ac.VolumeProjection().WithSecret(corev1ac.SecretProjection().WithName(name).WithItems(file)))
	}
	user := cmp.Or(app.Spec.Workload.RunAsUser, child.VolumeGroup)
	variables := map[string]string{"KEEP": "unlimited", "CLAIM_NAMESPACE": app.Namespace}
	job := volume.ResticJobAs(user, app, snap, keysLabel(app), restic.KeysScript+restic.BackupScript, volume.KeyRepository(app), variables)
	pod := job.Template.Spec.WithVolumes(
		corev1ac.Volume().WithName("keys").WithProjected(secrets),
		// The manifests contain the keys in clear text, so they stay in memory.
		corev1ac.Volume().WithName(spec.DataVolume).WithEmptyDir(corev1ac.EmptyDirVolumeSource().WithMedium(corev1.StorageMediumMemory)))
	pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName("keys").WithMountPath("/keys").WithReadOnly(true))
	return job.WithBackoffLimit(0).WithActiveDeadlineSeconds(int64(keysTimeout.Seconds()))
}

func keysLabel(app *v1alpha1.Application) string { return app.Name + ".keys.backup" }

// KeysStatus computes the Application's KeyBackupReady condition. Both results are empty if there are no keys to back up.
func KeysStatus(app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) (string, error) {
	if len(keysToSave(app, snap)) == 0 {
		return "", nil
	}
	if keysAreSaved(app, snap, facts) {
		return "the generated keys are saved in the repository " + volume.KeyRepository(app), nil
	}
	if obstacle := keysObstacle(app, snap); obstacle != nil {
		return "", obstacle
	}
	if live.JobCondition(facts.Job, batchv1.JobFailed) != nil {
		cause := "its pod did not start or was stopped"
		if facts.Exit != nil {
			cause = restic.ExplainExit(snap.Site, facts.Exit)
		}
		failed := status.Waiting("", v1alpha1.ReasonBackupFailed, "the backup of the generated keys has failed: %s. See "+
			"kubectl -n %s describe job %s. The backup is retried every %.0f minutes. To retry now, run %s",
			cause, app.Namespace, facts.Job.Name, volumeRetryInterval.Minutes(), spec.RetryCommand(app))
		return "", status.RetryAfter(failed, status.PollInterval)
	}
	// Repeat a failure during its retry, so that the alert does not resolve.
	if reported := keysCondition(app); reported.Reason == v1alpha1.ReasonBackupFailed {
		return "", status.Repeat(app, &reported)
	}
	return "", spec.Progressing("%s", spec.KeyBackupJob(app))
}

// RequeueForKeyAlert requests another reconcile if the backup of the keys has just failed or recovered, because the alert
// is rendered from the stored status.
func RequeueForKeyAlert(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) {
	failures := []string{v1alpha1.ReasonBackupFailed, v1alpha1.ReasonNoBackupStore}
	_, err := KeysStatus(app, snap, facts)
	if status.HasReason(err, failures...) != slices.Contains(failures, keysCondition(app).Reason) {
		w.RequeueAfter(time.Second)
	}
}

// KeysHaveFailed reports whether the Application's status shows that its generated keys could not be backed up.
func KeysHaveFailed(app *v1alpha1.Application) bool {
	reported := keysCondition(app)
	return reported.Status == metav1.ConditionFalse &&
		reported.Reason != v1alpha1.ReasonProgressing && reported.Reason != v1alpha1.ReasonSuspended
}

func keysCondition(app *v1alpha1.Application) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionKeyBackupReady), metav1.Condition{})
}
