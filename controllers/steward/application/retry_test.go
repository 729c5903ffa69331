package application_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestOnlyAnEmptyDatabaseIsCreatedAgain(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*stewardtest.Fixture)
		want   bool
	}{
		"failed":             {func(*stewardtest.Fixture) {}, true},
		"not asked for":      {func(f *stewardtest.Fixture) { f.Snap.Retry = false }, false},
		"still restoring":    {func(f *stewardtest.Fixture) { f.Facts.Database.Bootstrap.Failed = false }, false},
		"has started":        {func(f *stewardtest.Fixture) { f.Snap.Database.Status.CurrentPrimary = "shop-db-1" }, false},
		"claim with data":    {func(f *stewardtest.Fixture) { f.Facts.Database.Bootstrap.Data = "shop-db-1" }, false},
		"has had data":       {func(f *stewardtest.Fixture) { f.App.Status.Protected[0].UID = "attempt" }, false},
		"restored namespace": {func(f *stewardtest.Fixture) { f.App.Status = v1alpha1.ApplicationStatus{} }, false},
		"suspended":          {func(f *stewardtest.Fixture) { f.App.Spec.Suspended = true }, false},
		"the attempt that was asked for": {func(f *stewardtest.Fixture) {
			f.Snap.Database = nil
			f.Exists(f.Child("Cluster shop-db").Object)
			f.Exists(f.Child("Cluster shop-db").Object)
		}, false},
		"a version that does not exist": {func(f *stewardtest.Fixture) {
			f.Facts.Database.Bootstrap.Failed = false
			f.App.Spec.Database.Version = "16"
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: {version: '17', restore: {archive: old}}")
			f.App.Status.Effective = spec.Effective(f.App)
			f.App.Status.Protected = []v1alpha1.ProtectedData{{Kind: kinds.Cluster.Kind, UID: "lost"}}
			f.Exists(f.Child("Cluster shop-db").Object)
			f.Snap.Database.UID = "attempt"
			f.Facts.Database.Bootstrap.Failed = true
			f.AskToRetry()
			c.change(f)
			f.Expect(f.Child("Cluster shop-db").Obsolete).To(Equal(c.want))
		})
	}
}

func TestFailedVolumeRestoreIsRepeatedOnce(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap)).To(MatchError(HaveSuffix("try again with kubectl terdut reconcile -n prod application/shop")))
	f.AskToRetry()
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue())
	f.Expect(f.Child("PersistentVolumeClaim shop-data").Obsolete).To(BeFalse())
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap).Stalled).To(BeFalse(), "status --wait would give up at once")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeFalse())
}

func TestFailedFirstBackupIsRepeatedOnce(t *testing.T) {
	f := stewardtest.WithBackupRequest(t)
	fail := func() {
		f.Facts.Backup.FirstBackup = apply.As[cnpg.Backup](f.Child("Backup shop-db-first").Object)
		f.Facts.Backup.FirstBackup.CreationTimestamp = metav1.NewTime(f.Snap.Now)
		f.Facts.Backup.FirstBackup.Status.Phase = "failed"
	}
	fail()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeFalse())
	f.AskToRetry()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeTrue())
	fail()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeFalse())
}
