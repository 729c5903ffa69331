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
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderVolume returns the schedule, and a Job while a backup is due outside of it.
func RenderVolume(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	times, existing := spec.VolumeBackupTimes(app, snap.Site), snap.Volume.Schedule
	if times == "" || existing == nil && lacksVolumeStore(snap) != nil {
		return nil
	}
	now := renderBackupNow(app, snap, dueBackup(app, snap))
	// Two runs that create the repository at once would break it.
	yields := len(now) > 0 && !live.JobHasEnded(snap.Volume.Backup)
	desired := batchv1ac.CronJobSpec().
		WithSchedule(times).
		WithTimeZone("Etc/UTC").
		WithConcurrencyPolicy(batchv1.ForbidConcurrent).
		WithSuccessfulJobsHistoryLimit(1).
		WithSuspend(app.Spec.Suspended || yields).
		WithJobTemplate(batchv1ac.JobTemplateSpec().WithLabels(spec.Selector(spec.BackupLabel(app))).WithSpec(backupJob(app, snap, "")))
	ref := spec.VolumeSchedule(app)
	schedule := child.Child{
		Ref: ref,
		Object: batchv1ac.CronJob(ref.Name, app.Namespace).
			WithLabels(child.LabelsOf(app, spec.BackupLabel(app))).
			WithAnnotations(map[string]string{spec.AnnotationMadeFor: repositoryName(app, snap)}).
			WithSpec(desired),
		Needs:     []kinds.Ref{spec.Volume(app).Ref, kinds.ServiceAccount.Named(app.Name)},
		SkipApply: lacksVolumeStore(snap),
		Stopped:   app.Spec.Suspended,
		// Its runs go with it. One that waits for a lost claim would save the empty successor as the latest snapshot.
		Obsolete: existing != nil && existing != currentSchedule(app, snap),
		Warnings: volume.ResticWarnings(app, snap),
	}
	if repositoryName(app, snap) == "" {
		schedule.SkipApply = cmp.Or(schedule.SkipApply, spec.Progressing("%s to have its files", spec.Volume(app).Ref))
	}
	schedule.CheckSchedule("volume.backup", times)
	return append([]child.Child{schedule}, now...)
}

const (
	defaultSnapshots = 14
	// BackupTimeout ends a run that hangs, which would hold back all later ones.
	BackupTimeout = 12 * time.Hour
	// BackupRetryInterval is the time between a failed backup and the next attempt.
	BackupRetryInterval = 5 * time.Minute
)

// repositoryName returns the repository of the claim, or "" if that is missing, being deleted or being restored. The name follows from
// the claim alone, so each life and each copy of a claim has its own, and a retained claim keeps it.
func repositoryName(app *v1alpha1.Application, snap *live.Snapshot) string {
	claim := snap.Claims[spec.Volume(app).Name]
	if claim == nil || claim.DeletionTimestamp != nil || guard.AwaitsFiles(claim) {
		return ""
	}
	created := claim.CreationTimestamp.UTC().Format("20060102t150405")
	return fmt.Sprintf("%s-%s-%s-%.6s", app.Namespace, claim.Name, created, spec.Digest([]byte(claim.UID)))
}

// lastSnapshotTime returns the end of the last backup of this claim that the status has, or nil.
func lastSnapshotTime(app *v1alpha1.Application, snap *live.Snapshot) *metav1.Time {
	if last := app.Status.Volume; last != nil && last.Repository == repositoryName(app, snap) {
		return last.LastSuccessfulBackup
	}
	return nil
}

// isNewBackup reports whether a time, which may be nil, is after the last backup in the status.
func isNewBackup(app *v1alpha1.Application, snap *live.Snapshot, t *metav1.Time) bool {
	return cmp.Or(lastSnapshotTime(app, snap), &metav1.Time{}).Before(t)
}

// currentSchedule returns the CronJob if it writes to the repository of this claim, or an empty one.
func currentSchedule(app *v1alpha1.Application, snap *live.Snapshot) *batchv1.CronJob {
	if existing := snap.Volume.Schedule; existing != nil && existing.Annotations[spec.AnnotationMadeFor] == repositoryName(app, snap) {
		return existing
	}
	return &batchv1.CronJob{}
}

// missedBackup reports whether the last scheduled run has ended without success, and no backup has succeeded since.
func missedBackup(app *v1alpha1.Application, snap *live.Snapshot) bool {
	runs := currentSchedule(app, snap).Status
	return len(runs.Active) == 0 && isNewBackup(app, snap, runs.LastScheduleTime) &&
		cmp.Or(runs.LastSuccessfulTime, &metav1.Time{}).Before(runs.LastScheduleTime)
}

func lacksVolumeStore(snap *live.Snapshot) *status.Error {
	return volume.LacksStore(snap, "the volume is not backed up")
}

// backupJob returns a run for a subject, which is "" for the schedule.
func backupJob(app *v1alpha1.Application, snap *live.Snapshot, subject string) *batchv1ac.JobSpecApplyConfiguration {
	keep := cmp.Or(ptr.Deref(app.Spec.Volume.Backup, v1alpha1.VolumeBackup{}).Keep, defaultSnapshots)
	variables := map[string]string{
		"KEEP": fmt.Sprint(keep), "CLAIM_NAMESPACE": app.Namespace, "REPORT": corev1.TerminationMessagePathDefault,
	}
	if strings.HasPrefix(subject, requestPrefix) { // each set of tags is kept apart, so a pipeline displaces no scheduled snapshot
		variables["TAGS"] = "complete,requested"
	}
	return volume.ResticJob(app, snap, spec.BackupLabel(app), restic.BackupScript, repositoryName(app, snap), variables).
		WithBackoffLimit(0).
		WithActiveDeadlineSeconds(int64(BackupTimeout.Seconds()))
}

// dueBackup returns the subject of a backup that does not wait for the schedule, or "".
func dueBackup(app *v1alpha1.Application, snap *live.Snapshot) string {
	workload := snap.Workload.Deployment
	hasWritten := snap.MountsVolumeNow(app, kinds.Deployment.Named(app.Name)) && workload.Status.AvailableReplicas > 0 && pods.RolledOut(workload)
	switch requested := requestedSnapshot(app, snap); {
	case requested != "":
		return requested
	case lastSnapshotTime(app, snap) == nil && (hasWritten || snap.Volume.Backup != nil || missedBackup(app, snap)):
		return "first"
	case missedBackup(app, snap):
		return "retry after " + lastSnapshotTime(app, snap).UTC().Format(time.RFC3339)
	}
	return ""
}

// renderBackupNow returns the Job that backs up the volume once for a subject, which is "" for none. A failed one is replaced after a
// while. Its success shows in status.volume, and the Job is pruned when it is no longer asked for.
func renderBackupNow(app *v1alpha1.Application, snap *live.Snapshot, subject string) []child.Child {
	existing := snap.Volume.Backup
	isBound := snap.ClaimOrEmpty(spec.Volume(app)).Status.Phase == corev1.ClaimBound
	canRun := isBound && repositoryName(app, snap) != "" && lacksVolumeStore(snap) == nil && !app.Spec.Suspended
	if subject == "" || !canRun || existing == nil && len(currentSchedule(app, snap).Status.Active) > 0 {
		return nil
	}
	job := volume.OneShotJob(app, snap, spec.VolumeBackupJob(app), repositoryName(app, snap)+" "+subject, backupJob(app, snap, subject), existing)
	job.After = []kinds.Ref{spec.VolumeSchedule(app)}
	failure := live.JobCondition(existing, batchv1.JobFailed)
	if failure != nil && snap.Now.Sub(failure.LastTransitionTime.Time) >= BackupRetryInterval {
		job.Obsolete = true
	}
	return []child.Child{job}
}

// backupRuns returns the pods that back up this claim, the oldest first.
func backupRuns(app *v1alpha1.Application, snap *live.Snapshot) []corev1.Pod {
	return slices.DeleteFunc(snap.Volume.PodsWithLabel(v1alpha1.LabelApplication, spec.BackupLabel(app)), func(pod corev1.Pod) bool {
		return pod.Annotations[spec.AnnotationMadeFor] != repositoryName(app, snap)
	})
}

// setRepository sets the repository of the claim, and what its last backup has reported.
func setRepository(app *v1alpha1.Application, snap *live.Snapshot, out *v1alpha1.VolumeStatus) {
	if out.Repository != repositoryName(app, snap) {
		if out.LastSuccessfulBackup != nil {
			out.PreviousRepository = out.Repository
		}
		*out = v1alpha1.VolumeStatus{PreviousRepository: out.PreviousRepository, Restored: out.Restored}
	}
	if currentSchedule(app, snap).Name != "" {
		out.Repository = repositoryName(app, snap)
	}
	successes := []*metav1.Time{currentSchedule(app, snap).Status.LastSuccessfulTime}
	if job := snap.Volume.Backup; job != nil && strings.HasPrefix(job.Annotations[spec.AnnotationMadeFor], repositoryName(app, snap)+" ") {
		successes = append(successes, job.Status.CompletionTime)
	}
	for _, ended := range successes {
		if cmp.Or(out.LastSuccessfulBackup, &metav1.Time{}).Before(ended) {
			out.Repository = repositoryName(app, snap)
			out.LastSuccessfulBackup = ended.DeepCopy()
			setSnapshots(app, snap, out)
		}
	}
}

// setSnapshots sets what the last successful pod has found in the repository. If that pod is gone, it changes nothing.
func setSnapshots(app *v1alpha1.Application, snap *live.Snapshot, out *v1alpha1.VolumeStatus) {
	for _, pod := range backupRuns(app, snap) {
		exit := restic.ExitOf(&pod)
		if exit == nil || exit.ExitCode != 0 {
			continue
		}
		var count int32
		var oldest string
		_, _ = fmt.Sscan(exit.Message, &count, &oldest) // without both, there is no time
		if first, err := time.Parse(time.RFC3339, oldest); err == nil {
			out.Snapshots = count
			out.FirstRecoverabilityPoint = &metav1.Time{Time: first}
		}
	}
}

// reportedBackupFailure returns the condition if it says that the last backup has failed, or nil.
func reportedBackupFailure(app *v1alpha1.Application) *metav1.Condition {
	c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionVolumeBackupReady)
	if c == nil || c.Reason != v1alpha1.ReasonBackupFailed {
		return nil
	}
	return c
}

// VolumeBackupProblem returns why the last backup of a volume with backups is not a success, or nil.
func VolumeBackupProblem(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := lacksVolumeStore(snap); problem != nil {
		return problem
	}
	if app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonSuspended, "there are no backups while the Application is suspended")
	}
	if repositoryName(app, snap) == "" {
		return spec.Progressing("%s to have its files", spec.Volume(app).Ref)
	}
	last := ptr.Deref(VolumeSummary(app, snap), v1alpha1.VolumeStatus{}).LastSuccessfulBackup
	if isNewBackup(app, snap, last) {
		return nil
	}
	problem := backupFailure(app, snap)
	if problem == nil && last == nil {
		problem = spec.Progressing("the first backup, which begins when the workload is ready")
		if job := snap.Volume.Backup; job != nil {
			problem = spec.Progressing("the first backup; if that lasts, see kubectl -n %s describe job %s", job.Namespace, job.Name)
		}
	}
	if problem != nil && (snap.Volume.Backup != nil || len(currentSchedule(app, snap).Status.Active) > 0) {
		problem.After = live.ResticInterval
	}
	return problem
}

// stuckBackup returns why the pod of a backup does not start, or nil.
func stuckBackup(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	stuck := pods.Problem(slices.DeleteFunc(backupRuns(app, snap), func(pod corev1.Pod) bool { return pods.HasEnded(&pod) }))
	if stuck == nil {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the backup does not start: %s", stuck.Message)
}

// backupFailure returns why the last run has failed or does not start, or nil. A failure stays until a backup has succeeded.
func backupFailure(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	runs := backupRuns(app, snap)
	if stuck := stuckBackup(app, snap); stuck != nil {
		return stuck
	}
	if !missedBackup(app, snap) && live.JobCondition(snap.Volume.Backup, batchv1.JobFailed) == nil {
		if reported := reportedBackupFailure(app); reported != nil {
			return status.Waiting("", reported.Reason, "%s", reported.Message)
		}
		return nil
	}
	cause := "it was stopped, or has had no pod"
	for i := range runs {
		if exit := restic.ExitOf(&runs[i]); exit != nil && exit.ExitCode != 0 && isNewBackup(app, snap, &exit.FinishedAt) {
			cause = restic.ExplainExit(snap.Site, exit)
		}
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the last backup has failed: %s. See kubectl -n %s logs -l %s=%s. "+
		"It is tried again every %.0f minutes, or at once with %s",
		cause, app.Namespace, v1alpha1.LabelApplication, spec.BackupLabel(app), BackupRetryInterval.Minutes(), spec.RetryCommand(app))
}

// VolumeSummary returns what can be restored. That of a lost or retained claim stays until another has its files.
func VolumeSummary(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.VolumeStatus {
	if app.Spec.Volume == nil {
		return app.Status.Volume
	}
	out := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{})
	if repositoryName(app, snap) != "" {
		setRepository(app, snap, &out)
		out.Restored = cmp.Or(guard.ParseRestore(snap.ClaimOrEmpty(spec.Volume(app)).Annotations), out.Restored)
	}
	if !ptr.Equal(out.Restored, app.Spec.Volume.Restore) {
		out.Restored = nil
	}
	if out == (v1alpha1.VolumeStatus{}) {
		return nil
	}
	return &out
}

// VolumeAlerts returns what the alerts need to know, or nil if the volume neither has backups nor has had any.
func VolumeAlerts(app *v1alpha1.Application, snap *live.Snapshot) *alerts.VolumeBackups {
	times := spec.VolumeBackupTimes(app, snap.Site)
	if times == "" || app.Spec.Suspended || repositoryName(app, snap) == "" || lastSnapshotTime(app, snap) == nil && lacksVolumeStore(snap) != nil {
		return nil
	}
	since := cmp.Or(lastSnapshotTime(app, snap), &snap.ClaimOrEmpty(spec.Volume(app)).CreationTimestamp)
	return &alerts.VolumeBackups{Schedule: times, Since: since.Time, Failed: reportedBackupFailure(app) != nil}
}
