package alertsource

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
)

const provisional = "new-alerts.t"

// resync advances the clock until the grace period and the cached lists have expired, and then reconciles the source.
func (f *fixture) resync() string {
	f.Sleep(2 * time.Hour)
	return f.sync()
}

// restoredBeforeRotation returns a fixture whose server was restored from a backup taken before the last key rotation.
// The source has no record of the old key, as after a rotation by version 0.11. The function also returns that key, which
// the restore has made valid again.
func restoredBeforeRotation(base *terduttest.Fixture) (f *fixture, older string) {
	f = withSource(base)
	backup, older := f.Backup(), f.key()
	f.Sleep(time.Minute)
	f.Expect(f.annotate(v1alpha1.AnnotationRotate, "1")).To(Equal(isReady))
	f.Expect(f.resync()).To(Equal(isReady))
	f.Expect(f.works(older)).To(BeFalse())
	f.source.Status.Revoked = nil
	f.Must(f.Cluster.Status().Update(f.Context(), f.source))
	f.Must(f.Remote.Restore(backup))
	f.TakeEvents()
	f.Expect(f.resync()).To(Equal(isReady))
	return f, older
}

func TestRestoreDoesNotReviveARotatedKey(t *testing.T) {
	terduttest.Run(t, "after several rotations", func(base *terduttest.Fixture) {
		f := withSource(base)
		backup, leaked := f.Backup(), f.key()
		for _, rotation := range []string{"1", "2", "3"} {
			f.Sleep(time.Minute)
			f.Expect(f.annotate(v1alpha1.AnnotationRotate, rotation)).To(Equal(isReady))
		}
		f.Must(f.Remote.Restore(backup))
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.works(leaked)).To(BeFalse())
		f.Expect(f.works(f.key())).To(BeTrue())
		f.Expect(f.names()).To(ConsistOf("alerts"))
	})
}

func TestRestoreFromBeforeTheLastKey(t *testing.T) {
	terduttest.Run(t, "the source gets a webhook, and warns once", func(base *terduttest.Fixture) {
		f, older := restoredBeforeRotation(base)
		f.Expect(f.key()).To(And(Satisfy(f.works), Not(Equal(older))))
		f.Expect(f.names()).To(ConsistOf("alerts", provisional))
		f.Expect(f.TakeEvents()).To(ContainElement(MatchRegexp("^Warning .* valid again")))

		f.Remote.ResetRequests()
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.syncedMessage()).To(MatchRegexp("; warning: .* valid again"))
		f.Expect(f.Remote.Writes()).To(BeEmpty())
		f.Expect(f.TakeEvents()).To(BeEmpty())
	})
	terduttest.Run(t, "it gets its name when the older integration is deleted", func(base *terduttest.Fixture) {
		f, older := restoredBeforeRotation(base)
		key := f.key()
		f.Must(f.Remote.Admin().DeleteIntegration(f.Context(), f.team, f.Remote.IntegrationID(older)))
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.names()).To(ConsistOf("alerts"))
		f.Expect(f.key()).To(Equal(key))
		f.Expect(f.syncedMessage()).NotTo(ContainSubstring("warning"))
	})
	terduttest.Run(t, "it is rotated, restored again and deleted, and the older integration stays", func(base *terduttest.Fixture) {
		f, older := restoredBeforeRotation(base)
		backup, key := f.Backup(), f.key()
		f.Sleep(time.Minute)
		f.Expect(f.annotate(v1alpha1.AnnotationRotate, "2")).To(Equal(isReady))
		f.Expect([]string{key, f.key()}).To(HaveEach(Satisfy(f.works)))
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.works(key)).To(BeFalse())

		f.Must(f.Remote.Restore(backup))
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.works(f.key())).To(BeTrue())
		f.Expect(f.works(key)).To(BeFalse(), "the provisional name proves whose it is")

		f.Delete(f.source)
		f.Expect(f.sync()).To(Equal("gone"))
		f.Expect(f.names()).To(ConsistOf("alerts"))
		f.Expect(f.works(older)).To(BeTrue())
	})
}

func TestRestoreGivesTheNameToAnotherSource(t *testing.T) {
	terduttest.Run(t, "the source has a webhook beside the conflict", func(base *terduttest.Fixture) {
		f := newFixture(base)
		first := newSource("first")
		first.Spec.Name = "alerts"
		f.Create(first)
		f.Reconcile(f.sources, first)
		backup := f.Backup()
		first.Spec.Name = "other"
		first.Generation++
		f.Update(first)
		f.Reconcile(f.sources, first)
		f.Create(f.source)
		f.Expect(f.resync()).To(Equal(isReady))

		f.Must(f.Remote.Restore(backup))
		f.Expect(f.resync()).To(Equal("False NameConflict"))
		f.Expect(f.works(f.key())).To(BeTrue())
		f.Reconcile(f.sources, first)
		f.Expect(f.sync()).To(Equal(isReady))
		f.Expect(f.names()).To(ConsistOf("alerts", "other"))
	})
}

func TestNewerIntegrationIsNoRestore(t *testing.T) {
	terduttest.Run(t, "a person has replaced it", func(base *terduttest.Fixture) {
		f := withSource(base)
		f.Sleep(time.Minute)
		f.Must(f.Remote.Admin().DeleteIntegration(f.Context(), f.team, f.source.Status.IntegrationID))
		f.createManually("alerts")
		f.Expect(f.resync()).To(Equal("False KeyUnknown"))
		f.Expect(f.names()).To(ConsistOf("alerts"))
	})
}
