package application_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// Statuses of a Cluster.
const (
	oneServes   = "{instances: 1, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [a]}}"
	threeApart  = "{instances: 3, readyInstances: 3, currentPrimary: a, instancesStatus: {healthy: [a, b, c]}, topology: {nodesUsed: 3}}"
	twoTogether = "{instances: 3, readyInstances: 3, currentPrimary: a, instancesStatus: {healthy: [a, b, c]}, topology: {nodesUsed: 2}}"
	noStandby   = "{instances: 3, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [a], replicating: [b, c]}}"
	noPrimary   = "{instances: 3, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [b], replicating: [a, c]}}"
)

// createdBy03 makes the Cluster one that release 0.3 has rendered for the spec.
func createdBy03(f *stewardtest.Fixture) {
	f.Applied()
	cluster := f.Snap.Database
	cluster.Annotations = defaults.Release03.Annotations()
	cluster.Spec.Affinity.Type = cnpg.Preferred // CloudNativePG fills these in
	cluster.Spec.Bootstrap.InitDB = cnpg.InitDB{Collate: "C", CType: "C"}
	f.Applied()
}

func TestStandbys(t *testing.T) {
	const (
		ha        = "{tier: critical, database: {}}"
		placement = "{.spec.affinity.podAntiAffinityType} {..dataDurability} {..failoverQuorum} {..startup.type}"
		shares    = "may share a node"
	)
	for name, c := range map[string]struct {
		spec string
		// of03 says that release 0.3 has created it. Without a status, it does not exist yet.
		of03              bool
		status            string
		nodesThen, nodes  int
		change, annotated string
		want, warning     string
	}{
		"new, on three nodes":  {spec: ha, nodes: 3, want: "required required true streaming"},
		"new, on one node":     {spec: ha, nodes: 1, want: "preferred required true streaming", warning: shares},
		"nodes cannot be read": {spec: ha, status: threeApart, want: "preferred required true streaming", warning: shares},
		"the preference is set": {spec: "{tier: critical, database: {antiAffinity: Preferred}}", nodes: 3,
			want: "preferred required true streaming"},
		"nodes come later": {spec: ha, status: threeApart, nodesThen: 1, nodes: 3, change: "database: {size: large}",
			want: "preferred required true streaming", warning: shares},
		"nodes go later": {spec: ha, status: threeApart, nodesThen: 3, nodes: 1, change: "database: {size: large}",
			want: "required required true streaming"},
		"tightened on request": {spec: ha, status: twoTogether, nodesThen: 1, change: "database: {antiAffinity: Required}",
			want: "required required true streaming"},
		"the standbys are lost": {spec: ha, status: noStandby, nodesThen: 3, want: "required required true streaming"},
		"the primary is lost":   {spec: ha, status: noPrimary, nodesThen: 3, want: "required required true pg_isready"},

		"standbys are added": {spec: "database: {}", status: oneServes, nodes: 3, change: "tier: critical",
			want: "required preferred  streaming"},
		"standbys are removed": {spec: ha, status: threeApart, nodesThen: 3, change: "tier: standard", want: "required   ",
			warning: "loses its standbys"},
		"one instance": {spec: "database: {antiAffinity: Required}", nodes: 3, want: "   ", warning: "no effect on one instance"},

		"of 0.3": {spec: ha, of03: true, status: threeApart, nodes: 3, want: " preferred  ",
			warning: "take-defaults=0.4"},
		"of 0.3, resized": {spec: ha, of03: true, status: threeApart, nodes: 3, change: "database: {size: large}",
			want: "preferred required true streaming", warning: shares},
		"of 0.3, gets standbys": {spec: "database: {}", of03: true, status: oneServes, nodes: 3, change: "tier: critical",
			want: "required preferred  streaming"},
		"of 0.3, annotated": {spec: ha, of03: true, status: threeApart, nodes: 3, annotated: "0.4",
			want: "required required true streaming"},
		"of 0.3, annotated, not apart": {spec: ha, of03: true, status: twoTogether, nodes: 3, annotated: "0.4",
			want: "preferred required true streaming", warning: shares},
		"of 0.3, annotated, degraded": {spec: ha, of03: true, status: noStandby, nodes: 3, annotated: "0.4",
			want: "preferred preferred  streaming", warning: shares},
		"a typo in the annotation": {spec: "database: {}", of03: true, status: oneServes, annotated: "true", want: "   ",
			warning: "names no release"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.spec)
			f.Facts.Database.Nodes = c.nodesThen
			if c.of03 {
				createdBy03(f)
			} else if c.status != "" {
				f.Applied()
			}
			if c.status != "" {
				f.ClusterReports(c.status)
			}
			if c.annotated != "" {
				f.TakeDefaults(c.annotated)
			}
			f.Edit(c.change)
			f.Facts.Database.Nodes = 0
			if database.NeedsNodes(f.App, f.Snap) {
				f.Facts.Database.Nodes = c.nodes
			}
			f.Expect(f.Field(stewardtest.Cluster, placement)).To(Equal(c.want))
			warnings := strings.Join(f.Child(stewardtest.Cluster).Warnings, "; ")
			f.Expect(warnings).To(ContainSubstring(c.warning))
			f.Expect(warnings == "").To(Equal(c.warning == ""), warnings)
		})
	}
}

func TestLocale(t *testing.T) {
	const locale = "{..localeCollate} {..localeCType}"
	for name, c := range map[string]struct{ createdBy, before, after, want, warning string }{
		"new":              {"", "", "{}", "C.UTF-8 C.UTF-8", ""},
		"chosen":           {"", "", "{locale: sv_SE.UTF-8}", "sv_SE.UTF-8 sv_SE.UTF-8", ""},
		"restored":         {"", "", "{locale: sv_SE.UTF-8, restore: {archive: a}}", " ", "the locale of its archive"},
		"changed later":    {"0.4", "{}", "{locale: sv_SE.UTF-8}", "C.UTF-8 C.UTF-8", "keeps the locale C.UTF-8"},
		"removed later":    {"0.4", "{locale: sv_SE.UTF-8}", "{locale: ''}", "sv_SE.UTF-8 sv_SE.UTF-8", ""},
		"of 0.3":           {"0.3", "{}", "{size: large}", " ", ""},
		"of 0.3, and set":  {"0.3", "{}", "{locale: C.UTF-8}", " ", "keeps the locale C that"},
		"of 0.3, as it is": {"0.3", "{}", "{locale: C}", " ", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: "+c.before)
			switch c.createdBy {
			case "0.3":
				createdBy03(f)
			case "0.4":
				f.Applied()
			}
			f.Edit("database: " + c.after)
			f.Expect(f.Field(stewardtest.Cluster, locale)).To(Equal(c.want))
			warnings := strings.Join(f.Child(stewardtest.Cluster).Warnings, "; ")
			f.Expect(warnings).To(ContainSubstring(c.warning))
			f.Expect(warnings == "").To(Equal(c.warning == ""), warnings)
		})
	}
}

const imageCheck = "Job shop-db-image"

// checkEnds makes the rendered Job of the image check part of the inputs, with a condition.
func checkEnds(f *stewardtest.Fixture, condition batchv1.JobConditionType) {
	job := apply.As[batchv1.Job](f.Child(imageCheck).Object)
	job.Status.Conditions = []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}
	f.Facts.Database.Upgrade.Check = job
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
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal(imagePrefix + "18-standard-trixie prod-shop-db-20261203t091200-18"))
	f.Applied()
	f.ClusterReports(reported)
	f.Expect(f.Child(imageCheck).Object).To(BeNil())

	f.Edit("database: {version: '17'}")
	f.Expect(f.Field(stewardtest.Cluster, "{.spec.imageName}")).To(Equal(imagePrefix+"17.6-standard-trixie"),
		"a failed upgrade returns to the image of the data")
}

// An instance archives its last WAL file when it stops, into the archive that the Cluster names then.
func TestUpgradeCompletesTheOldArchive(t *testing.T) {
	const (
		state      = `{.metadata.annotations.cnpg\.io/hibernation} {.spec.imageName} ` + archivePath
		of17       = imagePrefix + "17-standard-trixie prod-shop-db-20261203t091200-17"
		hibernates = "{instances: 1, currentPrimary: a, conditions: [{type: cnpg.io/hibernation, status: 'True'}]}"
	)
	f := stewardtest.New(t, "database: {version: '17'}")
	f.Applied()
	f.ClusterReports(hibernates) // a condition that is left from a suspension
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
	f.Expect(f.Field(stewardtest.Cluster, state)).To(Equal("off " + imagePrefix + "18-standard-trixie prod-shop-db-20261203t091200-18"))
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
