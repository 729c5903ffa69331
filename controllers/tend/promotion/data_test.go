package promotion

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

func TestDevelopmentTierIsNotPromoted(t *testing.T) {
	f := newFixture(t)
	f.set("tier", "development")
	f.set("database", "{version: 17}")
	f.set("volume", "{storage: 1Gi, backup: {}, deletionPolicy: Delete}")
	f.set("cache", "{evictionPolicy: noeviction}")
	f.Expect(f.propose()).To(HaveField("Folder", HaveKeyWithValue(ManifestFile, Not(ContainSubstring("tier")))))
	f.Expect(f.propose()).To(HaveField("Body", ContainSubstring(`Production's data is at risk:

    Lost at each restart    the keys and jobs in the cache, because it has no storage
    To change this          have the owner edit the sandbox's Application, and make a new request

Production must have:

    ObjectStore             the site's backupStore, in namespace production: without it, NOTHING IS BACKED UP. Add it outside of this branch
    Secret                  the site's volumeBackupSecret, in namespace production: without it, the volume is not backed up
`)))
}

// After the first promotion, the data risks in the pull request are derived from the manifest in Git, not from the
// sandbox.
func TestRisksOfTheManifestInGit(t *testing.T) {
	f := newFixture(t)
	f.base = Folder{ManifestFile: `spec: {workload: {image: 'registry.example.com/shop:1'}, database: {secretRef: {name: hosted}},
  volume: {storage: 1Gi, backup: {enabled: false}, restore: {repository: a}}, queue: {deletionPolicy: Delete}}`}
	f.Expect(f.propose()).To(HaveField("Body", And(Not(ContainSubstring("ObjectStore")), ContainSubstring(`at risk:

    No backups              the volume, because volume.backup.enabled is false
    No backups              the database of database.secretRef, unless its owner takes them
    Deleted, not retained   the queue, because queue.deletionPolicy is Delete
    Rewound if recreated    the volume, because volume.restore is still set
    To change this          edit application.yaml in another pull request
`))))
}

// TestRisksAgreeWithSteward checks that the reported backup and deletion risks match the actual behavior of the steward
// module.
func TestRisksAgreeWithSteward(t *testing.T) {
	g := NewWithT(t)
	settings := []string{
		"", "backup: {}", "backup: {enabled: true}", "backup: {enabled: false}", "backup: {schedule: '@daily'}",
		"backup: {enabled: false, schedule: '@daily'}", "deletionPolicy: Delete", "deletionPolicy: Retain",
	}
	for tier := range spec.Tiers {
		for _, setting := range settings {
			manifest := fmt.Sprintf("{kind: Application, spec: {tier: %s, database: {%s}, volume: {%[2]s}, queue: {%[2]s}, "+
				"cache: {storage: 1Gi, %[2]s}}}", tier, setting)
			typed, tree := &steward.Application{}, &unstructured.Unstructured{}
			g.Expect(yaml.Unmarshal([]byte(manifest), typed)).To(Succeed())
			g.Expect(yaml.Unmarshal([]byte(manifest), tree)).To(Succeed())
			lists := func(risk, block string) bool {
				return slices.ContainsFunc(dataRisks(tree, false), func(row [2]string) bool {
					return row[0] == risk && strings.HasPrefix(row[1], "the "+block)
				})
			}
			g.Expect(lists("No backups", "database")).To(Equal(spec.Effective(typed).BackupSchedule == ""), manifest)
			volumeSchedule := spec.VolumeBackupSchedule(typed, spec.TierHasBackups(typed))
			g.Expect(lists("No backups", "volume")).To(Equal(volumeSchedule == ""), manifest)
			for _, s := range spec.Persistent(typed) {
				if s.Managed {
					g.Expect(lists("Deleted, not retained", s.Block)).To(Equal(s.Policy(nil) == steward.RetentionDelete), manifest)
				}
			}
		}
	}
}

// The CRD limits the warning in the status to 512 characters, and the API server rejects a longer one.
func TestLongestWarningFits(t *testing.T) {
	f := newFixture(t)
	long := slices.Repeat([]string{strings.Repeat("a", 250)}, 50)
	f.app.Name, f.source, f.others = strings.Repeat("a", 63), nil, long
	p, err := f.propose()
	f.Expect(err).NotTo(HaveOccurred())
	f.Expect(len([]rune(p.Warning))).To(BeNumerically("<=", 512))
	accepted := f.app.Status.Promotion
	accepted.Warning = p.Warning
	f.Expect(Decide(accepted, gitprovider.PullRequest{State: gitprovider.Merged}, Verdict{Intact: true, OtherFiles: long})).To(Succeed())
	f.Expect(accepted.Warning).To(ContainSubstring("files that were not proposed"))
	f.Expect(len([]rune(accepted.Warning))).To(BeNumerically("<=", 512))
}

func TestFirstPromotionNeedsANamespace(t *testing.T) {
	f := newFixture(t)
	f.class.Spec.Git.Namespace = ""
	f.Expect(f.propose()).Error().To(MatchError(ContainSubstring("set git.namespace")))

	f.base = Folder{ManifestFile: "spec: {workload: {image: 'registry.example.com/shop:1'}}"}
	f.Expect(f.propose()).To(HaveField("Folder", HaveKeyWithValue(ManifestFile, Not(ContainSubstring("namespace")))))
	f.class.Spec.Git.Namespace = "app-__APP__"
	f.Expect(f.propose()).To(HaveField("Folder", HaveKeyWithValue(ManifestFile, Not(ContainSubstring("namespace")))),
		"a service that is already in production does not move")
}
