package cnpg

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/yaml"
)

func TestHibernationKeepsInstancesAndReady(t *testing.T) {
	g := NewWithT(t)
	cluster := &Cluster{}
	g.Expect(yaml.Unmarshal([]byte("{metadata: {name: db}, spec: {instances: 2}}"), cluster)).To(Succeed())
	awake := cluster.Healthy()
	g.Expect(awake.ReadyInstances).To(Equal(2))
	g.Expect(awake.InstancesStatus["healthy"]).To(ConsistOf(awake.CurrentPrimary, "db-2"))

	cluster.Annotations = map[string]string{"cnpg.io/hibernation": "on"}
	asleep := cluster.Healthy()
	g.Expect(asleep.Instances).To(Equal(2))
	g.Expect(asleep.ReadyInstances).To(BeZero())
	g.Expect(meta.IsStatusConditionTrue(asleep.Conditions, "Ready")).To(BeTrue())
	g.Expect(meta.IsStatusConditionTrue(asleep.Conditions, "cnpg.io/hibernation")).To(BeTrue())
}

func TestMajorVersion(t *testing.T) {
	g := NewWithT(t)
	for spec, want := range map[string]int{
		"{}": 17,
		"{imageName: 'mirror:5000/pg:16.2-bookworm@sha256:12ab'}": 16,
		"{imageCatalogRef: {major: 18}}":                          18,
	} {
		cluster := &Cluster{}
		g.Expect(yaml.Unmarshal([]byte(spec), &cluster.Spec)).To(Succeed())
		g.Expect(cluster.Healthy().Data.MajorVersion).To(Equal(want), spec)
	}
}
