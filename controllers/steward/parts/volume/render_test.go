package volume_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestClaimSize(t *testing.T) {
	const claim = "PersistentVolumeClaim shop-data"
	for name, c := range map[string]struct{ phase, capacity, requested, wanted, want, warning string }{
		"grows":               {"Bound", "1Gi", "1Gi", "5Gi", "5Gi", ""},
		"waits to be bound":   {"Pending", "0", "1Gi", "5Gi", "1Gi", ""},
		"too large to bind":   {"Pending", "0", "10Ti", "5Gi", "10Ti", "delete it"},
		"does not shrink":     {"Bound", "5Gi", "5Gi", "1Gi", "5Gi", "cannot shrink"},
		"growth is lowered":   {"Bound", "1Gi", "10Ti", "10Gi", "10Gi", ""},
		"growth is withdrawn": {"Bound", "1Gi", "10Ti", "1Gi", "10Ti", "current capacity, which is 1Gi"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, stewardtest.Web+"volume: {storage: "+c.wanted+"}")
			inputs := fmt.Sprintf("claims: {shop-data: {spec: {resources: {requests: {storage: %s}}}, "+
				"status: {phase: %s, capacity: {storage: %q}}}}", c.requested, c.phase, c.capacity)
			f.Given(inputs)
			f.Expect(f.Field(claim, "{.spec.resources.requests.storage}")).To(Equal(c.want))
			warnings := strings.Join(stewardtest.Texts(f.Child(claim).Warnings), "; ")
			f.Expect(warnings).To(ContainSubstring(c.warning))
			f.Expect(warnings == "").To(Equal(c.warning == ""), warnings)
		})
	}
}

func TestSharedVolume(t *testing.T) {
	f := stewardtest.WithVolume(t, "shared: true")
	f.Expect(f.Snap.Claims["shop-data"].Spec.AccessModes).To(ConsistOf(corev1.ReadWriteMany))
	f.Expect(f.YAML(f.Child("Deployment shop").Object)).To(
		And(ContainSubstring("replicas: 2"), ContainSubstring("RollingUpdate"), Not(ContainSubstring("podAffinity:"))))
	f.Expect(f.Child("PodDisruptionBudget shop").Object).NotTo(BeNil())
	f.Snap.Claims["shop-data"].Status.Phase = corev1.ClaimPending
	f.Expect(guard.UnboundHint(f.App, f.Snap)).To(ContainSubstring("kubectl -n prod delete pvc shop-data"))
}
