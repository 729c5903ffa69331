package restore

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

const (
	tenMinutesAgo = "2026-12-20T14:01:00Z"
	copyName      = "shop-dec20-1401"
	continuation  = "kubectl terdut restore -n payments shop --time " + tenMinutesAgo + " --name " + copyName
)

var testNow = time.Date(2026, 12, 20, 15, 11, 0, 500, time.FixedZone("CET", 3600))

// edited merges YAML into an Application.
func edited(t *testing.T, app *steward.Application, edit string) *steward.Application {
	t.Helper()
	if edit != "" {
		NewWithT(t).Expect(yaml.Unmarshal([]byte(edit), app)).To(Succeed())
	}
	return app
}

func newShop(t *testing.T, edit string) *steward.Application {
	app := &steward.Application{}
	golden.Read(t, "testdata/shop.yaml", app)
	return edited(t, app, edit)
}

func ownDatabase(app *steward.Application) source { return source{original: app, inUse: app} }

func existingCopy(t *testing.T, edit string) *steward.Application {
	plan, err := newPlan(ownDatabase(newShop(t, "")), nil, Options{Time: "10m"}, testNow)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return edited(t, plan.Copy, edit)
}

func TestMoment(t *testing.T) {
	for text, want := range map[string]string{
		"-10m":                        tenMinutesAgo,
		"10min":                       tenMinutesAgo,
		"2d":                          "2026-12-18T14:11:00Z",
		"-1d13h30min":                 "2026-12-19T00:41:00Z",
		"10m":                         tenMinutesAgo,
		"2026-12-20T15:01:00+01:00":   tenMinutesAgo,
		"2026-12-20T14:01Z":           tenMinutesAgo,
		"2026-12-20T19:31:00+0530":    tenMinutesAgo,
		"2026-12-20 09:01:00-05":      tenMinutesAgo,
		"2026-12-20 14:01:00.123 UTC": "2026-12-20T14:01:00.123Z",
	} {
		at, err := parseMoment(text, testNow)
		NewWithT(t).Expect(at.String(), err).To(Equal(want), text)
	}
}

func TestRefusedMomentNamesTheRange(t *testing.T) {
	for text, want := range map[string]string{
		"":                        "--time is missing",
		"2026-12-20 14:01":        "has no time zone",
		"2026-12-20 14:01:00 CST": "is invalid: specify a duration",
		"1.5h":                    "is invalid: specify a duration",
		"999999999d":              "is invalid: specify a duration",
		"2026-12-20T14:21:00Z":    "2026-12-20T14:21:00Z is in the future",
		"2026-12-03T09:13:00Z":    "is before the earliest backup",
	} {
		_, err := newPlan(ownDatabase(newShop(t, "")), nil, Options{Time: text}, testNow)
		NewWithT(t).Expect(err).To(MatchError(And(
			ContainSubstring(want), HaveSuffix("between 2026-12-03T09:13:01Z and now (2026-12-20T14:11:00Z)"))))
	}
}

func TestMomentOutsideTheArchive(t *testing.T) {
	for edit, want := range map[string]string{
		"status: {database: null}":                             "has no backup",
		"status: {database: {firstRecoverabilityPoint: null}}": "has no backup",
		"status: {database: {previousArchive: older}}":         "To restore the earlier archive older, write a manifest",
	} {
		_, err := newPlan(ownDatabase(newShop(t, edit)), nil, Options{Time: "1000h"}, testNow)
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(want)))
	}
}

func TestOriginal(t *testing.T) {
	g := NewWithT(t)
	const reference = "spec: {database: {secretRef: {name: other-db-app}}}\n"
	other := newShop(t, "{metadata: {name: other}, status: {database: {archive: second}}}")
	shared := database.Usage{Wanted: "other-db-app", Owner: other}
	find := func(edit string, usage database.Usage) (*steward.Application, error) {
		shop := newShop(t, edit)
		found, err := findSource(shop, usage, applications{*other, *shop}, testNow)
		return found.original, err
	}
	g.Expect(find("", database.Usage{})).To(HaveField("Name", "shop"))
	g.Expect(find(reference+"status: {database: null}", shared)).To(HaveField("Name", "other"))

	const both = "To restore the archive second, run this command for the Application other instead. " +
		"To restore the archive first, write a manifest"
	for _, c := range []struct {
		edit  string
		usage database.Usage
		want  string
	}{
		{reference + "status: {retained: [Cluster shop-db]}", shared, both},
		{"", database.Usage{Wanted: "shop-db-app", Running: "other-db-app"}, both},
		{"spec: {database: null}", database.Usage{}, "backups of a previous database. To restore the archive first"},
		{reference + "status: {database: null}", database.Usage{Wanted: "hosted"}, "Restore that database where it is hosted"},
		{"{spec: {database: null}, status: {database: null}}", database.Usage{}, "shop has no database"},
	} {
		_, err := find(c.edit, c.usage)
		g.Expect(err).To(MatchError(ContainSubstring(c.want)))
	}
}

func TestDefaultName(t *testing.T) {
	g := NewWithT(t)
	long := strings.Repeat("a", 28)
	g.Expect(defaultName("shop-nov03-0900", moment{Time: testNow})).To(Equal("shop-dec20-1411"))
	g.Expect(defaultName(long+"-service", moment{Time: testNow})).To(Equal(long + "-dec20-1411"))
}

func TestManifest(t *testing.T) {
	const head = `apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop-dec20-1401, namespace: payments, annotations: {platform.steward.sh/copy-of: "shop@2026-12-20T14:01:00Z"}}
spec: {team: payments, owner: payments@example.com, database: {version: "17", storage: 20Gi, maxConnections: 300,
  extensions: [pg_trgm], restore: {archive: first, time: "2026-12-20T14:01:00Z"}`
	temporary := strings.Replace(head, "annotations: {", `annotations: {platform.steward.sh/temporary-copy: "true", `, 1)
	g := NewWithT(t)
	app := existingCopy(t, "")
	g.Expect(app.ObjectMeta).To(Equal(ManifestOf(app).Metadata))
	g.Expect(ManifestOf(app).Text()).To(MatchYAML(temporary + "}, tier: development, network: {}}"))
	promote(app, newShop(t, ""))
	g.Expect(ManifestOf(app).Text()).To(MatchYAML(head + `,
  highAvailability: true, antiAffinity: Required, backup: {schedule: "0 1 * * *"}, deletionPolicy: Retain},
  tier: critical, onCall: {teamRef: {name: payments}}, network: {allowFrom: [{application: reports}]}}`))
}

func TestPromotionLowersNothing(t *testing.T) {
	app := existingCopy(t, "spec: {tier: critical, onCall: {}, database: {storage: 1Ti}}")
	promote(app, newShop(t, "spec: {tier: standard, onCall: null, network: null, database: {highAvailability: false}}"))
	NewWithT(t).Expect(app.Spec).To(And(
		HaveField("Tier", steward.TierCritical), HaveField("OnCall", Not(BeNil())), HaveField("Network", Not(BeNil())),
		HaveField("Database.Storage", "1Ti"), HaveField("Database.HighAvailability", BeNil())))
}

func TestExistingCopy(t *testing.T) {
	g := NewWithT(t)
	same := Options{Time: tenMinutesAgo}
	plan := func(edit string, options Options) (*Plan, error) {
		shop := newShop(t, "status: {database: {firstRecoverabilityPoint: '2026-12-20T14:05:00Z'}}")
		return newPlan(ownDatabase(shop), applications{*shop, *existingCopy(t, edit)}, options, testNow)
	}
	g.Expect(plan("metadata: {name: mine}", same)).To(HaveField("Copy.Name", "mine"))
	g.Expect(plan("spec: {tier: critical, database: {restore: null}}", same)).To(HaveField("Copy.Spec.Tier", steward.TierCritical))
	g.Expect(plan("", Options{Time: "1m", Name: "second"})).To(HaveField("Copy.Name", "second"))

	for _, c := range []struct {
		edit    string
		options Options
		want    string
	}{
		{"", Options{Time: "1m"}, continuation},
		{"", Options{Time: "1m", Name: copyName, Production: true}, continuation + " --production"},
		{"", Options{Time: "2026-12-20T14:01:30Z"}, "specify a new --name"},
		{"", Options{Time: "1m", Name: "shop"}, "is not a copy of shop"},
		{"", Options{Time: "1m", Name: "My.Copy"}, "is invalid"},
		{"metadata: {annotations: null}", same, "is not a copy of shop"},
		{"metadata: {deletionTimestamp: '2026-12-20T14:10:00Z'}", same, "is being deleted"},
		{"spec: {database: null}", same, "was edited"},
		{"spec: {database: {restore: {time: '2026-12-20T14:05:00Z'}}}", same, "was edited"},
	} {
		_, err := plan(c.edit, c.options)
		g.Expect(err).To(MatchError(ContainSubstring(c.want)))
	}
}
