package volume

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// A restore writes only to a PersistentVolumeClaim that was created for that restore. The state of the restore is
// stored in annotations of the claim, so it survives the loss of the Job or of the Application's status. A restore has
// three steps:
//   - First, all processes that could mount a claim with this name are stopped. Otherwise their pods would start as
//     soon as the claim exists.
//   - Next, the claim is created with the state "pending", and the restore Job runs.
//   - Finally, the state changes to "done". Only then are the processes started.

const (
	// annotationClaimSize is set on the restore Job and records the requested size and the capacity of the
	// PersistentVolumeClaim. A failed restore is retried when either value changes.
	annotationClaimSize = v1alpha1.Domain + "/claim-size"
	restoreRetries      = 6
)

// RenderRestore returns the Job that restores the volume from a backup, for as long as that restore is pending. If the
// Application is suspended before the Job has succeeded, the Job is no longer rendered, which interrupts the restore.
func RenderRestore(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	claim := snap.ClaimOrEmpty(spec.Volume(app))
	if !guard.RestoresVolume(app, snap) || claim.DeletionTimestamp != nil {
		return nil
	}
	if app.Spec.Suspended && !restoreSucceeded(app, snap) {
		return nil
	}
	source := guard.VolumeSource(app, snap)
	existing := snap.Volume.Restore
	desired := restoreJobSpec(app, snap, source)

	requested := claim.Spec.Resources.Requests.Storage()
	size := fmt.Sprint(requested.Value(), cmp.Or(claim.Status.Capacity.Storage().Value(), requested.Value()))
	job := OneShotJob(app, snap, spec.VolumeRestoreJob(app), string(claim.UID), desired, existing)
	job.Object.(*batchv1ac.JobApplyConfiguration).
		WithAnnotations(map[string]string{guard.AnnotationRestore: guard.FormatRestore(source), annotationClaimSize: size})
	job.After = []kinds.Ref{spec.Volume(app).Ref}
	job.Warnings = ResticWarnings(app, snap)
	switch noStore := LacksStore(snap, "the volume is not restored"); {
	case restoreSucceeded(app, snap):
		job.Obsolete = false
	case claim.Name == "":
		job.SkipApply = spec.Progressing("%s", spec.Volume(app).Ref)
	case noStore != nil:
		job.Obsolete = existing != nil && guard.CurrentRestore(app, snap) == nil
		job.SkipApply = noStore
	case existing == nil:
		job.SkipApply = awaitPodsEnded(app, false, snap.Volume.Pods)
	case existing.Annotations[guard.AnnotationRestore] != guard.FormatRestore(source),
		live.JobCondition(existing, batchv1.JobFailed) != nil && existing.Annotations[annotationClaimSize] != size:
		job.Obsolete = true
	}
	return []child.Child{job}
}

// restoreJobSpec returns the spec of the Job that runs the restore script. The Job fails immediately on errors that a
// retry cannot fix, such as a wrong password or a missing snapshot.
func restoreJobSpec(
	app *v1alpha1.Application, snap *live.Snapshot, source *v1alpha1.VolumeRestore,
) *batchv1ac.JobSpecApplyConfiguration {
	variables := map[string]string{"SOURCE": guard.FormatRestore(source), "UNTIL": ""}
	if until, err := time.Parse(time.RFC3339, source.Time); err == nil {
		variables["UNTIL"] = until.UTC().Format(time.RFC3339)
	}
	job := ResticJob(app, snap, app.Name+".data.restore", restic.RestoreScript, source.Repository, variables)
	permanent := batchv1ac.PodFailurePolicyOnExitCodesRequirement().
		WithOperator(batchv1.PodFailurePolicyOnExitCodesOpIn).
		WithValues(restic.ExitNoRepository, restic.ExitWrongPassword, restic.ExitNoSnapshot, restic.ExitHasFiles, restic.ExitNoRoom)
	job.PodFailurePolicy.WithRules(
		batchv1ac.PodFailurePolicyRule().WithAction(batchv1.PodFailurePolicyActionFailJob).WithOnExitCodes(permanent))
	return job.WithBackoffLimit(restoreRetries)
}

// restoreSucceeded reports whether the restore Job has successfully restored the current PersistentVolumeClaim. It also
// checks the exit code of the restic container, because an injected sidecar may prevent the Job from completing.
func restoreSucceeded(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if live.JobCondition(guard.CurrentRestore(app, snap), batchv1.JobComplete) != nil {
		return true
	}
	return slices.ContainsFunc(guard.RestoreAttempts(app, snap), func(pod corev1.Pod) bool {
		exit := restic.ExitOf(&pod)
		return exit != nil && exit.ExitCode == 0
	})
}

// restoreAnnotations returns the annotations that record the source and the state of a restore on the
// PersistentVolumeClaim. It returns nil if the claim was not created for a restore.
func restoreAnnotations(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	source := guard.VolumeSource(app, snap)
	if source == nil {
		return nil
	}
	state := guard.RestoreDone
	if guard.RestoresVolume(app, snap) {
		if restoreSucceeded(app, snap) {
			source = cmp.Or(guard.ParseRestore(guard.CurrentRestore(app, snap).Annotations), source)
		} else {
			state = guard.RestorePending
		}
	}
	return map[string]string{guard.AnnotationRestore: guard.FormatRestore(source), guard.AnnotationRestoreState: state}
}

// restoreWarnings returns a warning if spec.volume.restore refers to a repository of another namespace, or can be
// removed because the restore has finished.
func restoreWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	volume := spec.Volume(app)
	restore := app.Spec.Volume.Restore
	claim := snap.Claims[volume.Name]
	switch {
	case restore == nil:
		return nil
	case guard.RestoresVolume(app, snap) && !spec.IsFolderOf(app.Namespace, strings.TrimPrefix(restore.Repository, repositoryPrefix)):
		return []warning.Warning{warning.Data(
			"spec.volume.restore.repository %s does not belong to this namespace, but its files are restored into "+
				"this Application's volume. If that is not intended, correct the repository", restore.Repository)}
	case claim == nil, guard.RestoresVolume(app, snap), !ptr.Equal(restore, guard.VolumeSource(app, snap)):
		return nil
	case volume.Policy(claim.Annotations) != v1alpha1.RetentionRetain:
		return []warning.Warning{warning.Hint("the volume was restored from %s. Remove spec.volume.restore, unless "+
			"you want the same restore to run again if the PersistentVolumeClaim is deleted", restore.Repository)}
	}
	return []warning.Warning{warning.Hint("the volume was restored from %s. Remove spec.volume.restore, which will "+
		"not be used again",
		restore.Repository)}
}

// ownerWarnings returns a warning if the files were restored but their ownership could not be set.
func ownerWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	attempts := guard.RestoreAttempts(app, snap)
	for i := range attempts {
		if exit := restic.ExitOf(&attempts[i]); exit != nil && exit.Message == restic.ChownDenied {
			return []warning.Warning{warning.Hint("the files were restored without their original ownership, because " +
				"the storage does not allow chown. Check that the workload can read and write them")}
		}
	}
	return nil
}
