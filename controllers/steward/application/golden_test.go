package application

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

// fixture is an Application "shop" in a cluster that has a backup store and all Secrets.
type fixture struct {
	*WithT
	t     *testing.T
	app   *v1alpha1.Application
	in    *live.Snapshot
	facts Facts
}

func newFixture(t *testing.T, manifest string) *fixture {
	t.Helper()
	f := &fixture{WithT: NewWithT(t), t: t, app: &v1alpha1.Application{}, in: &live.Snapshot{
		Site: site.Settings{Gateway: "infra/public", BackupStore: "backups", StorageClass: "fast", MonitoringLabels: map[string]string{"release": "prometheus"}},
		Now:  time.Date(2026, 12, 3, 9, 12, 0, 0, time.UTC), BackupStoreExists: true, Keys: map[kinds.Ref]sets.Set[string]{},
		Workload: live.Pods{Hash: "workload"}, Processes: map[kinds.Ref]live.Pods{},
	}}
	f.app.ObjectMeta = metav1.ObjectMeta{Namespace: "prod", Name: "shop", Generation: 1, UID: "uid", Labels: map[string]string{"argocd.argoproj.io/instance": "not-copied"}}
	f.app.Spec.Tier = v1alpha1.TierStandard
	f.facts.Cache.Pods.Hash = "cache"
	f.Expect(yaml.UnmarshalStrict([]byte(manifest), &f.app.Spec)).To(Succeed())
	for _, ref := range spec.Sources(f.app) {
		f.in.Keys[ref] = sets.New("uri", "connection_string", "host", "port", "username", "password", "dbname")
	}
	return f
}

func (f *fixture) read(path ...string) string {
	text, err := os.ReadFile(filepath.Join(path...))
	f.Expect(err).NotTo(HaveOccurred())
	return string(text)
}

func (f *fixture) yaml(value any) string {
	text, err := yaml.Marshal(value)
	f.Expect(err).NotTo(HaveOccurred())
	return string(text)
}

func (f *fixture) render() []child.Child {
	return Render(f.app, f.in, rollout.Choose(f.app, f.in), &f.facts)
}

// child returns a rendered child such as "Service shop", or an empty one.
func (f *fixture) child(name string) child.Child {
	for _, c := range f.render() {
		if c.String() == name {
			return c
		}
	}
	return child.Child{}
}

// eachSpec runs a test for each spec that has a file in a directory of testdata.
func eachSpec(t *testing.T, dir string, test func(f *fixture, file string)) {
	t.Helper()
	paths, _ := filepath.Glob(filepath.Join("testdata", dir, "*.yaml"))
	NewWithT(t).Expect(paths).NotTo(BeEmpty())
	for _, path := range paths {
		file := filepath.Base(path)
		t.Run(file, func(t *testing.T) { test(newFixture(t, newFixture(t, "").read("testdata", file)), file) })
	}
}

// TestGolden compares the children of new Applications with testdata/golden.
func TestGolden(t *testing.T) {
	eachSpec(t, ".", func(f *fixture, file string) {
		got, earlier := "", sets.New[kinds.Ref]()
		for _, c := range f.render() {
			o := apply.As[unstructured.Unstructured](c.Object)
			f.Expect([]any{o.GroupVersionKind(), o.GetName()}).To(Equal([]any{c.Kind.GroupVersionKind, c.Name}))
			f.Expect(earlier.HasAll(slices.Concat(c.Needs, c.After)...)).To(BeTrue(), "%s comes after what it needs", c)
			earlier.Insert(c.Ref)
			got += fmt.Sprintf("--- # %s, needs %v, after %v\n%s", c.Condition, c.Needs, c.After, f.yaml(c.Object))
		}
		golden.Compare(f.t, filepath.Join("testdata", "golden", file), got)
	})
}

// exists makes an object part of the inputs.
func (f *fixture) exists(object any) {
	switch o := apply.As[unstructured.Unstructured](object); o.GetKind() + " " + o.GetName() {
	case "Deployment shop":
		f.in.Workload.Deployment = apply.As[appsv1.Deployment](o)
		f.in.Workload.Deployment.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: apply.FieldManager, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}}
	case "Deployment shop-cache":
		f.facts.Cache.Pods.Deployment = apply.As[appsv1.Deployment](o)
	case "Deployment " + o.GetName():
		f.in.Processes[kinds.Deployment.Named(o.GetName())] = live.Pods{Deployment: apply.As[appsv1.Deployment](o)}
	case "Service shop":
		f.in.Workload.Service = apply.As[corev1.Service](o)
	case "Cluster shop-db":
		f.in.Database = apply.As[cnpg.Cluster](o)
	case "PersistentVolumeClaim shop-data":
		f.in.Claims = map[string]*live.Claim{o.GetName(): apply.As[live.Claim](o)}
	case "RedisFailover shop-cache":
		f.facts.Cache.Failover = apply.As[cache.ExistingFailover](o)
	case "NetworkPolicy shop-cache":
		f.facts.Cache.Policy = o
	case "RabbitmqCluster shop-queue":
		f.in.Queue = apply.As[live.Queue](o)
	}
}

// applied makes the rendered children part of the inputs.
func (f *fixture) applied() {
	for _, c := range f.render() {
		o := apply.As[unstructured.Unstructured](c.Object)
		if c.Lifecycle == child.Retained {
			record, err := o.MarshalJSON()
			f.Expect(err).NotTo(HaveOccurred())
			o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{apply.RenderedAnnotation: string(record)}))
		}
		f.exists(o)
	}
}

// stored returns what a release has rendered for a spec, and makes it part of the inputs. These files never change.
func (f *fixture) stored(release, file string) (objects []*unstructured.Unstructured) {
	for _, document := range strings.Split(f.read("testdata", release, file), "---\n")[1:] {
		o := &unstructured.Unstructured{}
		f.Expect(yaml.Unmarshal([]byte(document), o)).To(Succeed())
		f.exists(o)
		objects = append(objects, o)
	}
	if release == "0.2" {
		f.in.Workload.Hash02 = f.in.Workload.Deployment.Spec.Template.Annotations[v1alpha1.AnnotationSecretsHash]
	}
	return objects
}

// An upgrade changes only alerts, schedules, the pods of later Jobs and budgets that block drains. None restarts anything.
func TestUpgradeKeepsChildren(t *testing.T) {
	for _, release := range []string{"0.2", "0.3"} {
		t.Run(release, func(t *testing.T) {
			eachSpec(t, release, func(f *fixture, file string) {
				stored := f.stored(release, file)
				for range 2 {
					for _, want := range stored {
						f.expectKept(want)
					}
					f.applied()
					f.in.Workload.Hash02 = "" // it is computed only once
				}
			})
		})
	}
}

func (f *fixture) expectKept(want *unstructured.Unstructured) {
	c := f.child(want.GetKind() + " " + want.GetName())
	if want.GetKind() == kinds.DisruptionBudget.Kind && f.app.Spec.Volume != nil {
		f.Expect(c.Object).To(BeNil())
		return
	}
	if want.GetKind() == kinds.Secret.Kind && want.GetName() == f.app.Name { // it is not created again, and Secrets are never pruned
		f.Expect(c.Object).To(BeNil())
		return
	}
	got := apply.As[unstructured.Unstructured](c.Object)
	switch want.GetKind() {
	case kinds.PrometheusRule.Kind, kinds.ScheduledBackup.Kind, kinds.Job.Kind, kinds.CronJob.Kind:
	case kinds.AlertmanagerConfig.Kind: // its route gains the namespace, and nothing else
		want = want.DeepCopy()
		matchers, _, _ := unstructured.NestedSlice(want.Object, "spec", "route", "matchers")
		namespace := map[string]any{"name": "namespace", "matchType": "=", "value": f.app.Namespace}
		f.Expect(unstructured.SetNestedSlice(want.Object, append(matchers, namespace), "spec", "route", "matchers")).To(Succeed())
		f.Expect(got.Object).To(BeComparableTo(want.Object))
	case kinds.ServiceMonitor.Kind: // it gains one field, where the definition has that
		f.Expect(apply.As[unstructured.Unstructured](c.Fallback).Object).To(BeComparableTo(want.Object))
		unstructured.RemoveNestedField(got.Object, "spec", "fallbackScrapeProtocol")
		f.Expect(got.Object).To(BeComparableTo(want.Object))
	case kinds.NetworkPolicy.Kind: // that of a cache gains one-off commands, and nothing else
		policy := apply.As[networkingv1.NetworkPolicy](want)
		from := &policy.Spec.Ingress[0].From
		processes := *apply.As[networkingv1.NetworkPolicyPeer](child.ProcessesOf(f.app.Name))
		if !slices.ContainsFunc(*from, func(p networkingv1.NetworkPolicyPeer) bool { return reflect.DeepEqual(p, processes) }) {
			*from = slices.Insert(*from, 1, processes)
		}
		f.Expect(apply.As[networkingv1.NetworkPolicy](got)).To(BeComparableTo(policy))
	case kinds.Deployment.Kind:
		f.Expect(got.Object["spec"]).To(BeComparableTo(want.Object["spec"]))
		f.Expect(got.GetLabels()).To(Equal(want.GetLabels()))
	default:
		f.Expect(got.Object).To(BeComparableTo(want.Object))
	}
}

func TestNewDefaultsComeWithARestart(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*fixture)
		want   string
	}{
		"team, owner and tier": {func(f *fixture) {
			f.app.Spec.Team, f.app.Spec.Owner, f.app.Spec.Tier = "a", "b", v1alpha1.TierDevelopment
		}, ""},
		"the first standbys":          {func(f *fixture) { f.app.Spec.Tier = v1alpha1.TierCritical }, "Cluster shop-db"},
		"replicas and storage":        {func(f *fixture) { f.app.Spec.Workload.Replicas, f.app.Spec.Database.Storage = nil, "30Gi" }, ""},
		"image":                       {func(f *fixture) { f.app.Spec.Workload.Image = "example.com/shop:2" }, "Deployment shop"},
		"a Secret":                    {func(f *fixture) { f.in.Workload.Hash = "other" }, "Deployment shop"},
		"a Secret during the upgrade": {func(f *fixture) { f.stored("0.2", "full.yaml"); f.in.Workload.Hash02 = "other" }, "Deployment shop"},
		"the password of the cache":   {func(f *fixture) { f.facts.Cache.Pods.Hash = "other" }, "Deployment shop-cache"},
		"the size of the database":    {func(f *fixture) { f.app.Spec.Database.Size = "large" }, "Cluster shop-db"},
		"an unknown release":          {func(f *fixture) { f.takeDefaults("4") }, ""},
		"the annotation":              {func(f *fixture) { f.takeDefaults("0.4") }, "Cluster shop-dbRabbitmqCluster shop-queueDeployment shop-cacheDeployment shop"},
		"the size of the queue":       {func(f *fixture) { f.app.Spec.Queue.Size = "large" }, "RabbitmqCluster shop-queue"},
	} {
		f := newFixture(t, newFixture(t, "").read("testdata", "full.yaml"))
		f.stored("0.2", "full.yaml")
		f.applied()
		c.change(f)
		for range 2 {
			got := ""
			for _, rendered := range f.render() {
				if strings.Contains(f.yaml(rendered.Object), v1alpha1.AnnotationDefaults) {
					got += rendered.String()
				}
			}
			f.Expect(got).To(Equal(c.want), name)
			f.applied()
		}
	}
}

func (f *fixture) takeDefaults(release string) {
	f.app.Annotations = map[string]string{v1alpha1.AnnotationTakeDefaults: release}
}

// An annotation that stays in Git must not restart anything at a later upgrade.
func TestOldAnnotationTakesNothing(t *testing.T) {
	f := newFixture(t, newFixture(t, "").read("testdata", "full.yaml"))
	f.takeDefaults("0.3")
	for _, want := range f.stored("0.3", "full.yaml") {
		f.expectKept(want)
	}
}

// given sets fields of the snapshot, the pull secrets and the route from YAML.
func (f *fixture) given(text string) {
	into := struct {
		*live.Snapshot
		*process.Facts
		Route *route.Facts
	}{f.in, &f.facts.Process, &f.facts.Route}
	f.Expect(yaml.UnmarshalStrict([]byte(text), &into)).To(Succeed())
}
