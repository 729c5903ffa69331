package backup_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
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
	for code, want := range map[int32]string{3: "could not be read", 12: "password in Secret restic", 21: "bucket is unreachable"} {
		f.ResticExits(existing.Backup, code, "")
		f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(MatchError(And(HavePrefix("BackupFailed"), ContainSubstring(want))))
	}
	f.Expect(f.Child("Job shop.backup-now").Obsolete).To(BeFalse())
	f.Snap.Now = f.Snap.Now.Add(5 * time.Minute)
	f.Expect(f.Child("Job shop.backup-now").Obsolete).To(BeTrue())

	existing.Backup = f.EndedJob("shop.backup-now", batchv1.JobComplete)
	f.ResticExits(existing.Backup, 0, "2 2026-12-03T09:12:30Z\n")
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(BeNil())
	f.App.Status.Volume = backup.VolumeSummary(f.App, f.Snap)
	f.Expect(f.YAML(f.App.Status.Volume)).To(MatchYAML(`{
    repository: restic_prod.shop-data-20261203t091200-` + spec.Digest([]byte("claim"))[:6] + `,
		snapshots: 2, firstRecoverabilityPoint: "2026-12-03T09:12:30Z", lastSuccessfulBackup: "2026-12-03T09:17:00Z"}`))
	f.Expect(f.Child("Job shop.backup-now").Object).To(BeNil())
	existing.Backup = nil
	f.Expect(backup.NeedsPods(f.App, f.Snap)).To(BeFalse(), "a settled Application costs no request")
}

func TestBackupWithoutAPodFails(t *testing.T) {
	f := stewardtest.WithBackupRequest(t)
	f.App.Spec.Database = nil
	f.UpdateBackupStatus()
	job := apply.As[batchv1.Job](f.Child("Job shop.backup-now").Object)
	job.CreationTimestamp = metav1.NewTime(f.Snap.Now)
	f.Snap.Volume.Backup = job
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(BeNil(), "the last backup has succeeded, and the Job is new")

	f.Snap.Now = f.Snap.Now.Add(2 * time.Minute)
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(MatchError(
		HavePrefix("BackupFailed: the backup cannot start because Job shop.backup-now has no pod")))
	job.Status.Active = 1
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(BeNil())
}

func TestWhyAVolumeHasNoBackup(t *testing.T) {
	for _, c := range []struct{ change, inputs, want string }{
		{"", "", "Progressing: waiting for the first backup, which begins when the workload is ready"},
		{"", "claims: null", "Progressing: waiting for PersistentVolumeClaim shop-data to be created or restored"},
		{"suspended: true", "", "Suspended: no backups are taken while the Application is suspended"},
	} {
		f := stewardtest.WithVolume(t, "")
		f.Edit(c.change)
		f.Given(c.inputs)
		f.Expect(backup.VolumeStatus(f.App, f.Snap)).Error().To(MatchError(c.want))
	}
}

func TestNewClaimLeavesTheOldRepository(t *testing.T) {
	f := stewardtest.WithBackupRequest(t)
	old := f.App.Status.Volume.Repository
	f.Expect(f.Child("CronJob shop.backup").Obsolete).To(BeFalse())
	f.Snap.Claims["shop-data"].UID = "successor"
	f.Expect(f.Child("CronJob shop.backup").Obsolete).To(BeTrue(), "it would add an empty snapshot to the old repository")
	f.Expect(backup.VolumeSummary(f.App, f.Snap)).To(Equal(&v1alpha1.VolumeStatus{PreviousRepository: old}))
}

func TestStoreThatIsNotOnS3RaisesAnAlert(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	f.Snap.Volume.Store.DestinationPath = "gs://backups"
	f.Expect(f.Field("PrometheusRule shop", "{..alert}")).To(ContainSubstring("VolumeBackupTooOld"))
}
