package backup

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// WarnIfVolumeBackupsEnd records a Warning Event when the volume's backup CronJob is removed because the site settings no longer
// support volume backups, although the Application should still have them. An Event is needed because the
// VolumeBackupReady condition is removed together with the CronJob.
func WarnIfVolumeBackupsEnd(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) {
	isWanted := spec.VolumeBackupSchedule(app, !snap.Site.NoVolumeBackups) != ""
	if snap.Volume.Schedule != nil && isWanted && snap.VolumeBackupSchedule(app) == "" {
		w.Warning(v1alpha1.EventSpecWarning, "the volume is no longer backed up. The Secret or ObjectStore that the "+
			"backups need no longer exists. The operator cannot create a replacement, because volumeBackupSecret is "+
			"missing from the site settings. Ask the platform team to set up volume backups again")
	}
}

// DeleteRunWithoutPod deletes a scheduled volume backup Job that has not been able to create a pod. Otherwise that Job
// would block all other backups until its deadline. The deleted run counts as a failed backup, so the operator retries
// it with a one-off Job, which is rendered from the current settings.
func DeleteRunWithoutPod(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
) error {
	schedule := currentSchedule(app, snap)
	if schedule.Name == "" || volumeStop(app, snap) != "" {
		return nil
	}
	if len(schedule.Status.Active) == 0 {
		if overdueIn := live.AwaitedRun(schedule, snap.Now).Recheck; overdueIn > 0 {
			w.RequeueAfter(overdueIn)
		}
		return nil
	}

	active := schedule.Status.Active[0]
	for _, pod := range snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(active.UID)) {
		if pod.Status.Phase == corev1.PodRunning {
			return nil
		}
	}
	// Requeue, because neither the CronJob's Job nor its pod is watched.
	w.RequeueAfter(live.PodTimeout)
	object, err := reader.Get(ctx, app, kinds.Job.Named(active.Name), reader.API)
	job, _ := object.(*batchv1.Job)
	if job == nil || job.UID != active.UID || !getsNoPod(snap, job) {
		return err
	}
	if err = apply.Delete(ctx, w.Client, job, apply.Background); err != nil {
		return err
	}
	change := apply.Change{Action: apply.Deleted, Kind: "Job", Name: job.Name, Cause: "it could not create a pod"}
	change.RecordEvent(w)
	return nil
}
