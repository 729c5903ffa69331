package application

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// Statuses of a Cluster.
const (
	oneServes   = "{instances: 1, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [a]}}"
	threeApart  = "{instances: 3, readyInstances: 3, currentPrimary: a, instancesStatus: {healthy: [a, b, c]}, topology: {nodesUsed: 3}}"
	twoTogether = "{instances: 3, readyInstances: 3, currentPrimary: a, instancesStatus: {healthy: [a, b, c]}, topology: {nodesUsed: 2}}"
	noStandby   = "{instances: 3, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [a], replicating: [b, c]}}"
	noPrimary   = "{instances: 3, readyInstances: 1, currentPrimary: a, instancesStatus: {healthy: [b], replicating: [a, c]}}"
)

// reports sets the status of the Cluster.
func (f *fixture) reports(status string) {
	f.in.Database.Status = cnpg.ClusterStatus{}
	f.Expect(yaml.UnmarshalStrict([]byte(status), &f.in.Database.Status)).To(Succeed())
}

// edit merges a change into the spec.
func (f *fixture) edit(change string) {
	f.Expect(yaml.UnmarshalStrict([]byte(change), &f.app.Spec)).To(Succeed())
}

// createdBy03 makes the Cluster one that release 0.3 has rendered for the spec.
func (f *fixture) createdBy03() {
	f.applied()
	cluster := f.in.Database
	cluster.Annotations = defaults.Release03.Annotations()
	cluster.Spec.Affinity.Type = cnpg.Preferred // CloudNativePG fills these in
	cluster.Spec.Bootstrap.InitDB = cnpg.InitDB{Collate: "C", CType: "C"}
	f.applied()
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
			f := newFixture(t, c.spec)
			f.facts.Database.Nodes = c.nodesThen
			if c.of03 {
				f.createdBy03()
			} else if c.status != "" {
				f.applied()
			}
			if c.status != "" {
				f.reports(c.status)
			}
			if c.annotated != "" {
				f.takeDefaults(c.annotated)
			}
			f.edit(c.change)
			f.facts.Database.Nodes = 0
			if database.NeedsNodes(f.app, f.in) {
				f.facts.Database.Nodes = c.nodes
			}
			f.Expect(f.field(clusterChild, placement)).To(Equal(c.want))
			warnings := strings.Join(f.child(clusterChild).Warnings, "; ")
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
			f := newFixture(t, "database: "+c.before)
			switch c.createdBy {
			case "0.3":
				f.createdBy03()
			case "0.4":
				f.applied()
			}
			f.edit("database: " + c.after)
			f.Expect(f.field(clusterChild, locale)).To(Equal(c.want))
			warnings := strings.Join(f.child(clusterChild).Warnings, "; ")
			f.Expect(warnings).To(ContainSubstring(c.warning))
			f.Expect(warnings == "").To(Equal(c.warning == ""), warnings)
		})
	}
}

const imageCheck = "Job shop-db-image"

// checkEnds makes the rendered Job of the image check part of the inputs, with a condition.
func (f *fixture) checkEnds(condition batchv1.JobConditionType) {
	job := apply.As[batchv1.Job](f.child(imageCheck).Object)
	job.Status.Conditions = []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}
	f.facts.Database.Upgrade.Check = job
}

func TestUpgradeWaitsForItsImage(t *testing.T) {
	const state = "{.spec.imageName} " + archivePath
	f := newFixture(t, "database: {version: '17'}")
	f.applied()
	f.in.Database.Spec.ImageName = imagePrefix + "17.6-standard-trixie"
	reported := "{currentPrimary: a, pgDataImageInfo: {majorVersion: 17, image: '" + imagePrefix + "17.6-standard-trixie'}}"
	f.reports(reported)
	before := f.field(clusterChild, state)

	f.edit("database: {version: '81'}")
	f.Expect(f.field(imageCheck, "{..image} {..serviceAccountName}")).To(Equal(imagePrefix + "81-standard-trixie shop-db"))
	f.Expect(f.field(clusterChild, state)).To(Equal(before))
	f.checkEnds(batchv1.JobFailed)
	f.Expect(f.field(clusterChild, state)).To(Equal(before))

	f.checkEnds(batchv1.JobComplete)
	f.edit("database: {version: '18'}")
	f.Expect(f.child(imageCheck).Obsolete).To(BeTrue())
	f.Expect(f.field(clusterChild, state)).To(Equal(before), "the check of another image does not count")

	f.checkEnds(batchv1.JobComplete)
	f.edit("suspended: true")
	f.Expect(f.field(clusterChild, state+" {.metadata.annotations.cnpg\\.io/hibernation}")).To(Equal(before + " on"))
	f.edit("suspended: false")
	f.Expect(f.field(clusterChild, state)).To(Equal(imagePrefix + "18-standard-trixie prod-shop-db-20261203t091200-18"))
	f.applied()
	f.reports(reported)
	f.Expect(f.child(imageCheck).Object).To(BeNil())

	f.edit("database: {version: '17'}")
	f.Expect(f.field(clusterChild, "{.spec.imageName}")).To(Equal(imagePrefix+"17.6-standard-trixie"),
		"a failed upgrade returns to the image of the data")
}

// An instance archives its last WAL file when it stops, into the archive that the Cluster names then.
func TestUpgradeCompletesTheOldArchive(t *testing.T) {
	const (
		state      = `{.metadata.annotations.cnpg\.io/hibernation} {.spec.imageName} ` + archivePath
		of17       = imagePrefix + "17-standard-trixie prod-shop-db-20261203t091200-17"
		hibernates = "{instances: 1, currentPrimary: a, conditions: [{type: cnpg.io/hibernation, status: 'True'}]}"
	)
	f := newFixture(t, "database: {version: '17'}")
	f.applied()
	f.reports(hibernates) // a condition that is left from a suspension
	f.edit("database: {version: '18'}")
	f.checkEnds(batchv1.JobComplete)
	f.Expect(f.field(clusterChild, state)).To(Equal("on " + of17))
	f.applied()
	f.reports(oneServes)
	f.Expect(f.field(clusterChild, state)).To(Equal("on " + of17))

	f.edit("database: {version: '17'}")
	f.Expect(f.field(clusterChild, state)).To(Equal("off " + of17))

	f.edit("database: {version: '18'}")
	f.reports(hibernates)
	f.Expect(f.field(clusterChild, state)).To(Equal("off " + imagePrefix + "18-standard-trixie prod-shop-db-20261203t091200-18"))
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
		f := newFixture(t, "database: {version: '17'}")
		f.in.Site = site.Settings{ImageCatalog: "site"}
		f.applied()
		f.reports(oneServes)
		f.edit("database: {version: '18'}")
		f.facts.Database.Upgrade = c.facts
		f.Expect(f.field(imageCheck, "{..image}")).To(Equal(c.checked), name)
		f.Expect(f.field(clusterChild, "{..major}")).To(Equal(c.major), name)
	}
}
