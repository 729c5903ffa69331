//go:build integration

package tend_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// A sandbox that is retained after its App is deleted keeps its network policies and its quota, but its owner loses
// access.
func TestRetain(t *testing.T) {
	w := newWorld(t, alice).start()
	w.Delete(w.app)
	w.Gone(w.app)
	w.Event(w.app, "Normal Retained", "kept Namespace "+w.box+" with its data, policies and quota")
	for _, o := range []client.Object{
		objects.New("cilium.io/v2", "CiliumNetworkPolicy", w.box, "default-deny"),
		objects.New("networking.k8s.io/v1", "NetworkPolicy", w.box, "within"),
		objects.New("v1", "ResourceQuota", w.box, "tend-caps"),
	} {
		w.Expect(w.Read(o)).To(Succeed())
		w.Expect(o.GetDeletionTimestamp()).To(BeNil())
		w.Expect(o.GetOwnerReferences()).To(BeEmpty(), "or the garbage collector takes it")
	}
	binding := objects.New("rbac.authorization.k8s.io/v1", "RoleBinding", w.box, "tend-owner")
	w.Expect(w.Read(binding)).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
}

// While the namespace is terminating, the NamespaceReady condition must report what is blocking its deletion.
func TestDelete(t *testing.T) {
	w := newWorld(t, alice+"\ndeletionPolicy: Delete").start()
	stuck := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: w.box, Name: "stuck", Finalizers: []string{"example.com/backup"}}}
	w.Create(stuck)
	w.Delete(w.app)
	w.Eventually(func() string { return w.Condition(w.app, "NamespaceReady") }).Should(And(
		HavePrefix("False Progressing: Namespace "+w.box+" is being deleted."), ContainSubstring("example.com/backup in 1 resource instances")))
	w.Gone(objects.New("argoproj.io/v1alpha1", "AppProject", w.Platform, w.box))
	w.Change(stuck, func() { stuck.Finalizers = nil })
	w.Gone(w.app, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.box}})
	// Ignore DeletionStuck. Other tests move the operator's clock days ahead of the API server's, which makes every
	// deletion look stuck.
	w.Expect(w.Events(w.app)).NotTo(ContainElement(And(HavePrefix("Warning"), Not(HavePrefix("Warning DeletionStuck")))))
	w.Expect(testenv.LoggedErrors(w.app.Name)).To(BeEmpty())
}

// Deleting an App must not delete a namespace that has been handed over to another App.
func TestDeleteAfterHandover(t *testing.T) {
	w := newWorld(t, alice+"\ndeletionPolicy: Delete").start()
	// Pause the App first, or the operator would reclaim the namespace.
	w.Annotate(w.app, "tendtech.io/paused", "true")
	w.AwaitCondition(w.app, "Paused", "True")
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.box}}
	w.Annotate(namespace, "tendtech.io/app-ref", "another/uid")
	w.Delete(w.app)
	w.Gone(w.app)
	w.Expect(w.Read(namespace)).To(Succeed())
	w.Expect(namespace.DeletionTimestamp).To(BeNil())
	w.Expect(w.Read(objects.New("argoproj.io/v1alpha1", "AppProject", w.Platform, w.box))).To(Succeed(), "what deploys there goes on")
}

// Deleting the App CRD deletes all Apps, but must not delete their namespaces. This test does not call t.Parallel, so
// it finishes before the parallel tests start.
func TestDefinitionDeleted(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	class := &v1alpha1.AppClass{ObjectMeta: metav1.ObjectMeta{Name: "plain"}}
	g.Expect(yaml.UnmarshalStrict([]byte(rules), &class.Spec)).To(Succeed())
	g.Expect(env.Admin.Create(ctx, class)).To(Succeed())
	names := []string{"one", "two", "three"}
	for _, name := range names {
		app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: name}}
		app.Spec.ClassRef.Name, app.Spec.Owner, app.Spec.DeletionPolicy = class.Name, &v1alpha1.Owner{User: "alice"}, v1alpha1.Delete
		g.Expect(env.Admin.Create(ctx, app)).To(Succeed())
		g.Eventually(func() int64 {
			g.Expect(env.Admin.Get(ctx, client.ObjectKeyFromObject(app), app)).To(Succeed())
			return app.Status.ObservedGeneration
		}).Should(Equal(app.Generation))
	}
	definition := objects.New("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "apps.tendtech.io")
	g.Expect(env.Admin.Delete(ctx, definition)).To(Succeed())
	g.Eventually(func() bool {
		return apierrors.IsNotFound(env.Admin.Get(ctx, client.ObjectKeyFromObject(definition), definition))
	}).Should(BeTrue())
	lost := 0
	for _, name := range names {
		namespace := &corev1.Namespace{}
		if err := env.Admin.Get(ctx, client.ObjectKey{Name: "tend-app-" + name}, namespace); err != nil || namespace.DeletionTimestamp != nil {
			lost++
		}
	}
	g.Expect(figures.Value(suite, "namespaces-lost", lost, "")).To(Succeed())
	g.Expect(lost).To(BeZero())
	_, err := envtest.InstallCRDs(env.Plane.Config, envtest.CRDInstallOptions{Paths: []string{testenv.Path("config", "crd", "tendtech.io_apps.yaml")}})
	g.Expect(err).NotTo(HaveOccurred())
}
