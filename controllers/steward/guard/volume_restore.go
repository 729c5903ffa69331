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

// Package volume runs the restore, and records its state on the claim. Pods start once that state is done.

const (
	// AnnotationRestore has the repository and the time, on the claim and on the Job.
	AnnotationRestore = v1alpha1.Domain + "/restore"
	// AnnotationRestoreState is on the claim.
	AnnotationRestoreState = v1alpha1.Domain + "/restore-state"
)

// The values of [AnnotationRestoreState].
const (
	RestorePending = "pending"
	RestoreDone    = "done"
)

// AwaitsFiles reports whether a claim was created for a restore that has not ended. Nothing else may mount it.
func AwaitsFiles(claim metav1.Object) bool {
	return claim.GetAnnotations()[AnnotationRestoreState] == RestorePending
}

// ParseRestore returns the restore in the annotations of a claim or Job, or nil.
func ParseRestore(annotations map[string]string) *v1alpha1.VolumeRestore {
	repository, until, _ := strings.Cut(annotations[AnnotationRestore], " ")
	if repository == "" {
		return nil
	}
	return &v1alpha1.VolumeRestore{Repository: repository, Time: until}
}

// FormatRestore returns the value of [AnnotationRestore].
func FormatRestore(restore *v1alpha1.VolumeRestore) string {
	return strings.TrimSpace(restore.Repository + " " + restore.Time)
}

// VolumeSource returns the backup that the claim is or will be filled from, or nil. Until the claim is filled, the spec
// can correct it.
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
	case snap.Foreign.Has(s.Ref), ptr.Equal(last.Restored, wanted) && isProtected(app, s): // it is spent, as for a database
		return nil
	}
	return wanted
}

// RestoresVolume reports whether the claim is still to be filled from a backup.
func RestoresVolume(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if VolumeSource(app, snap) == nil {
		return false
	}
	claim := snap.Claims[spec.Volume(app).Name]
	return claim == nil || AwaitsFiles(claim)
}

// CurrentRestore returns the restore Job if it was made for the present claim, or nil.
func CurrentRestore(app *v1alpha1.Application, snap *live.Snapshot) *batchv1.Job {
	job := snap.Volume.Restore
	uid := snap.ClaimOrEmpty(spec.Volume(app)).UID
	if job == nil || uid == "" || job.Annotations[spec.AnnotationMadeFor] != string(uid) {
		return nil
	}
	return job
}

// RestoreAttempts returns the pods of the [CurrentRestore], the oldest first.
func RestoreAttempts(app *v1alpha1.Application, snap *live.Snapshot) []corev1.Pod {
	if job := CurrentRestore(app, snap); job != nil {
		return snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(job.UID))
	}
	return nil
}

// VolumeRestoreProblem returns how far the restore of the volume is, or nil if there is none or it has ended.
func VolumeRestoreProblem(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !RestoresVolume(app, snap) {
		return nil
	}
	repository := VolumeSource(app, snap).Repository
	jobName := spec.VolumeRestoreJob(app).Name
	problem := spec.Progressing("the volume to be restored from %s; if that lasts, see kubectl -n %s describe job %s",
		repository, app.Namespace, jobName)
	if snap.Settled || app.Spec.Suspended {
		return problem
	}
	job := CurrentRestore(app, snap)
	isCorrected := job != nil && job.Annotations[AnnotationRestore] != FormatRestore(VolumeSource(app, snap))
	isDeleted := job != nil && job.DeletionTimestamp != nil
	hasFailed := live.JobCondition(job, batchv1.JobFailed) != nil
	switch {
	case isCorrected, snap.RetriesJob(app, job): // its failure says nothing about its successor
		return problem
	case (isDeleted || !hasFailed) && restoreHasStalled(app, snap):
		problem = status.Stalled("", v1alpha1.ReasonRestoreFailed,
			"the restore of the volume from %s has failed, and is tried again "+
				"because its Job was deleted: see kubectl -n %s logs job/%s", repository, app.Namespace, jobName)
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
			repository, cmp.Or(cause, "its pods are gone"), app.Namespace, jobName, spec.RetryCommand(app))
	case cause != "":
		problem = status.Waiting("", v1alpha1.ReasonRestoreFailed,
			"the restore of the volume from %s is tried again: %s", repository, cause)
	case stuck != nil:
		problem = status.Waiting("", stuck.Reason,
			"the restore of the volume does not start: %s%s", stuck.Message, UnboundHint(app, snap))
	}
	problem.After = live.ResticInterval
	return problem
}

// restoreHasStalled reports whether the status has a failure of this restore, and nobody has asked for another attempt.
func restoreHasStalled(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasFailure := func(condition string) bool {
		c := meta.FindStatusCondition(app.Status.Conditions, condition)
		return c != nil && c.Reason == v1alpha1.ReasonRestoreFailed && c.ObservedGeneration == app.Generation
	}
	return !snap.Retry && hasFailure(v1alpha1.ConditionVolumeReady) && hasFailure(v1alpha1.ConditionStalled)
}
