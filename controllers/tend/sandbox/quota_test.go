package sandbox

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

func TestQuotaWarnings(t *testing.T) {
	g := NewWithT(t)
	quota := &corev1.ResourceQuota{}
	g.Expect(yaml.Unmarshal([]byte(`status:
  hard: {requests.cpu: 10m, requests.memory: 1Gi, pods: 1, services.nodeports: 0}
  used: {requests.cpu: 100m, requests.memory: 1024Mi, pods: 2}`), quota)).To(Succeed())
	g.Expect(Sandbox{}.QuotaWarnings(quota)).To(ConsistOf(ContainSubstring("(pods: 2 of 1, requests.cpu: 100m of 10m)")))
	g.Expect(Sandbox{Stop: v1alpha1.ReasonExpired}.QuotaWarnings(quota)).To(BeEmpty(), "a suspension lowers the quota on purpose")
}

func TestExtraCapsUseTheNamesThatKubernetesEnforces(t *testing.T) {
	g := NewWithT(t)
	box := Sandbox{App: &v1alpha1.App{}, Class: &v1alpha1.AppClass{}}
	const gpu = "requests.nvidia.com/gpu"
	for written, want := range map[string]corev1.ResourceName{
		"nvidia.com/gpu": gpu, "limits.nvidia.com/gpu": gpu, gpu: gpu,
		"count/deployments.apps":   "count/deployments.apps",
		"limits.ephemeral-storage": "limits.ephemeral-storage",

		"fast.storageclass.storage.k8s.io/requests.storage": "fast.storageclass.storage.k8s.io/requests.storage",
	} {
		box.Class.Spec.ExtraCaps = map[string]v1alpha1.Limit{written: "1"}
		g.Expect(*box.ExtraQuota().Spec.Hard).To(And(HaveLen(1), HaveKey(want)), written)
	}
	box.Class.Spec.ExtraCaps = map[string]v1alpha1.Limit{"nvidia.com/gpu": "1", gpu: "2"}
	g.Expect(box.ExtraQuota().Spec.Hard.Name(gpu, "").Value()).To(BeEquivalentTo(1), "the lower limit applies")
}
