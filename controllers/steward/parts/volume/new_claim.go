package volume

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// StopForNewVolume stops the processes that would mount a new PersistentVolumeClaim before a restore or a migration has
// prepared it. Processes that do not use the volume keep running.
func StopForNewVolume(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, children []child.Child,
) []child.Child {
	if snap.Settled || !preparesVolume(app, snap, choice) {
		return children
	}
	migration := snap.Migration
	for i := range children {
		c := &children[i]
		isDeployment := c.Kind == kinds.Deployment && c.Condition != v1alpha1.ConditionCacheReady
		switch {
		case c.Ref == spec.MigrationJob(app):
			c.Obsolete = c.Obsolete || (migration.Stuck != nil && live.HasVolume(&migration.Job.Spec.Template))
		case isDeployment, c.Condition == v1alpha1.ConditionJobsReady:
			if c.Stop.EndsPods() || startsPodsOnVolume(app, snap, c.Ref) {
				c.Stop = child.StopForVolume
			}
			c.SkipApply = cmp.Or(c.SkipApply, guard.VolumeRestoreProblem(app, snap))
			// Applying the process would undo its stop and let its pods mount the claim.
			if c.SkipApply == nil && usesVolume(app, snap, c.Ref) {
				c.SkipApply = spec.Progressing("%s", spec.Volume(app).Ref)
			}
		}
	}
	return children
}

// cannotCreateClaim returns the reason why the volume's PersistentVolumeClaim cannot be created yet, for example
// because pods that used the previous claim still exist. It returns nil if the claim already exists or can be created
// now.
func cannotCreateClaim(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *status.Error {
	if snap.Claims[spec.Volume(app).Name] != nil {
		return nil
	}
	runsRestic := snap.Volume.Schedule != nil || snap.Volume.Backup != nil || snap.Volume.Restore != nil
	if !preparesVolume(app, snap, choice) {
		return awaitPodsEnded(app, runsRestic, snap.Volume.PodsWithLabel(v1alpha1.LabelApplication, spec.BackupLabel(app)))
	}
	if noStore := LacksStore(snap, "the volume is not restored"); noStore != nil && guard.RestoresVolume(app, snap) {
		return noStore
	}
	migration := snap.Migration.Job
	startsPods := runsRestic ||
		(migration != nil && !live.JobHasEnded(migration) && live.HasVolume(&migration.Spec.Template)) ||
		slices.ContainsFunc(snap.ExistingProcesses(app), func(ref kinds.Ref) bool { return startsPodsOnVolume(app, snap, ref) })
	return awaitPodsEnded(app, startsPods, snap.Volume.Pods)
}

// preparesVolume reports whether a restore or a migration must run on a new PersistentVolumeClaim before any other
// process mounts it.
func preparesVolume(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) bool {
	isNew := snap.Claims[spec.Volume(app).Name] == nil
	return guard.RestoresVolume(app, snap) || (isNew && choice.NeedsMigratedVolume(app, snap))
}

// awaitPodsEnded returns a waiting error if any of the given pods has not finished, and nil otherwise. It also returns
// an error if the startsPods parameter is true, which means that a Deployment, Job or CronJob can still create pods
// that mount the volume.
func awaitPodsEnded(app *v1alpha1.Application, startsPods bool, members []corev1.Pod) *status.Error {
	problem := spec.Progressing("the processes that used the previous %s to stop", spec.Volume(app).Ref)
	if i := slices.IndexFunc(members, func(pod corev1.Pod) bool { return !pods.HasEnded(&pod) }); i >= 0 {
		problem = spec.Progressing("pod %s to terminate, because it refers to %s. If this persists, delete the "+
			"object that created the pod",
			members[i].Name, spec.Volume(app).Ref)
	} else if !startsPods {
		return nil
	}
	problem.After = live.ResticInterval
	return problem
}

// usesVolume reports whether an existing process mounts the volume, either in its current pod template or in pods that
// remain from an earlier template.
func usesVolume(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	process := snap.PodsOf(app, ref)
	if process.Object() == nil {
		return false
	}
	label := process.Object().GetLabels()[v1alpha1.LabelApplication]
	return live.HasVolume(process.Template()) || len(snap.Volume.PodsWithLabel(v1alpha1.LabelApplication, label)) > 0
}

// startsPodsOnVolume reports whether an existing process has pods that mount the volume, or can still create such pods.
func startsPodsOnVolume(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) bool {
	return usesVolume(app, snap, ref) && !snap.PodsOf(app, ref).HasStopped()
}
