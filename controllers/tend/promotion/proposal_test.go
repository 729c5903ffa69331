package promotion

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

type fixture struct {
	*WithT
	app    v1alpha1.App
	class  v1alpha1.AppClass
	source *unstructured.Unstructured
	others []string
	base   Folder
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{WithT: NewWithT(t)}
	golden.Read(t, "../testdata/app.yaml", &f.app)
	golden.Read(t, "../testdata/class.yaml", &f.class)
	golden.Read(t, "../testdata/application.yaml", &f.source)
	return f
}

// set sets a field in the spec of the sandbox's Application to a value in YAML.
func (f *fixture) set(field, text string) {
	var value any
	f.Expect(yaml.Unmarshal([]byte(text), &value)).To(Succeed())
	f.Expect(unstructured.SetNestedField(f.source.Object, value, strings.Split("spec."+field, ".")...)).To(Succeed())
}

func (f *fixture) propose() (_ *Proposal, err error) {
	if f.app.Status.Promotion, err = Accept(&f.app, &f.class, time.Date(2026, 6, 2, 0, 0, 0, 0, time.UTC)); err != nil {
		return nil, err
	}
	return Propose(&f.app, &f.class, Contents{Application: f.source, Others: f.others}, f.base)
}

// TestGolden compares the pull requests and files of successive promotions with testdata.
func TestGolden(t *testing.T) {
	f := newFixture(t)
	merge := func(name string) {
		f.app.Spec.Promotion.Request = name
		p, err := f.propose()
		f.Expect(err).NotTo(HaveOccurred())
		got := p.Title + "\n\n" + p.Body
		for _, file := range slices.Sorted(maps.Keys(p.Folder)) {
			got += "\n-- " + file + " --\n" + p.Folder[file]
		}
		golden.Compare(t, "testdata/"+name+".txt", got)
		f.base = p.Folder
	}
	merge("first")
	f.app.Status.SandboxArtifact.Image = "registry.example.com/shop@sha256:" + strings.Repeat("b", 64)
	f.set("cache", "{}")
	f.set("workload.ports", "[{name: http, containerPort: 9090}]")
	merge("second")
	f.app.Spec.Promotion.Image = "registry.example.com/shop@sha256:" + strings.Repeat("a", 64)
	merge("rollback")
}

func TestNotPromotable(t *testing.T) {
	for _, c := range []struct{ field, value, want string }{
		{"workload.env", "[{name: API_KEY, value: hunter2}]", "into a Secret: workload.env[API_KEY].value"},
		{"workers", "[{name: a, env: [{name: DB, value: 'postgres://a:hunter2@db'}]}]", "into a Secret: workers[a].env[DB].value"},
		{"migration.args", "[--password, hunter2]", "into a Secret: migration.args[1]"},
		{"migration.args", "[--client-secret=hunter2]", "into a Secret: migration.args[0]"},
		{"workload.files", `{/etc/a: '{"token": "hunter2"}'}`, "into a Secret: workload.files./etc/a"},
		{"workload.env", "[{name: MODEL, value: sk-hunter2hunter2hunter2}]", "into a Secret: workload.env[MODEL].value"},
		{"workload.env", "[{name: PEER, value: 'http://api.tend-app-other'}]", "replacements for them to the AppClass: workload.env[PEER].value"},
		{"route.hostnames", "[shop.example.org]", "replacements for them to the AppClass: route.hostnames[0]"},
		{"workload.image", "''", "add a workload"},
		{"workload.env", "[{name: PASSWORD, value: $(PGPASSWORD)}, {name: DB, value: 'postgres://a:$(P)@db'}, {name: TOKEN_TTL, value: 1h}, {name: USE_TOKEN, value: 'true'}]", ""},
		{"workload.files", "{/etc/a: 'private_key: /etc/tls/key'}", ""},
	} {
		f := newFixture(t)
		f.set(c.field, c.value)
		if _, err := f.propose(); c.want == "" {
			f.Expect(err).NotTo(HaveOccurred())
		} else {
			f.Expect(err).To(MatchError(And(HavePrefix("NotPromotable"), HaveSuffix(c.want), Not(ContainSubstring("hunter2")))), c.value)
		}
	}
	f := newFixture(t)
	f.class.Spec.Production = nil
	f.Expect(f.propose()).Error().To(MatchError(HaveSuffix("route.hostnames[0], workload.envFrom[0].configMapRef.name, workload.env[BASE_URL].value")))
}

func TestRouteInProduction(t *testing.T) {
	f := newFixture(t)
	f.set("route.ingressClass", "sandbox")
	f.set("route.certificateIssuer", "acme")
	rules := f.class.Spec.Production
	rules.Replacements = append(rules.Replacements, v1alpha1.Replacement{Field: "route.ingressClass", From: "sandbox", To: "public"})
	needs := func() [][2]string { return requirements(forProduction(f.source, &f.class)) }
	f.Expect(needs()).To(ContainElements([2]string{"IngressClass", "public"}, [2]string{"ClusterIssuer", "acme"}))
	f.set("route.filters", "[{group: traefik.io, kind: Middleware, name: office-only}]")
	f.Expect(needs()).To(ContainElement([2]string{"Route filter", "office-only"}))
	f.set("route.certificateIssuer", "none")
	f.Expect(needs()).NotTo(ContainElement(ContainElement("ClusterIssuer")))
}

func TestPodSettingsAreListed(t *testing.T) {
	f := newFixture(t)
	f.set("workers", "[{name: mail}]")
	before := requirements(forProduction(f.source, &f.class))
	f.set("workload.priorityClassName", "low")
	f.set("workload.nodeSelector", "{example.com/pool: sandbox}")
	f.set("workload.serviceAccountAnnotations", "{iam.gke.io/gcp-service-account: shop@trial.example.com}")
	f.set("workload.podLabels", "{priorityClassName: only-a-label}")
	f.set("migration", "{priorityClassName: high}")
	f.set("workers", "[{name: mail, priorityClassName: low, tolerations: [{key: spot, operator: Exists}]}]")
	f.set("jobs", "[{name: report, priorityClassName: batch, tolerations: [{operator: Exists}]}]")
	f.Expect(requirements(forProduction(f.source, &f.class))).To(ConsistOf(append(before, [][2]string{
		{"PriorityClass", "low"}, {"PriorityClass", "high"}, {"PriorityClass", "batch"},
		{"Nodes with the label", "example.com/pool=sandbox"},
		{"Permission to tolerate", "spot"}, {"Permission to tolerate", "all taints"},
		{"Cloud identity", "iam.gke.io/gcp-service-account=shop@trial.example.com"},
	}...)))
	f.Expect(f.propose()).To(HaveField("Body", MatchRegexp(`Production must have:\n\n(    .*\n)* +PriorityClass +low\n`)))
}

func TestExistingFolders(t *testing.T) {
	const other = "spec: {workload: {image: 'registry.example.com/ledger:1'}}\n"
	f := newFixture(t)
	f.set("workload.env", "[{name: API_KEY, value: hunter2}]")
	for _, f.base = range []Folder{
		{ManifestFile: other, legacyEvidenceFile: `{"app": "shop", "uid": "5018541e"}`},
		{ManifestFile: other + "metadata: {labels: {tendtech.io/app: shop}}"},
		{ManifestFile: strings.Replace(other, "ledger", "shop", 1)},
	} {
		f.Expect(f.propose()).To(And(HaveField("Folder", Not(HaveKey(legacyEvidenceFile))), HaveField("Body", Not(ContainSubstring("hunter2")))))
	}
	for _, f.base = range []Folder{{ManifestFile: other}, {ManifestFile: other, EvidenceFile: `{"app": "shop", "uid": "1", "owner": {"user": "bob"}}`}} {
		f.Expect(f.propose()).Error().To(MatchError(HavePrefix("FolderTaken")))
	}
	f.base, f.source = nil, nil
	f.Expect(f.propose()).To(HaveField("Warning", ContainSubstring("evidence only")))
}

// User-provided text must appear in a pull request only formatted as code, and must not close an issue when the pull
// request is squash-merged.
func TestTextsOfOwners(t *testing.T) {
	const order = "\r\n\n/merge\n@all closes #1, GH-2 and https://git/platform/apps/issues/1"
	f := newFixture(t)
	f.app.Spec.Owner.User, f.app.Spec.Purpose.Summary, f.app.Status.SandboxArtifact.Model = order, order, order
	f.app.Spec.Promotion = &v1alpha1.PromotionRequest{Request: order, RequestedBy: order}
	f.set("workload.files", fmt.Sprintf("{%q: a.sandbox.example.com}", order))
	p, err := f.propose()
	f.Expect(err).NotTo(HaveOccurred())
	f.Expect(p.Body).To(ContainSubstring("    Purpose                 /merge @ all closes # 1, GH- 2 and https://git/platform/apps/issues/ 1\n"))
	f.Expect(p.Title + "\n" + p.Body).NotTo(MatchRegexp(`(?m)^/|^\S.*closes|#1`))
}

func TestDeclaredImages(t *testing.T) {
	for name, allowed := range map[string]bool{
		"registry.example.com/shop:1": true, "registry.example.com/shop/web": true, "ci.example.com/any": true,
		"registry.example.com/shopping": false, "ci.example.com.example.org/any": false, "ci.example.com:5000/any": false, "ci.example.com": false,
	} {
		f := newFixture(t)
		f.app.Status.SandboxArtifact, f.app.Spec.Promotion.Image = nil, name+"@sha256:1"
		_, err := f.propose()
		f.Expect(err == nil).To(Equal(allowed), "%s: %v", name, err)
		f.class.Spec.Production = nil
		f.Expect(f.propose()).Error().To(MatchError(HavePrefix("ImageNotAllowed")))
	}
}

func TestGitGetsTheStrictSpelling(t *testing.T) {
	f := newFixture(t)
	f.set("database.version", "16")
	p, err := f.propose()
	f.Expect(err).NotTo(HaveOccurred())
	f.Expect(p.Folder[ManifestFile]).To(ContainSubstring(`version: "16"`))
	f.Expect(p.Body).NotTo(ContainSubstring("database.version"), "it is no difference")
}

func TestNamespaceInProduction(t *testing.T) {
	const shared = "all Apps of the class share namespace"
	f := newFixture(t)
	f.set("workload.env", fmt.Sprintf("[{name: PEER, value: 'http://api.%s.svc'}]", f.source.GetNamespace()))
	f.Expect(f.propose()).To(HaveField("Body", ContainSubstring(shared+" production")))

	f.class.Spec.Git.Namespace = "team-__APP__"
	p, err := f.propose()
	f.Expect(err).NotTo(HaveOccurred())
	f.Expect(p.Folder[ManifestFile]).To(And(ContainSubstring("namespace: team-shop\n"), ContainSubstring("http://api.team-shop.svc")))
	f.Expect(p.Body).NotTo(ContainSubstring(shared))
	f.Expect(p.Body).To(MatchRegexp(`\n +Namespace +team-shop\b`))

	f.source.SetName(strings.Repeat("a", 40))
	f.class.Spec.Git.Namespace = "applications-in-production-__APP__"
	f.Expect(f.propose()).Error().To(MatchError(And(HavePrefix("NotPromotable"), ContainSubstring("longer than 63 characters"))))
}

func TestAllVariablesAreListed(t *testing.T) {
	f := newFixture(t)
	f.Expect(f.propose()).Error().NotTo(HaveOccurred())
	contents := Contents{Application: f.source}
	for i := range 20 {
		contents.SecretKeys = append(contents.SecretKeys, fmt.Sprintf("PAYMENT_HOST_%02d", i))
	}
	f.Expect(Propose(&f.app, &f.class, contents, nil)).To(HaveField("Body", ContainSubstring(strings.Join(contents.SecretKeys, ", "))))
}

func TestTableIsComplete(t *testing.T) {
	f := newFixture(t)
	describe := func(configMaps int) string {
		sources := "{secretRef: {name: needed}}"
		for i := range configMaps {
			sources += fmt.Sprintf(", {configMapRef: {name: settings-%04d}}", i)
		}
		f.set("workload.envFrom", "["+sources+"]")
		p, err := f.propose()
		f.Expect(err).NotTo(HaveOccurred())
		f.Expect(p.Body).To(MatchRegexp(`\n +Secret +needed\n`))
		return p.Body
	}
	f.set("workload.apiToken", "true")
	f.Expect(describe(100)).To(And(
		ContainSubstring("    Kubernetes API permissions for  ServiceAccount shop\n"),
		ContainSubstring("    ConfigMap                       settings-0099\n"),
		Not(MatchRegexp(`and \d+ more`))))

	long := describe(2000)
	f.Expect(len(long)).To(BeNumerically("<", 65_536))
	f.Expect(long).To(MatchRegexp(`\n +ConfigMap +and %d more\n`, 2000-strings.Count(long, " settings-")))
}

func TestLargeFilesAreNotParsed(t *testing.T) {
	g := NewWithT(t)
	g.Expect(CheckFile(ManifestFile, "a: "+strings.Repeat("b", 1<<20))).To(Succeed())
	for _, content := range []string{"a: " + strings.Repeat("b", 2<<20), "[" + strings.Repeat("a,", 100_000) + "]"} {
		g.Expect(CheckFile(ManifestFile, content)).To(MatchError(ContainSubstring("application.yaml is larger than 2 MiB")))
	}
}
