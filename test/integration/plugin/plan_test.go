//go:build integration

package plugin_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

type prediction struct {
	Resource        string
	Effects, Unseen []string
	Children        []struct {
		Kind, Name, Action string
		AfterMigration     bool
	}
	Destroys bool
}

// TestPlan compares the plan's prediction for each child with the result of applying the change. It does not run in
// parallel with other tests, because it creates dozens of resources and would make their rollouts time out.
func TestPlan(t *testing.T) {
	x := env.Alone(t, refserver.Options{})
	x.Create(testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"), x.Server)
	resources := createResources(x)
	before, traces := snapshot(t, x), traceAll(x, resources)

	file := writeChanged(t, x, resources)
	plans, restricted := planByResource(t, "-f "+file), planByResource(t, "--as developer -f "+file)
	var predicted []string
	for i, c := range changes {
		p := plans[key(resources[i])]
		predicted = append(predicted, p.actions()...)
		t.Run(c.name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(strings.Join(p.Effects, "\n") + "\n").To(ContainSubstring(strings.ReplaceAll(c.want, "NAME", resources[i].GetNamespace()+"/"+c.name)))
			g.Expect(len(p.Effects) == 0).To(Equal(c.want == ""), "%v", p.Effects)
			g.Expect([]bool{p.Destroys, restricted[p.Resource].Destroys}).To(HaveEach(slices.Contains(destructive, c.name)))
			if !slices.Contains(needRights, c.name) {
				g.Expect(restricted[p.Resource].Children).To(Equal(p.Children), "for a user who may read no child and no Secret")
			}
		})
		patch, err := json.Marshal(map[string]any{"spec": parse(x, c.after).Object})
		x.Expect(err).NotTo(HaveOccurred())
		x.Expect(env.Admin.Patch(t.Context(), resources[i], client.RawPatch(types.MergePatchType, patch))).To(Succeed())
	}
	x.Expect(plans["Application "+x.Tenant+"/migrate"].Effects).To(ContainElement("PersistentVolumeClaim " + x.Tenant + "/migrate-cache is deleted after the migration"))
	x.Expect(restricted[key(resources[0])].Unseen).To(ContainElements("Secret", "Deployment", "the flags of the operator"))
	for _, o := range resources {
		reasons := settledReasons
		if slices.Contains(neverReady, o.GetName()) {
			reasons = ".+"
		}
		settle(x, o, reasons)
	}
	x.Eventually(func() []string { return happened(before, snapshot(t, x)) }).WithPolling(time.Second).Should(ConsistOf(predicted))
	for i, was := range traces {
		x.Eventually(func() bool { return traceAll(x, resources)[i] != was }).Should(Equal(changes[i].want != ""), changes[i].name)
	}

	x.Delete(objects.New("v1", "Secret", x.Tenant, steward.KeySecretName("generate", "KEY")))
	x.Expect(terdut(t, nil, 0, "plan -f %s", write(t,
		application(x.Tenant, "kept", "database: {}"), application(x.Tenant, "generate", "database: {}, workload: {image: b, generate: [{name: KEY}]}"),
	))).To(And(MatchRegexp("take back +Cluster +kept-db +with its data"), MatchRegexp(`delete +\w+ +kept-db.retained`), MatchRegexp(`stall +\w+ +generate +KeyLost`)))
}

// createResources creates the initial resource for each entry in `changes` and waits for it to settle. It also allows
// the user "developer" to read and update the custom resources, but not their children.
func createResources(x *testenv.Install) (resources []*unstructured.Unstructured) {
	x.CreateTeamResources()
	x.Create(testenv.NewBackupStore(x.Tenant),
		parse(x, `{apiVersion: tendtech.io/v1alpha1, kind: AppClass, metadata: {name: plan}, spec: {
			policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}], caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}}`),
		parse(x, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: developer}, rules: [
			{apiGroups: [terdut.ryuvia.com, platform.steward.sh, tendtech.io], resources: ["*"], verbs: [get, list, update]}]}`),
		parse(x, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: developer},
			roleRef: {kind: ClusterRole, name: developer}, subjects: [{kind: User, name: developer}]}`))
	for _, c := range changes {
		o := parse(x, bases[c.kind])
		o.SetKind(c.kind)
		o.SetName(c.name)
		objects.Merge(o.Object["spec"].(map[string]any), parse(x, c.before).Object)
		if c.kind == "TerdutServer" {
			_, err := env.Network.Serve(x.Platform, c.name, refserver.Options{})
			x.Expect(err).NotTo(HaveOccurred())
		}
		x.Create(o)
		resources = append(resources, o)
	}
	for _, o := range resources {
		settle(x, o, settledReasons)
	}
	x.Create(parse(x, `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: tend-app-idea, name: idea}, spec: {
		selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}`))
	return resources
}

const settledReasons = "Ready|Suspended|Requested|ScaledToZero|MigrationFailed"

// settle waits until the Ready condition is up to date with the current generation and its reason matches the pattern
// `reasons`.
func settle(x *testenv.Install, o *unstructured.Unstructured, reasons string) {
	x.Expect(x.Read(o)).To(Succeed())
	x.Eventually(func() string {
		return x.Field(o, `{range .status.conditions[?(@.type=="Ready")]}{.observedGeneration} {.reason}: {.message}{end}`)
	}).Should(MatchRegexp(fmt.Sprintf("^%d (%s):", o.GetGeneration(), reasons)), o.GetName())
}

// writeChanged writes all resources, with their changes applied, to a file and returns its path.
func writeChanged(t *testing.T, x *testenv.Install, resources []*unstructured.Unstructured) string {
	t.Helper()
	var documents []string
	for i, o := range resources {
		o = o.DeepCopy()
		objects.Merge(o.Object["spec"].(map[string]any), parse(x, changes[i].after).Object)
		document, err := o.MarshalJSON()
		x.Expect(err).NotTo(HaveOccurred())
		documents = append(documents, string(document))
	}
	return write(t, documents...)
}

func planByResource(t *testing.T, args string) map[string]prediction {
	t.Helper()
	var all []prediction
	NewWithT(t).Expect(terdut(t, &all, 2, "plan %s", args)).NotTo(MatchRegexp("hunter2|opens nothing|://app:"), "it prints no secret")
	out := map[string]prediction{}
	for _, p := range all {
		out[p.Resource] = p
	}
	return out
}

// actions returns the writes that a plan predicts. Of the kinds that run pods, only Deployments have a real controller
// in this test, so a predicted restart of any other kind counts as "changed".
func (p prediction) actions() (out []string) {
	for _, c := range p.Children {
		switch {
		case slices.Contains([]string{"unchanged", "waiting", "stalled"}, c.Action):
			continue
		case c.Action == "run", c.Action == "replaced":
			// Both actions appear in a snapshot as an object with a new UID.
			c.Action = "created"
		case c.Kind != "Deployment" && c.Action == "restarted":
			c.Action = "changed"
		}
		out = append(out, c.Kind+" "+c.Name+" "+c.Action)
	}
	return out
}

const (
	appliedHash = "terdut.ryuvia.com/applied"
	heldHash    = steward.Domain + "/held-secrets-hash"
)

// snapshot returns the children of all Applications and servers by kind and name.
func snapshot(t *testing.T, x *testenv.Install) map[string]*unstructured.Unstructured {
	t.Helper()
	out := map[string]*unstructured.Unstructured{}
	add := func(kind *kinds.Kind, options ...client.ListOption) {
		list := &unstructured.UnstructuredList{Object: objects.New(kind.GroupVersion().String(), kind.Kind+"List", "", "").Object}
		if err := env.Admin.List(t.Context(), list, options...); !meta.IsNoMatchError(err) {
			x.Expect(err).NotTo(HaveOccurred())
		}
		for i := range list.Items {
			out[kind.Kind+" "+list.Items[i].GetName()] = &list.Items[i]
		}
	}
	for _, kind := range append([]*kinds.Kind{kinds.Secret}, kinds.Children...) {
		add(kind, client.InNamespace(x.Tenant), client.HasLabels{steward.LabelApplication})
	}
	for _, kind := range []*kinds.Kind{kinds.Deployment, kinds.Service, kinds.HTTPRoute} {
		add(kind, client.InNamespace(x.Platform))
	}
	// Plans omit single backups, such as the one of the generated keys.
	delete(out, "Job shop.keys")
	return out
}

// happened compares two snapshots and describes the change to each child.
func happened(before, after map[string]*unstructured.Unstructured) (out []string) {
	for name := range before {
		if after[name] == nil {
			out = append(out, name+" deleted")
		}
	}
	for name, is := range after {
		if done := action(before[name], is); done != "" {
			out = append(out, name+" "+done)
		}
	}
	return out
}

func isHeld(o *unstructured.Unstructured) bool { return labels.Set(o.GetAnnotations()).Has(heldHash) }

func action(was, is *unstructured.Unstructured) string {
	spec := func(o *unstructured.Unstructured, name string) any {
		value, _, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", name)
		return value
	}
	stopped := func(o *unstructured.Unstructured) bool {
		return spec(o, "replicas") == int64(0) || spec(o, "suspend") == true || o.GetAnnotations()["cnpg.io/hibernation"] == "on"
	}
	switch {
	case was == nil, was.GetUID() != is.GetUID():
		return "created"
	case is.GetAnnotations()[steward.AnnotationRetained] != "":
		return "kept"
	case stopped(was) != stopped(is):
		return map[bool]string{true: "stopped", false: "started"}[stopped(is)]
	case !reflect.DeepEqual(spec(was, "template"), spec(is, "template")):
		return "restarted"
	case !isHeld(was) && isHeld(is) && reflect.DeepEqual(was.Object["spec"], is.Object["spec"]):
		// The child is held. The operator only recorded a hash of the Secret and ConfigMap values that its pods read.
		return ""
	case was.GetAnnotations()[appliedHash] != is.GetAnnotations()[appliedHash]:
		return "changed"
	}
	return ""
}

// traceAll returns an observable value for each resource whose effects do not appear in a snapshot, keyed by index. The
// value changes when the resource's change takes effect.
func traceAll(x *testenv.Install, resources []*unstructured.Unstructured) map[int]string {
	out := map[int]string{}
	for i, o := range resources {
		switch o.GetKind() {
		case "TerdutDeadmanSwitch", "TerdutAlertSource":
			out[i] = x.Field(o, "{.status.switchID}{.status.webhookURLSecretRef.name}")
		case "App":
			out[i] = x.Field(objects.New("apps/v1", "Deployment", "tend-app-idea", "idea"), "{.spec.replicas}")
		}
	}
	return out
}
