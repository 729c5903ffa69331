//go:build integration

package plugin_test

import (
	"encoding/json"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// onCallWorkplace is a workplace for the on-call guides.
type onCallWorkplace struct{ *workplace }

// newOnCallWorkplace creates a server, and the team, rule and alert source of the guides.
func newOnCallWorkplace(t *testing.T) onCallWorkplace {
	t.Helper()
	w := onCallWorkplace{newWorkplace(t)}
	w.awaitRight(teamMember, "create terdutteams")
	w.createServer()
	w.Ready(w.Server)
	for _, name := range []string{"alice", "bob"} {
		w.Expect(w.Peer.AddUser(name)).Error().NotTo(HaveOccurred())
	}

	w.save("team.yaml", w.code("teams.md", "Teams and escalation", "kind: TerdutTeam"))
	w.as(teamMember, withoutOutput(w.code("teams.md", "Teams and escalation", "kubectl apply")))
	w.save("source.yaml", w.code("alert-sources.md", "Alert sources and dead man's switches", "kind: TerdutAlertSource"))
	w.as(teamMember, "kubectl apply -f source.yaml; kubectl terdut status -f source.yaml --wait")
	return w
}

func (w onCallWorkplace) createServer() {
	w.t.Helper()
	w.Server.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind("TerdutServer"))
	manifest, err := yaml.Marshal(w.Server)
	w.Expect(err).NotTo(HaveOccurred())
	w.save("terdutserver.yaml", string(manifest))
	w.Create(testenv.NewSecret(w.Platform, testenv.DatabaseSecret, "password", "opens nothing"), w.Server)
}

// code returns the code block that contains text under a heading of an on-call guide, rewritten to use the test's
// namespaces.
func (w onCallWorkplace) code(guide, heading, text string, replacements ...string) string {
	w.t.Helper()
	return strings.NewReplacer(
		"-n oncall", "-n "+w.Platform, "namespace: oncall", "namespace: "+w.Platform,
		"-n payments", "-n "+w.Tenant, "namespace: payments", "namespace: "+w.Tenant,
	).Replace(page.Code(w.t, "on-call/"+guide, heading, text, replacements...))
}

// withoutOutput returns the commands of a transcript.
func withoutOutput(transcript string) string {
	var commands strings.Builder
	for line := range strings.Lines(transcript) {
		if command, found := strings.CutPrefix(line, "$ "); found {
			commands.WriteString(command)
		}
	}
	return commands.String()
}

func (w onCallWorkplace) webhookKey() string {
	w.t.Helper()
	return w.Secret(w.Tenant, "prod-alertmanager-terdut-webhook")["key"]
}

func TestRecipesForKeys(t *testing.T) {
	w := newOnCallWorkplace(t)
	rotateSource := w.code("alert-sources.md", "Rotate the key", "terdut rotate")

	t.Log("the previous key of a source goes on working")
	first := w.webhookKey()
	w.as(teamMember, rotateSource)
	second := w.webhookKey()
	w.Expect(second).NotTo(Equal(first))
	w.Expect(w.Peer.IntegrationID(first)).NotTo(BeZero())

	t.Log("after a leak, only the new key works")
	noGrace := page.InlineCode(t, "on-call/alert-sources.md", "Rotate the key", "0s")
	w.as(teamMember, "echo '  "+noGrace+"' >>source.yaml; kubectl apply -f source.yaml")
	w.as(teamMember, rotateSource)
	w.Expect(w.Peer.IntegrationID(w.webhookKey())).NotTo(BeZero())
	for _, leaked := range []string{first, second} {
		w.Eventually(w.Peer.IntegrationID).WithArguments(leaked).Should(BeZero())
	}

	t.Log("the previous key of the operator is revoked")
	for range 2 {
		previous := w.Key()
		w.as(platformTeam, withoutOutput(w.code("keys.md", "Rotate", "terdut rotate")))
		w.Expect(w.Peer.KeyID(w.Key())).NotTo(BeZero())
		w.Eventually(w.Peer.KeyID).WithArguments(previous).Should(BeZero())
	}
}

func TestRecipeForAnExistingIntegration(t *testing.T) {
	const heading = "Use an existing integration"
	w := newOnCallWorkplace(t)
	w.as(teamMember, "kubectl delete --cascade=foreground -f source.yaml")
	team := w.Peer.Teams()[0].ID
	request := terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "prod-alertmanager"}
	existing, err := w.Peer.Admin().CreateIntegration(t.Context(), team, request)
	w.Expect(err).NotTo(HaveOccurred())

	w.as(teamMember, w.code("alert-sources.md", heading, "create secret", "https://...", existing.URL, "key=...", "key="+existing.Key))
	w.save("addition.yaml", w.code("alert-sources.md", heading, "existingKeySecretRef"))
	w.as(teamMember, "kubectl patch --local -f source.yaml --type=merge --patch-file=addition.yaml -o yaml | kubectl apply -f -")
	w.as(teamMember, "kubectl terdut status -f source.yaml --wait")
	w.Expect(w.webhookKey()).To(Equal(existing.Key))

	t.Log("the key stays without the reference and its Secret")
	w.as(teamMember, "kubectl apply -f source.yaml; kubectl delete secret alertmanager-key; kubectl terdut status -f source.yaml --wait")
	w.Expect(w.webhookKey()).To(Equal(existing.Key))
	w.Expect(w.Peer.Integrations(team)).To(ConsistOf(HaveField("ID", existing.ID)))
}

func TestRecipeForAnUnreadableBootstrap(t *testing.T) {
	w := onCallWorkplace{newWorkplace(t)}
	w.Peer.SetFault(refserver.On(wire.Bootstrap, differences.InEnvelope("result")))
	w.createServer()
	w.AwaitCondition(w.Server, "Stalled", "True UnexpectedAnswer")

	show, patch, _ := strings.Cut(w.code("keys.md", "Recover from an unreadable bootstrap", "bootstrap-answer"), "\n")
	var response struct{ Result terdutapi.BootstrapResult }
	w.Expect(json.Unmarshal([]byte(w.as(platformTeam, show)), &response)).To(Succeed())
	w.as(platformTeam, page.Replace(t, "keys.md", patch, "...", response.Result.Key))
	w.Ready(w.Server)
	w.Expect(w.Peer.KeyID(w.Key())).NotTo(BeZero())
}

func TestRecipeForADeletedServer(t *testing.T) {
	w := newOnCallWorkplace(t)
	teams := w.Peer.Teams()
	key := w.webhookKey()
	w.Delete(w.Server)
	w.AwaitCondition(w.Server, "Degraded", "True TeamsAttached")

	w.as(platformTeam, w.code("deletion-and-restore.md", "Undo the deletion of a server", "force-orphan"))
	w.as(platformTeam, "kubectl terdut status -f terdutserver.yaml --wait")
	w.as(teamMember, "kubectl wait --for=condition=Ready --timeout=90s -f team.yaml -f source.yaml")
	w.Expect(w.Peer.Teams()).To(Equal(teams))
	w.Expect(w.webhookKey()).To(Equal(key))
	w.Expect(w.Peer.IntegrationID(key)).NotTo(BeZero())
}

func TestRecipeForAServerThatIsGone(t *testing.T) {
	w := newOnCallWorkplace(t)
	w.Peer.SetDown(true)
	w.as(teamMember, "kubectl delete --wait=false -f team.yaml -f source.yaml")
	// The rule needs no cleanup, so it would disappear between the recipe's two commands.
	w.as(teamMember, "kubectl wait --for=delete --timeout=60s terdutescalationrule/payments")

	w.as(teamMember, w.code("deletion-and-restore.md", "Skip the cleanup", "force-orphan"))
	w.Eventually(w.attempt).WithArguments(teamMember, "kubectl get --ignore-not-found -f team.yaml -f source.yaml").Should(BeEmpty())
	w.Expect(w.Peer.Teams()).To(HaveLen(1))
}
