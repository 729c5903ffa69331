package application_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestReadyServiceWakesItsUsers(t *testing.T) {
	provider := func(condition, status string, observed int) *v1alpha1.Application {
		return objects.Parse[v1alpha1.Application](t, fmt.Sprintf("{metadata: {generation: 2}, spec: {queue: {}}, "+
			"status: {conditions: [{type: %s, status: %q, observedGeneration: %d}]}}", condition, status, observed))
	}
	wakes := func(before, after *v1alpha1.Application) bool {
		return application.SharedChanges.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after})
	}
	g := NewWithT(t)
	g.Expect(wakes(provider("QueueReady", "False", 2), provider("QueueReady", "True", 2))).To(BeTrue())
	g.Expect(wakes(provider("QueueReady", "True", 1), provider("QueueReady", "True", 2))).To(BeTrue())
	g.Expect(wakes(provider("Ready", "False", 2), provider("Ready", "True", 2))).To(BeFalse())
}
