package operators

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

func TestSettingsOfNamespacedOperator(t *testing.T) {
	g := NewWithT(t)
	d := &appsv1.Deployment{}
	d.Spec.Template.Spec.Containers = []corev1.Container{{Args: []string{"--watch-namespaces=a,b", "--steward-monitoring-labels=k=v"}}}
	got := New(d).Settings()
	g.Expect(got.Namespaces).To(Equal([]string{"a", "b"}))
	g.Expect(got.Site.MonitoringLabels).To(Equal(map[string]string{"k": "v"}))
}
