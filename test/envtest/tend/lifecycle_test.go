package tend_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// Without the operator, nothing is left that nobody can delete.
func TestNoFinalizersInTheSandbox(t *testing.T) {
	w := newWorld(t, alice).start()
	for _, o := range []*unstructured.Unstructured{
		object("v1", "Namespace", "", w.box), object("v1", "ResourceQuota", w.box, "tend-caps"), object("v1", "ConfigMap", w.box, "tend-sandbox-data"),
		object("cilium.io/v2", "CiliumNetworkPolicy", w.box, "default-deny"), object("argoproj.io/v1alpha1", "AppProject", w.Platform, w.box),
		object("rbac.authorization.k8s.io/v1", "RoleBinding", w.box, "tend-owner"),
	} {
		w.Expect(w.Read(o)).To(Succeed())
		w.Expect(o.GetFinalizers()).To(BeEmpty(), o.GetKind())
	}
}

// The name is free when the namespace is gone, so that no late request can hit the next one.
func TestCreatedAgain(t *testing.T) {
	w := newWorld(t, alice+"\ndeletionPolicy: Delete").start()
	before, after := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.box}}, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.box}}
	w.Expect(w.Read(before)).To(Succeed())
	next := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: w.app.Name}, Spec: *w.app.Spec.DeepCopy()}
	w.Delete(w.app)
	w.Eventually(func() error { return env.Admin.Create(t.Context(), next.DeepCopy()) }).Should(Succeed())
	w.app = next
	w.Ready(w.app)
	w.Expect(w.Read(after)).To(Succeed())
	w.Expect(after.UID).NotTo(Equal(before.UID))
	w.Expect(after.DeletionTimestamp).To(BeNil())
}

func TestRecordIsWrittenOnce(t *testing.T) {
	w := newWorld(t, alice).start().busy()
	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.run(false)
	web := manifest(w, w.box, workloads[0].manifest)
	w.Change(web, func() { w.Expect(unstructured.SetNestedField(web.Object, int64(1), "spec", "replicas")).To(Succeed()) })
	w.run(false)
	w.Change(w.app, func() { w.app.Spec.Suspended = false })
	w.run(true)
}
