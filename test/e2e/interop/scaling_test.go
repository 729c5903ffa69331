//go:build e2e

package interop

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

var _ = Describe("metrics-server", Label("scaling"), Ordered, func() {
	shop := application{"scaling", "shop"}
	field := func(ctx context.Context, kind, path string) string {
		return cluster.Kubectl(ctx, "get", kind, shop.name, "-n", shop.namespace, "-o jsonpath={"+path+"}")
	}

	BeforeAll(func(ctx SpecContext) {
		installMetricsServer(ctx)
		newNamespace(ctx, shop.namespace)
	})

	It("leaves an idle Application at its minimum", func(ctx SpecContext) {
		applyShop(ctx, shop.namespace, "scaling: {minReplicas: 2, maxReplicas: 4}")
		shop.await(ctx, "Ready", "Ready")
		cluster.Kubectl(ctx, "wait hpa/shop --for=condition=ScalingActive --timeout=5m -n", shop.namespace)
		Expect(field(ctx, "hpa", ".status.desiredReplicas")).To(Equal("2"))
	})

	It("scales it to its maximum under load", func(ctx SpecContext) {
		address := "http://" + field(ctx, "service", ".spec.clusterIP") + ":8080/metrics"
		go wait.UntilWithContext(ctx, func(context.Context) {
			if response, err := cluster.HTTP.Get(address); err == nil {
				_ = response.Body.Close() // only the load matters
			}
		}, 10*time.Millisecond)
		Eventually(ctx, field).WithArguments("deployment", ".status.readyReplicas").WithPolling(5 * time.Second).Should(Equal("4"))
	})

	It("keeps that number of pods through a rollout", func(ctx SpecContext) {
		shop.patch(ctx, `{"workload":{"env":[{"name":"ROLLOUT","value":"1"}]}}`)
		shop.await(ctx, "Ready", "Ready")
		Expect(field(ctx, "deployment", ".spec.replicas")).To(Equal("4"))
		Expect(cluster.Kubectl(ctx, "get events --field-selector=reason=DriftCorrected -n", shop.namespace)).To(BeEmpty())
	})
})
