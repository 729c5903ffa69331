//go:build integration

package steward_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const runningService = `kubectl -n payments apply -f - <<EOF
apiVersion: v1
kind: ServiceAccount
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      serviceAccountName: shop
      containers: [{name: old, image: "example.com/shop:1", ports: [{containerPort: 8080}]}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 8080}]}
EOF
kubectl -n payments rollout status deployment shop`

const adoptingApplication = `kubectl -n payments apply -f - <<EOF
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: shop
  annotations: {platform.steward.sh/adopt: "true"}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: example.com/shop:1
    replicas: 3
    ports: [{name: web, containerPort: 8080}]
EOF`

// TestAdopt runs the commands from docs/services/adopt.md. The first attempt uses an image that cannot be pulled, and
// the old pods must keep serving.
func TestAdopt(t *testing.T) {
	w := newWorld(t, "{}")
	step := func(heading, text string, replacements ...string) string {
		return page.Code(t, "services/adopt.md", heading, text, replacements...)
	}
	label := step("3. Prepare the objects", "patch deployment")
	handOver := step("3. Prepare the objects", "annotate serviceaccount")
	await := step("4. Apply the Application", "wait sapp", "kubectl -n payments apply -f shop.yaml", adoptingApplication)
	cleanUp := step("5. Clean up", "delete replicasets", "app.kubernetes.io/instance=shop", "app=shop")

	w.shell(runningService)
	before := w.service()
	w.shell(label + handOver)
	w.Eventually(w.serving).Should(HaveLen(3))
	oldPods := w.serving()

	w.shell(strings.ReplaceAll(adoptingApplication, "example.com/shop:1", unknownImage))
	w.AwaitCondition(w.app, "WorkloadReady", "False ImagePullFailed")
	w.Expect(w.serving()).To(ConsistOf(oldPods))

	w.shell(await)
	w.shell(cleanUp)
	w.Ready(w.app)
	w.Eventually(w.serving).Should(And(HaveLen(3), HaveEach(Not(BeElementOf(oldPods)))))
	after := w.service()
	w.Expect(metav1.IsControlledBy(after, w.app)).To(BeTrue())
	w.Expect(after.UID).To(Equal(before.UID))
	w.Expect(after.Spec.ClusterIP).To(Equal(before.Spec.ClusterIP))
	w.Expect(after.Spec.Ports).To(ConsistOf(Equal(before.Spec.Ports[0]), HaveField("Port", BeEquivalentTo(8080))))

	sets := &appsv1.ReplicaSetList{}
	w.Expect(env.Admin.List(t.Context(), sets, client.InNamespace(w.Tenant))).To(Succeed())
	w.Expect(sets.Items).NotTo(BeEmpty())
	for i := range sets.Items {
		w.Expect(metav1.IsControlledBy(&sets.Items[i], w.deployment())).To(BeTrue(), sets.Items[i].Name)
	}
	w.Expect(w.Events(w.app)).NotTo(ContainElement(ContainSubstring("Drift")))
	w.Expect(w.writes()).To(BeEmpty())
}

// shell runs a script against the test's control plane, replacing the "payments" namespace with the test's namespace.
func (w *world) shell(script string) {
	w.t.Helper()
	kubectl, err := programs.Path("kubectl")
	w.Expect(err).NotTo(HaveOccurred())
	script = strings.ReplaceAll(script, "-n payments", "-n "+w.Tenant)
	command := exec.CommandContext(w.t.Context(), "sh", "-ec", script)
	command.Env = []string{
		"PATH=" + filepath.Dir(kubectl) + ":" + os.Getenv("PATH"), "KUBECONFIG=" + env.Plane.AdminKubeconfig(), "HOME=" + w.t.TempDir(),
	}
	output, err := command.CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s\n%s", script, output)
}

func (w *world) service() *corev1.Service {
	w.t.Helper()
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: w.Tenant, Name: w.app.Name}}
	w.Expect(w.Read(service)).To(Succeed())
	return service
}

// serving returns the names of the running pods that the Service selects.
func (w *world) serving() (names []string) {
	pods := &corev1.PodList{}
	selected := client.MatchingLabels(w.service().Spec.Selector)
	w.Expect(env.Admin.List(w.t.Context(), pods, client.InNamespace(w.Tenant), selected)).To(Succeed())
	for i := range pods.Items {
		if pod := &pods.Items[i]; pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil {
			names = append(names, pod.Name)
		}
	}
	return names
}
