package cache_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

const (
	singleCache   = "Deployment shop-cache"
	failoverCache = "RedisFailover shop-cache"
	withFailover  = "cache: {highAvailability: true}\n"
)

// givenLegacyObjects adds the objects that operator version 0.3 rendered for a spec to the fixture as existing objects.
func givenLegacyObjects(f *stewardtest.Fixture, file string) {
	text, err := os.ReadFile(filepath.Join("..", "..", "application", "testdata", "0.3", file))
	f.Expect(err).NotTo(HaveOccurred())
	for _, document := range strings.Split(string(text), "---\n")[1:] {
		f.Exists(objects.Parse[unstructured.Unstructured](f.T, document))
	}
}

func TestFailoverNamesItsOperator(t *testing.T) {
	const group = `{.metadata.labels.redis-failover\.freshworks\.com/operator-group}`
	f := stewardtest.New(t, withFailover)
	f.Expect(f.Field(failoverCache, group)).To(BeEmpty())
	f.Applied()
	f.Snap.Site.RedisOperatorGroup = "main"
	f.Expect(f.Field(failoverCache, group)).To(Equal("main"))
	f.Expect(f.Child(failoverCache).Obsolete).To(BeFalse())
}

func TestMemoryAndStorage(t *testing.T) {
	const persistent = " --dir /data --appendonly yes"
	for fields, want := range map[string]string{
		"size: small":  "--maxmemory 402653184 --maxmemory-policy volatile-lru",
		"size: medium": "--maxmemory 1610612736 --maxmemory-policy volatile-lru",
		"storage: 1Gi": "--maxmemory 402653184 --maxmemory-policy noeviction" + persistent,
		"storage: 1Gi, evictionPolicy: allkeys-lru": "--maxmemory 402653184 --maxmemory-policy allkeys-lru" + persistent,
	} {
		f := stewardtest.New(t, "cache: {"+fields+"}")
		f.Expect(f.Field(singleCache, stewardtest.ContainerPath+".args[5:]}")).To(Equal(want), fields)
		f.Edit(withFailover)
		f.Expect(f.Field(failoverCache, "{.spec.redis.command[2:]}")).To(Equal(want), fields)
	}
}

func TestFailoverIsDeletedForWhatItsOperatorCannotDo(t *testing.T) {
	for name, c := range map[string]struct {
		change, passwordHash string
		deleted              bool
		skipped              string
	}{
		"a new size":          {"cache: {size: large}", "cache", false, ""},
		"a new password":      {"", "other", true, ""},
		"an unknown password": {"", "", false, ""},
		"a suspension":        {"suspended: true", "cache", true, v1alpha1.ReasonSuspended},
	} {
		f := stewardtest.New(t, withFailover)
		f.Applied()
		f.Edit(c.change)
		f.Facts.Cache.Pods.Hash = c.passwordHash
		f.Expect(f.Child(failoverCache).Obsolete).To(Equal(c.deleted), name)
		f.Expect(f.SkipReason(failoverCache)).To(Equal(c.skipped), name)
	}
}

func TestCacheWaitsForItsPassword(t *testing.T) {
	f := stewardtest.New(t, "cache: {}")
	f.NoSecret("shop-cache")
	f.Expect(f.Child(singleCache).SkipApply).To(MatchError("Progressing: the password of the cache is being created"))
}

func TestRunningCacheKeepsItsEvictionPolicy(t *testing.T) {
	for child, block := range map[string]string{"Deployment shop-cache": "", "RedisFailover shop-cache": "highAvailability: true, "} {
		f := stewardtest.New(t, "cache: {"+block+"evictionPolicy: allkeys-lru}")
		f.Applied()
		f.App.Spec.Cache.EvictionPolicy = ""
		f.Expect(f.YAML(f.Child(child).Object)).To(ContainSubstring("allkeys-lru"))
		f.Expect(f.Child(child).Warnings).To(ContainElement(ContainSubstring("evicts any key")))
		f.Edit("cache: {evictionPolicy: volatile-lru}")
		f.Expect(f.YAML(f.Child(child).Object)).To(ContainSubstring("volatile-lru"))
	}
}
