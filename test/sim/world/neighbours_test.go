package world_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

func TestOnlyAPodOnANodeHoldsItsClaim(t *testing.T) {
	g := NewWithT(t)
	w := world.New()
	c := &world.Client{World: w}
	g.Expect(c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team"}})).To(Succeed())
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "data"}}
	g.Expect(c.Create(t.Context(), claim)).To(Succeed())
	for _, name := range []string{"early", "late"} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: name}}
		pod.Spec.Volumes = []corev1.Volume{{Name: "data"}}
		pod.Spec.Volumes[0].PersistentVolumeClaim = &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}
		g.Expect(c.Create(t.Context(), pod)).To(Succeed())
	}
	early, late, data := w.IDs("Pod")[0], w.IDs("Pod")[1], w.IDs("PersistentVolumeClaim")[0]
	g.Expect(w.Schedule(early)).To(BeFalse(), "the claim is not bound")
	w.SetTypedStatus(data, &corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound})
	g.Expect(w.Schedule(early)).To(BeTrue())

	g.Expect(c.Delete(t.Context(), claim)).To(Succeed())
	g.Expect(w.Schedule(late)).To(BeFalse(), "the claim is being deleted")
	w.SetTypedStatus(early, &corev1.PodStatus{Phase: corev1.PodSucceeded})
	w.Step()
	g.Expect(w.Object(data)).NotTo(BeNil())
	w.Erase(early)
	w.Step()
	g.Expect(w.Object(data)).To(BeNil())
}
