//go:build integration

package plugin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// workplace is a working directory in which the test's users run the commands from the guides. The test's tenant
// namespace replaces the guides' "payments" namespace.
type workplace struct {
	*stage
	directory string
}

func newWorkplace(t *testing.T) *workplace {
	t.Helper()
	s := &stage{releases: &releases{Install: env.New(t, refserver.Options{}), t: t}, variables: map[string][]string{}}
	s.app = objects.New("platform.steward.sh/v1alpha1", "Application", s.Tenant, "shop")
	s.addUsers()
	w := &workplace{stage: s, directory: t.TempDir()}
	w.as(teamMember, "kubectl config set-context --current --namespace="+w.Tenant)
	w.Eventually(func() bool { return w.may(teamMember, w.Tenant, "list", kinds.Cluster) }).Should(BeTrue())
	w.awaitRight(teamMember, "create applications.platform.steward.sh")
	return w
}

// awaitRight waits until a new role binding takes effect and the user has the given permission.
func (w *workplace) awaitRight(user, right string) {
	w.t.Helper()
	w.Eventually(w.attempt).WithArguments(user, "kubectl auth can-i "+right).Should(Equal("yes\n"))
}

// attempt runs a script until its first failure, and returns its standard output.
func (w *workplace) attempt(user, script string) (string, error) {
	w.t.Helper()
	w.Expect(w.variables).To(HaveKey(user))
	variables := append([]string{
		"SCRIPT=" + script, "DIRECTORY=" + w.directory, "OPERATOR=" + testenv.Path(),
		"GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1",
	}, w.variables[user]...)
	stdout, stderr, code := shell(w.t, `cd "$DIRECTORY" && timeout 180 bash -eo pipefail -c "$SCRIPT"`, variables...)
	if code != 0 {
		return stdout, fmt.Errorf("exit code %d: %s%s", code, stdout, stderr)
	}
	return stdout, nil
}

// as runs a script as a user, expects it to succeed and returns its standard output.
func (w *workplace) as(user, script string) string {
	w.t.Helper()
	output, err := w.attempt(user, script)
	w.Expect(err).NotTo(HaveOccurred(), "as %s:\n%s", user, script)
	return output
}

// expectFailure runs a script as a user and expects it to fail with the given message.
func (w *workplace) expectFailure(user, script, message string) {
	w.t.Helper()
	_, err := w.attempt(user, script)
	w.Expect(err).To(MatchError(ContainSubstring(message)), "as %s:\n%s", user, script)
}

// recipe returns the code block that contains text under a heading of a guide in docs/services.
func (w *workplace) recipe(guide, heading, text string) string {
	w.t.Helper()
	return strings.ReplaceAll(page.Code(w.t, "services/"+guide, heading, text), "payments", w.Tenant)
}

// inlineCode is like recipe, but for inline code instead of a code block.
func (w *workplace) inlineCode(guide, heading, text string) string {
	w.t.Helper()
	return strings.ReplaceAll(page.InlineCode(w.t, "services/"+guide, heading, text), "payments", w.Tenant)
}

func (w *workplace) save(name, content string) {
	w.t.Helper()
	w.Expect(os.WriteFile(filepath.Join(w.directory, name), []byte(content), 0o600)).To(Succeed())
}

func (w *workplace) saveShop(spec string) {
	w.t.Helper()
	w.save("shop.yaml", "---\n"+application(w.Tenant, "shop", spec))
}

func (w *workplace) deployShop(spec string) {
	w.t.Helper()
	w.saveShop(spec)
	w.as(teamMember, "kubectl apply -f shop.yaml")
	settle(w.Install, w.app, "Ready")
}

// data returns the names of the databases, queues, claims, Secrets and ConfigMaps in a namespace.
func (w *workplace) data(namespace string) []string {
	return strings.Fields(w.as(platformTeam, "kubectl get clusters,rabbitmqclusters,pvc,secrets,configmaps -o name -n "+namespace))
}

func TestRecipesForSecrets(t *testing.T) {
	const heading = "Your own secrets"
	w := newWorkplace(t)
	for _, file := range []string{"FIRST=a\nOLD_KEY=b\nSECOND=c\n", "SECOND=d=e\n"} {
		w.as(teamMember, w.inlineCode("secrets.md", heading, "create secret"))
		w.save(".env", file)
		w.as(teamMember, w.recipe("secrets.md", heading, "--from-env-file"))
	}
	w.Expect(w.Secret(w.Tenant, "shop")).To(Equal(map[string]string{"FIRST": "a", "OLD_KEY": "b", "SECOND": "d=e"}))
	for range 2 {
		listed := w.as(teamMember, w.recipe("secrets.md", heading, "describe"))
		w.Expect(listed).To(And(ContainSubstring("SECOND:"), Not(ContainSubstring("d=e"))))
		w.Expect(w.Secret(w.Tenant, "shop")).To(Equal(map[string]string{"FIRST": "a", "SECOND": "d=e", "STRIPE_KEY": "..."}))
	}
}

func TestRecipesForServingPods(t *testing.T) {
	const spec = `tier: development, workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}], %s}`
	w := newWorkplace(t)
	withLogs.Store(w.Tenant, true)
	w.deployShop(fmt.Sprintf(spec, ""))

	t.Log("a request for a container gets as far as the missing kubelet")
	w.Create(objects.New("metrics.k8s.io/v1beta1", "PodMetrics", w.Tenant, "shop"))
	for line := range strings.Lines(strings.Repeat(w.recipe("day-two.md", "Inspect a serving pod", "kubectl exec"), 2)) {
		want := Succeed()
		if strings.Contains(line, " exec ") || strings.Contains(line, " port-forward ") {
			want = MatchError(ContainSubstring("does not have a host assigned"))
		}
		_, err := w.attempt(teamMember, line)
		w.Expect(err).To(want, line)
	}

	t.Log("the pods are replaced for an IAM role")
	_, annotations, _ := strings.Cut(w.recipe("secrets.md", "IAM roles", "role-arn"), "workload:")
	w.saveShop(fmt.Sprintf(spec, annotations))
	for range 2 {
		old := w.pods()
		w.as(teamMember, w.recipe("secrets.md", "IAM roles", "restart"))
		w.Eventually(w.pods).Should(ConsistOf(Not(BeElementOf(old))))
	}
	name := w.workload("{..serviceAccountName}")
	w.Expect(w.inlineCode("secrets.md", "IAM roles", "system:")).To(Equal("system:serviceaccount:" + w.Tenant + ":" + name))
	account := &corev1.ServiceAccount{}
	w.Expect(env.Admin.Get(t.Context(), client.ObjectKey{Namespace: w.Tenant, Name: name}, account)).To(Succeed())
	w.Expect(account.Annotations).To(HaveKey("eks.amazonaws.com/role-arn"))
}

func TestRecipeForDeletion(t *testing.T) {
	const (
		heading  = "Delete a service with its data"
		workload = `workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 80}], generate: [{name: KEY}]}, `
		blocks   = `database: {%[1]s}, queue: {%[1]s}, cache: {storage: 1Gi, %[1]s}, volume: {storage: 1Gi, paths: {a: /a}, %[1]s}`
	)
	t.Parallel()
	for name, isGone := range map[string]bool{"running": false, "already gone": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorkplace(t)
			w.Create(testenv.NewSecret(w.Tenant, "other", "KEY", "a"))
			w.deployShop(workload + fmt.Sprintf(blocks, ""))
			doomed := fmt.Sprintf(blocks, w.inlineCode("deletion.md", heading, "deletionPolicy"))
			w.saveShop(workload + doomed)
			if isGone {
				w.as(teamMember, "kubectl delete sapp shop")
				w.saveShop(workload + doomed + ", " + w.inlineCode("deletion.md", heading, "suspended"))
			}
			w.Expect(w.data(w.Tenant)).To(ContainElements(HaveSuffix("/shop-db"), HaveSuffix("/shop-data"), "secret/shop.key"))

			w.as(teamMember, w.recipe("deletion.md", heading, "delete sapp"))
			w.Eventually(w.attempt).WithArguments(teamMember, w.inlineCode("deletion.md", heading, "kubectl get")).Should(BeEmpty())
			w.as(teamMember, w.recipe("deletion.md", heading, "delete secret"))
			w.Eventually(w.data).WithArguments(w.Tenant).Should(ConsistOf("secret/other"))
		})
	}
}
