//go:build e2e

package interop

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// platform is the Ginkgo label of the specs that follow the production guide, starting from an empty cluster.
const platform = "platform"

var _ = Describe("docs/start/production.md", Label(platform), Ordered, ContinueOnFailure, func() {
	feeds := application{"payments", "feeds"}
	password := rand.Text()
	var reader *pageReader
	var portForwards page.Step

	BeforeAll(func(ctx SpecContext) {
		slack := cluster.StartWebhook()
		reader = newPageReader(ctx, "docs/start/production.md", "payments",
			"REGISTRY=git.ryuvia.com/niklas", "S3_KEY_ID=test", "S3_KEY=only-for-this-test", "RESTIC_PASSWORD=only-for-these-volumes",
			"SLACK_URL="+slack.URL, "ONCALL_KEY_ID=test", "ONCALL_KEY=only-for-this-test", "NTFY_TOKEN=tk_"+strings.Repeat("a", 29),
			"ALICE_HASH="+ntfyHash(ctx, password), "SERVER_HASH="+ntfyHash(ctx, rand.Text()))
		// The last code block has port-forwards that never exit, so it is removed from the reader's steps and run
		// separately.
		last := len(reader.steps) - 1
		portForwards = reader.steps[last]
		reader.steps = reader.steps[:last]
		Expect(reader.shells[page.Administrator].fail(ctx, 2, "kubectl terdut doctor -A")).To(MatchRegexp(`CloudNativePG +no `))
		installPlatformNeighbours(ctx)
		reader.followUntil(ctx, "feeds --wait")
		awaitBackup(ctx, feeds)
		reader.followUntil(ctx, "test-alert")
		Eventually(ctx, slack.Received).WithTimeout(5 * time.Minute).Should(ContainElement(MatchRegexp(`\[FIRING:1\] TestAlert-feeds-`)))

		reader.followUntil(ctx, "terdut-first-user")
		// Wait until the first test alert resolves. Otherwise it would also page the on-call team that the guide sets
		// up next.
		Eventually(ctx, slack.Received).WithTimeout(9 * time.Minute).Should(ContainElement(MatchRegexp(`\[RESOLVED\] TestAlert-feeds-`)))

		server := serverClient(ctx, "oncall")
		users, err := server.ListUsers(ctx)
		Expect(users, err).To(ContainElement(HaveField("Username", "alice"), &users))
		Expect(server.SetUserNotify(ctx, users[0].ID, "alice")).To(Succeed())
		reader.followUntil(ctx, "feeds --wait")
	})

	It("backs up the database", func(ctx SpecContext) {
		archive := awaitBackup(ctx, feeds)
		Expect(listArchives(ctx, "payments-backups")).To(ConsistOf(archive))
		cluster.Kubectl(ctx, "wait backups.postgresql.cnpg.io --all -n oncall --for=jsonpath={.status.phase}=completed --timeout=3m")
		Expect(listArchives(ctx, "oncall-backups")).To(ConsistOf("terdut-db"))
	})

	It("answers over TLS", func(ctx SpecContext) {
		for _, address := range []string{
			"feeds.payments.example.com/healthcheck", "terdut.example.com/healthz", "ntfy.example.com/v1/health",
		} {
			Eventually(ctx, browse).WithTimeout(time.Minute).WithArguments("https://"+address).ShouldNot(BeEmpty(), address)
		}
	})

	It("restores the backup in a drill, with the image of the catalog", func(ctx SpecContext) {
		feeds.await(ctx, "RestoreVerified", "Ready")
		Expect(feeds.image(ctx)).To(Equal(cluster.PostgresImageName(18) + " postgresql-standard-trixie <none> <none>"))
	})

	It("redirects an HTTPRoute and an Ingress to HTTPS, but no challenge", func(ctx SpecContext) {
		cluster.Kubectl(ctx, "create ingress plain -n payments --class=traefik --rule=plain.example.com/*=feeds:8080")
		defer cluster.Kubectl(ctx, "delete ingress plain -n payments")
		Eventually(ctx, browse).WithTimeout(time.Minute).WithArguments("https://plain.example.com/healthcheck").ShouldNot(BeEmpty())
		for _, address := range []string{"feeds.payments.example.com/healthcheck", "plain.example.com/healthcheck"} {
			Expect(redirectOf(ctx, "http://"+address)).To(Equal("301 https://" + address))
		}
		Expect(redirectOf(ctx, "http://plain.example.com/.well-known/acme-challenge/token")).NotTo(HavePrefix("301"))
	})

	It("has the metrics that the alerts need", func(ctx SpecContext) {
		for _, expression := range []string{
			`cnpg_collector_up{namespace="payments"} == 1`,
			`kube_deployment_status_replicas_available{namespace="payments",deployment="feeds"} == 2`,
			`count(up{job="kubelet"} == 1) == 2`,
			`up{job="terdut-operator-metrics"} == 1`,
		} {
			Eventually(ctx, queryIn).WithTimeout(2*time.Minute).WithArguments("monitoring", expression).ShouldNot(BeEmpty(), expression)
		}
	})

	It("lets the team reach graphs and silences", func(ctx SpecContext) {
		for _, command := range portForwards.Commands() {
			reader.shells[portForwards.User].start("exec "+command).await(ctx, "Forwarding from")
		}
		type answer struct{ Status string }
		Expect(requestJSON[answer](ctx, http.MethodGet, "http://localhost:9090/api/v1/query?query=up")).To(Equal(answer{"success"}))
		Expect(requestJSON[[]json.RawMessage](ctx, http.MethodGet, "http://localhost:9093/api/v2/silences")).To(BeEmpty())

		selector := cluster.Kubectl(ctx, "get networkpolicy alertmanager -n monitoring -o jsonpath={..matchLabels.alertmanager}")
		Expect(cluster.Kubectl(ctx, "get pods -n monitoring -o name -l alertmanager="+selector)).To(ContainSubstring("alertmanager-main-0"))
	})

	It("leaves doctor nothing to find", func(ctx SpecContext) { reader.followUntil(ctx, "doctor") })

	// A team's own API key does not return. The operator issues a new one.
	It("keeps the operator's key and the webhook key through a detour to an empty database", func(ctx SpecContext) {
		keys := func() string {
			return cluster.Kubectl(ctx, "get secret terdut-operator-credentials -n oncall -o jsonpath={.data.key}") + " " +
				cluster.Kubectl(ctx, "get secret feeds-terdut-webhook -n payments -o jsonpath={.data.key}")
		}
		useDatabase := func(fields string) {
			cluster.Kubectl(ctx, `patch terdutserver terdut -n oncall --type=merge -p {"spec":{"database":{"cnpgClusterRef":{`+fields+`}}}}`)
		}
		before := keys()
		cluster.Kubectl(ctx, "exec terdut-db-1 -n oncall -c postgres -- createdb --owner=app empty")
		useDatabase(`"database":"empty","user":"app"`)
		Eventually(ctx, func() []string { return strings.Fields(keys()) }).WithTimeout(3 * time.Minute).
			ShouldNot(ContainElement(BeElementOf(strings.Fields(before))))
		useDatabase(`"database":null,"user":null`)
		Eventually(ctx, keys).WithTimeout(3 * time.Minute).Should(Equal(before))
		cluster.Kubectl(ctx, "wait terdut --all -A --for=condition=Ready --timeout=2m")
	})

	It("pages the team with a test alert, which resolves by itself", func(ctx SpecContext) {
		member := reader.shells[page.Member]
		member.fail(ctx, 1, "kubectl auth can-i patch prometheusrules")
		Expect(reader.shells[page.Administrator].fail(ctx, 1, "kubectl terdut test-alert -n oncall ntfy")).To(ContainSubstring("Add onCall"))
		reader.followUntil(ctx, "test-alert")
		Expect(reader.steps).To(BeEmpty(), "the page has further commands")

		const topic = "ntfy.example.com/alice/raw?poll=1"
		Expect(browse(ctx, "https://alice:"+password+"@"+topic)).To(MatchRegexp(`^\[critical\] TestAlert-feeds-\d{6}\n$`))
		_, err := browse(ctx, "https://"+topic)
		Expect(err).To(MatchError(ContainSubstring("403")))
		team := &v1alpha1.TerdutTeam{}
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: "payments", Name: "payments"}, team)).To(Succeed())
		theTest := ConsistOf(And(HaveField("Title", HavePrefix("TestAlert-feeds-")), HaveField("TeamID", HaveValue(Equal(team.Status.TeamID)))))
		server := serverClient(ctx, "oncall")
		Expect(server.ListIncidents(ctx, nil)).To(theTest)

		// Stop the operator to check that the test alert resolves without it.
		cluster.Kubectl(ctx, "scale deployments --all --replicas=0 -n", cluster.Namespace)
		resolved := &terdutapi.ListIncidentsParams{Status: new(terdutapi.IncidentResolved)}
		Eventually(ctx, server.ListIncidents).WithTimeout(9 * time.Minute).WithArguments(resolved).Should(theTest)
		cluster.Progressf("the incident is resolved at %s", time.Now().UTC().Format(time.TimeOnly))
	})
})

// ntfyHash returns the output of `ntfy user hash` for a password.
func ntfyHash(ctx context.Context, password string) string {
	command := exec.CommandContext(ctx, cluster.Program("ntfy"), "user", "hash")
	command.Stdin = strings.NewReader(password + "\n" + password + "\n")
	hash, err := command.Output()
	Expect(err).NotTo(HaveOccurred())
	return strings.TrimSpace(string(hash))
}

// installPlatformNeighbours replaces the guide's code blocks that need internet access. It installs the third-party
// controllers and loads the images that the guide would pull from registries.
func installPlatformNeighbours(ctx context.Context) {
	cluster.InstallCloudNativePG(ctx)
	cluster.LoadSamplePostgres(ctx)
	cluster.Apply(ctx, "", cluster.Read(testdata+"image-catalog.yaml", "IMAGE", cluster.PostgresImageName(18)))
	cluster.InstallBackups(ctx)
	installGateway(ctx)
	certifyAsInSample(ctx)
	redirectAsInSample(ctx)
	cluster.Kubectl(ctx, "delete gateway public -n infra") // the guide creates its own Gateway
	installKubeStateMetrics(ctx)
	installPrometheusOperator(ctx)
	alertmanager, prometheus := monitoringVersions(ctx)
	cluster.Load(ctx, minifluxImage("2.3.5"),
		cluster.ProgramImage("quay.io/prometheus/prometheus:"+prometheus, cluster.Program("prometheus")),
		cluster.ProgramImage("quay.io/prometheus/alertmanager:"+alertmanager, cluster.Program("alertmanager")),
		ntfyImage())
	cluster.LoadServer(ctx)
	Expect(node.LoadArchive(ctx, cluster.OperatorArchive)).To(Succeed())
}

// certifyAsInSample gives the Gateway a self-signed certificate for the names in wildcard-certificate.yaml.
func certifyAsInSample(ctx context.Context) {
	var sample struct{ Spec struct{ DNSNames []string } }
	_, document, _ := strings.Cut(cluster.Read("config/samples/platform/wildcard-certificate.yaml"), "\n---\n")
	Expect(yaml.Unmarshal([]byte(document), &sample)).To(Succeed())
	chain, key, err := cert.GenerateSelfSignedCertKey("example.com", nil, sample.Spec.DNSNames)
	Expect(err).NotTo(HaveOccurred())
	secret := &corev1.Secret{}
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: "infra", Name: "public"}, secret)).To(Succeed())
	secret.Data = map[string][]byte{corev1.TLSCertKey: chain, corev1.TLSPrivateKeyKey: key}
	Expect(cluster.Client.Update(ctx, secret)).To(Succeed())
}

// redirectAsInSample configures Traefik with the flags that its Helm chart would generate for the HTTPS redirect in
// traefik-values.yaml.
func redirectAsInSample(ctx context.Context) {
	var values struct {
		Ports map[string]struct {
			AllowACMEByPass bool
			HTTP            struct {
				Redirections struct{ EntryPoint map[string]json.RawMessage }
			}
		}
	}
	Expect(yaml.Unmarshal([]byte(cluster.Read("config/samples/platform/traefik-values.yaml")), &values)).To(Succeed())
	web := values.Ports["web"]
	flags := []string{fmt.Sprint("--entrypoints.http.allowacmebypass=", web.AllowACMEByPass)}
	// The chart replaces the entry point's name with the port of its Service.
	asFlag := strings.NewReplacer(`"`, "", "websecure", ":443")
	for name, value := range web.HTTP.Redirections.EntryPoint {
		flags = append(flags, "--entrypoints.http.http.redirections.entrypoint."+name+"="+asFlag.Replace(string(value)))
	}
	const nextItem = "\n            - "
	cluster.Apply(ctx, "infra", cluster.Read(testdata+"traefik.yaml", "args:", "args:"+nextItem+strings.Join(flags, nextItem)))
	cluster.AwaitRollout(ctx, "infra", "deployment/traefik")
}

// redirectOf returns the status code and the Location header of the Gateway's response.
func redirectOf(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	browser := gatewayClient(ctx)
	browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	response, err := browser.Do(request)
	if err != nil {
		return "", err
	}
	answer := fmt.Sprintf("%d %s", response.StatusCode, response.Header.Get("Location"))
	cluster.Progressf("      %s: %s", url, answer)
	return answer, response.Body.Close()
}

// browse sends a GET request through the Gateway and returns the body. It returns an error unless the status is 200.
func browse(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	response, err := gatewayClient(ctx).Do(request)
	if err != nil {
		return "", err
	}
	body, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", url, response.Status)
	}
	return string(body), errors.Join(err, response.Body.Close())
}

// pageReader runs the commands of a documentation page from the root of the source tree, as a reader would.
type pageReader struct {
	// steps are the code blocks that have not run yet.
	steps  []page.Step
	shells map[string]laptop
}

// newPageReader parses a documentation page and opens shells for an administrator and a team member. The team member
// belongs to group, and works in the namespace of the same name.
func newPageReader(ctx context.Context, name, group string, variables ...string) *pageReader {
	GinkgoHelper()
	steps, err := page.Parse(cluster.Read(name))
	Expect(err).NotTo(HaveOccurred())
	r := &pageReader{steps: slices.DeleteFunc(steps, page.Step.IsUntested), shells: map[string]laptop{}}
	for user, groups := range map[string][]string{page.Administrator: {"system:masters"}, page.Member: {group}} {
		shell := newLaptop(ctx, group)
		kubeconfig := filepath.Join(shell.dir, "kubeconfig")
		config, loadErr := clientcmd.LoadFromFile(kubeconfig)
		Expect(loadErr).NotTo(HaveOccurred())
		config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo].ImpersonateGroups = groups
		Expect(clientcmd.WriteToFile(*config, kubeconfig)).To(Succeed())
		shell.dir = cluster.Root
		shell.env = append(shell.env, variables...)
		shell.env = append(shell.env, "PATH="+strings.Join([]string{
			cluster.Dir, filepath.Dir(cluster.Program("kubectl")), filepath.Dir(cluster.Program("helm")), os.Getenv("PATH"),
		}, ":"))
		r.shells[user] = shell
	}
	return r
}

// followUntil runs the next code blocks, up to and including the first one that contains text. It checks each block's
// output against the page, and returns the output of the last block.
func (r *pageReader) followUntil(ctx context.Context, text string) (output string) {
	GinkgoHelper()
	last := slices.IndexFunc(r.steps, func(s page.Step) bool { return strings.Contains(s.Script, text) })
	Expect(last).NotTo(Equal(-1), "no further block has %q", text)
	due := r.steps[:last+1]
	r.steps = r.steps[last+1:]
	for _, s := range due {
		output = ""
		for _, command := range s.Commands() {
			typed := r.shells[s.User].start(command)
			Eventually(ctx, typed.Exited).WithTimeout(timeout+time.Minute).Should(BeClosed(), typed.text)
			typed.end(ctx, 0)
			output += typed.text()
		}
		Expect(output).To(MatchRegexp(page.OutputPattern(s.Output)), "line %d shows:\n%s", s.Line, s.Output)
	}
	return output
}
