package main

import (
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// serverToExport starts a reference server with a team and an integration, and sets the environment variable that holds
// the API key.
func serverToExport(t *testing.T) (server *refserver.Server, address string) {
	g := NewWithT(t)
	server, err := refserver.New(refserver.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	_, key, err := server.AddUser("admin")
	g.Expect(err).NotTo(HaveOccurred())
	team, err := server.Admin().CreateTeam(t.Context(), "Payments")
	g.Expect(err).NotTo(HaveOccurred())
	_, err = server.Admin().CreateIntegration(t.Context(), team.ID, terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "prod"})
	g.Expect(err).NotTo(HaveOccurred())
	listening := httptest.NewServer(server)
	t.Cleanup(listening.Close)
	t.Setenv(keyVariable, key)
	return server, listening.URL
}

// respondWith replaces a response with the given JSON.
func respondWith(body string) refserver.Fault {
	return func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, body)
	}
}

func TestExportSaysWhatAdoptionNeeds(t *testing.T) {
	g := NewWithT(t)
	_, address := serverToExport(t)
	stdout, stderr, err := execute("export --server oncall/terdut -n payments -o json --url " + address)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(stderr).To(And(
		ContainSubstring("run kubectl terdut check-server --url "+address),
		Not(ContainSubstring("does not recognize")),
		ContainSubstring("spec.allowedTeams.adopt of TerdutServer oncall/terdut includes the namespace payments"),
		ContainSubstring("warning: TerdutAlertSource payments/payments-prod needs the URL and key"),
		ContainSubstring("kubectl -n payments create secret generic payments-prod-existing-key --from-literal=url=URL --from-literal=key=KEY"),
	))
	list := &unstructured.UnstructuredList{}
	g.Expect(list.UnmarshalJSON([]byte(stdout))).To(Succeed())
	g.Expect(list.Items).To(HaveLen(2))
	g.Expect(resource.Text(&list.Items[1], "spec", "existingKeySecretRef", "name")).To(Equal("payments-prod-existing-key"))
	g.Expect(stderr).NotTo(ContainSubstring(`the namespace "default"`))

	_, stderr, err = execute("export --server terdut --url " + address)
	g.Expect(stderr, err).To(ContainSubstring(`warning: the manifests use the namespace "default"`))
}

func TestExportKeepsUnusualCharacters(t *testing.T) {
	g := NewWithT(t)
	server, address := serverToExport(t)
	const name = "Support\u0092s\u0085desk\x7f"
	g.Expect(server.Admin().RenameTeam(t.Context(), server.Teams()[0].ID, name)).NotTo(BeNil())
	stdout, _, err := execute("export --server terdut --url " + address)
	g.Expect(err).NotTo(HaveOccurred())
	team := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(stdout), team)).To(Succeed())
	g.Expect(resource.Text(team, "spec", "displayName")).To(Equal(name))
}

func TestIncompleteExportPrintsTheRestAndFails(t *testing.T) {
	g := NewWithT(t)
	server, address := serverToExport(t)
	server.SetFault(refserver.On(wire.ListIntegrations, respondWith(`[{"id": 1, "name": "prod"}]`)))
	stdout, _, err := execute("export --server terdut --url " + address)
	g.Expect(err).To(MatchError(ContainSubstring(`the integration "prod" of team payments was not exported`)))
	g.Expect(stdout).To(And(ContainSubstring("kind: TerdutTeam"), Not(ContainSubstring("kind: TerdutAlertSource"))))
}

func TestExportNamesTheCheckForAnUnexpectedAnswer(t *testing.T) {
	server, address := serverToExport(t)
	server.SetFault(refserver.On(wire.ListDeadmanSwitches, respondWith(`[{"id": 1, "other": "watchdog"}]`)))
	_, _, err := execute("export --server terdut --url " + address)
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("differs from the expected API with kubectl terdut check-server")))
}

func TestExportWithAPrivateCA(t *testing.T) {
	g := NewWithT(t)
	server, _ := serverToExport(t)
	secure := httptest.NewTLSServer(server)
	defer secure.Close()
	command := "export --server terdut --url " + secure.URL
	_, _, err := execute(command)
	g.Expect(err).To(MatchError(MatchRegexp("unknown authority.*--ca-file$")))

	file := filepath.Join(t.TempDir(), "ca$1.crt")
	g.Expect(os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}), 0o600)).To(Succeed())
	stdout, stderr, err := execute(command + " --ca-file " + file)
	g.Expect(stdout, err).To(ContainSubstring("kind: TerdutTeam"))
	g.Expect(stderr).To(ContainSubstring("check-server --url %s --ca-file '%s'", secure.URL, file))
}

func TestExportNamesWhatItOmitsAndWhatWouldBeRejected(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	server, address := serverToExport(t)
	_, stderr, err := execute("export --server terdut --url " + address)
	g.Expect(stderr, err).NotTo(Or(ContainSubstring("will reject"), ContainSubstring("was not exported")))

	api, team := server.Admin(), server.Teams()[0].ID
	targets := slices.Repeat([]terdutapi.EscalationTarget{{Kind: terdutapi.TargetOnCall}}, 25)
	level := terdutapi.EscalationLevel{Timeout: "5m", Targets: targets}
	reserved := terdutapi.DeadmanSwitchRequest{Name: "new-20240101", Matcher: "a=b", Timeout: "15m", Severity: "warning"}
	g.Expect(api.PutEscalation(ctx, team, terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{level}})).NotTo(BeNil())
	g.Expect(api.CreateDeadmanSwitch(ctx, team, reserved)).NotTo(BeNil())
	g.Expect(api.CreateIntegration(ctx, team, terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "retired-7"})).NotTo(BeNil())
	g.Expect(api.CreateTeam(ctx, "retired-2024")).NotTo(BeNil())

	stdout, stderr, err := execute("export --server terdut --url " + address)
	g.Expect(stdout, err).To(ContainSubstring("kind: TerdutEscalationRule"))
	g.Expect(stderr).To(And(
		MatchRegexp(`reject TerdutEscalationRule default/payments.*spec.levels\[0\].targets`),
		ContainSubstring(`team "retired-2024"`),
		ContainSubstring(`switch "new-20240101"`),
		ContainSubstring(`integration "retired-7"`),
	))

	server.SetFault(refserver.On(wire.GetEscalation, respondWith(`{"repeat_count": 0, "fallback_topic": "all", "levels": []}`)))
	_, stderr, err = execute("export --server terdut --url " + address)
	g.Expect(stderr, err).To(MatchRegexp("fallback topic .* team payments"))
}
