package render

import (
	"cmp"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// VolumeRestoreProblem returns how far the restore of the volume is, or nil if there is none or it has ended.
func VolumeRestoreProblem(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !RestoresVolume(app, snap) {
		return nil
	}
	repository, job := volumeSource(app, snap).Repository, spec.VolumeRestoreJob(app).Name
	problem := spec.Progressing("the volume to be restored from %s; if that lasts, see kubectl -n %s describe job %s",
		repository, app.Namespace, job)
	if snap.Settled || app.Spec.Suspended {
		return problem
	}
	existing := currentRestore(app, snap)
	isCorrected := existing != nil && existing.Annotations[annotationRestore] != restoreText(volumeSource(app, snap))
	isDeleted := existing != nil && existing.DeletionTimestamp != nil
	hasFailed := live.JobCondition(existing, batchv1.JobFailed) != nil
	switch {
	case isCorrected, snap.RetriesJob(app, existing): // its failure says nothing about its successor
		return problem
	case (isDeleted || !hasFailed) && restoreHasStalled(app, snap):
		problem = status.Stalled("", v1alpha1.ReasonRestoreFailed, "the restore of the volume from %s has failed, and is tried again "+
			"because its Job was deleted: see kubectl -n %s logs job/%s", repository, app.Namespace, job)
		problem.After = live.ResticInterval
		return problem
	case isDeleted:
		return problem
	}
	attempts := restoreAttempts(app, snap)
	cause := ""
	if len(attempts) > 0 {
		if exit := restic.ExitOf(&attempts[len(attempts)-1]); exit != nil && exit.ExitCode != 0 {
			cause = restic.ExplainExit(snap.Site, exit)
		}
	}
	switch stuck := pods.Problem(attempts); {
	case hasFailed:
		return status.Stalled("", v1alpha1.ReasonRestoreFailed, "the restore of the volume from %s has failed: %s. "+
			"See kubectl -n %s logs job/%s, and try again with %s",
			repository, cmp.Or(cause, "its pods are gone"), app.Namespace, job, spec.RetryCommand(app))
	case cause != "":
		problem = status.Waiting("", v1alpha1.ReasonRestoreFailed,
			"the restore of the volume from %s is tried again: %s", repository, cause)
	case stuck != nil:
		problem = status.Waiting("", stuck.Reason, "the restore of the volume does not start: %s%s", stuck.Message, UnboundHint(app, snap))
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
