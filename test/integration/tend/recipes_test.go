//go:build integration

package tend_test

import (
	"net/netip"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const classesPage = "sandboxes/classes.md"

// follow runs a code block from the manual as an administrator and returns its output. The arguments select the block
// as in [page.Code].
func (w *world) follow(name, heading, text string, replacements ...string) string {
	w.t.Helper()
	script := page.Code(w.t, name, heading, text, replacements...)
	kubectl, err := programs.Path("kubectl")
	w.Expect(err).NotTo(HaveOccurred())
	command := exec.CommandContext(w.t.Context(), "sh", "-ec", script)
	command.Dir = testenv.Path(".")
	command.Env = []string{"PATH=" + filepath.Dir(kubectl), "KUBECONFIG=" + env.Plane.AdminKubeconfig(), "HOME=" + w.t.TempDir()}
	output, err := command.CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	return string(output)
}

// TestRecipeForTheInternet runs the manual's commands for a class with internet access, and runs them again after the
// original class changes. It evaluates the resulting NetworkPolicy without sending any traffic.
func TestRecipeForTheInternet(t *testing.T) {
	w := newWorld(t, alice).start()
	original := len(w.class.Spec.Policies)
	w.follow(classesPage, "HTTPS to the internet", "patch appclass", "sandbox", w.class.Name)
	w.Change(w.class, func() { w.class.Spec.Caps.CPU = "6" })
	w.follow(classesPage, "HTTPS to the internet", "patch appclass", "sandbox", w.class.Name)

	internet := &v1alpha1.AppClass{ObjectMeta: metav1.ObjectMeta{Name: "internet"}}
	w.Expect(w.Read(internet)).To(Succeed())
	w.Expect(w.Read(w.class)).To(Succeed())
	w.Expect(internet.Spec.Policies).To(HaveLen(original + 1))
	internet.Spec.Policies = internet.Spec.Policies[:original]
	w.Expect(internet.Spec).To(Equal(w.class.Spec), "only the copy has the policy, and nothing else differs")

	w.Change(w.app, func() { w.app.Spec.ClassRef.Name = internet.Name })
	policy := &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: w.box, Name: "internet-https-allow"}}
	w.Eventually(func() error { return w.Read(policy) }).Should(Succeed())
	w.Ready(w.app)
	w.Expect(policy.Spec.PolicyTypes).To(ConsistOf(networkingv1.PolicyTypeEgress))
	https := networkingv1.NetworkPolicyPort{Protocol: new(corev1.ProtocolTCP), Port: new(intstr.FromInt32(443))}
	w.Expect(policy.Spec.Egress).To(ConsistOf(And(HaveField("Ports", ConsistOf(https)), HaveField("To", HaveLen(1)))))

	block := policy.Spec.Egress[0].To[0].IPBlock
	for _, closed := range []string{
		"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7", // private
		"169.254.0.0/16", "fe80::/10", // link-local
		"100.64.0.0/10", "198.18.0.0/15", "240.0.0.0/4", "34.118.224.0/20", "2000::/3", // pod and Service ranges
	} {
		w.Expect(allowsAnyOf(block, closed)).To(BeFalse(), closed)
	}
	for _, public := range []string{"11.0.0.0/32", "100.63.255.255/32", "172.15.255.255/32", "172.32.0.0/32", "192.169.0.0/32"} {
		w.Expect(allowsAnyOf(block, public)).To(BeTrue(), public)
	}
}

// allowsAnyOf reports whether a block overlaps a range, and none of its exceptions covers that whole range.
func allowsAnyOf(block *networkingv1.IPBlock, cidr string) bool {
	addresses := netip.MustParsePrefix(cidr)
	isExcepted := slices.ContainsFunc(block.Except, func(text string) bool {
		exception := netip.MustParsePrefix(text)
		return exception.Bits() <= addresses.Bits() && exception.Contains(addresses.Addr())
	})
	return netip.MustParsePrefix(block.CIDR).Overlaps(addresses) && !isExcepted
}

// TestRecipeForOldSandboxes finds and removes an expired sandbox that has the default policy, Retain.
func TestRecipeForOldSandboxes(t *testing.T) {
	w := newWorld(t, alice).start()
	w.Change(w.app, func() { w.app.Spec.Expiry = new(metav1.NewTime(started.AddDate(-1, 0, 0))) })
	w.AwaitCondition(w.app, "Ready", "False Expired")
	w.Expect(w.follow(classesPage, "Remove old sandboxes", "get tapp")).
		To(MatchRegexp(`(?m)^%s +False +Expired .* alice@example.com `, w.app.Name))

	w.follow(classesPage, "Remove old sandboxes", "delete tapp", "invoice-bot", w.app.Name, "delete", "delete --timeout=3m")
	w.Gone(w.app, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.box}})
}

// TestRecipeForARestoredApp follows the manual to find the namespace left behind by a deleted, suspended App and to
// hand it over to a restored App. It then starts the workloads again.
func TestRecipeForARestoredApp(t *testing.T) {
	w := newWorld(t, alice).start().busy()
	restored := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: w.app.Name}, Spec: *w.app.Spec.DeepCopy()}
	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.run(false)
	w.Delete(w.app)
	w.Gone(w.app)
	w.Expect(w.follow(classesPage, "Remove old sandboxes", "get tapp")).To(MatchRegexp(`(?m)^%s +Active .* alice_example.com`, w.box))

	w.app = restored
	w.Create(w.app)
	w.AwaitCondition(w.app, "Ready", "False NamespaceTaken")
	// Restrict this command from the manual to one App, because it would also list the Apps of other tests.
	const list = "get apps.tendtech.io"
	w.follow(classesPage, "Restored Apps", list, list, list+" --field-selector=metadata.name="+w.app.Name)
	w.Ready(w.app)

	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.AwaitCondition(w.app, "Ready", "True Suspended")
	w.Change(w.app, func() { w.app.Spec.Suspended = false })
	w.run(true)
}
