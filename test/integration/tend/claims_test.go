//go:build integration

package tend_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// TestSuspensionKeepsClaims checks that suspending a sandbox does not delete the claims of a StatefulSet with
// `whenScaled: Delete`, even if the owner redeploys the StatefulSet at each stage of the suspension.
func TestSuspensionKeepsClaims(t *testing.T) {
	for name, c := range map[string]struct {
		deploy   func(w *world, values string)
		values   string
		replicas int32
	}{
		"Helm":                                {(*world).upgradeLogs, "replicas=2", 2},
		"Helm, without replicas":              {(*world).upgradeLogs, "replicas=null", 1},
		"server-side apply":                   {(*world).applyLogs, "replicas=2", 2},
		"server-side apply, without replicas": {(*world).applyLogs, "replicas=null", 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, alice).start()
			c.deploy(w, c.values)
			w.Eventually(w.pods).Should(HaveLen(int(c.replicas)))
			before := w.claims()
			w.Expect(before).To(HaveLen(int(c.replicas)))

			w.Change(w.app, func() { w.app.Spec.Suspended = true })
			w.AwaitCondition(w.app, "Ready", "True Suspended")
			w.advance(time.Minute)
			w.Eventually(w.pods).Should(HaveEach(HaveField("DeletionTimestamp", Not(BeNil()))))
			c.deploy(w, c.values)
			w.awaitLogs(c.replicas, "Delete")
			w.endPods()
			w.WhileWaking(w.app, func() { w.awaitLogs(0, "Delete") })
			w.Expect(w.claims()).To(Equal(before))

			// The operator owns spec.replicas until the end of the reconcile that stopped the StatefulSet.
			w.Reconcile(w.app)
			c.deploy(w, c.values)
			w.WhileWaking(w.app, func() { w.awaitLogs(0, "Delete") })
			w.Change(w.app, func() { w.app.Spec.Suspended = false })
			w.Eventually(w.pods).Should(HaveLen(int(c.replicas)))
			c.deploy(w, c.values)
			w.Expect(w.claims()).To(Equal(before))
		})
	}
}

// TestClaimsOfAStoppedStatefulSet checks that the operator rescues the claims of a StatefulSet that version 0.5 scaled
// to zero and whose pods are still terminating.
func TestClaimsOfAStoppedStatefulSet(t *testing.T) {
	for name, deploy := range map[string]func(*world, string){"Helm": (*world).upgradeLogs, "server-side apply": (*world).applyLogs} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, alice).start()
			deploy(w, "replicas=2")
			w.Eventually(w.pods).Should(HaveLen(2))
			before := w.claims()
			w.Expect(before).To(HaveLen(2))
			stop := `{"metadata":{"annotations":{"` + v1alpha1.AnnotationStopped + `":"2"}},"spec":{"replicas":0}}`
			set := objects.New("apps/v1", "StatefulSet", w.box, "logs")
			w.Expect(env.Admin.Patch(t.Context(), set, client.RawPatch(types.MergePatchType, []byte(stop)),
				client.FieldOwner("terdut-operator"))).To(Succeed())
			w.Eventually(w.claims).Should(BeEmpty(), "Kubernetes marks them for deletion")

			w.Change(w.app, func() { w.app.Spec.Suspended = true })
			w.Eventually(w.claims).Should(Equal(before))
			w.endPods()
			w.awaitLogs(0, "Retain")

			w.Change(w.app, func() { w.app.Spec.Suspended = false })
			w.AwaitCondition(w.app, "Ready", "True Ready")
			deploy(w, "replicas=2")
			w.awaitLogs(2, "Delete")
			w.Expect(w.claims()).To(Equal(before))
		})
	}
}

func (w *world) helm(args ...string) string {
	w.t.Helper()
	h := helm.Helm{Kubeconfig: env.Plane.AdminKubeconfig(), Home: w.t.TempDir()}
	output, err := h.Run(w.t.Context(), append(args, "logs", "testdata/logs", "--namespace", w.box)...)
	w.Expect(err).NotTo(HaveOccurred())
	return output
}

func (w *world) upgradeLogs(values string) {
	w.t.Helper()
	w.helm("upgrade", "--install", "--set", values)
}

func (w *world) applyLogs(values string) {
	w.t.Helper()
	apply := env.Plane.Kubectl(w.t.Context(), "apply", "--server-side", "--namespace", w.box, "-f", "-")
	apply.Stdin = strings.NewReader(w.helm("template", "--set", values))
	output, err := apply.CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s", output)
}

// awaitLogs waits until the "logs" StatefulSet has the given replica count and whenScaled policy, and its controller
// has observed that generation.
func (w *world) awaitLogs(replicas int32, whenScaled string) {
	w.t.Helper()
	w.Eventually(func(g Gomega) {
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: w.box, Name: "logs"}}
		g.Expect(w.Read(set)).To(Succeed())
		g.Expect(*set.Spec.Replicas).To(Equal(replicas))
		g.Expect(set.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled).To(BeEquivalentTo(whenScaled))
		g.Expect(set.Status.ObservedGeneration).To(Equal(set.Generation))
	}).Should(Succeed())
}

func (w *world) pods() []corev1.Pod {
	list := &corev1.PodList{}
	w.Expect(env.Admin.List(w.t.Context(), list, client.InNamespace(w.box))).To(Succeed())
	return list.Items
}

// endPods lets all terminating pods disappear by removing their finalizers.
func (w *world) endPods() {
	release := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))
	w.Eventually(func() []corev1.Pod {
		pods := w.pods()
		for i := range pods {
			w.Expect(client.IgnoreNotFound(env.Admin.Patch(w.t.Context(), &pods[i], release))).To(Succeed())
		}
		return pods
	}).Should(BeEmpty())
}

// claims returns the UIDs of the claims that will survive. It omits claims that are being deleted, and claims that have
// an owner and would be garbage collected with it.
func (w *world) claims() (uids []types.UID) {
	list := &corev1.PersistentVolumeClaimList{}
	w.Expect(env.Admin.List(w.t.Context(), list, client.InNamespace(w.box))).To(Succeed())
	for _, claim := range list.Items {
		if claim.DeletionTimestamp == nil && len(claim.OwnerReferences) == 0 {
			uids = append(uids, claim.UID)
		}
	}
	return uids
}
