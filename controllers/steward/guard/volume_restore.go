package guard

import (
	"cmp"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// These annotations track the restore of a volume from a backup. Package volume runs the restore and records its state
// on the PersistentVolumeClaim. The Application's pods start only after the state is [RestoreDone].

const (
	// AnnotationRestore identifies the backup to restore, as a repository name and an optional point in time. It is set
	// on the PersistentVolumeClaim and on the restore Job.
	AnnotationRestore = v1alpha1.Domain + "/restore"
	// AnnotationRestoreState records on the PersistentVolumeClaim whether its restore has finished.
	AnnotationRestoreState = v1alpha1.Domain + "/restore-state"
)

// The values of [AnnotationRestoreState].
const (
	// RestorePending means that the claim was created for a restore that has not finished.
	RestorePending = "pending"
	// RestoreDone means that the backup has been restored into the claim.
	RestoreDone = "done"
)

// AwaitsFiles reports whether a PersistentVolumeClaim was created for a restore that has not finished. Only the restore
// Job may mount the claim in that state.
func AwaitsFiles(claim metav1.Object) bool {
	return claim.GetAnnotations()[AnnotationRestoreState] == RestorePending
}

// ParseRestore parses [AnnotationRestore] from the annotations of a PersistentVolumeClaim or Job. It returns nil if the
// annotation is not set.
func ParseRestore(annotations map[string]string) *v1alpha1.VolumeRestore {
	repository, until, _ := strings.Cut(annotations[AnnotationRestore], " ")
	if repository == "" {
		return nil
	}
	return &v1alpha1.VolumeRestore{Repository: repository, Time: until}
}

// FormatRestore formats a restore request as the value of [AnnotationRestore].
func FormatRestore(restore *v1alpha1.VolumeRestore) string {
	return strings.TrimSpace(restore.Repository + " " + restore.Time)
}

// VolumeSource returns the backup from which the volume was or will be restored. It returns nil if there is none. Until
// the restore has finished, spec.volume.restore takes precedence over the backup recorded on the claim, so that the
// user can correct a mistake.
func VolumeSource(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.VolumeRestore {
	if app.Spec.Volume == nil {
		return nil
	}
	s := spec.Volume(app)
	wanted := app.Spec.Volume.Restore
	last := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{})
	switch claim := snap.Claims[s.Name]; {
	case claim != nil && AwaitsFiles(claim):
		return cmp.Or(wanted, ParseRestore(claim.Annotations))
	case claim != nil:
		return ParseRestore(claim.Annotations)
	// A backup that was already restored into a protected volume is not restored again when that volume is lost,
	// because this would silently discard later writes. Databases follow the same rule (see restoreIsSpent).
	case snap.Foreign.Has(s.Ref), ptr.Equal(last.Restored, wanted) && isProtected(app, s):
		return nil
	}
	return wanted
}

// RestoresVolume reports whether the volume is to be restored from a backup and that restore has not finished yet.
func RestoresVolume(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if VolumeSource(app, snap) == nil {
		return false
	}
	claim := snap.Claims[spec.Volume(app).Name]
	return claim == nil || AwaitsFiles(claim)
}

// CurrentRestore returns the volume's restore Job. It returns nil if there is no Job, or if the Job was not created for
// the PersistentVolumeClaim that exists now.
func CurrentRestore(app *v1alpha1.Application, snap *live.Snapshot) *batchv1.Job {
	job := snap.Volume.Restore
	uid := snap.ClaimOrEmpty(spec.Volume(app)).UID
	if job == nil || uid == "" || job.Annotations[spec.AnnotationMadeFor] != string(uid) {
		return nil
	}
	return job
}

// RestoreAttempts returns the pods of the volume's current restore Job, oldest first. See [CurrentRestore].
func RestoreAttempts(app *v1alpha1.Application, snap *live.Snapshot) []corev1.Pod {
	if job := CurrentRestore(app, snap); job != nil {
		return snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(job.UID))
	}
	return nil
}

// VolumeRestoreProblem returns a problem that describes the progress or the failure of the volume's restore. It returns
// nil if no restore is requested, or if the restore has finished.
func VolumeRestoreProblem(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !RestoresVolume(app, snap) {
		return nil
	}
	repository := VolumeSource(app, snap).Repository
	jobName := spec.VolumeRestoreJob(app).Name
	problem := spec.Progressing("the volume to be restored from %s. If this takes too long, "+
		"see kubectl -n %s describe job %s", repository, app.Namespace, jobName)
	if snap.Settled || app.Spec.Suspended {
		return problem
	}
	job := CurrentRestore(app, snap)
	isCorrected := job != nil && job.Annotations[AnnotationRestore] != FormatRestore(VolumeSource(app, snap))
	isDeleted := job != nil && job.DeletionTimestamp != nil
	hasFailed := live.JobCondition(job, batchv1.JobFailed) != nil
	switch {
	// The Job is about to be replaced, so its failure is not reported: the new Job may succeed.
	case isCorrected, snap.RetriesJob(app, job):
		return problem
	case (isDeleted || !hasFailed) && restoreHasStalled(app, snap):
		problem = status.Stalled("", v1alpha1.ReasonRestoreFailed,
			"the restore of the volume from %s has failed. The failed Job was deleted, so the operator is retrying "+
				"the restore. To follow the retry, run kubectl -n %s logs job/%s", repository, app.Namespace, jobName)
		problem.After = live.ResticInterval
		return problem
	case isDeleted:
		return problem
	}
	attempts := RestoreAttempts(app, snap)
	cause := ""
	if len(attempts) > 0 {
		last := &attempts[len(attempts)-1]
		cause = pods.InitFailure(last)
		if exit := restic.ExitOf(last); cause == "" && exit != nil && exit.ExitCode != 0 {
			cause = restic.ExplainExit(snap.VolumeSite(), exit)
		}
	}
	switch stuck := pods.Problem(attempts); {
	case hasFailed:
		return status.Stalled("", v1alpha1.ReasonRestoreFailed, "the restore of the volume from %s has failed: %s. "+
			"See kubectl -n %s logs job/%s, and try again with %s",
			repository, cmp.Or(cause, "its pods no longer exist"), app.Namespace, jobName, spec.RetryCommand(app))
	case cause != "":
		problem = status.Waiting("", v1alpha1.ReasonRestoreFailed,
			"the restore of the volume from %s is being retried: %s", repository, cause)
	case stuck != nil:
		problem = status.Waiting("", stuck.Reason,
			"the restore of the volume cannot start: %s%s", stuck.Message, UnboundHint(app, snap)).Quotes(stuck)
	}
	problem.After = live.ResticInterval
	return problem
}

// restoreHasStalled reports whether the Application's status already reports a failed volume restore for the current
// generation, and the user has not requested a retry.
func restoreHasStalled(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasFailure := func(condition string) bool {
		c := meta.FindStatusCondition(app.Status.Conditions, condition)
		return c != nil && c.Reason == v1alpha1.ReasonRestoreFailed && c.ObservedGeneration == app.Generation
	}
	return !snap.Retry && hasFailure(v1alpha1.ConditionVolumeReady) && hasFailure(v1alpha1.ConditionStalled)
}
