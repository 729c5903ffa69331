package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

// bases are the manifests that the changes begin with.
var bases = map[string]string{
	"Application": `{apiVersion: platform.steward.sh/v1alpha1, metadata: {namespace: TENANT}, spec: {
		team: payments, owner: alice, tier: development, workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}}}`,
	"TerdutServer": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: PLATFORM}, spec: {
		database: {dsn: "postgres://terdut@db:5432/terdut", passwordSecretRef: {name: db}}}}`,
	"TerdutDeadmanSwitch": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: TENANT}, spec: {
		teamRef: {name: payments}, name: second, matcher: alertname=Watchdog, timeout: 15m, severity: critical}}`,
	"TerdutAlertSource": `{apiVersion: terdut.ryuvia.com/v1alpha1, metadata: {namespace: TENANT}, spec: {teamRef: {name: payments}, kind: alertmanager}}`,
	"App":               `{apiVersion: tendtech.io/v1alpha1, spec: {classRef: {name: plan}, owner: {user: alice}}}`,
}

// changes are a resource, a change of its spec, and the effects of it. Resources are the base of their kind and before.
var changes = []struct{ kind, name, before, after, want string }{
	{"Application", "image", "{}", "{workload: {image: 'example.com/shop:2'}}", "restarts the pods"},
	{"Application", "env", "{}", "{workload: {env: [{name: A, value: b}]}}", "restarts the pods"},
	{"Application", "files", "{workload: {files: {/etc/a: b}}}", "{workload: {files: {/etc/a: c}}}", "restarts the pods"},
	{"Application", "team", "{}", "{team: other}", ""},
	{"Application", "owner", "{cache: {}}", "{owner: bob}", ""},
	{"Application", "tier", "{database: {}}", "{tier: critical}", "changes what the spec leaves open: pods, database instances, backups and alerts. New backups restart the database"},
	{"Application", "replicas", "{}", "{workload: {replicas: 3}}", "changes the number of pods"},
	{"Application", "scaling", "{scaling: {minReplicas: 1, maxReplicas: 2}}", "{scaling: {maxReplicas: 5}}", "changes the limits of the autoscaler"},
	{"Application", "suspended", "{database: {}}", "{suspended: true}", "stops or starts the pods and the database"},
	{"Application", "cache", "{}", "{cache: {}}", "restarts the pods"},
	{"Application", "cachesize", "{cache: {}}", "{cache: {size: large}}", "restarts the cache, which is empty then"},
	{"Application", "database", "{}", "{database: {}}", "restarts the pods"},
	{"Application", "version", "{database: {version: '17'}}", "{database: {version: '18'}}", "upgrades PostgreSQL, which is down meanwhile"},
	{"Application", "noversion", "{database: {version: '17'}}", "{database: {version: null}}", ""},
	{"Application", "size", "{database: {}}", "{database: {size: medium}}", "restarts the database, one instance after the other"},
	{"Application", "backup", "{database: {}}", "{database: {backup: {enabled: true}}}", "starts or stops backups, which restarts the database"},
	{"Application", "available", "{database: {}}", "{database: {highAvailability: true}}", "changes the number of database instances"},
	{"Application", "policy", "{database: {deletionPolicy: Retain}}", "{database: {deletionPolicy: Delete}}", "the data will be destroyed with its block or the Application"},
	{"Application", "queuesize", "{queue: {}}", "{queue: {size: large}}", "restarts the queue, one instance after the other"},
	{"Application", "kept", "{database: {deletionPolicy: Retain}}", "{database: null}", "restarts the pods; Cluster TENANT/kept-db is kept with its data"},
	{"Application", "destroyed", "{database: {deletionPolicy: Delete}}", "{database: null}", "restarts the pods; Cluster TENANT/destroyed-db is deleted"},
	{"Application", "noqueue", "{queue: {deletionPolicy: Delete}}", "{queue: null}", "restarts the pods; RabbitmqCluster TENANT/noqueue-queue is deleted"},
	{"Application", "notinjected", "{workload: {injectCredentials: false}}", "{database: {}}", ""},
	{"Application", "objectives", "{}", "{observability: {objectives: {availability: '99.9'}}}", ""},
	{"Application", "nothing", "{database: {}}", "{}", ""},
	{"Application", "noworkload", "{database: {}}", "{workload: null}", "deletes the pods"},
	{"TerdutServer", "release", "{}", "{image: {tag: v9}}", "restarts the server: nobody is paged for about half a minute"},
	{"TerdutServer", "repeat", "{}", "{notify: {repeatEvery: 15m}}", "restarts the server: nobody is paged for about half a minute"},
	{"TerdutServer", "rotation", "{}", "{credentials: {rotateAfter: 720h}, allowedTeams: {namespaces: {from: All}}}", ""},
	{"TerdutServer", "stopped", "{}", "{replicas: 0}", "stops the server: nobody is paged"},
	{"TerdutServer", "args", "{}", "{args: [serve]}", "restarts the server: nobody is paged for about half a minute"},
	{"TerdutServer", "norestart", "{}", "{database: {restartOnRotation: false}}", "restarts the server: nobody is paged for about half a minute"},
	{"TerdutServer", "defaults", "{}", "{database: {restartOnRotation: true}, takeOver: Helm, credentials: {gracePeriod: 1h}}", ""},
	{"TerdutAlertSource", "moved", "{name: moved}", "{webhookSecretName: elsewhere}", "moves URL and key to another Secret: change what reads the old one"},
	{"TerdutAlertSource", "grace", "{name: grace}", "{webhookSecretName: grace-terdut-webhook, rotationGrace: 0s}", ""},
	{"TerdutDeadmanSwitch", "timer", "{}", "{timeout: 20m}", "creates the switch anew, and its timer starts again"},
	{"App", "idea", "{}", "{suspended: true}", "stops or starts everything in the sandbox"},
}

// traces are where an effect can be seen: a value that is another one afterwards.
var traces = []struct{ of, apiVersion, kind, suffix, path, effect string }{
	{"Application", "apps/v1", "Deployment", "", "{.spec.replicas}", "changes the number of pods"},
	{"Application", "autoscaling/v2", "HorizontalPodAutoscaler", "", "{.spec}", "changes the limits of the autoscaler"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", `{.metadata.annotations.cnpg\.io/hibernation}`, "stops or starts the pods and the database"},
	{"Application", "platform.steward.sh/v1alpha1", "Application", "", "{.status.effective.scrapeInterval}", "changes what the spec leaves open: pods, database instances, backups and alerts. New backups restart the database"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", "{.spec.imageName}", "upgrades PostgreSQL, which is down meanwhile"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", "{.spec.resources}", "restarts the database, one instance after the other"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", "{.kind} {.spec.plugins[*].name}", "starts or stops backups, which restarts the database"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", "{.spec.instances}", "changes the number of database instances"},
	{"Application", "rabbitmq.com/v1beta1", "RabbitmqCluster", "-queue", "{.spec.resources}", "restarts the queue, one instance after the other"},
	{"Application", "postgresql.cnpg.io/v1", "Cluster", "-db", `{.metadata.annotations.platform\.steward\.sh/deletion-policy}`, "the data will be destroyed with its block or the Application"},
	{"TerdutServer", "apps/v1", "Deployment", "", "{.spec.replicas}", "stops the server: nobody is paged"},
	{"TerdutDeadmanSwitch", "terdut.ryuvia.com/v1alpha1", "TerdutDeadmanSwitch", "", "{.status.switchID}", "creates the switch anew, and its timer starts again"},
	{"TerdutAlertSource", "terdut.ryuvia.com/v1alpha1", "TerdutAlertSource", "", "{.status.webhookURLSecretRef.name}", "moves URL and key to another Secret: change what reads the old one"},
	{"App", "apps/v1", "Deployment", "", "{.spec.replicas}", "stops or starts everything in the sandbox"},
}

// restarts are effects on pods: none of those that ran before is left.
var restarts = []struct{ of, label, suffix, effect string }{
	{"Application", "platform.steward.sh/application", "", "restarts the pods"},
	{"Application", "platform.steward.sh/application", "-cache", "restarts the cache, which is empty then"},
	{"TerdutServer", "app.kubernetes.io/instance", "", "restarts the server: nobody is paged for about half a minute"},
}

// scene is a resource before and after its change.
type scene struct {
	*testenv.Install
	t         *testing.T
	o         *unstructured.Unstructured
	before    map[string]string
	predicted prediction
}

type prediction struct {
	Resource string
	Effects  []string
	Destroys bool
}

// TestPlan compares what plan predicts with what happens when the change is applied.
func TestPlan(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Full()
	class := parse(x, `{apiVersion: tendtech.io/v1alpha1, kind: AppClass, metadata: {name: plan}, spec: {
		policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}], caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}}`)
	x.Create(class, testenv.NewBackupStore(x.Tenant))
	scenes := make([]*scene, len(changes))
	for i, c := range changes {
		s := &scene{Install: x, t: t, o: parse(x, bases[c.kind])}
		s.o.SetKind(c.kind)
		s.o.SetName(c.name)
		merge(s.o.Object["spec"].(map[string]any), parse(x, c.before).Object)
		if c.kind == "TerdutServer" {
			_, err := env.Network.Serve(x.Platform, c.name, refserver.Options{})
			x.Expect(err).NotTo(HaveOccurred())
		}
		x.Create(s.o)
		scenes[i] = s
	}
	for _, s := range scenes {
		s.settle()
		if s.o.GetKind() == "App" {
			x.Create(parse(x, `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: tend-app-idea, name: idea}, spec: {
				selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}`))
		}
		s.before = s.look()
	}
	plan(t, x, scenes)
	for i, s := range scenes {
		patch, err := json.Marshal(map[string]any{"spec": parse(x, changes[i].after).Object})
		x.Expect(err).NotTo(HaveOccurred())
		x.Expect(env.Admin.Patch(t.Context(), s.o, client.RawPatch(types.MergePatchType, patch))).To(Succeed())
	}
	seen := map[string]bool{}
	for i, s := range scenes {
		want := []string{}
		if changes[i].want != "" {
			want = strings.Split(strings.ReplaceAll(changes[i].want, "TENANT", x.Tenant), "; ")
		}
		x.Expect(s.predicted.Effects).To(ConsistOf(want), "%s: predicted", changes[i].name)
		x.Expect(s.predicted.Destroys).To(Equal(strings.HasSuffix(changes[i].want, " is deleted")), changes[i].name)
		s.settle()
		x.Eventually(s.happened).Should(ConsistOf(want), "%s: happened", changes[i].name)
		for _, effect := range want {
			seen[effect] = true
		}
	}
	source, err := os.ReadFile(testenv.Path("cmd", "kubectl-terdut", "effects.go"))
	x.Expect(err).NotTo(HaveOccurred())
	for _, row := range regexp.MustCompile(`(?m)^\t.*, "([^"]+)"\},$`).FindAllStringSubmatch(string(source), -1) {
		x.Expect(seen).To(HaveKey(row[1]), "each effect of the table is tried")
	}
}

// settle waits until the operator has nothing more to do for the resource.
func (s *scene) settle() {
	s.t.Helper()
	s.Eventually(func() string {
		s.Expect(s.Read(s.o)).To(Succeed())
		return get(s.Install, s.o, `{.metadata.generation} {range .status.conditions[?(@.type=="Ready")]}{.observedGeneration} {.reason}{end}`)
	}).Should(MatchRegexp(fmt.Sprintf("^%[1]d %[1]d (Ready|Suspended|Requested|ScaledToZero)$", s.o.GetGeneration())), s.o.GetName())
}

// look returns the values of all traces, and the pods.
func (s *scene) look() map[string]string {
	s.t.Helper()
	out, namespace := map[string]string{}, s.o.GetNamespace()
	if namespace == "" {
		namespace = "tend-app-" + s.o.GetName()
	}
	for _, trace := range traces {
		if trace.of == s.o.GetKind() {
			out[trace.effect] = get(s.Install, object(trace.apiVersion, trace.kind, namespace, s.o.GetName()+trace.suffix), trace.path)
		}
	}
	for _, r := range restarts {
		pods := &corev1.PodList{}
		selector := client.MatchingLabelsSelector{Selector: labels.SelectorFromSet(labels.Set{r.label: s.o.GetName() + r.suffix})}
		s.Expect(env.Admin.List(s.t.Context(), pods, client.InNamespace(namespace), selector)).To(Succeed())
		for i := range pods.Items {
			if r.of == s.o.GetKind() {
				out[r.effect] += string(pods.Items[i].UID) + " "
			}
		}
	}
	return out
}

// happened returns the effects that can be seen.
func (s *scene) happened() []string {
	s.t.Helper()
	after, out := s.look(), []string{}
	for _, trace := range traces {
		if trace.of == s.o.GetKind() && changed(trace.effect, s.before[trace.effect], after[trace.effect]) {
			out = append(out, trace.effect)
		}
	}
	if slices.ContainsFunc(out, func(effect string) bool {
		return strings.HasPrefix(effect, "changes what") || strings.HasPrefix(effect, "stops or")
	}) {
		out = slices.DeleteFunc(out, func(effect string) bool { // they are a part of that
			return strings.HasPrefix(effect, "changes the number") || strings.HasPrefix(effect, "starts or stops backups")
		})
	}
	for _, r := range restarts {
		old := strings.Fields(s.before[r.effect])
		if len(old) > 0 && after[r.effect] != "" && !slices.ContainsFunc(old, func(uid string) bool { return strings.Contains(after[r.effect], uid) }) {
			out = append(out, r.effect)
		}
	}
	if s.o.GetKind() == "Application" {
		out = append(out, s.lost()...)
	}
	return out
}

// changed reports whether a value is another one. Only the policy Delete has an effect.
func changed(effect, was, is string) bool {
	return was != is && was != "" && is != "" && (is == "Delete" || !strings.HasPrefix(effect, "the data will"))
}

// lost returns what happened to data that the spec had before.
func (s *scene) lost() []string {
	var out []string
	if _, had := s.o.Object["spec"].(map[string]any)["workload"]; !had && get(s.Install, object("apps/v1", "Deployment", s.o.GetNamespace(), s.o.GetName()), "{.kind}") == "" {
		out = append(out, "deletes the pods")
	}
	for _, data := range []*unstructured.Unstructured{
		object("postgresql.cnpg.io/v1", "Cluster", s.o.GetNamespace(), s.o.GetName()+"-db"), object("rabbitmq.com/v1beta1", "RabbitmqCluster", s.o.GetNamespace(), s.o.GetName()+"-queue"),
	} {
		existed := slices.ContainsFunc(traces, func(trace struct{ of, apiVersion, kind, suffix, path, effect string }) bool {
			return trace.of == s.o.GetKind() && trace.kind == data.GetKind() && s.before[trace.effect] != ""
		})
		now := get(s.Install, data, `{.kind} {.metadata.annotations.platform\.steward\.sh/retained}`)
		if existed && now == "" {
			out = append(out, key(data)+" is deleted")
		} else if existed && strings.TrimPrefix(now, data.GetKind()+" ") != "" {
			out = append(out, key(data)+" is kept with its data")
		}
	}
	return out
}

// plan asks the plugin about all changes at once.
func plan(t *testing.T, x *testenv.Install, scenes []*scene) {
	t.Helper()
	manifest := &strings.Builder{}
	for i, s := range scenes {
		spec := s.o.DeepCopy().Object["spec"].(map[string]any)
		merge(spec, parse(x, changes[i].after).Object)
		document, err := json.Marshal(map[string]any{
			"apiVersion": s.o.GetAPIVersion(), "kind": s.o.GetKind(), "metadata": map[string]any{"namespace": s.o.GetNamespace(), "name": s.o.GetName()}, "spec": spec,
		})
		x.Expect(err).NotTo(HaveOccurred())
		fmt.Fprintf(manifest, "---\n%s\n", document)
	}
	file := filepath.Join(t.TempDir(), "manifest.yaml")
	x.Expect(os.WriteFile(file, []byte(manifest.String()), 0o600)).To(Succeed())
	var out []prediction
	terdut(t, &out, 2, "plan -f %s", file)
	for _, p := range out {
		i := slices.IndexFunc(scenes, func(s *scene) bool { return p.Resource == key(s.o) })
		scenes[i].predicted = p
	}
}
