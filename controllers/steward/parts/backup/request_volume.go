package backup

import (
	"cmp"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// requestedSubject returns the identifier of the current backup request if a volume backup Job should exist for it now,
// and "" otherwise. The Job waits until the database backup and any other one-off volume backup have finished. If the
// request fails, the Job is kept so that its logs remain available, and is retried like any other failed backup.
func requestedSubject(app *v1alpha1.Application, snap *live.Snapshot) string {
	request := app.Status.Backup
	if request == nil || backsUpDatabase(app) {
		return ""
	}
	job := snap.Volume.Backup
	hasTurn := job == nil || live.JobHasEnded(job) || jobOfRequest(app, snap, request) != nil
	stillFails := reportedFailure(app) != nil && isAfterLastSnapshot(app, snap, &request.StartTime)
	mayRun := request.Volume.Is(v1alpha1.BackupRunning) && hasTurn
	needsRetry := request.Volume.Is(v1alpha1.BackupFailed) && stillFails
	if mayRun || needsRetry {
		return subjectOf(request)
	}
	return ""
}

// jobOfRequest returns the existing volume backup Job if it was created for the given request and the current
// repository. Otherwise it returns nil.
func jobOfRequest(app *v1alpha1.Application, snap *live.Snapshot, request *v1alpha1.BackupStatus) *batchv1.Job {
	job := snap.Volume.Backup
	if job != nil && job.Annotations[spec.AnnotationMadeFor] == repositoryName(app, snap)+" "+subjectOf(request) {
		return job
	}
	return nil
}

// volumeProgress returns the current status of a requested volume backup.
func volumeProgress(app *v1alpha1.Application, snap *live.Snapshot, request *v1alpha1.BackupStatus) *v1alpha1.BackupPart {
	job := jobOfRequest(app, snap, request)
	switch obstacle := cmp.Or(lacksVolumeStore(snap), volume.AwaitSELinuxLevel(app, snap)); {
	case live.JobCondition(job, batchv1.JobComplete) != nil:
		ended := cmp.Or(job.Status.CompletionTime.DeepCopy(), timestamp(snap))
		return &v1alpha1.BackupPart{Phase: v1alpha1.BackupSucceeded, CompletionTime: ended, Folder: repositoryName(app, snap)}
	case snap.VolumeBackupSchedule(app) == "":
		return failedPart(snap, "volume backups were turned off")
	case app.Spec.Suspended:
		return failedPart(snap, "the Application is suspended: %s. Request the backup again once the Application is "+
			"resumed", spec.ResumeAdvice(app))
	case obstacle != nil:
		return failedPart(snap, "%s", obstacle.Message)
	case repositoryName(app, snap) == "", snap.ClaimOrEmpty(spec.Volume(app)).Status.Phase != corev1.ClaimBound:
		return failedPart(snap, "the volume has no files to back up because it is new, lost or being restored. For "+
			"details, "+seeStatus,
			app.Namespace, app.Name)
	case live.JobCondition(job, batchv1.JobFailed) != nil:
		return failedPart(snap, "%s", runFailure(app, snap).Message)
	case job != nil:
		return runProgress(app, snap, job)
	}
	other := snap.Volume.Backup
	if len(currentSchedule(app, snap).Status.Active) == 0 && (other == nil || live.JobHasEnded(other)) {
		return runningPart("starting %s", spec.VolumeBackupJob(app))
	}
	if stuck := stuckRun(app, snap); stuck != nil {
		return runningPart("waiting for another backup to finish, but %s", stuck.Message)
	}
	return runningPart("waiting for another backup to finish")
}

// runProgress returns the status of a requested volume backup whose Job exists and has not finished.
func runProgress(app *v1alpha1.Application, snap *live.Snapshot, job *batchv1.Job) *v1alpha1.BackupPart {
	isLate := snap.Now.Sub(job.CreationTimestamp.Time) >= startTimeout
	hasPod := len(snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(job.UID))) > 0
	switch stuck := stuckRun(app, snap); {
	case stuck != nil && isLate:
		return failedPart(snap, "%s", stuck.Message)
	case stuck != nil:
		return runningPart("%s", stuck.Message)
	case !hasPod:
		return runningPart("starting %s", spec.VolumeBackupJob(app))
	}
	return runningPart("copying the files")
}
