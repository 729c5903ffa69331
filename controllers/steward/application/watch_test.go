package application_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestAutoscalerStatusTriggersReconcile(t *testing.T) {
	autoscaler := func(scalingActive string, replicas int) *autoscalingv2.HorizontalPodAutoscaler {
		const manifest = "status: {desiredReplicas: %d, conditions: [{type: ScalingActive, status: %q}]}"
		return objects.Parse[autoscalingv2.HorizontalPodAutoscaler](t, fmt.Sprintf(manifest, replicas, scalingActive))
	}
	triggers := func(before, after string) bool {
		return application.IgnoreHPAStatus(event.UpdateEvent{ObjectOld: autoscaler(before, 2), ObjectNew: autoscaler(after, 3)})
	}
	g := NewWithT(t)
	g.Expect(triggers("True", "False")).To(BeTrue(), "it loses its metrics")
	g.Expect(triggers("False", "True")).To(BeTrue(), "it regains its metrics")
	g.Expect(triggers("True", "True")).To(BeFalse(), "it only scales")
	g.Expect(triggers("False", "False")).To(BeFalse(), "it still has no metrics")
}
