//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

const (
	system = cluster.Namespace
	chart  = cluster.Release

	sample   = "config/samples/cross-namespace"
	platform = "platform-oncall"
	server   = "terdut"
	payments = "payments"
	// password is the database password in the sample.
	password = "replace-me-this-is-a-placeholder"
)

func install(ctx context.Context) {
	kubectl(ctx, "create namespace", system)
	kubectl(ctx, "label namespace", system, "pod-security.kubernetes.io/enforce=restricted")
	upgrade(ctx, "--set", "replicas=2")
}

// applySample applies the sample unchanged. The sample's database Service points to a PostgreSQL server on the test
// host.
func applySample(ctx context.Context) {
	connection, err := database.Connect(ctx, "postgres")
	Expect(err).NotTo(HaveOccurred())
	_, err = connection.Exec(ctx, "DROP DATABASE IF EXISTS terdut WITH (FORCE)")
	Expect(errors.Join(err, connection.Close(ctx))).To(Succeed())
	Expect(database.CreateDatabase(ctx, "terdut", "terdut", password)).To(Succeed())
	host, port, err := net.SplitHostPort(database.Address)
	Expect(err).NotTo(HaveOccurred())
	cluster.Apply(ctx, "", cluster.Read("test/e2e/testdata/platform.yaml", "HOST", host, "PORT", port))
	kubectl(ctx, "apply --server-side -k", sample)
	agree(ctx)
}

// agree waits until all terdut resources are Ready and terdut-server contains exactly the objects that the sample
// describes, with the IDs recorded in the resources' status.
func agree(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		_, err := tryKubectl(ctx, "wait terdut --all -A --for=condition=Ready --timeout=30s")
		g.Expect(err).NotTo(HaveOccurred())
		team, deadman, source := &v1alpha1.TerdutTeam{}, &v1alpha1.TerdutDeadmanSwitch{}, &v1alpha1.TerdutAlertSource{}
		for name, object := range map[string]client.Object{"payments-team": team, "payments-watchdog": deadman, "payments-alertmanager": source} {
			g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: payments, Name: name}, object)).To(Succeed())
		}
		api := open(g, operatorKey(ctx, g))
		teams, err := api.ListTeams(ctx)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(teams).To(ConsistOf(And(HaveField("ID", team.Status.TeamID), HaveField("Name", team.Spec.DisplayName))))
		switches, err := api.ListDeadmanSwitches(ctx, team.Status.TeamID)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(switches).To(ConsistOf(HaveField("ID", deadman.Status.SwitchID)))
		integrations, err := api.ListIntegrations(ctx, team.Status.TeamID)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(integrations).To(ConsistOf(HaveField("ID", source.Status.IntegrationID)))
		policy, err := api.GetEscalation(ctx, team.Status.TeamID)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(policy.Levels).To(HaveLen(2))
		accounts, err := api.ListServiceAccounts(ctx)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(accounts).To(HaveLen(2), "one of the operator, one of the team")
	}).Should(Succeed())
}

// open returns a client of the sample's server.
func open(g Gomega, key string) *terdutapi.Client {
	api, err := terdutapi.New("http://"+server+"."+platform+".svc:8080", terdutapi.WithHTTPClient(inside), terdutapi.WithAPIKey(key))
	g.Expect(err).NotTo(HaveOccurred())
	return api
}

func operatorKey(ctx context.Context, g Gomega) string {
	secret := &corev1.Secret{}
	g.Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: platform, Name: v1alpha1.CredentialsSecretName(server)}, secret)).To(Succeed())
	return string(secret.Data[v1alpha1.KeyKey])
}

func page(ctx context.Context) {
	kubectl(ctx, "apply --server-side -f test/e2e/testdata/alertmanager.yaml")
	kubectl(ctx, "rollout status deployment/alertmanager --timeout=3m -n", payments)
	fire(ctx, "CheckoutFails")
	paged(ctx)
}

// fire sends a critical alert to the Alertmanager of the sample's team.
func fire(ctx context.Context, name string) {
	alert, err := json.Marshal([]map[string]any{{"labels": map[string]string{"alertname": name, "severity": "critical"}}})
	Expect(err).NotTo(HaveOccurred())
	Eventually(ctx, func(g Gomega) {
		response, err := inside.Post("http://alertmanager."+payments+".svc:9093/api/v2/alerts", "application/json", bytes.NewReader(alert))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.Body.Close()).To(Succeed())
		g.Expect(response.StatusCode).To(Equal(http.StatusOK))
	}).Should(Succeed())
}

// paged waits until the server has opened the incident and has tried to page alice, as the escalation rule specifies.
func paged(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		api := open(g, operatorKey(ctx, g))
		incidents, err := api.ListIncidents(ctx, nil)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(incidents).To(ConsistOf(HaveField("Severity", "critical")))
		timeline, err := api.GetIncidentTimeline(ctx, incidents[0].ID)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(timeline).To(ContainElement(HaveField("Username", "alice")))
	}).Should(Succeed())
}

// changePassword changes the password in the database and in the Secret. The operator restarts the server.
func changePassword(ctx context.Context) {
	changed := rand.Text()
	Expect(database.SetPassword(ctx, "terdut", changed)).To(Succeed())
	restarted(ctx, func() {
		kubectl(ctx, "patch secret terdut-database -n", platform, `-p {"data":{"password":"`+base64.StdEncoding.EncodeToString([]byte(changed))+`"}}`)
	})
}

func killServer(ctx context.Context) {
	restarted(ctx, func() { kubectl(ctx, "delete pods -l app.kubernetes.io/name=terdut-server --force -n", platform) })
}

// restarted calls change, waits until the server's pod has been replaced, and checks that the server's data is intact.
func restarted(ctx context.Context, change func()) {
	GinkgoHelper()
	running := "get pods -n " + platform + " -l app.kubernetes.io/name=terdut-server -o name"
	before := kubectl(ctx, running)
	change()
	Eventually(ctx, func() (string, error) { return tryKubectl(ctx, running) }).ShouldNot(Or(BeEmpty(), ContainSubstring(strings.TrimSpace(before))))
	agree(ctx)
	paged(ctx)
}

func rotateKey(ctx context.Context) {
	old := operatorKey(ctx, NewWithT(GinkgoT()))
	kubectl(ctx, "annotate terdutserver", server, "-n", platform, v1alpha1.AnnotationRotate+"=1")
	Eventually(ctx, func(g Gomega) {
		// Compare to a bool so that a failure message does not print the key.
		g.Expect(operatorKey(ctx, g) == old).To(BeFalse(), "the Secret has the old key")
		_, err := open(g, old).ListTeams(ctx)
		g.Expect(err).To(MatchError(terdutapi.ErrUnauthorized))
	}).Should(Succeed())
	agree(ctx)
}

// restartControlPlane restarts the API server and then etcd. After each restart, it changes a TerdutTeam to check that
// the operator's watches have recovered.
func restartControlPlane(ctx context.Context) {
	for _, name := range []string{"kube-apiserver", "etcd"} {
		Expect(cluster.Node.Restart(ctx, name)).To(Succeed())
		Eventually(ctx, func() error {
			_, err := tryKubectl(ctx, "patch terdutteam payments-team --type=merge -n", payments, `-p {"spec":{"displayName":"`+name+`"}}`)
			return err
		}).Should(Succeed())
		agree(ctx)
	}
}

// deleteAndApply checks that a recreated TerdutServer reuses its existing API key. The operator cannot obtain a new
// key, because the database already contains users.
func deleteAndApply(ctx context.Context) {
	kubectl(ctx, `patch terdutteam payments-team --type=merge -p {"spec":{"deletionPolicy":"Delete"}} -n`, payments)
	kubectl(ctx, "delete terdut --all --timeout=5m -n", payments)
	g := NewWithT(GinkgoT())
	teams, err := open(g, operatorKey(ctx, g)).ListTeams(ctx)
	Expect(err).NotTo(HaveOccurred())
	Expect(teams).To(BeEmpty())
	kubectl(ctx, "delete terdut --all --timeout=5m -n", platform)
	kubectl(ctx, "apply --server-side --force-conflicts -k", sample)
	// Reapplying the sample also resets the Secret to the original database password, so the database must match it.
	Expect(database.SetPassword(ctx, "terdut", password)).To(Succeed())
	agree(ctx)
}

func uninstall(ctx context.Context) {
	identities := "get terdut,applications.platform.steward.sh -A -o jsonpath={range.items[*]}{.metadata.uid}/{.metadata.resourceVersion}/{.metadata.deletionTimestamp},{end}"
	before := kubectl(ctx, identities)
	_, err := cluster.Helm.Run(ctx, "uninstall", chart, "--namespace", system, "--wait", "--timeout", "3m")
	Expect(err).NotTo(HaveOccurred())
	Expect(kubectl(ctx, identities)).To(Equal(before))
}

// remove follows docs/operate/uninstall.md. It deletes the resources that are stored in terdut-server first, and then
// the servers, the operator and the CRDs. An Application's database is retained, so it must be deleted explicitly.
func remove(ctx context.Context) {
	upgrade(ctx, "--set", "modules.steward.enabled=true")
	kubectl(ctx, "delete applications.platform.steward.sh --all --timeout=5m -n", payments)
	kubectl(ctx, "delete --timeout=5m", databases)
	kubectl(ctx, "delete terdut --all --timeout=5m -n", payments)
	kubectl(ctx, "delete terdut --all --timeout=5m -n", platform)
	_, err := cluster.Helm.Run(ctx, "uninstall", chart, "--namespace", system, "--wait", "--timeout", "3m")
	Expect(err).NotTo(HaveOccurred())
	kubectl(ctx, "delete -k config/crd --timeout=3m")
	// Wait for the database pods before deleting the namespace. If the namespace controller finds a pod, it retries
	// only after half of the pod's grace period (which is 30 minutes for a database), or at its resync every 5 minutes.
	Eventually(ctx, func() string { return kubectl(ctx, "get pods -l cnpg.io/cluster -o name -n", payments) }).Should(BeEmpty())
	kubectl(ctx, "delete namespace --timeout=3m", payments, platform, system)
	kinds := strings.Fields(kubectl(ctx, "api-resources --verbs=list -o name"))
	for _, label := range []string{"managed-by", "name", "instance"} {
		left := kubectl(ctx, "get -A -o name --ignore-not-found", strings.Join(kinds, ","), "-l app.kubernetes.io/"+label+"=terdut-operator")
		Expect(left).To(BeEmpty())
	}
}

func namespaced(ctx context.Context) {
	for _, name := range []string{system, platform, payments} {
		kubectl(ctx, "create namespace", name)
	}
	upgrade(ctx, "--set", "watchNamespaces={"+platform+","+payments+"}")
	applySample(ctx)
}
