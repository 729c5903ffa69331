package volume_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestSnapshotLargerThanClaim(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.ResticExits(f.Snap.Volume.Restore, 24, "")
	f.Expect(f.Child("Deployment shop").SkipApply).To(And(
		HaveField("Stalled", true), MatchError(ContainSubstring("Raise spec.volume.storage"))))
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeFalse())
	f.App.Spec.Volume.Storage = "2Gi"
	f.Snap.Claims["shop-data"].Spec = apply.As[corev1.PersistentVolumeClaim](f.Child("PersistentVolumeClaim shop-data").Object).Spec
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue())
}

func TestCorrectedRestoreHasNotFailed(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-misspelled}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.App.Spec.Volume.Restore.Repository = "prod-old"
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap).Reason).To(Equal(v1alpha1.ReasonProgressing))
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue())
}

func TestSpentRestoreIsNotRepeated(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Claims = nil
	f.App.Status.Protected = []v1alpha1.ProtectedData{{Kind: kinds.Claim.Kind, UID: "claim"}}
	f.App.Status.Volume = &v1alpha1.VolumeStatus{
		Repository: "prod-new", LastSuccessfulBackup: &metav1.Time{Time: f.Snap.Now}, Restored: f.App.Spec.Volume.Restore,
	}
	f.Expect(f.Child("PersistentVolumeClaim shop-data").SkipApply).To(
		MatchError(ContainSubstring("spec.volume.restore: {repository: prod-new}")))
	f.Expect(f.Child("Job shop.restore").Object).To(BeNil())
}

func TestRestoreOfALostClaim(t *testing.T) {
	const (
		claim = "PersistentVolumeClaim shop-data"
		state = `{.metadata.annotations.platform\.steward\.sh/restore-state}`
	)
	f := stewardtest.WithVolume(t, "")
	f.Applied()
	f.Snap.Claims = nil
	f.Edit("volume: {restore: {repository: prod-old}}")
	f.Expect(f.Child(stewardtest.Workload).Stop).To(Equal(child.StopForVolume), "its pods would mount the empty claim")
	f.Expect(f.Child(claim).SkipApply).To(MatchError("Progressing: waiting for the processes that used the previous " + claim + " to stop"))

	f.Snap.SetStopped(f.App, f.Snap.Workload.Deployment)
	f.Given("volume: {pods: [{metadata: {name: shop-1}}]}")
	f.Expect(f.Child(claim).SkipApply).To(MatchError(HavePrefix("Progressing: waiting for pod shop-1 to terminate")))
	f.Snap.Volume.Pods = nil
	f.Expect(f.Child(claim).SkipApply).To(BeNil())
	f.Expect(f.Field(claim, state)).To(Equal("pending"))

	f.Exists(f.Child(claim).Object)
	f.Snap.Claims["shop-data"].UID = "successor"
	f.Expect(f.SkipReason("Job shop.restore")).To(BeEmpty())
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobComplete)
	f.Expect(f.Field(claim, state)).To(Equal("done"))
	f.Expect(f.SkipReason(stewardtest.Workload)).To(Equal(v1alpha1.ReasonProgressing), "the claim records the result first")

	f.Exists(f.Child(claim).Object)
	f.Expect(f.SkipReason(stewardtest.Workload)).To(BeEmpty())
	f.Expect(f.Child("Job shop.restore").Object).To(BeNil())
	f.Expect(stewardtest.Texts(f.Child(claim).Warnings)).To(ConsistOf(
		"the volume was restored from prod-old. Remove spec.volume.restore, which will not be used again"))
}

func TestRestoreNeedsAStore(t *testing.T) {
	for inputs, cause := range map[string]string{
		"site: {volumeBackupSecret: ''}":               "the operator is installed without backupStore or volumeBackupSecret",
		"volume: {store: null}":                        `the namespace has no ObjectStore "backups"`,
		"volume: {store: {destinationPath: 'gs://a'}}": `ObjectStore "backups" is not on S3`,
		"volume: {hasPassword: false}":                 `the namespace has no Secret "restic" with the key "password"`,
	} {
		f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
		f.Given(inputs)
		f.Expect(f.Child("Job shop.restore").SkipApply).To(
			MatchError("NoBackupStore: the volume is not restored, because " + cause + ". Ask the platform team to fix the backup configuration"))
	}
}
