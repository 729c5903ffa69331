package application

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
)

func (f *fixture) askToRetry() {
	metav1.SetMetaDataAnnotation(&f.app.ObjectMeta, v1alpha1.AnnotationReconcile, "again")
	f.in.Retry = true
}

func TestOnlyAnEmptyDatabaseIsCreatedAgain(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*fixture)
		want   bool
	}{
		"failed":             {func(*fixture) {}, true},
		"not asked for":      {func(f *fixture) { f.in.Retry = false }, false},
		"still restoring":    {func(f *fixture) { f.facts.Database.Bootstrap.Failed = false }, false},
		"has started":        {func(f *fixture) { f.in.Database.Status.CurrentPrimary = "shop-db-1" }, false},
		"claim with data":    {func(f *fixture) { f.facts.Database.Bootstrap.Data = "shop-db-1" }, false},
		"has had data":       {func(f *fixture) { f.app.Status.Protected[0].UID = "attempt" }, false},
		"restored namespace": {func(f *fixture) { f.app.Status = v1alpha1.ApplicationStatus{} }, false},
		"suspended":          {func(f *fixture) { f.app.Spec.Suspended = true }, false},
		"the attempt that was asked for": {func(f *fixture) {
			f.in.Database = nil
			f.exists(f.child("Cluster shop-db").Object)
			f.exists(f.child("Cluster shop-db").Object)
		}, false},
		"a version that does not exist": {func(f *fixture) {
			f.facts.Database.Bootstrap.Failed = false
			f.app.Spec.Database.Version = "16"
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, "database: {version: '17', restore: {archive: old}}")
			f.app.Status.Effective = spec.Effective(f.app)
			f.app.Status.Protected = []v1alpha1.ProtectedData{{Kind: kinds.Cluster.Kind, UID: "lost"}}
			f.exists(f.child("Cluster shop-db").Object)
			f.in.Database.UID = "attempt"
			f.facts.Database.Bootstrap.Failed = true
			f.askToRetry()
			c.change(f)
			f.Expect(f.child("Cluster shop-db").Obsolete).To(Equal(c.want))
		})
	}
}

func TestFailedVolumeRestoreIsRepeatedOnce(t *testing.T) {
	f := newVolumeFixture(t, "restore: {repository: prod-old}")
	f.in.Volume.Restore = f.job("shop.restore", batchv1.JobFailed)
	f.Expect(guard.VolumeRestoreProblem(f.app, f.in)).To(MatchError(HaveSuffix("try again with kubectl terdut reconcile -n prod application/shop")))
	f.askToRetry()
	f.Expect(f.child("Job shop.restore").Obsolete).To(BeTrue())
	f.Expect(f.child("PersistentVolumeClaim shop-data").Obsolete).To(BeFalse())
	f.Expect(guard.VolumeRestoreProblem(f.app, f.in).Stalled).To(BeFalse(), "status --wait would give up at once")
	f.in.Volume.Restore = f.job("shop.restore", batchv1.JobFailed)
	f.Expect(f.child("Job shop.restore").Obsolete).To(BeFalse())
}

func TestFailedFirstBackupIsRepeatedOnce(t *testing.T) {
	f := newRequestFixture(t)
	fail := func() {
		f.facts.Backup.FirstBackup = apply.As[cnpg.Backup](f.child("Backup shop-db-first").Object)
		f.facts.Backup.FirstBackup.CreationTimestamp = metav1.NewTime(f.in.Now)
		f.facts.Backup.FirstBackup.Status.Phase = "failed"
	}
	fail()
	f.Expect(f.child("Backup shop-db-first").Obsolete).To(BeFalse())
	f.askToRetry()
	f.Expect(f.child("Backup shop-db-first").Obsolete).To(BeTrue())
	fail()
	f.Expect(f.child("Backup shop-db-first").Obsolete).To(BeFalse())
}
