package faults

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// When the operator reverts a manual edit of a Deployment, its write often conflicts with a status update by
// Kubernetes. Unlike other failed writes, such a conflict must not cause a warning.
func TestConflictInACorrectionGivesNoWarning(t *testing.T) {
	setImage := withObject(shopDeployment, func(r *run, o *unstructured.Unstructured) error {
		workload := as[appsv1.Deployment](o)
		workload.Spec.Template.Spec.Containers[0].Image = "example.com/shop:other"
		return r.user.Update(ctx, workload, client.FieldOwner("kubectl-set"))
	})
	s := &scenario{
		name:   "edit-is-corrected",
		before: steps{apply(namespacesYAML), applyApplication("shop", webSpec)},
		steps:  steps{setImage, expectReady(shopApplication), expectNoEvent("not corrected yet")},
	}
	s.runWithNamedFaults(t, "409 @ K8S apply Deployment platform/shop #1")
}
