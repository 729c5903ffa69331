package database_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

const imageCheck = "Job shop-db-image"

// checkEnds adds the rendered image check Job to the fixture as an existing Job with the given condition.
func checkEnds(f *stewardtest.Fixture, condition batchv1.JobConditionType) {
	job := apply.As[batchv1.Job](f.Child(imageCheck).Object)
	job.Status.Conditions = []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}
	f.Facts.Database.Upgrade.Check = job
}

func TestImageCheckFitsTheLimitRanges(t *testing.T) {
	const resources = "{..requests.memory} {..limits.memory}"
	f := stewardtest.New(t, "database: {version: '17'}")
	f.Applied()
	f.ClusterReports("{currentPrimary: a, pgDataImageInfo: {majorVersion: 17}}")
	f.Edit("database: {version: '18'}")
	f.Expect(f.Field(imageCheck, resources)).To(Equal("256Mi 256Mi"))
	f.Facts.Database.LimitRanges = *objects.Parse[[]corev1.LimitRangeItem](t, "[{type: Container, min: {memory: 300Mi}}]")
	f.Expect(f.Field(imageCheck, resources)).To(Equal("300Mi 300Mi"))
}

func TestUpgradeWaitsForItsImage(t *testing.T) {
	const state = "{.spec.imageName} " + archivePath
	f := stewardtest.New(t, "database: {version: '17'}")
	f.Applied()
	f.Snap.Database.Spec.ImageName = imagePrefix + "17.6-standard-trixie"
	reported := "{currentPrimary: a, pgDataImageInfo: {majorVersion: 17, image: '" + imagePrefix + "17.6-standard-trixie'}}"
	f.ClusterReports(reported)
	before := f.Field(stewardtest.Cluster, state)

	f.Edit("database: {version: '81'}")
	f.Expect(f.Field(imageCheck, "{..image} {..serviceAccountName}")).To(Equal(imagePrefix + "81-standard-trixie shop-db"))
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal(before))
	checkEnds(f, batchv1.JobFailed)
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal(before))

	checkEnds(f, batchv1.JobComplete)
	f.Edit("database: {version: '18'}")
	f.Expect(f.Child(imageCheck).Obsolete).To(BeTrue())
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal(before), "the check of another image does not count")

	checkEnds(f, batchv1.JobComplete)
	f.Edit("suspended: true")
	f.Expect(f.Field(stewardtest.Cluster, state+" {.metadata.annotations.cnpg\\.io/hibernation}")).To(Equal(before + " on"))
	f.Edit("suspended: false")
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal(imagePrefix + "18-standard-trixie prod.shop-db-20261203t091200-18"))
	f.Applied()
	f.ClusterReports(reported)
	f.Expect(f.Child(imageCheck).Object).To(BeNil())

	f.Edit("database: {version: '17'}")
	f.Expect(f.Field(stewardtest.Cluster, "{.spec.imageName}")).To(Equal(imagePrefix+"17.6-standard-trixie"),
		"a failed upgrade returns to the image of the data")
}

// When an instance stops, it uploads its last WAL file to the archive that the Cluster specifies at that time. The
// instances must therefore stop before the archive is changed.
func TestUpgradeCompletesTheOldArchive(t *testing.T) {
	const (
		state      = `{.metadata.annotations.cnpg\.io/hibernation} {.spec.imageName} ` + archivePath
		of17       = imagePrefix + "17-standard-trixie prod.shop-db-20261203t091200-17"
		hibernates = "{instances: 1, currentPrimary: a, conditions: [{type: cnpg.io/hibernation, status: 'True'}]}"
	)
	f := stewardtest.New(t, "database: {version: '17'}")
	f.Applied()
	// Simulate a stale hibernation condition from an earlier suspension.
	f.ClusterReports(hibernates)
	f.Edit("database: {version: '18'}")
	checkEnds(f, batchv1.JobComplete)
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal("on " + of17))
	f.Applied()
	f.ClusterReports(oneServes)
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal("on " + of17))

	f.Edit("database: {version: '17'}")
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal("off " + of17))

	f.Edit("database: {version: '18'}")
	f.ClusterReports(hibernates)
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal("off " + imagePrefix + "18-standard-trixie prod.shop-db-20261203t091200-18"))
}

func TestUpgradeFromACatalog(t *testing.T) {
	for name, c := range map[string]struct {
		facts          database.UpgradeFacts
		checked, major string
	}{
		"it lacks the version": {database.UpgradeFacts{}, "", "17"},
		"it has the version":   {database.UpgradeFacts{CatalogImage: "mirror/pg:18"}, "mirror/pg:18", "17"},
		"it cannot be read":    {database.UpgradeFacts{CatalogHidden: true}, "", "18"},
	} {
		f := stewardtest.New(t, "database: {version: '17'}")
		f.Snap.Site = site.Settings{ImageCatalog: "site"}
		f.Applied()
		f.ClusterReports(oneServes)
		f.Edit("database: {version: '18'}")
		f.Facts.Database.Upgrade = c.facts
		f.Expect(f.Field(imageCheck, "{..image}")).To(Equal(c.checked), name)
		f.Expect(f.Field(stewardtest.Cluster, "{..major}")).To(Equal(c.major), name)
	}
}

func TestDowngrade(t *testing.T) {
	f := stewardtest.New(t, "database: {version: '18'}")
	f.Applied()
	f.App.Spec.Database.Version = "16"
	f.Expect(f.Child(stewardtest.Cluster).SkipApply.Message).To(ContainSubstring("never started, you can recreate it"))
	f.Expect(f.Child(stewardtest.Cluster).SkipApply).To(And(
		HaveField("Stalled", true), HaveField("Message", ContainSubstring(`Set spec.database.version to "18"`))))
	f.Snap.Database.Status.Data.MajorVersion = 16
	f.Expect(f.Child(stewardtest.Cluster).SkipApply).To(BeNil(), "a failed upgrade is taken back")
}

func TestParametersFollowTheImage(t *testing.T) {
	f := stewardtest.New(t, "{tier: critical, database: {version: '17'}}")
	f.Applied()
	f.App.Spec.Database = &v1alpha1.Database{Version: "18", Size: "large"}
	for _, want := range []string{"128MB", "2048MB"} {
		f.Expect(f.Field(stewardtest.Cluster, "{..shared_buffers}")).To(Equal(want))
		f.Applied()
	}
}
