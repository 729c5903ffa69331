package stewardtest

import (
	"encoding/json"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// YAML fragments from which tests build Application specs.
const (
	// TwoPorts declares the container ports "http" and "admin".
	TwoPorts = "ports: [{name: http, containerPort: 80}, {name: admin, containerPort: 81}]"
	// Web declares a workload with [TwoPorts].
	Web = "workload: {" + TwoPorts + "}\n"
)

// Names of rendered children, in the format that [Fixture.Child] and [Fixture.Field] accept.
const (
	Workload = "Deployment shop"
	Cluster  = "Cluster shop-db"
)

// JSONPath expressions for use with [Fixture.Field].
const (
	// ContainerPath is the start of a JSONPath expression that selects a field of the first container. The caller
	// appends the field and the closing brace.
	ContainerPath = "{.spec.template.spec.containers[0]"
	// CriticalAlerts selects the names of the critical alerts in a PrometheusRule.
	CriticalAlerts = `{.spec.groups[0].rules[?(@.labels.severity=="critical")].alert}`
)

// Fixture simulates an Application named "shop" in a cluster that has a backup store and all the Secrets that the
// Application refers to.
type Fixture struct {
	*gomega.WithT
	// T is the test that uses the fixture.
	T *testing.T
	// App is the Application under test.
	App *v1alpha1.Application
	// Snap is the simulated cluster state that all parts of the controller share.
	Snap *live.Snapshot
	// Facts is the simulated cluster state that only individual parts of the controller read.
	Facts application.Facts
}

// New returns a fixture for an Application spec given as YAML. The tier defaults to standard. None of the Application's
// children exist yet.
func New(t *testing.T, manifest string) *Fixture {
	t.Helper()
	app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{
		Namespace:  "prod",
		Name:       "shop",
		Generation: 1,
		UID:        "uid",
		Labels:     map[string]string{"argocd.argoproj.io/instance": "not-copied"},
	}}
	snap := &live.Snapshot{
		Site: site.Settings{
			Gateway:          "infra/public",
			BackupStore:      "backups",
			StorageClass:     "fast",
			MonitoringLabels: map[string]string{"release": "prometheus"},
		},
		Now:               time.Date(2026, 12, 3, 9, 12, 0, 0, time.UTC),
		BackupStoreExists: true,
		Keys:              map[kinds.Ref]sets.Set[string]{},
		Workload:          live.Pods{Hash: "workload"},
		Processes:         map[kinds.Ref]live.Pods{},
	}
	f := &Fixture{WithT: gomega.NewWithT(t), T: t, App: app, Snap: snap}
	f.App.Spec.Tier = v1alpha1.TierStandard
	f.Facts.Cache.Pods.Hash = "cache"
	f.Expect(yaml.UnmarshalStrict([]byte(manifest), &f.App.Spec)).To(gomega.Succeed())
	f.provideSources()
	return f
}

// provideSources simulates that all objects that the spec refers to exist, and contain the keys of a data service.
func (f *Fixture) provideSources() {
	for _, ref := range spec.Sources(f.App) {
		f.Snap.Keys[ref] = sets.New("uri", "connection_string", "host", "port", "username", "password", "dbname")
	}
}

// Change applies a change from package fields to the Application. Unlike [Fixture.Edit], it replaces lists as a whole,
// and provides the objects that the new spec refers to.
func (f *Fixture) Change(change fields.Change) {
	patch, err := change.Patch()
	f.Expect(err).NotTo(gomega.HaveOccurred())
	current, err := json.Marshal(f.App)
	f.Expect(err).NotTo(gomega.HaveOccurred())
	patched, err := jsonpatch.MergePatch(current, patch)
	f.Expect(err).NotTo(gomega.HaveOccurred())
	f.App = objects.Parse[v1alpha1.Application](f.T, string(patched))
	f.provideSources()
}

// Given unmarshals YAML into the fixture's simulated cluster state. The YAML can set fields of the snapshot, the facts
// of package process (such as pull secrets) and, under "route", the facts of package route.
func (f *Fixture) Given(text string) {
	into := struct {
		*live.Snapshot
		*process.Facts
		Route *route.Facts
	}{f.Snap, &f.Facts.Process, &f.Facts.Route}
	f.Expect(yaml.UnmarshalStrict([]byte(text), &into)).To(gomega.Succeed())
}

// Edit merges a YAML fragment into the Application's spec.
func (f *Fixture) Edit(change string) {
	f.Expect(yaml.UnmarshalStrict([]byte(change), &f.App.Spec)).To(gomega.Succeed())
}

// Render returns all children that the operator would render for the fixture's current state.
func (f *Fixture) Render() []child.Child {
	return application.Render(f.App, f.Snap, rollout.Choose(f.App, f.Snap), &f.Facts)
}

// Child returns the rendered child with the given kind and name, such as "Service shop". It returns the zero value if
// that child is not rendered.
func (f *Fixture) Child(name string) child.Child {
	for _, c := range f.Render() {
		if c.String() == name {
			return c
		}
	}
	return child.Child{}
}

// Texts returns the text of each warning.
func Texts(warnings []warning.Warning) (texts []string) {
	for _, w := range warnings {
		texts = append(texts, w.Text)
	}
	return texts
}

// Field evaluates a JSONPath expression on a rendered child. It returns "" if the child is not rendered.
func (f *Fixture) Field(name, path string) string {
	value, err := objects.JSONPath(*apply.As[map[string]any](f.Child(name).Object), path)
	f.Expect(err).NotTo(gomega.HaveOccurred())
	return value
}

// SkipReason returns the condition reason that explains why a rendered child is not applied. It returns "" if the child
// is applied, and fails the test if the child is not rendered.
func (f *Fixture) SkipReason(name string) string {
	c := f.Child(name)
	f.Expect(c.Object).NotTo(gomega.BeNil(), name)
	if c.SkipApply == nil {
		return ""
	}
	return c.SkipApply.Reason
}

// YAML marshals a value to YAML, and fails the test on an error.
func (f *Fixture) YAML(value any) string {
	text, err := yaml.Marshal(value)
	f.Expect(err).NotTo(gomega.HaveOccurred())
	return string(text)
}
