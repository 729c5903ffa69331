package application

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// newVolumeFixture returns an Application with a bound claim, in a namespace that has the password.
func newVolumeFixture(t *testing.T, fields string) *fixture {
	t.Helper()
	f := newFixture(t, "{workload: {image: 'shop:1'}, volume: {storage: 1Gi, paths: {media: /media}, "+fields+"}}")
	f.in.Site.VolumeBackupSecret = "restic"
	f.in.Volume.AssumeStore()
	f.exists(f.child("PersistentVolumeClaim shop-data").Object)
	claim := f.in.Claims["shop-data"]
	claim.UID = "claim"
	claim.CreationTimestamp = metav1.NewTime(f.in.Now)
	claim.Status.Phase = corev1.ClaimBound
	return f
}

// job returns a rendered Job that has ended now.
func (f *fixture) job(name string, end batchv1.JobConditionType) *batchv1.Job {
	job := apply.As[batchv1.Job](f.child("Job " + name).Object)
	job.UID = "job"
	job.Status.Conditions = []batchv1.JobCondition{{Type: end, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.in.Now)}}
	if end == batchv1.JobComplete {
		job.Status.CompletionTime = &metav1.Time{Time: f.in.Now}
	}
	return job
}

// exits makes a pod of a Job the only one of the volume.
func (f *fixture) exits(job *batchv1.Job, code int32, message string) {
	pod := corev1.Pod{ObjectMeta: job.Spec.Template.ObjectMeta}
	pod.Labels[batchv1.ControllerUidLabel] = string(job.UID)
	exit := &corev1.ContainerStateTerminated{ExitCode: code, Message: message, FinishedAt: metav1.NewTime(f.in.Now)}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: restic.Container, State: corev1.ContainerState{Terminated: exit}}}
	f.in.Volume.Pods = []corev1.Pod{pod}
}

func TestFailedBackupIsRetried(t *testing.T) {
	f := newVolumeFixture(t, "")
	existing := &f.in.Volume
	existing.Schedule = apply.As[batchv1.CronJob](f.child("CronJob shop.backup").Object)
	existing.Schedule.Status.LastScheduleTime = &metav1.Time{Time: f.in.Now}
	f.Expect(apply.As[batchv1.CronJob](f.child("CronJob shop.backup").Object).Spec.Suspend).To(HaveValue(BeTrue()), "one run at a time")

	existing.Backup = f.job("shop.backup-now", batchv1.JobFailed)
	for code, want := range map[int32]string{3: "could not be read", 12: "password in Secret restic", 21: "bucket does not answer"} {
		f.exits(existing.Backup, code, "")
		f.Expect(backup.VolumeBackupProblem(f.app, f.in)).To(MatchError(And(HavePrefix("BackupFailed"), ContainSubstring(want))))
	}
	f.Expect(f.child("Job shop.backup-now").Obsolete).To(BeFalse())
	f.in.Now = f.in.Now.Add(5 * time.Minute)
	f.Expect(f.child("Job shop.backup-now").Obsolete).To(BeTrue())

	existing.Backup = f.job("shop.backup-now", batchv1.JobComplete)
	f.exits(existing.Backup, 0, "2 2026-12-03T09:12:30Z\n")
	f.Expect(backup.VolumeBackupProblem(f.app, f.in)).To(BeNil())
	f.app.Status.Volume = backup.VolumeSummary(f.app, f.in)
	f.Expect(f.yaml(f.app.Status.Volume)).To(MatchYAML(`{repository: prod-shop-data-20261203t091200-` + spec.Digest([]byte("claim"))[:6] + `,
		snapshots: 2, firstRecoverabilityPoint: "2026-12-03T09:12:30Z", lastSuccessfulBackup: "2026-12-03T09:17:00Z"}`))
	f.Expect(f.child("Job shop.backup-now").Object).To(BeNil())
	existing.Backup = nil
	f.Expect(backup.NeedsBackupPods(f.app, f.in)).To(BeFalse(), "a settled Application costs no request")
}

func TestSnapshotLargerThanClaim(t *testing.T) {
	f := newVolumeFixture(t, "restore: {repository: prod-old}")
	f.in.Volume.Restore = f.job("shop.restore", batchv1.JobFailed)
	f.exits(f.in.Volume.Restore, 24, "")
	f.Expect(f.child("Deployment shop").SkipApply).To(And(HaveField("Stalled", true), MatchError(ContainSubstring("raise spec.volume.storage"))))
	f.Expect(f.child("Job shop.restore").Obsolete).To(BeFalse())
	f.app.Spec.Volume.Storage = "2Gi"
	f.in.Claims["shop-data"].Spec = apply.As[corev1.PersistentVolumeClaim](f.child("PersistentVolumeClaim shop-data").Object).Spec
	f.Expect(f.child("Job shop.restore").Obsolete).To(BeTrue())
}

func TestCorrectedRestoreHasNotFailed(t *testing.T) {
	f := newVolumeFixture(t, "restore: {repository: prod-misspelled}")
	f.in.Volume.Restore = f.job("shop.restore", batchv1.JobFailed)
	f.app.Spec.Volume.Restore.Repository = "prod-old"
	f.Expect(guard.VolumeRestoreProblem(f.app, f.in).Reason).To(Equal(v1alpha1.ReasonProgressing))
	f.Expect(f.child("Job shop.restore").Obsolete).To(BeTrue())
}

func TestSpentRestoreIsNotRepeated(t *testing.T) {
	f := newVolumeFixture(t, "restore: {repository: prod-old}")
	f.in.Claims = nil
	f.app.Status.Protected = []v1alpha1.ProtectedData{{Kind: kinds.Claim.Kind, UID: "claim"}}
	f.app.Status.Volume = &v1alpha1.VolumeStatus{
		Repository: "prod-new", LastSuccessfulBackup: &metav1.Time{Time: f.in.Now}, Restored: f.app.Spec.Volume.Restore,
	}
	f.Expect(f.child("PersistentVolumeClaim shop-data").SkipApply).To(MatchError(ContainSubstring("spec.volume.restore: {repository: prod-new}")))
	f.Expect(f.child("Job shop.restore").Object).To(BeNil())
}

func TestSharedVolume(t *testing.T) {
	f := newVolumeFixture(t, "shared: true")
	f.Expect(f.in.Claims["shop-data"].Spec.AccessModes).To(ConsistOf(corev1.ReadWriteMany))
	f.Expect(f.yaml(f.child("Deployment shop").Object)).To(
		And(ContainSubstring("replicas: 2"), ContainSubstring("RollingUpdate"), Not(ContainSubstring("podAffinity:"))))
	f.Expect(f.child("PodDisruptionBudget shop").Object).NotTo(BeNil())
	f.in.Claims["shop-data"].Status.Phase = corev1.ClaimPending
	f.Expect(guard.UnboundHint(f.app, f.in)).To(ContainSubstring("kubectl -n prod delete pvc shop-data"))
}

func TestResticRunsAsTheNamespaceAdmits(t *testing.T) {
	f := newVolumeFixture(t, "")
	pod := func() corev1.PodSpec {
		return apply.As[batchv1.CronJob](f.child("CronJob shop.backup").Object).Spec.JobTemplate.Spec.Template.Spec
	}
	f.app.Spec.Workload.RunAsUser = 33
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(BeZero()))
	f.in.Restricted = true
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(Equal(int64(33))))
	f.Expect(pod().Containers[0].SecurityContext.Capabilities.Add).To(BeEmpty())
}
