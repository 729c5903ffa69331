//go:build integration

package tend_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// TestMoveToAnotherClass moves an App to an AppClass that does not exist yet. Once the class is created, its rules must
// apply to the sandbox, and the sandbox's data must be preserved.
func TestMoveToAnotherClass(t *testing.T) {
	w := newWorld(t, alice+"\ndeletionPolicy: Delete").start()
	w.AwaitCondition(w.app, "ClassReady", "True Ready: AppClass "+w.class.Name+" applies")
	w.Create(manifest(w, w.box, `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`))
	w.Create(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: w.box, Name: "settings"}})
	identities := func() []string {
		const path = "{.metadata.uid} {.metadata.deletionTimestamp}"
		return []string{
			w.Field(objects.New("v1", "Namespace", "", w.box), path),
			w.Field(objects.New("v1", "PersistentVolumeClaim", w.box, "data"), path),
			w.Field(objects.New("v1", "ConfigMap", w.box, "settings"), path),
		}
	}
	before := identities()
	w.Expect(before).NotTo(ContainElement(""))
	retiredPolicy := func() string {
		return w.Field(objects.New("cilium.io/v2", "CiliumNetworkPolicy", w.box, "default-deny"), "{.metadata.name}")
	}

	large := &v1alpha1.AppClass{ObjectMeta: metav1.ObjectMeta{Name: w.class.Name + "-large"}, Spec: *w.class.Spec.DeepCopy()}
	large.Spec.Caps.CPU = "16"
	large.Spec.Policies = large.Spec.Policies[1:]
	w.Change(w.app, func() { w.app.Spec.ClassRef.Name = large.Name })
	w.AwaitCondition(w.app, "ClassReady", "False ClassNotFound")
	w.Expect(retiredPolicy()).To(Equal("default-deny"))

	w.Create(large)
	w.AwaitCondition(w.app, "CapsEnforced", "True Ready: 16 CPU")
	w.AwaitCondition(w.app, "ClassReady", "True Ready: AppClass "+large.Name+" applies")
	w.Eventually(retiredPolicy).Should(BeEmpty())
	w.Ready(w.app)
	w.Expect(identities()).To(Equal(before))
}

// TestRecipeForALargerClass runs the manual's commands for copying an AppClass. The copy must differ only in its CPU
// cap.
func TestRecipeForALargerClass(t *testing.T) {
	w := newWorld(t, alice)
	w.class.Labels = map[string]string{"app.kubernetes.io/managed-by": "Helm"}
	w.class.Spec.Domain = "__APP__.sandbox.example.com"
	w.class.Spec.Caps.MonthlyCost = "150"
	w.class.Spec.Cost = &v1alpha1.Cost{URL: "http://opencost.example.com"}
	w.start()
	large := &v1alpha1.AppClass{ObjectMeta: metav1.ObjectMeta{Name: w.class.Name + "-large"}}

	w.follow(classesPage, "Give one sandbox more", "patch appclass",
		"sandbox", w.class.Name, "large", large.Name, "invoice-bot", w.app.Name)

	w.AwaitCondition(w.app, "CapsEnforced", "True Ready: 8 CPU")
	w.Ready(w.app)
	w.Expect(w.Read(w.class)).To(Succeed())
	w.Expect(w.class.Spec.Caps.CPU).To(Equal("4"))
	want := w.class.Spec.DeepCopy()
	want.Caps.CPU = "8"
	w.Expect(w.Read(large)).To(Succeed())
	w.Expect(large.Spec).To(Equal(*want))
	w.Expect(large.Labels).To(BeEmpty(), "the tool that manages the original would prune the copy")
}
