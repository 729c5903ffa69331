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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A restore fills only a claim that was created for it. That is recorded on the claim, and so outlives the Job and the status:
//
//  1. All that could mount a claim of this name is stopped, because its pods would start as soon as there is one.
//  2. The claim is created with the state pending, and the Job runs.
//  3. The state becomes done. Only then do processes start.
const (
	// annotationClaimSize is on the Job: the size that the claim asked for, and that it had.
	annotationClaimSize = v1alpha1.Domain + "/claim-size"
	restoreRetries      = 6
)

// restoreSucceeded reports whether the Job has filled this claim. An injected container may keep it from ending.
func restoreSucceeded(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if live.JobCondition(guard.CurrentRestore(app, snap), batchv1.JobComplete) != nil {
		return true
	}
	return slices.ContainsFunc(guard.RestoreAttempts(app, snap), func(pod corev1.Pod) bool {
		exit := restic.ExitOf(&pod)
		return exit != nil && exit.ExitCode == 0
	})
}

// restoreRecord returns the annotations of the claim about its restore, or nil if it has none.
func restoreRecord(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	source, state := guard.VolumeSource(app, snap), guard.RestoreDone
	switch {
	case source == nil:
		return nil
	case !guard.RestoresVolume(app, snap):
	case restoreSucceeded(app, snap):
		source = cmp.Or(guard.ParseRestore(guard.CurrentRestore(app, snap).Annotations), source)
	default:
		state = guard.RestorePending
	}
	return map[string]string{guard.AnnotationRestore: guard.FormatRestore(source), guard.AnnotationRestoreState: state}
}

// preparesVolume reports whether a restore or a migration has to work on a new claim before any process mounts it.
func preparesVolume(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) bool {
	return guard.RestoresVolume(app, snap) || snap.Claims[spec.Volume(app).Name] == nil && choice.NeedsMigratedVolume(app, snap)
}

// cannotCreateClaim returns what a claim that does not exist has to wait for, or nil.
func cannotCreateClaim(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *status.Error {
	if snap.Claims[spec.Volume(app).Name] != nil {
		return nil
	}
	existing := &snap.Volume
	runsRestic := existing.Schedule != nil || existing.Backup != nil || existing.Restore != nil
	if !preparesVolume(app, snap, choice) {
		return awaitEnd(app, runsRestic, existing.PodsWithLabel(v1alpha1.LabelApplication, spec.BackupLabel(app)))
	}
	if noStore := LacksStore(snap, "the volume is not restored"); noStore != nil && guard.RestoresVolume(app, snap) {
		return noStore
	}
	migration := snap.Migration.Job
	startsPods := runsRestic ||
		migration != nil && !live.JobHasEnded(migration) && live.HasVolume(&migration.Spec.Template) ||
		slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool { return startsPodsOnVolume(app, snap, ref) })
	return awaitEnd(app, startsPods, existing.Pods)
}

// awaitEnd returns a problem if something can start pods on the claim, or one of the pods has not ended. Otherwise it returns nil.
func awaitEnd(app *v1alpha1.Application, startsPods bool, members []corev1.Pod) *status.Error {
	problem := spec.Progressing("the users of the previous %s to stop", spec.Volume(app).Ref)
	if i := slices.IndexFunc(members, func(pod corev1.Pod) bool { return !pods.HasEnded(&pod) }); i >= 0 {
		problem = spec.Progressing("pod %s to end, which names %s: if that lasts, delete what has created it", members[i].Name, spec.Volume(app).Ref)
	} else if !startsPods {
		return nil
	}
	problem.After = live.ResticInterval
	return problem
}

// usesVolume reports whether an existing process has a template or pods that mount the claim. They may be of an old template.
func usesVolume(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	var template *corev1.PodTemplateSpec
	existing := snap.PodsOf(app, ref)
	switch {
	case existing.Deployment != nil:
		template = &existing.Deployment.Spec.Template
	case existing.CronJob != nil:
		template = &existing.CronJob.Spec.JobTemplate.Spec.Template
	default:
		return false
	}
	label := existing.Object().GetLabels()[v1alpha1.LabelApplication]
	return live.HasVolume(template) || len(snap.Volume.PodsWithLabel(v1alpha1.LabelApplication, label)) > 0
}

// startsPodsOnVolume reports whether an existing process has or may get pods that mount the claim.
func startsPodsOnVolume(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	return usesVolume(app, snap, ref) && !snap.PodsOf(app, ref).HasStopped()
}

// StopForNewVolume stops the processes that would mount the claim before it is prepared. Those without the volume go on serving.
func StopForNewVolume(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, children []child.Child) []child.Child {
	if snap.Settled || !preparesVolume(app, snap, choice) {
		return children
	}
	migration := snap.Migration
	for i := range children {
		switch c := &children[i]; {
		case c.Ref == spec.MigrationJob(app):
			c.Obsolete = c.Obsolete || migration.Stuck != nil && live.HasVolume(&migration.Job.Spec.Template)
		case c.Kind == kinds.Deployment && c.Condition != v1alpha1.ConditionCacheReady, c.Condition == v1alpha1.ConditionJobsReady:
			c.Stopped = c.Stopped || startsPodsOnVolume(app, snap, c.Ref)
			c.SkipApply = cmp.Or(c.SkipApply, guard.VolumeRestoreProblem(app, snap))
			if c.SkipApply == nil && usesVolume(app, snap, c.Ref) { // an apply would end the stop
				c.SkipApply = spec.Progressing("%s", spec.Volume(app).Ref)
			}
		}
	}
	return children
}

// RenderRestore returns the Job while the claim is not filled. A suspension interrupts it.
func RenderRestore(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	claim := snap.ClaimOrEmpty(spec.Volume(app))
	if !guard.RestoresVolume(app, snap) || claim.DeletionTimestamp != nil || app.Spec.Suspended && !restoreSucceeded(app, snap) {
		return nil
	}
	source, existing := guard.VolumeSource(app, snap), snap.Volume.Restore
	variables := map[string]string{"SOURCE": guard.FormatRestore(source), "UNTIL": ""}
	if until, err := time.Parse(time.RFC3339, source.Time); err == nil {
		variables["UNTIL"] = until.UTC().Format(time.RFC3339)
	}
	desired := ResticJob(app, snap, app.Name+".data.restore", restic.RestoreScript, source.Repository, variables).WithBackoffLimit(restoreRetries)
	desired.PodFailurePolicy.WithRules(batchv1ac.PodFailurePolicyRule().WithAction(batchv1.PodFailurePolicyActionFailJob).WithOnExitCodes(
		batchv1ac.PodFailurePolicyOnExitCodesRequirement().WithOperator(batchv1.PodFailurePolicyOnExitCodesOpIn).
			WithValues(restic.ExitNoRepository, restic.ExitWrongPassword, restic.ExitNoSnapshot, restic.ExitHasFiles, restic.ExitNoRoom)))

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
		job.SkipApply = awaitEnd(app, false, snap.Volume.Pods)
	case live.JobCondition(existing, batchv1.JobFailed) != nil && existing.Annotations[annotationClaimSize] != size:
		job.Obsolete = true
	}
	return []child.Child{job}
}

func restoreWarnings(app *v1alpha1.Application, snap *live.Snapshot) []string {
	s, restore := spec.Volume(app), app.Spec.Volume.Restore
	claim := snap.Claims[s.Name]
	switch {
	case restore == nil:
		return nil
	case guard.RestoresVolume(app, snap) && !strings.HasPrefix(restore.Repository, app.Namespace+"-"):
		return []string{fmt.Sprintf("spec.volume.restore.repository %s is not of this namespace, which gets its files: "+
			"unless that is intended, correct it", restore.Repository)}
	case claim == nil, guard.RestoresVolume(app, snap):
		return nil
	case !ptr.Equal(restore, guard.VolumeSource(app, snap)):
		return []string{"spec.volume.restore changes nothing in an existing claim: remove it, or restore into a second Application"}
	case s.Policy(claim.Annotations) != v1alpha1.RetentionRetain:
		return []string{fmt.Sprintf("the volume was restored from %s: remove spec.volume.restore, "+
			"unless a deleted claim should be restored from it again", restore.Repository)}
	}
	return []string{fmt.Sprintf("the volume was restored from %s: remove spec.volume.restore, which is not used again", restore.Repository)}
}
