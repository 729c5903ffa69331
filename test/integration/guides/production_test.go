//go:build integration

package guides_test

import (
	"crypto/x509"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// The hostnames of the services that the two guides deploy.
const (
	teamHostname     = "feeds.payments.example.com"
	sandboxHostname  = "hello.sandbox.example.com"
	promotedHostname = "app-hello.example.com"
)

// TestProductionWithSandboxes follows the production guide up to its first service, and then the sandbox guide through
// a promotion with a route.
func TestProductionWithSandboxes(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	c := startProductionCluster(t)
	production := newReader(t, c, "docs/start/production.md",
		"S3_KEY_ID=test", "S3_KEY=only-for-this-test", "RESTIC_PASSWORD=only-for-these-volumes",
		"SLACK_URL=https://slack.example.com/webhook")
	team := newShell(t, c.kubeconfig(t, "bob", "payments"))
	production.shells[page.Member] = team
	production.run(t, c, production.steps[:production.indexOf(t, "feeds --wait")+1])

	sandbox := newSandboxReader(t, c)
	cleanUp := sandbox.indexOf(t, "delete tapp")
	sandbox.run(t, c, sandbox.steps[:cleanUp])
	sandbox.deployPromotion(t)
	administrator, owner := sandbox.shells[page.Administrator], sandbox.shells[page.Member]

	routed := administrator.mustRun(t, "kubectl get httproutes -A -o jsonpath='{..hostnames[*]}'")
	g.Expect(strings.Fields(routed)).To(ConsistOf(teamHostname, sandboxHostname, promotedHostname))
	certificate := sampleCertificate(t)
	for hostname := range strings.FieldsSeq(routed) {
		g.Expect(certificate.VerifyHostname(hostname)).To(Succeed())
	}

	// The sandbox, the promoted service and the team must not be able to claim each other's hostnames.
	for _, hostname := range []string{teamHostname, promotedHostname, "terdut.example.com", "other.sandbox.example.com"} {
		g.Expect(owner.mustFail(t, claim("tend-app-hello", "hello", hostname))).
			To(ContainSubstring("hostnames in this sandbox must be within the domain " + sandboxHostname))
	}
	// hello.example.com belongs to a team whose namespace has the same name as the App.
	for _, hostname := range []string{teamHostname, sandboxHostname, "terdut.example.com", "hello.example.com"} {
		g.Expect(owner.mustFail(t, claim("app-hello", "hello", hostname))).To(ContainSubstring("breaks the rule teams.domains"))
	}
	for _, hostname := range []string{sandboxHostname, promotedHostname} {
		g.Expect(team.mustFail(t, claim("payments", "feeds", hostname))).To(ContainSubstring("breaks the rule teams.domains"))
	}

	// The owner can operate the promoted service, even after deleting the sandbox. Other teams cannot.
	sandbox.run(t, c, sandbox.steps[cleanUp:cleanUp+1])
	g.Expect(owner.mustRun(t, "kubectl terdut status -n app-hello hello --wait")).To(ContainSubstring("app-hello/hello is ready"))
	g.Expect(owner.mustRun(t, "kubectl -n app-hello get pods -o name")).To(HavePrefix("pod/hello-"))
	owner.mustRun(t, "kubectl -n app-hello create secret generic mail --from-literal=password=only-for-this-test")
	g.Expect(team.mustFail(t, "kubectl -n app-hello get pods")).To(ContainSubstring("Forbidden"))
	g.Expect(owner.mustFail(t, "kubectl -n payments get pods")).To(ContainSubstring("Forbidden"))
	g.Expect(owner.mustFail(t, "kubectl label namespace app-hello example.com/tenant-")).To(ContainSubstring("Forbidden"))
}

// claim returns a command that changes the hostname of an Application.
func claim(namespace, name, hostname string) string {
	return fmt.Sprintf("kubectl -n %s patch sapp %s --type=merge -p 'spec: {route: {hostnames: [%s]}}'", namespace, name, hostname)
}

// sampleCertificate returns a certificate with the names that the production guide requests.
func sampleCertificate(t *testing.T) *x509.Certificate {
	var sample struct{ Spec struct{ DNSNames []string } }
	_, document, _ := strings.Cut(readPage(t, "config/samples/platform/wildcard-certificate.yaml"), "\n---\n")
	NewWithT(t).Expect(yaml.Unmarshal([]byte(document), &sample)).To(Succeed())
	return &x509.Certificate{DNSNames: sample.Spec.DNSNames}
}

// startProductionCluster starts a cluster with fakes for the third-party projects that the production guide installs.
func startProductionCluster(t *testing.T) *cluster {
	g := NewWithT(t)
	c := startCluster(t, "postgresql.cnpg.io_*.yaml", "gateway.networking.k8s.io_httproutes.yaml",
		"monitoring.coreos.com_podmonitors.yaml", "monitoring.coreos.com_prometheusrules.yaml")
	administrator := newShell(t, c.kubeconfig(t, "admin", "system:masters"))
	administrator.mustRun(t, "kubectl apply -f "+filepath.Join(figures.Root(), "test/integration/guides/testdata/production.yaml"))
	// kubectl wait fails for a CRD that has no conditions yet.
	g.Eventually(administrator.run, stepTimeout, "1s").WithArguments(t.Context(), "kubectl wait crds --all --for=condition=Established").
		Should(ContainSubstring("condition met"))
	g.Expect(neighbours.CloudNativePG(c.manager)).To(Succeed())
	g.Expect(neighbours.RegisterController(c.manager, "gateway.networking.k8s.io/v1", "HTTPRoute", acceptRoute)).To(Succeed())
	return c
}

// acceptRoute returns the status with which the Gateway accepts an HTTPRoute.
func acceptRoute(route *metav1.PartialObjectMetadata) (any, []client.Object) {
	type parentStatus struct {
		ControllerName string             `json:"controllerName"`
		ParentRef      map[string]string  `json:"parentRef"`
		Conditions     []metav1.Condition `json:"conditions"`
	}
	parent := parentStatus{ControllerName: "example.com/gateway", ParentRef: map[string]string{"namespace": "infra", "name": "public"}}
	for _, name := range []string{"Accepted", "ResolvedRefs"} {
		parent.Conditions = append(parent.Conditions, metav1.Condition{
			Type: name, Status: metav1.ConditionTrue, Reason: name,
			ObservedGeneration: route.Generation, LastTransitionTime: route.CreationTimestamp,
		})
	}
	return map[string][]parentStatus{"parents": {parent}}, nil
}
