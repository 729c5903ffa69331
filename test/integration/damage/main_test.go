//go:build integration

// Package damage_test tests how the modules handle deleted CRDs, values that cannot be decoded, and deleted
// PersistentVolumeClaims that pods still use. The tests modify the CRDs, so they run sequentially and each starts its
// own operator.
package damage_test

import (
	"context"
	"os"
	"slices"
	"sync"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

var env *testenv.Env

func TestMain(m *testing.M) {
	testenv.Main(m, func(e *testenv.Env) error {
		env = e
		if err := e.InstallCRDs("postgresql.cnpg.io_*"); err != nil {
			return err
		}
		return e.Admin.Create(context.Background(), testenv.NewOwnerRole())
	}, append(controlplane.DefaultControllers(), "persistentvolumeclaim-protection-controller")...)
}

// world contains a test's namespaces and the options for its operator.
type world struct {
	*testenv.Install
	t       *testing.T
	options controllers.Options
	// stop shuts down the operator.
	stop func()
}

// newWorld sets up a test and grants its operator the permissions of the given modules. It does not start the operator.
func newWorld(t *testing.T, modules ...string) *world {
	t.Helper()
	w := &world{Install: env.Alone(t, refserver.Options{}), t: t}
	w.options = controllers.Options{Modules: modules, Resync: testenv.Resync, Transport: env.Network}
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: w.Platform}}
	for _, module := range modules {
		if module == "terdut" {
			module = "."
		}
		raw, err := os.ReadFile(testenv.Path("config", "rbac", module, "role.yaml"))
		w.Expect(err).NotTo(HaveOccurred())
		part := &rbacv1.ClusterRole{}
		w.Expect(yaml.Unmarshal(raw, part)).To(Succeed())
		role.Rules = append(role.Rules, part.Rules...)
	}
	w.Create(role, &rbacv1.ClusterRoleBinding{
		ObjectMeta: role.ObjectMeta,
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: role.Name}},
	})
	return w
}

// forbid revokes all of the operator's permissions on a resource.
func (w *world) forbid(resource string) {
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: w.Platform}}
	w.Change(role, func() {
		role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, resource) })
	})
}

// start starts the operator.
func (w *world) start() *world {
	account, err := env.Plane.AddUser(w.Platform)
	w.Expect(err).NotTo(HaveOccurred())
	options := controllers.ManagerOptions(w.options.Namespaces...)
	options.Metrics.BindAddress = "0"
	options.Controller.SkipNameValidation = new(true)
	mgr, err := controllers.NewManager(account.Config(), options)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(controllers.Register(w.t.Context(), mgr, w.options)).To(Succeed())
	ctx, cancel := context.WithCancel(w.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	w.stop = sync.OnceFunc(func() {
		cancel()
		w.Eventually(ended).Should(Receive(Succeed()))
	})
	w.t.Cleanup(w.stop)
	return w
}

// serve creates the TerdutServer, and waits until it is Ready.
func (w *world) serve() {
	w.Create(testenv.NewSecret(w.Platform, testenv.DatabaseSecret, "password", "opens nothing"), w.Server)
	w.rollOut(w.Server)
	w.Ready(w.Server)
}

// rollOut waits for the Deployment of a resource, and reports all its pods as available.
func (w *world) rollOut(owner client.Object) *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: owner.GetNamespace(), Name: owner.GetName()}}
	w.ChangeStatus(d, func() { d.Status = workload.RolledOut(d) })
	return d
}

// application creates an Application with a volume whose deletion policy is Delete. `more` is additional YAML for the
// spec.
func (w *world) application(name, more string) *steward.Application {
	const spec = `
team: shop
owner: shop@example.com
tier: development
workload: {image: 'registry.test/shop:1'}
volume: {storage: 1Gi, shared: true, paths: {media: /media}, deletionPolicy: Delete}
`
	app := &steward.Application{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: name}}
	w.Expect(yaml.UnmarshalStrict([]byte(spec+more), &app.Spec)).To(Succeed())
	w.Create(app)
	return app
}

// existing waits until an object exists, and returns it.
func (w *world) existing(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	w.t.Helper()
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	w.Eventually(w.Read).WithArguments(o).Should(Succeed())
	return o
}

func (w *world) claim(app *steward.Application) client.Object {
	return w.existing("v1", "PersistentVolumeClaim", app.Namespace, app.Name+"-data")
}

// definition returns the CRD of an object.
func (w *world) definition(o client.Object) client.Object {
	kind, err := env.Admin.GroupVersionKindFor(o)
	w.Expect(err).NotTo(HaveOccurred())
	mapping, err := env.Admin.RESTMapper().RESTMapping(kind.GroupKind())
	w.Expect(err).NotTo(HaveOccurred())
	return w.existing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", mapping.Resource.GroupResource().String())
}
