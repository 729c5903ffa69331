package volume

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Status returns the message for the VolumeReady condition, or an error that explains why the volume is not ready.
func Status(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	volume := spec.Volume(app)
	if !volume.Managed {
		return "", nil
	}
	claim := cmp.Or(snap.Claims[volume.Name], &live.Claim{})
	ignored := guard.IgnoredRestore(app, snap, volume)
	switch restoring := guard.VolumeRestoreProblem(app, snap); {
	case claim.DeletionTimestamp != nil:
		return "", guard.VolumeInDeletion(app, snap)
	case claim.Status.Phase == corev1.ClaimLost:
		return "", status.Stalled("", v1alpha1.ReasonDataLost,
			"%s has lost PersistentVolume %s. Recreate the PersistentVolume, or delete the claim",
			volume.Ref, claim.Spec.VolumeName)
	case restoring != nil && app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s will be restored when the Application is resumed",
			volume.Ref)
	case restoring != nil:
		return "", restoring
	case ignored != nil:
		return "", ignored
	case claim.Status.Phase == corev1.ClaimBound && snap.VolumeBackupSchedule(app) == "":
		return volume.String() + " is bound; it is not backed up", rep.ClaimGrowth(app, snap, volume, app.Spec.Volume.Storage)
	case claim.Status.Phase == corev1.ClaimBound:
		return volume.String() + " is bound", rep.ClaimGrowth(app, snap, volume, app.Spec.Volume.Storage)
	case rep.StopOf(kinds.Deployment.Named(app.Name)) != "":
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s may remain unbound until a pod uses it", volume.Ref)
	}
	return "", status.Waiting("", report.UnreadyReason(app),
		"%s is not ready: it is not bound. For details, see kubectl -n %s describe pvc %s%s",
		volume.Ref, app.Namespace, volume.Name, guard.UnboundHint(app, snap))
}
