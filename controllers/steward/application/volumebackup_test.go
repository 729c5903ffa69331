package application_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestFailedBackupIsRetried(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	existing := &f.Snap.Volume
	existing.Schedule = apply.As[batchv1.CronJob](f.Child("CronJob shop.backup").Object)
	existing.Schedule.Status.LastScheduleTime = &metav1.Time{Time: f.Snap.Now}
	f.Expect(apply.As[batchv1.CronJob](f.Child("CronJob shop.backup").Object).Spec.Suspend).To(HaveValue(BeTrue()), "one run at a time")

	existing.Backup = f.EndedJob("shop.backup-now", batchv1.JobFailed)
	for code, want := range map[int32]string{3: "could not be read", 12: "password in Secret restic", 21: "bucket does not answer"} {
		f.ResticExits(existing.Backup, code, "")
		f.Expect(backup.VolumeBackupProblem(f.App, f.Snap)).To(MatchError(And(HavePrefix("BackupFailed"), ContainSubstring(want))))
	}
	f.Expect(f.Child("Job shop.backup-now").Obsolete).To(BeFalse())
	f.Snap.Now = f.Snap.Now.Add(5 * time.Minute)
	f.Expect(f.Child("Job shop.backup-now").Obsolete).To(BeTrue())

	existing.Backup = f.EndedJob("shop.backup-now", batchv1.JobComplete)
	f.ResticExits(existing.Backup, 0, "2 2026-12-03T09:12:30Z\n")
	f.Expect(backup.VolumeBackupProblem(f.App, f.Snap)).To(BeNil())
	f.App.Status.Volume = backup.VolumeSummary(f.App, f.Snap)
	f.Expect(f.YAML(f.App.Status.Volume)).To(MatchYAML(`{repository: prod-shop-data-20261203t091200-` + spec.Digest([]byte("claim"))[:6] + `,
		snapshots: 2, firstRecoverabilityPoint: "2026-12-03T09:12:30Z", lastSuccessfulBackup: "2026-12-03T09:17:00Z"}`))
	f.Expect(f.Child("Job shop.backup-now").Object).To(BeNil())
	existing.Backup = nil
	f.Expect(backup.NeedsBackupPods(f.App, f.Snap)).To(BeFalse(), "a settled Application costs no request")
}

func TestSnapshotLargerThanClaim(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.ResticExits(f.Snap.Volume.Restore, 24, "")
	f.Expect(f.Child("Deployment shop").SkipApply).To(And(HaveField("Stalled", true), MatchError(ContainSubstring("raise spec.volume.storage"))))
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
	f.Expect(f.Child("PersistentVolumeClaim shop-data").SkipApply).To(MatchError(ContainSubstring("spec.volume.restore: {repository: prod-new}")))
	f.Expect(f.Child("Job shop.restore").Object).To(BeNil())
}

func TestSharedVolume(t *testing.T) {
	f := stewardtest.WithVolume(t, "shared: true")
	f.Expect(f.Snap.Claims["shop-data"].Spec.AccessModes).To(ConsistOf(corev1.ReadWriteMany))
	f.Expect(f.YAML(f.Child("Deployment shop").Object)).To(
		And(ContainSubstring("replicas: 2"), ContainSubstring("RollingUpdate"), Not(ContainSubstring("podAffinity:"))))
	f.Expect(f.Child("PodDisruptionBudget shop").Object).NotTo(BeNil())
	f.Snap.Claims["shop-data"].Status.Phase = corev1.ClaimPending
	f.Expect(guard.UnboundHint(f.App, f.Snap)).To(ContainSubstring("kubectl -n prod delete pvc shop-data"))
}

func TestResticRunsAsTheNamespaceAdmits(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	pod := func() corev1.PodSpec {
		return apply.As[batchv1.CronJob](f.Child("CronJob shop.backup").Object).Spec.JobTemplate.Spec.Template.Spec
	}
	f.App.Spec.Workload.RunAsUser = 33
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(BeZero()))
	f.Snap.Restricted = true
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(Equal(int64(33))))
	f.Expect(pod().Containers[0].SecurityContext.Capabilities.Add).To(BeEmpty())
}
