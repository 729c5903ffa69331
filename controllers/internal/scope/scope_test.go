package scope

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestNamespaces(t *testing.T) {
	var objects []client.Object
	for _, namespace := range []string{"a", "b", "c"} {
		objects = append(objects, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "settings"}})
	}
	cluster := fake.NewClientBuilder().WithObjects(objects...).Build()
	listed := func(s Namespaces, options ...client.ListOption) (namespaces []string) {
		list := &corev1.ConfigMapList{}
		NewWithT(t).Expect(s.Reader(cluster).List(t.Context(), list, options...)).To(Succeed())
		for i := range list.Items {
			namespaces = append(namespaces, list.Items[i].Namespace)
		}
		return namespaces
	}
	g := NewWithT(t)

	var all Namespaces
	g.Expect(all.Contains("b")).To(BeTrue())
	g.Expect(all.Cached()).To(BeNil())
	g.Expect(listed(all)).To(ConsistOf("a", "b", "c"))

	some := Namespaces{"a", "c"}
	g.Expect(some.Contains("a")).To(BeTrue())
	g.Expect(some.Contains("b")).To(BeFalse())
	g.Expect(some.Cached()).To(And(HaveLen(2), HaveKey("a"), HaveKey("c")))
	g.Expect(listed(some)).To(ConsistOf("a", "c"))
	g.Expect(listed(some, client.InNamespace("c"))).To(ConsistOf("c"))
}
