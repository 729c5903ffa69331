//go:build integration

package tend_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// world holds an App and a dedicated AppClass, which are not created until the test starts them. Both are named after
// the test's platform namespace. That namespace contains the pull secret and is used for Argo CD and the pipelines.
type world struct {
	*testenv.Install
	t     *testing.T
	app   *v1alpha1.App
	class *v1alpha1.AppClass
	// box is the namespace of the sandbox.
	box string
}

const rules = `
policies:
- {kind: CiliumNetworkPolicy, name: default-deny, spec: {endpointSelector: {}, ingress: [{}], egress: [{}]}}
- {kind: CiliumNetworkPolicy, name: platform-gateways-allow, spec: {endpointSelector: {}, egress: [{toEndpoints: [{matchLabels: {"k8s:io.kubernetes.pod.namespace": gateways}}]}]}}
- {kind: CiliumNetworkPolicy, name: edge-ingress-allow, spec: {endpointSelector: {}, ingress: [{fromEndpoints: [{matchLabels: {"k8s:io.kubernetes.pod.namespace": edge}}]}]}}
- {kind: NetworkPolicy, name: within, spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: __APP_NAMESPACE__}}}]}]}}
caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
data: {url: "https://data.example.com"}
domain: example.com
`

// newWorld returns a world whose App has the given YAML spec.
func newWorld(t *testing.T, spec string) *world {
	t.Helper()
	w := &world{Install: env.New(t, refserver.Options{}), t: t}
	name := metav1.ObjectMeta{Name: w.Platform}
	w.app, w.class, w.box = &v1alpha1.App{ObjectMeta: name}, &v1alpha1.AppClass{ObjectMeta: name}, "tend-app-"+w.Platform
	w.Expect(yaml.UnmarshalStrict([]byte(rules), &w.class.Spec)).To(Succeed())
	w.class.Spec.PullSecretRef = &v1alpha1.NamespacedRef{Namespace: w.Platform, Name: "registry"}
	w.class.Spec.Build = &v1alpha1.Build{Namespace: w.Platform, Pipelines: []string{"build-app"}}
	w.class.Spec.ArgoCD = &v1alpha1.ArgoCD{Namespace: w.Platform}
	w.Expect(yaml.UnmarshalStrict([]byte(spec), &w.app.Spec)).To(Succeed())
	w.app.Spec.ClassRef.Name = w.class.Name
	t.Cleanup(func() { w.abandon() })
	return w
}

// abandon deletes the App and removes its finalizers, which skips the operator's cleanup.
func (w *world) abandon() {
	release := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
	for _, step := range []error{env.Admin.Delete(context.Background(), w.app), env.Admin.Patch(context.Background(), w.app, release)} {
		w.Expect(client.IgnoreNotFound(step)).To(Succeed())
	}
}

// start creates the class and the App, and waits until it is Ready.
func (w *world) start() *world {
	w.t.Helper()
	w.Create(testenv.NewSecret(w.Platform, "registry", "password", "pulls-images-"+w.Platform), w.class, w.app)
	w.Ready(w.app)
	return w
}

const alice = "owner: {user: alice@example.com, group: finance}\ndataScopes: [{name: invoices}, {name: customers, access: ReadWrite}]"

// TestSandbox creates an App, and checks its namespace and the objects in it.
func TestSandbox(t *testing.T) {
	w := newWorld(t, alice).start()
	const cilium, network, rbac = "cilium.io/v2", "networking.k8s.io/v1", "rbac.authorization.k8s.io/v1"
	for _, c := range []struct {
		object     *unstructured.Unstructured
		path, want string
	}{
		{objects.New("v1", "Namespace", "", w.box), `{.metadata.labels.tendtech\.io/app} {.metadata.labels.tendtech\.io/env}`,
			w.app.Name + " sandbox"},
		{objects.New("v1", "Namespace", "", w.box), `{.metadata.labels.tendtech\.io/owner}`, "alice_example.com"},
		{objects.New("v1", "Namespace", "", w.box), `{.metadata.annotations.tendtech\.io/app-ref}`, w.app.Name + "/" + string(w.app.UID)},
		{objects.New("v1", "Namespace", "", w.box), `{.metadata.annotations.tendtech\.io/owner}`, "alice@example.com"},
		{objects.New(cilium, "CiliumNetworkPolicy", w.box, "default-deny"), "{.spec}",
			`{"egress":[{}],"endpointSelector":{},"ingress":[{}]}`},
		{objects.New(cilium, "CiliumNetworkPolicy", w.box, "platform-gateways-allow"),
			`{.metadata.labels.tendtech\.io/generated-by}`, "tend-operator"},
		{objects.New(cilium, "CiliumNetworkPolicy", w.box, "edge-ingress-allow"), "{.kind}", "CiliumNetworkPolicy"},
		{objects.New(network, "NetworkPolicy", w.box, "within"), "{.spec.ingress[0].from[0].namespaceSelector.matchLabels.*}", w.box},
		{objects.New("v1", "ResourceQuota", w.box, "tend-caps"),
			`{.status.hard.limits\.cpu} {.status.hard.pods} {.status.hard.services\.nodeports}`, "4 20 0"},
		{objects.New("v1", "LimitRange", w.box, "tend-caps"), "{.spec.limits[0].default.cpu}", "500m"},
		{objects.New("v1", "ConfigMap", w.box, "tend-sandbox-data"), "{.data.DATA_URL} {.data.DATA_SCOPE}",
			"https://data.example.com invoices:ReadOnly,customers:ReadWrite"},
		{objects.New("v1", "ServiceAccount", w.box, "default"), "{.imagePullSecrets[*].name}", "registry"},
		{objects.New("argoproj.io/v1alpha1", "AppProject", w.Platform, w.box), "{.spec.destinations[*].namespace}", w.box},
		{objects.New(rbac, "RoleBinding", w.box, "tend-owner"), "{.roleRef.name} {.subjects[*].name}",
			"tend-sandbox-owner alice@example.com finance"},
	} {
		w.Expect(w.Field(c.object, c.path)).To(Equal(c.want), "%s %s: %s", c.object.GetKind(), c.object.GetName(), c.path)
	}
	w.Expect(w.Secret(w.box, "registry")).To(Equal(w.Secret(w.Platform, "registry")))
	w.Expect(w.app.Status.State).To(Equal(v1alpha1.StateSandbox))
	w.Expect(w.Events(w.app)).NotTo(ContainElement(ContainSubstring("Drift")), "first provisioning is not drift")

	writes := w.writes()
	w.Expect(figures.Value(suite, "app-writes-at-rest", len(writes), "")).To(Succeed())
	w.Expect(writes).To(BeEmpty())

	w.Create(manifest(w, w.box, "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}, spec: {hostnames: [idea.example.com]}}"))
	// Trigger a reconcile, because the tend module has no permission to watch routes.
	w.Reconcile(w.app)
	w.Expect(w.app.Status.URL).To(Equal("https://idea.example.com"))

	source := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.Platform, Name: "registry"}}
	w.Change(source, func() { source.Data["password"] = []byte("a-new-one-" + w.Platform) })
	w.Eventually(func() map[string]string { return w.Secret(w.box, "registry") }).Should(HaveKeyWithValue("password", "a-new-one-"+w.Platform))
}

// looks makes the operator reconcile the App at least n more times. It detects a reconcile by its GET requests for the
// sandbox namespace, of which there are one or two.
func (w *world) looks(n int) {
	w.t.Helper()
	reads := func() (count int) {
		for _, request := range env.Requests.About(w.box) {
			if request == "GET /api/v1/namespaces/"+w.box {
				count++
			}
		}
		return count
	}
	for range 2 * n {
		before := reads()
		w.Wake(w.app)
		w.Eventually(reads).Should(BeNumerically(">", before))
	}
}

// writes returns the operator's writes and new Events during three reconciles of an App that is already up to date.
func (w *world) writes() []string {
	w.t.Helper()
	w.Reconcile(w.app)
	// Give the operator's cache time to see the status update from that reconcile.
	w.looks(1)
	requests, events := len(env.Requests.About(w.app.Name)), len(w.Events(w.app))
	w.looks(3)
	writes := slices.DeleteFunc(env.Requests.About(w.app.Name)[requests:],
		func(request string) bool { return strings.HasPrefix(request, "GET ") })
	return append(writes, w.Events(w.app)[events:]...)
}
