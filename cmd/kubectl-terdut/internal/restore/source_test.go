package restore

import (
	"testing"

	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// newClusterAfterCutover returns a cluster in which the Application shop has cut over to its restored copy. The copy's
// backup archive begins at 14:05.
func newClusterAfterCutover(t *testing.T, retained, editOfCopy string) *fakeCluster {
	s := newFakeCluster(t, "{spec: {database: null}, status: {conditions: null, retained: ["+retained+"]}}", faults{})
	edited(t, s.shop, "spec: {database: {secretRef: {name: "+copyName+"-db-app}}}")
	s.Expect(s.Update(t.Context(), s.shop)).To(Succeed())
	successor := existingCopy(t, `{metadata: {creationTimestamp: "2026-12-20T14:03:00Z"}, spec: {database: {version: "18"}},
  status: {database: {archive: second, firstRecoverabilityPoint: "2026-12-20T14:05:00Z"}}}`)
	s.Expect(s.Cluster.Create(t.Context(), edited(t, successor, editOfCopy))).To(Succeed())
	return s
}

func TestArchiveAfterASwitch(t *testing.T) {
	const (
		retained = "Cluster shop-db"
		moved    = "status: {database: {previousArchive: moved}}"
	)
	for name, c := range map[string]struct{ retained, editOfCopy, time, archive, wantErr string }{
		"before the second archive":    {retained: retained, time: "7m", archive: "first"},
		"in both archives":             {retained: retained, time: "1m", wantErr: "each may cover the requested time"},
		"before both archives":         {retained: retained, time: "30d", wantErr: "between 2026-12-03T09:13:01Z"},
		"no time":                      {retained: retained, wantErr: "--time is missing"},
		"deleted, an early moment":     {time: "1h", archive: "first"},
		"deleted, a late moment":       {time: "1m", archive: "second"},
		"moved, before the copy":       {retained: retained, editOfCopy: moved, time: "1h", archive: "first"},
		"moved, in the earlier folder": {editOfCopy: moved, time: "7m", wantErr: "the earlier archive moved"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newClusterAfterCutover(t, c.retained, c.editOfCopy)
			plan, err := Read(t.Context(), s, s.shop, Options{Time: c.time, Name: "next"}, testNow)
			if c.wantErr != "" {
				s.Expect(err).To(MatchError(ContainSubstring(c.wantErr)))
				return
			}
			s.Expect(plan, err).To(HaveField("Copy.Spec.Database.Restore.Archive", c.archive))
			s.Expect(plan.DryRunNote()).To(ContainSubstring("archive " + c.archive))
			s.Expect(plan.users).To(ConsistOf("shop"))
		})
	}
}

func TestFormerDatabaseIsRestoredWithoutABackup(t *testing.T) {
	s := newClusterAfterCutover(t, "Cluster shop-db", "")
	for range 2 {
		s.Expect(s.restore(Options{Time: "2026-12-20T13:00:00Z", Production: true})).To(HaveField("Spec.Database",
			And(HaveField("Version", "17"), HaveField("Storage", "20Gi"), HaveField("SecretRef", BeNil()))))
	}
	s.Expect(s.writes).To(HaveExactElements("create", "finish"))
}

func TestDatabaseBetweenTwoSwitchesCounts(t *testing.T) {
	s := newClusterAfterCutover(t, "Cluster shop-db", "metadata: {annotations: {"+steward.AnnotationCopyOf+": between@"+tenMinutesAgo+"}}")
	s.Expect(s.Cluster.Create(t.Context(), newShop(t, "metadata: {name: between}"))).To(Succeed())
	s.Expect(s.restore(Options{Time: "1h"})).Error().To(MatchError(ContainSubstring("for the Application between instead")))
}

func TestEarlierArchiveIsOnlyNamed(t *testing.T) {
	const movedBy08 = `{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {namespace: payments, name: shop-db,
		annotations: {platform.steward.sh/backup-place: "digest 2026-12-03T09:12:00Z recorded"}}}`
	for status, want := range map[string]string{
		"previousArchive: older":                                 "older",
		"previousArchive: older, firstRecoverabilityPoint: null": "older",
		"": "recorded",
	} {
		s := newFakeCluster(t, "status: {database: {"+status+"}}", faults{})
		s.Put(movedBy08)
		s.Expect(s.restore(Options{Time: "30d"})).Error().To(MatchError(MatchRegexp("earlier archive %s, .*current backup location", want)))
		s.Expect(s.writes).To(BeEmpty())
	}
}
