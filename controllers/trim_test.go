package controllers

import (
	"reflect"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

func TestCachedChildrenShareEqualLabels(t *testing.T) {
	g := NewWithT(t)
	cached := func(app string) map[string]string {
		child := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, "app": app}}}
		want := child.DeepCopy()
		g.Expect(trim(child)).To(Equal(want))
		return child.Labels
	}
	first, _, second := cached("shop"), cached("blog"), cached("shop")
	g.Expect(reflect.ValueOf(second).Pointer()).To(Equal(reflect.ValueOf(first).Pointer()))
}
