package guard_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const restoreOfEarlierData = "database: {restore: {archive: prod.shop-db-20261101t120000-17}}"

// created is when the Application of these tests was created.
var created = time.Date(2026, 12, 1, 12, 0, 30, 0, time.UTC)

// withKeys returns a fixture whose Application has the given data service block in its spec, and two keys that were
// generated at the given time.
func withKeys(t *testing.T, block string, generated time.Time) *stewardtest.Fixture {
	f := stewardtest.New(t, "workload: {generate: [{name: A}, {name: B}]}\n"+block)
	f.App.CreationTimestamp.Time = created
	f.Secret("shop.a", "A")
	f.Secret("shop.b", "B")
	f.Snap.Versions = map[kinds.Ref]*live.SourceVersion{
		kinds.Secret.Named("shop.a"): {Generated: generated},
		kinds.Secret.Named("shop.b"): {Generated: generated},
	}
	return f
}

// verdict returns "blocked" if a child is not applied because of its keys, "warned" if it only has a warning about
// them, and "" otherwise.
func verdict(f *stewardtest.Fixture, name string) string {
	switch {
	case f.SkipReason(name) == v1alpha1.ReasonKeyLost:
		return "blocked"
	case strings.Contains(fmt.Sprint(f.Child(name).Warnings), "Check that Secret shop.a contains the key's original value"):
		return "warned"
	}
	return ""
}

func TestKeysOfARestore(t *testing.T) {
	for name, c := range map[string]struct {
		folder    string
		generated time.Time
		want      string
	}{
		"an empty start":                {"prod.DATA-20261101t120000-17", created, "blocked"},
		"a name of an early release":    {"prod-DATA-20261101t1200", created, "blocked"},
		"saved values":                  {"prod.DATA-20261101t120000-17", time.Time{}, ""},
		"keys that outlived their data": {"prod.DATA-20261101t120000-17", created.AddDate(0, -2, 0), ""},
		"keys of a predecessor":         {"prod.DATA-20261101t120000-17", created.Add(-time.Hour), "warned"},
		"keys that were added later":    {"prod.DATA-20261201t120029-17", created.Add(time.Hour), ""},
		"the minute of the creation":    {"prod-DATA-20261201t1200", created, ""},
		"newer data of another":         {"staging.DATA-20261202t120000-17", created, "warned"},
		"a name without a time":         {"DATA", created, "warned"},
	} {
		t.Run(name, func(t *testing.T) {
			archive := strings.Replace(c.folder, "DATA", "shop-db", 1)
			f := withKeys(t, "database: {restore: {archive: "+archive+"}}", c.generated)
			f.Expect(verdict(f, stewardtest.Cluster)).To(Equal(c.want))

			repository := strings.Replace(c.folder, "DATA", "shop-data", 1)
			f = withKeys(t, "volume: {storage: 1Gi, restore: {repository: "+repository+"}}", c.generated)
			f.Expect(verdict(f, "PersistentVolumeClaim shop-data")).To(Equal(c.want))
		})
	}
}

func TestKeysFitTheArchiveOfAnAdoptedDatabase(t *testing.T) {
	f := withKeys(t, restoreOfEarlierData, created)
	f.App.Status.Database = &v1alpha1.DatabaseStatus{Archive: f.App.Spec.Database.Restore.Archive}
	f.Expect(verdict(f, stewardtest.Cluster)).To(BeEmpty())
}

func TestWrongKeysDoNotBlockExistingData(t *testing.T) {
	f := withKeys(t, restoreOfEarlierData, created)
	f.Applied()
	f.Expect(verdict(f, stewardtest.Cluster)).To(Equal("warned"))
	f.App.Spec.Database.Restore = nil
	f.Expect(verdict(f, stewardtest.Cluster)).To(BeEmpty())
}

func TestWrongKeysAreAcceptedOneByOne(t *testing.T) {
	f := withKeys(t, restoreOfEarlierData, created)
	for range 2 {
		f.Expect(verdict(f, stewardtest.Cluster)).To(Equal("blocked"))
		value := regexp.MustCompile(`accept-keys=(\S+)`).FindStringSubmatch(f.Child(stewardtest.Cluster).SkipApply.Message)[1]
		f.App.Annotations = map[string]string{v1alpha1.AnnotationAcceptKeys: value}
	}
	f.Expect(verdict(f, stewardtest.Cluster)).To(Equal("warned"))
}
