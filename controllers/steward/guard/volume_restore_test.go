package guard_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestFailedVolumeRestoreIsRepeatedOnce(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap)).To(
		MatchError(HaveSuffix("try again with kubectl terdut reconcile -n prod application/shop")))
	f.RequestRetry()
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue())
	f.Expect(f.Child("PersistentVolumeClaim shop-data").Obsolete).To(BeFalse())
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap).Stalled).To(BeFalse(), "status --wait would give up at once")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeFalse())
}

func TestPodsWaitUntilTheVolumeIsRestored(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: old}")
	expectProblem(f, v1alpha1.ReasonProgressing, "waiting for the volume to be restored from old")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.ResticExits(f.Snap.Volume.Restore, restic.ExitNoRepository, "")
	expectProblem(f, v1alpha1.ReasonRestoreFailed,
		"from old has failed: the restic repository does not exist in the backup store")
	f.Edit("volume: {restore: {repository: corrected}}")
	expectProblem(f, v1alpha1.ReasonProgressing, "waiting for the volume to be restored from corrected")
	f.Snap.Claims["shop-data"].Annotations[guard.AnnotationRestoreState] = guard.RestoreDone
	f.Expect(guard.MissingData(f.App, f.Snap)).To(BeNil())
}
