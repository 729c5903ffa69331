package backup

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	defaultSnapshots = 14
	// runTimeout is the maximum duration of a backup. Without it, a hanging backup would block all later ones.
	runTimeout = 12 * time.Hour
	// volumeRetryInterval is the time between a failed volume backup and the next attempt.
	volumeRetryInterval = 5 * time.Minute
)

// RenderVolume returns the CronJob that backs up the Application's volume. It also returns a one-off Job when a backup
// is needed outside the schedule.
func RenderVolume(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	times := snap.VolumeBackupSchedule(app)
	existing := snap.Volume.Schedule
	if times == "" || (existing == nil && lacksVolumeStore(snap) != nil) {
		return nil
	}
	jobs := renderJob(app, snap, dueSubject(app, snap))
	// Suspend the CronJob while the one-off Job runs. If two runs initialized the restic repository at the same time,
	// they would corrupt it.
	pausesForJob := len(jobs) > 0 && !live.JobHasEnded(snap.Volume.Backup)
	template := batchv1ac.JobTemplateSpec().
		WithLabels(spec.Selector(spec.BackupLabel(app))).
		WithSpec(jobSpec(app, snap, ""))
	desired := batchv1ac.CronJobSpec().
		WithSchedule(times).
		WithTimeZone("Etc/UTC").
		WithConcurrencyPolicy(batchv1.ForbidConcurrent).
		WithSuccessfulJobsHistoryLimit(1).
		WithSuspend(volumeStop(app, snap) != "" || pausesForJob).
		WithJobTemplate(template)
	annotations := map[string]string{spec.AnnotationMadeFor: repositoryName(app, snap)}
	if snap.Kept.VolumeStore != "" {
		annotations[volume.AnnotationStore] = snap.Kept.VolumeStore
	}
	ref := spec.VolumeBackupCronJob(app)
	schedule := child.Child{
		Ref: ref,
		Object: batchv1ac.CronJob(ref.Name, app.Namespace).
			WithLabels(child.LabelsOf(app, spec.BackupLabel(app))).
			WithAnnotations(annotations).
			WithSpec(desired),
		Needs:     []kinds.Ref{spec.Volume(app).Ref, kinds.ServiceAccount.Named(app.Name)},
		SkipApply: lacksVolumeStore(snap),
		Stop:      volumeStop(app, snap),
		// Recreate a CronJob that was made for a previous PVC, which also deletes its Jobs. Otherwise, a Job that is
		// still waiting for the lost PVC would back up the empty replacement.
		Obsolete: existing != nil && existing != currentSchedule(app, snap),
		Warnings: append(keptVolumeWarnings(snap), volume.ResticWarnings(app, snap)...),
	}
	if repositoryName(app, snap) == "" {
		schedule.SkipApply = cmp.Or(schedule.SkipApply, spec.Progressing("%s to be created or restored",
			spec.Volume(app).Ref))
	}
	schedule.CheckSchedule("volume.backup", times)
	return append([]child.Child{schedule}, jobs...)
}

// volumeStop returns the reason why no volume backup may start now: the Application is suspended, or the workload has
// not yet restarted with its fixed SELinux level. It returns an empty value if backups may run.
func volumeStop(app *v1alpha1.Application, snap *live.Snapshot) child.Stop {
	if app.Spec.Suspended {
		return child.StopRequested
	}
	return child.StopIf(volume.AwaitSELinuxLevel(app, snap) != nil, child.StopForVolume)
}

// dueSubject returns a string that identifies the one-off volume backup that should run now: a requested backup, the
// first backup of a repository, or the retry of a failed scheduled backup. It returns "" if no one-off backup is
// needed.
func dueSubject(app *v1alpha1.Application, snap *live.Snapshot) string {
	workload := snap.Workload.Deployment
	isMounted := snap.MountsVolumeNow(app, kinds.Deployment.Named(app.Name))
	hasWritten := isMounted && workload.Status.AvailableReplicas > 0 && pods.RolledOut(workload)
	hasFiles := hasWritten || volumePlace(app, snap).HasMoved()
	switch requested := requestedSubject(app, snap); {
	case requested != "":
		return requested
	case lastSnapshotTime(app, snap) == nil && (hasFiles || snap.Volume.Backup != nil || missedBackup(app, snap)):
		return "first"
	case missedBackup(app, snap):
		return "retry after " + lastSnapshotTime(app, snap).UTC().Format(time.RFC3339)
	}
	return ""
}

// renderJob returns a one-off Job that backs up the volume. The subject parameter identifies the reason for the backup,
// and no Job is returned if it is empty. A failed Job is recreated after volumeRetryInterval. A successful Job is
// recorded in status.volume, after which it is no longer rendered and is pruned.
func renderJob(app *v1alpha1.Application, snap *live.Snapshot, subject string) []child.Child {
	existing := snap.Volume.Backup
	isBound := snap.ClaimOrEmpty(spec.Volume(app)).Status.Phase == corev1.ClaimBound
	canRun := isBound && repositoryName(app, snap) != "" && lacksVolumeStore(snap) == nil && volumeStop(app, snap) == ""
	if subject == "" || !canRun || (existing == nil && len(currentSchedule(app, snap).Status.Active) > 0) {
		return nil
	}
	madeFor := repositoryName(app, snap) + " " + subject
	job := volume.OneShotJob(app, snap, spec.VolumeBackupJob(app), madeFor, jobSpec(app, snap, subject), existing)
	job.After = []kinds.Ref{spec.VolumeBackupCronJob(app)}
	job.Obsolete = job.Obsolete || isDueForRetry(snap, existing)
	return []child.Child{job}
}

// isDueForRetry reports whether a restic Job failed at least volumeRetryInterval ago. The Job may be nil.
func isDueForRetry(snap *live.Snapshot, job *batchv1.Job) bool {
	failure := live.JobCondition(job, batchv1.JobFailed)
	return failure != nil && snap.Now.Sub(failure.LastTransitionTime.Time) >= volumeRetryInterval
}

// jobSpec returns the spec of a Job that backs up the volume with restic. The subject parameter identifies the reason
// for a one-off backup, and is empty for the CronJob's template.
func jobSpec(app *v1alpha1.Application, snap *live.Snapshot, subject string) *batchv1ac.JobSpecApplyConfiguration {
	keep := cmp.Or(ptr.Deref(app.Spec.Volume.Backup, v1alpha1.VolumeBackup{}).Keep, defaultSnapshots)
	variables := map[string]string{
		"KEEP":            fmt.Sprint(keep),
		"CLAIM_NAMESPACE": app.Namespace,
	}
	if strings.HasPrefix(subject, requestPrefix) {
		// restic applies the KEEP limit separately to each set of tags. With their own tag, frequent requested backups,
		// such as those from a CI pipeline, do not cause scheduled snapshots to be deleted.
		variables["TAGS"] = "complete,requested"
	}
	return volume.ResticJob(app, snap, spec.BackupLabel(app), restic.BackupScript, repositoryName(app, snap), variables).
		WithBackoffLimit(0).
		WithActiveDeadlineSeconds(int64(runTimeout.Seconds()))
}

// repositoryName returns the name of the restic repository for the volume's PVC. It returns an empty string if the PVC
// is missing, is being deleted, or is being restored.
func repositoryName(app *v1alpha1.Application, snap *live.Snapshot) string {
	claim := snap.Claims[spec.Volume(app).Name]
	if claim == nil || claim.DeletionTimestamp != nil || guard.AwaitsFiles(claim) {
		return ""
	}
	return volume.Repository(app, claim)
}

// lastSnapshotTime returns the time at which the last successful volume backup finished, according to status.volume. It
// returns nil if the status has no backup for the current PVC's repository.
func lastSnapshotTime(app *v1alpha1.Application, snap *live.Snapshot) *metav1.Time {
	if last := app.Status.Volume; last != nil && last.Repository == repositoryName(app, snap) {
		return last.LastSuccessfulBackup
	}
	return nil
}

// isAfterLastSnapshot reports whether t is later than the last successful volume backup in the status. If there has
// been no backup, any time counts as later. It returns false if t is nil.
func isAfterLastSnapshot(app *v1alpha1.Application, snap *live.Snapshot, t *metav1.Time) bool {
	return cmp.Or(lastSnapshotTime(app, snap), &metav1.Time{}).Before(t)
}

// currentSchedule returns the volume's backup CronJob if it was created for the current PVC, and an empty CronJob
// otherwise. After the backup location has changed, a CronJob that names the PVC's previous repository still counts.
// That CronJob must be kept, because it may be the only remaining record of backup settings that were removed from the
// site settings.
func currentSchedule(app *v1alpha1.Application, snap *live.Snapshot) *batchv1.CronJob {
	schedule := snap.Volume.Schedule
	if schedule == nil {
		return &batchv1.CronJob{}
	}
	madeFor := schedule.Annotations[spec.AnnotationMadeFor]
	repository := repositoryName(app, snap)
	if madeFor == repository || (repository != "" && volumePlace(app, snap).HasLeft(madeFor)) {
		return schedule
	}
	return &batchv1.CronJob{}
}

// missedBackup reports whether the last scheduled volume backup finished without success, and no backup has succeeded
// since.
func missedBackup(app *v1alpha1.Application, snap *live.Snapshot) bool {
	runs := currentSchedule(app, snap).Status
	return len(runs.Active) == 0 && isAfterLastSnapshot(app, snap, runs.LastScheduleTime) &&
		cmp.Or(runs.LastSuccessfulTime, &metav1.Time{}).Before(runs.LastScheduleTime)
}

// lacksVolumeStore returns an error if the ObjectStore or the password Secret for volume backups is missing or
// unusable. An existing backup CronJob is left unchanged while this error persists.
func lacksVolumeStore(snap *live.Snapshot) *status.Error {
	if schedule := snap.Volume.Schedule; schedule != nil && !live.IsStopped(schedule) && snap.Volume.HasPassword {
		return volume.LacksStore(snap, "scheduled backups still go to their current bucket, but no backup can be "+
			"requested or restored")
	}
	return volume.LacksStore(snap, "the volume is not backed up")
}
