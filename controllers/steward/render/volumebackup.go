package render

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
)

const (
	defaultSnapshots = 14
	// backupTimeout ends a run that hangs, which would hold back all later ones.
	backupTimeout = 12 * time.Hour
	// backupRetryInterval is the time between a failed backup and the next attempt.
	backupRetryInterval = 5 * time.Minute
	// runInterval is the time between two looks at a run of restic. Pods are not watched.
	runInterval = 15 * time.Second
)

// VolumeSchedule returns the CronJob that backs up the volume. It is no process, and belongs to no revision.
func VolumeSchedule(app *v1alpha1.Application) Ref { return CronJob.Named(app.Name + ".backup") }

// VolumeBackupJob returns the Job of a backup outside the schedule.
func VolumeBackupJob(app *v1alpha1.Application) Ref { return Job.Named(app.Name + ".backup-now") }

// backupLabel is the value of LabelApplication on the pods of backups. That of a process has one dot.
func (r *renderer) backupLabel() string { return r.app.Name + ".data.backup" }

// VolumeBackupTimes returns when the volume is backed up, or "" without backups. A tier asks for them only where the site has them.
func VolumeBackupTimes(app *v1alpha1.Application, settings Site) string {
	if app.Spec.Volume == nil {
		return ""
	}
	block := ptr.Deref(app.Spec.Volume.Backup, v1alpha1.VolumeBackup{})
	byDefault := app.Spec.Volume.Backup != nil || tiers[app.Spec.Tier].backups && settings.VolumeBackupSecret != ""
	if !ptr.Deref(block.Enabled, byDefault) {
		return ""
	}
	return sundayAsZero(fiveFields(cmp.Or(block.Schedule, "0 2 * * *")))
}

// repositoryName returns the repository of the claim, or "" if that is missing, being deleted or being restored. The name follows from
// the claim alone, so each life and each copy of a claim has its own, and a retained claim keeps it.
func (r *renderer) repositoryName() string {
	claim := r.in.Claims[Volume(r.app).Name]
	if claim == nil || claim.DeletionTimestamp != nil || AwaitsFiles(claim) {
		return ""
	}
	created := claim.CreationTimestamp.UTC().Format("20060102t150405")
	return fmt.Sprintf("%s-%s-%s-%.6s", r.app.Namespace, claim.Name, created, digest([]byte(claim.UID)))
}

// lastSnapshotTime returns the end of the last backup of this claim that the status has, or nil.
func (r *renderer) lastSnapshotTime() *metav1.Time {
	if last := r.app.Status.Volume; last != nil && last.Repository == r.repositoryName() {
		return last.LastSuccessfulBackup
	}
	return nil
}

// isNewBackup reports whether a time, which may be nil, is after the last backup in the status.
func (r *renderer) isNewBackup(t *metav1.Time) bool {
	return cmp.Or(r.lastSnapshotTime(), &metav1.Time{}).Before(t)
}

// currentSchedule returns the CronJob if it writes to the repository of this claim, or an empty one.
func (r *renderer) currentSchedule() *batchv1.CronJob {
	if existing := r.in.Volume.Schedule; existing != nil && existing.Annotations[annotationMadeFor] == r.repositoryName() {
		return existing
	}
	return &batchv1.CronJob{}
}

// missedBackup reports whether the last scheduled run has ended without success, and no backup has succeeded since.
func (r *renderer) missedBackup() bool {
	runs := r.currentSchedule().Status
	return len(runs.Active) == 0 && r.isNewBackup(runs.LastScheduleTime) &&
		cmp.Or(runs.LastSuccessfulTime, &metav1.Time{}).Before(runs.LastScheduleTime)
}

func (r *renderer) lacksVolumeStore() *status.Error {
	return r.in.lacksStore("the volume is not backed up")
}

// renderVolumeBackups returns the schedule, and a Job while a backup is due outside of it.
func (r *renderer) renderVolumeBackups() []Child {
	times, existing := VolumeBackupTimes(r.app, r.in.Site), r.in.Volume.Schedule
	if times == "" || existing == nil && r.lacksVolumeStore() != nil {
		return nil
	}
	now := r.renderBackupNow(r.dueBackup())
	// Two runs that create the repository at once would break it.
	yields := len(now) > 0 && !jobHasEnded(r.in.Volume.Backup)
	desired := batchv1ac.CronJobSpec().
		WithSchedule(times).
		WithTimeZone("Etc/UTC").
		WithConcurrencyPolicy(batchv1.ForbidConcurrent).
		WithSuccessfulJobsHistoryLimit(1).
		WithSuspend(r.app.Spec.Suspended || yields).
		WithJobTemplate(batchv1ac.JobTemplateSpec().WithLabels(selector(r.backupLabel())).WithSpec(r.backupJob("")))
	ref := VolumeSchedule(r.app)
	schedule := Child{
		Ref: ref,
		Object: batchv1ac.CronJob(ref.Name, r.app.Namespace).
			WithLabels(r.labelsOf(r.backupLabel())).
			WithAnnotations(map[string]string{annotationMadeFor: r.repositoryName()}).
			WithSpec(desired),
		Needs:     []Ref{Volume(r.app).Ref, r.ref(ServiceAccount)},
		SkipApply: r.lacksVolumeStore(),
		Stopped:   r.app.Spec.Suspended,
		// Its runs go with it. One that waits for a lost claim would save the empty successor as the latest snapshot.
		Obsolete: existing != nil && existing != r.currentSchedule(),
		Warnings: r.resticWarnings(),
	}
	if r.repositoryName() == "" {
		schedule.SkipApply = cmp.Or(schedule.SkipApply, progressing("%s to have its files", Volume(r.app).Ref))
	}
	schedule.checkSchedule("volume.backup", times)
	return append([]Child{schedule}, now...)
}

// backupJob returns a run for a subject, which is "" for the schedule.
func (r *renderer) backupJob(subject string) *batchv1ac.JobSpecApplyConfiguration {
	keep := cmp.Or(ptr.Deref(r.app.Spec.Volume.Backup, v1alpha1.VolumeBackup{}).Keep, defaultSnapshots)
	variables := map[string]string{
		"KEEP": fmt.Sprint(keep), "CLAIM_NAMESPACE": r.app.Namespace, "REPORT": corev1.TerminationMessagePathDefault,
	}
	if strings.HasPrefix(subject, requestPrefix) { // each set of tags is kept apart, so a pipeline displaces no scheduled snapshot
		variables["TAGS"] = "complete,requested"
	}
	return r.resticJob(r.backupLabel(), backupScript, r.repositoryName(), variables).
		WithBackoffLimit(0).
		WithActiveDeadlineSeconds(int64(backupTimeout.Seconds()))
}

// dueBackup returns the subject of a backup that does not wait for the schedule, or "".
func (r *renderer) dueBackup() string {
	workload := r.in.Workload.Deployment
	hasWritten := r.mountsVolumeNow(r.ref(Deployment)) && workload.Status.AvailableReplicas > 0 && pods.RolledOut(workload)
	switch requested := r.requestedSnapshot(); {
	case requested != "":
		return requested
	case r.lastSnapshotTime() == nil && (hasWritten || r.in.Volume.Backup != nil || r.missedBackup()):
		return "first"
	case r.missedBackup():
		return "retry after " + r.lastSnapshotTime().UTC().Format(time.RFC3339)
	}
	return ""
}

// renderBackupNow returns the Job that backs up the volume once for a subject, which is "" for none. A failed one is replaced after a
// while. Its success shows in status.volume, and the Job is pruned when it is no longer asked for.
func (r *renderer) renderBackupNow(subject string) []Child {
	existing := r.in.Volume.Backup
	isBound := r.liveClaim(Volume(r.app)).Status.Phase == string(corev1.ClaimBound)
	canRun := isBound && r.repositoryName() != "" && r.lacksVolumeStore() == nil && !r.app.Spec.Suspended
	if subject == "" || !canRun || existing == nil && len(r.currentSchedule().Status.Active) > 0 {
		return nil
	}
	job := r.oneShotJob(VolumeBackupJob(r.app), r.repositoryName()+" "+subject, r.backupJob(subject), existing)
	job.After = []Ref{VolumeSchedule(r.app)}
	failure := JobCondition(existing, batchv1.JobFailed)
	if failure != nil && r.in.Now.Sub(failure.LastTransitionTime.Time) >= backupRetryInterval {
		job.Obsolete = true
	}
	return []Child{job}
}

// backupRuns returns the pods that back up this claim, the oldest first.
func (r *renderer) backupRuns() []corev1.Pod {
	return slices.DeleteFunc(r.in.Volume.runs(v1alpha1.LabelApplication, r.backupLabel()), func(pod corev1.Pod) bool {
		return pod.Annotations[annotationMadeFor] != r.repositoryName()
	})
}

// VolumeStatus returns what can be restored. That of a lost or retained claim stays until another has its files.
func VolumeStatus(app *v1alpha1.Application, in Inputs) *v1alpha1.VolumeStatus {
	if app.Spec.Volume == nil {
		return app.Status.Volume
	}
	r := &renderer{app: app, in: in}
	out := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{})
	if r.repositoryName() != "" {
		r.setRepository(&out)
		out.Restored = cmp.Or(restoreIn(r.liveClaim(Volume(app)).Annotations), out.Restored)
	}
	if !ptr.Equal(out.Restored, app.Spec.Volume.Restore) {
		out.Restored = nil
	}
	if out == (v1alpha1.VolumeStatus{}) {
		return nil
	}
	return &out
}

// setRepository sets the repository of the claim, and what its last backup has reported.
func (r *renderer) setRepository(out *v1alpha1.VolumeStatus) {
	if out.Repository != r.repositoryName() {
		if out.LastSuccessfulBackup != nil {
			out.PreviousRepository = out.Repository
		}
		*out = v1alpha1.VolumeStatus{PreviousRepository: out.PreviousRepository, Restored: out.Restored}
	}
	if r.currentSchedule().Name != "" {
		out.Repository = r.repositoryName()
	}
	successes := []*metav1.Time{r.currentSchedule().Status.LastSuccessfulTime}
	if job := r.in.Volume.Backup; job != nil && strings.HasPrefix(job.Annotations[annotationMadeFor], r.repositoryName()+" ") {
		successes = append(successes, job.Status.CompletionTime)
	}
	for _, ended := range successes {
		if cmp.Or(out.LastSuccessfulBackup, &metav1.Time{}).Before(ended) {
			out.Repository = r.repositoryName()
			out.LastSuccessfulBackup = ended.DeepCopy()
			r.setSnapshots(out)
		}
	}
}

// setSnapshots sets what the last successful pod has found in the repository. If that pod is gone, it changes nothing.
func (r *renderer) setSnapshots(out *v1alpha1.VolumeStatus) {
	for _, pod := range r.backupRuns() {
		exit := resticExit(&pod)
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
func (r *renderer) reportedBackupFailure() *metav1.Condition {
	c := meta.FindStatusCondition(r.app.Status.Conditions, v1alpha1.ConditionVolumeBackupReady)
	if c == nil || c.Reason != v1alpha1.ReasonBackupFailed {
		return nil
	}
	return c
}

// VolumeBackupProblem returns why the last backup of a volume with backups is not a success, or nil.
func VolumeBackupProblem(app *v1alpha1.Application, in Inputs) *status.Error {
	r := &renderer{app: app, in: in}
	if problem := r.lacksVolumeStore(); problem != nil {
		return problem
	}
	if app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonSuspended, "there are no backups while the Application is suspended")
	}
	if r.repositoryName() == "" {
		return progressing("%s to have its files", Volume(app).Ref)
	}
	last := ptr.Deref(VolumeStatus(app, in), v1alpha1.VolumeStatus{}).LastSuccessfulBackup
	if r.isNewBackup(last) {
		return nil
	}
	problem := r.backupFailure()
	if problem == nil && last == nil {
		problem = progressing("the first backup, which begins when the workload is ready")
		if job := in.Volume.Backup; job != nil {
			problem = progressing("the first backup; if that lasts, see kubectl -n %s describe job %s", job.Namespace, job.Name)
		}
	}
	if problem != nil && (in.Volume.Backup != nil || len(r.currentSchedule().Status.Active) > 0) {
		problem.After = runInterval
	}
	return problem
}

// stuckBackup returns why the pod of a backup does not start, or nil.
func (r *renderer) stuckBackup() *status.Error {
	stuck := pods.Problem(slices.DeleteFunc(r.backupRuns(), func(pod corev1.Pod) bool { return pods.HasEnded(&pod) }))
	if stuck == nil {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the backup does not start: %s", stuck.Message)
}

// backupFailure returns why the last run has failed or does not start, or nil. A failure stays until a backup has succeeded.
func (r *renderer) backupFailure() *status.Error {
	runs := r.backupRuns()
	if stuck := r.stuckBackup(); stuck != nil {
		return stuck
	}
	if !r.missedBackup() && JobCondition(r.in.Volume.Backup, batchv1.JobFailed) == nil {
		if reported := r.reportedBackupFailure(); reported != nil {
			return status.Waiting("", reported.Reason, "%s", reported.Message)
		}
		return nil
	}
	cause := "it was stopped, or has had no pod"
	for i := range runs {
		if exit := resticExit(&runs[i]); exit != nil && exit.ExitCode != 0 && r.isNewBackup(&exit.FinishedAt) {
			cause = r.in.explainExit(exit)
		}
	}
	return status.Waiting("", v1alpha1.ReasonBackupFailed, "the last backup has failed: %s. See kubectl -n %s logs -l %s=%s. "+
		"It is tried again every %.0f minutes, or at once with %s",
		cause, r.app.Namespace, v1alpha1.LabelApplication, r.backupLabel(), backupRetryInterval.Minutes(), RetryCommand(r.app))
}

// watchedVolumeBackups returns what the alerts need to know, or nil if the volume neither has backups nor has had any.
func (r *renderer) watchedVolumeBackups() *alerts.VolumeBackups {
	times := VolumeBackupTimes(r.app, r.in.Site)
	if times == "" || r.app.Spec.Suspended || r.repositoryName() == "" || r.lastSnapshotTime() == nil && r.lacksVolumeStore() != nil {
		return nil
	}
	since := cmp.Or(r.lastSnapshotTime(), &r.liveClaim(Volume(r.app)).CreationTimestamp)
	return &alerts.VolumeBackups{Schedule: times, Since: since.Time, Failed: r.reportedBackupFailure() != nil}
}
