package backup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// VolumeSummary returns the Application's status.volume, which describes the volume backups that can be restored. If
// the PVC is lost or is removed from the spec, the existing summary is kept until a new PVC exists and any restore into
// it has finished.
func VolumeSummary(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.VolumeStatus {
	if app.Spec.Volume == nil {
		return app.Status.Volume
	}
	summary := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{})
	if repositoryName(app, snap) != "" {
		setRepository(app, snap, &summary)
		summary.Restored = cmp.Or(guard.ParseRestore(snap.ClaimOrEmpty(spec.Volume(app)).Annotations), summary.Restored)
	}
	if !ptr.Equal(summary.Restored, app.Spec.Volume.Restore) {
		summary.Restored = nil
	}
	if summary == (v1alpha1.VolumeStatus{}) {
		return nil
	}
	return &summary
}

// setRepository updates summary with the restic repository of the current PVC, and with the results of the last
// successful backup to that repository.
func setRepository(app *v1alpha1.Application, snap *live.Snapshot, summary *v1alpha1.VolumeStatus) {
	repository := repositoryName(app, snap)
	place := volumePlace(app, snap)
	if summary.Repository != repository {
		if summary.LastSuccessfulBackup != nil {
			summary.PreviousRepository = summary.Repository
		}
		*summary = v1alpha1.VolumeStatus{PreviousRepository: summary.PreviousRepository, Restored: summary.Restored}
	}
	schedule := currentSchedule(app, snap)
	if schedule.Name != "" {
		summary.Repository = repository
	}
	successes := []*metav1.Time{schedule.Status.LastSuccessfulTime}
	if place.HasMoved() && summary.LastSuccessfulBackup == nil {
		// Ignore the CronJob's last success, because that run may have written to the old backup location. The one-off
		// Job that takes the first backup at the new location waits for that run to finish.
		successes = nil
	}
	if job := snap.Volume.Backup; job != nil && strings.HasPrefix(job.Annotations[spec.AnnotationMadeFor], repository+" ") {
		successes = append(successes, job.Status.CompletionTime)
	}
	for _, ended := range successes {
		if cmp.Or(summary.LastSuccessfulBackup, &metav1.Time{}).Before(ended) {
			summary.Repository = repository
			summary.LastSuccessfulBackup = ended.DeepCopy()
			setSnapshots(app, snap, summary)
		}
	}
}

// setSnapshots updates summary with the number of restic snapshots and the time of the oldest one. Both come from the
// termination message of the last successful backup pod. If no such pod exists any more, summary is left unchanged.
func setSnapshots(app *v1alpha1.Application, snap *live.Snapshot, summary *v1alpha1.VolumeStatus) {
	for _, pod := range runPods(app, snap) {
		exit := restic.ExitOf(&pod)
		if exit == nil || exit.ExitCode != 0 {
			continue
		}
		var count int32
		var oldest string
		// If either value is missing, oldest stays empty and fails to parse below.
		_, _ = fmt.Sscan(exit.Message, &count, &oldest)
		if first, err := time.Parse(time.RFC3339, oldest); err == nil {
			summary.Snapshots = count
			summary.FirstRecoverabilityPoint = &metav1.Time{Time: first}
		}
	}
}

// VolumeAlerts returns the inputs for the alert rules on volume backups. It returns nil if no backups are expected:
// they are disabled, the Application is suspended, the PVC is not ready for backups, or backups have never been set up
// in a namespace that needs no store.
func VolumeAlerts(app *v1alpha1.Application, snap *live.Snapshot) *alerts.VolumeBackups {
	times := snap.VolumeBackupSchedule(app)
	if times == "" || app.Spec.Suspended || repositoryName(app, snap) == "" {
		return nil
	}
	hasWrongStore := snap.Volume.Store != nil && !snap.Volume.Store.IsOnS3()
	wasNeverSetUp := lastSnapshotTime(app, snap) == nil && lacksVolumeStore(snap) != nil && !volumePlace(app, snap).HasMoved()
	if wasNeverSetUp && !hasWrongStore && !snap.ExpectsBackups() {
		return nil
	}
	since := cmp.Or(lastSnapshotTime(app, snap), &snap.ClaimOrEmpty(spec.Volume(app)).CreationTimestamp)
	if place := volumePlace(app, snap); place.MovedAfter(since) {
		since = &metav1.Time{Time: place.MovedAt}
	}
	return &alerts.VolumeBackups{
		Schedule:     times,
		Since:        since.Time,
		Failed:       reportedFailure(app) != nil,
		NeedsRestart: volume.AwaitSELinuxLevel(app, snap) != nil,
	}
}

// volumeProblem returns an error that explains why a volume with backups enabled is not backed up. It returns nil if
// the last backup succeeded.
func volumeProblem(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := lacksVolumeStore(snap); problem != nil {
		return problem
	}
	if app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonSuspended, "no backups are taken while the Application is suspended")
	}
	if repositoryName(app, snap) == "" {
		return spec.Progressing("%s to be created or restored", spec.Volume(app).Ref)
	}
	if problem := volume.AwaitSELinuxLevel(app, snap); problem != nil {
		return problem
	}
	last := ptr.Deref(VolumeSummary(app, snap), v1alpha1.VolumeStatus{}).LastSuccessfulBackup
	if isAfterLastSnapshot(app, snap, last) {
		return nil
	}
	problem := runFailure(app, snap)
	if problem == nil && last == nil {
		problem = spec.Progressing("the first backup, which begins when the workload is ready")
		if job := snap.Volume.Backup; job != nil {
			problem = spec.Progressing("the first backup. If this persists, see kubectl -n %s describe job %s",
				job.Namespace, job.Name)
		}
	}
	if problem != nil && (snap.Volume.Backup != nil || len(currentSchedule(app, snap).Status.Active) > 0) {
		problem.After = live.ResticInterval
	}
	return problem
}

// runFailure returns an error if the last volume backup failed or the current one cannot start. A failure that the
// status already reports is repeated until a backup succeeds.
func runFailure(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	runs := runPods(app, snap)
	if stuck := stuckRun(app, snap); stuck != nil {
		return stuck
	}
	if !missedBackup(app, snap) && live.JobCondition(snap.Volume.Backup, batchv1.JobFailed) == nil {
		if reported := reportedFailure(app); reported != nil {
			return status.Repeat(app, reported)
		}
		return nil
	}
	cause := "its Job was stopped or could not create a pod"
	for i := range runs {
		if exit := restic.ExitOf(&runs[i]); exit != nil && exit.ExitCode != 0 && isAfterLastSnapshot(app, snap, &exit.FinishedAt) {
			cause = restic.ExplainExit(snap.VolumeSite(), exit)
		}
		if isAfterLastSnapshot(app, snap, &runs[i].CreationTimestamp) {
			cause = cmp.Or(pods.InitFailure(&runs[i]), cause)
		}
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the last backup has failed: %s. See kubectl -n %s logs "+
		"--tail=-1 -l %s=%s. The backup is retried every %.0f minutes. To retry now, run %s",
		cause, app.Namespace, v1alpha1.LabelApplication, spec.BackupLabel(app),
		volumeRetryInterval.Minutes(), spec.RetryCommand(app))
}

// stuckRun returns an error if the one-off volume backup Job cannot create a pod, or if a backup pod cannot start.
func stuckRun(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if job := snap.Volume.Backup; job != nil && getsNoPod(snap, job) {
		return status.Waiting("", v1alpha1.ReasonBackupFailed,
			"the backup cannot start because Job %s has no pod. A quota or a policy may be rejecting the pod. See "+
				"kubectl -n %s describe job %[1]s",
			job.Name, job.Namespace)
	}
	stuck := pods.Problem(slices.DeleteFunc(runPods(app, snap), func(pod corev1.Pod) bool { return pods.HasEnded(&pod) }))
	if stuck == nil {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the backup cannot start: %s", stuck.Message).Quotes(stuck)
}

// getsNoPod reports whether a Job has existed long enough to have created a pod, but has none. A Job whose only pods
// were evicted also counts as having none.
func getsNoPod(snap *live.Snapshot, job *batchv1.Job) bool {
	if live.JobHasEnded(job) || job.DeletionTimestamp != nil || snap.Now.Sub(job.CreationTimestamp.Time) <= live.PodTimeout {
		return false
	}
	counts := job.Status
	uncounted := ptr.Deref(counts.UncountedTerminatedPods, batchv1.UncountedTerminatedPods{})
	if counts.Active+counts.Succeeded+counts.Failed > 0 || len(uncounted.Succeeded)+len(uncounted.Failed) > 0 {
		return false
	}
	attempts := snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(job.UID))
	return !slices.ContainsFunc(attempts, func(pod corev1.Pod) bool { return pod.Status.Phase != corev1.PodFailed })
}

// reportedFailure returns the Application's VolumeBackupReady condition if it reports that the last backup failed.
// Otherwise it returns nil.
func reportedFailure(app *v1alpha1.Application) *metav1.Condition {
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionVolumeBackupReady)
	if condition == nil || condition.Reason != v1alpha1.ReasonBackupFailed {
		return nil
	}
	return condition
}

// runPods returns the backup pods that write to the restic repository of the current PVC, oldest first.
func runPods(app *v1alpha1.Application, snap *live.Snapshot) []corev1.Pod {
	runs := snap.Volume.PodsWithLabel(v1alpha1.LabelApplication, spec.BackupLabel(app))
	return slices.DeleteFunc(runs, func(pod corev1.Pod) bool {
		return pod.Annotations[spec.AnnotationMadeFor] != repositoryName(app, snap)
	})
}
