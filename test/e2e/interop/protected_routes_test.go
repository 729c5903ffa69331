//go:build e2e

package interop

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// These are two IP addresses of the node, used as client source addresses. The "office" Middleware allows only the
// first.
const (
	officeAddress   = "192.0.2.1"
	strangerAddress = "10.244.0.1"
)

// refusedAnswer is recorded in place of a version when the response has status 403.
const refusedAnswer = "refused"

var _ = Describe("Protection that is removed waits", Label("routing", sharedRoutes), func() {
	for _, kind := range routeKinds("closed") {
		Describe("through "+kind.name, Ordered, ContinueOnFailure, func() { describeRemovedProtection(kind) })
	}
})

// describeRemovedProtection removes an IP allowlist from a route, first while a path moves to another Application and
// then during a release. Meanwhile, an allowed client (office) and a blocked client (stranger) send requests.
func describeRemovedProtection(kind routeKind) {
	const worker = `workers: [{name: old, path: /admin, env: [{name: PREFIX, value: /admin}], ports: [{name: http, containerPort: 8080}],` +
		` healthCheck: {path: /ready, periodSeconds: 1, timeoutSeconds: 5}}]`
	var (
		hostname         = kind.namespace + ".example.com"
		admin            = application{kind.namespace, "admin"}
		protection       = fmt.Sprintf(kind.protection, "office")
		shop             releasedShop
		office, stranger *http.Client
	)
	route := func(path string) string {
		return fmt.Sprintf(`route: {"hostnames":[%q],"path":%q,%s,%s}`, hostname, path, kind.fields, protection)
	}
	applyAdmin := func(ctx context.Context, version string) {
		GinkgoHelper()
		manifest := cluster.Read(testdata+"release.yaml", "name: shop", "name: admin", "VERSION", version)
		cluster.Apply(ctx, kind.namespace, manifest+"    env: [{name: PREFIX, value: /admin}]\n  tier: development\n  "+route("/admin")+"\n")
	}
	ask := func(browser *http.Client, prefix string) func(context.Context) (string, error) {
		return func(ctx context.Context) (string, error) {
			version, err := askVersion(ctx, browser, kind.scheme+"://"+hostname+prefix+"/version")
			if err != nil && strings.Contains(err.Error(), "403 Forbidden") {
				return refusedAnswer, nil
			}
			return version, err
		}
	}
	routeSays := func(ctx context.Context) string { return shop.await(ctx, "RouteReady", "Ready").Message }
	// record stops both request streams and records their counts. The allowed client must not have lost a request, and
	// the blocked client must not have reached any of the protected versions.
	record := func(ctx context.Context, name string, admitted, refused *versionRequests, protected ...string) {
		GinkgoHelper()
		admitted.finish(ctx)
		refused.finish(ctx)
		leaked := 0
		for _, version := range protected {
			leaked += refused.answers[version]
		}
		lost := len(admitted.errors) + admitted.answers[refusedAnswer]
		prefix := kind.namespace + "-" + name
		Expect(figures.Value("interop", prefix+"-refused-requests", refused.sent, "")).To(Succeed())
		Expect(figures.Value("interop", prefix+"-refused-requests-leaked", leaked, "")).To(Succeed())
		Expect(figures.Value("interop", prefix+"-requests", admitted.sent, "")).To(Succeed())
		Expect(figures.Value("interop", prefix+"-requests-lost", lost, "")).To(Succeed())
		Expect(leaked).To(BeZero())
		Expect(lost).To(BeZero(), "%v", admitted.errors)
	}

	BeforeAll(func(ctx SpecContext) {
		installGateway(ctx)
		office = clientFrom(ctx, officeAddress)
		stranger = clientFrom(ctx, strangerAddress)
		shop = newReleasedShop(ctx, kind.namespace, "tier: development", route("/"), worker)
		cluster.Apply(ctx, kind.namespace, "apiVersion: traefik.io/v1alpha1\nkind: Middleware\nmetadata: {name: office}\n"+
			"spec: {ipAllowList: {sourceRange: ["+officeAddress+"/32]}}\n")
		shop.apply(ctx, goodVersion)
		shop.await(ctx, "Ready", "Ready")
		Eventually(ctx, ask(office, "/admin")).Should(Equal(goodVersion))
		Expect(ask(stranger, "/admin")(ctx)).To(Equal(refusedAnswer))
	})

	It("for the successor of a path", func(ctx SpecContext) {
		admitted := startVersionRequests(ctx, ask(office, "/admin"))
		refused := startVersionRequests(ctx, ask(stranger, "/admin"))

		applyAdmin(ctx, brokenVersion)
		admin.await(ctx, "RouteReady", "Progressing")
		shop.patch(ctx, `{"workers":null,"route":{"filters":null,"annotations":null}}`)
		Eventually(ctx, routeSays).Should(And(ContainSubstring("until Application admin serves it"), ContainSubstring("the route keeps")))
		Expect(ask(stranger, "")(ctx)).To(Equal(refusedAnswer))

		applyAdmin(ctx, fixedVersion)
		Eventually(ctx, ask(stranger, "")).Should(Equal(goodVersion), "the rest of the shop is public")
		Expect(ask(office, "/admin")(ctx)).To(Equal(fixedVersion))
		record(ctx, "split", admitted, refused, goodVersion, fixedVersion)
	})

	It("for a release that fails at first", func(ctx SpecContext) {
		shop.patch(ctx, `{"rollout":{"timeout":"30s","onFailure":"Rollback"},"route":{`+protection+`}}`)
		Eventually(ctx, ask(stranger, "")).Should(Equal(refusedAnswer))
		admitted := startVersionRequests(ctx, ask(office, ""))
		refused := startVersionRequests(ctx, ask(stranger, ""))

		shop.patch(ctx, `{"workload":{"image":"example.com/shop:`+brokenVersion+`"},"route":{"filters":null,"annotations":null}}`)
		shop.await(ctx, "Stalled", "RolledBack")
		Expect(routeSays(ctx)).To(ContainSubstring("has replaced the old pods"))

		shop.patch(ctx, `{"workload":{"image":"example.com/shop:`+fixedVersion+`"}}`)
		Eventually(ctx, ask(stranger, "")).Should(Equal(fixedVersion), "the new version is public")
		record(ctx, "release", admitted, refused, goodVersion)
	})

	It("and returns with a rollback to the protected version", func(ctx SpecContext) {
		shop.await(ctx, "Ready", "Ready")
		admitted := startVersionRequests(ctx, ask(office, ""))
		refused := startVersionRequests(ctx, ask(stranger, ""))

		Expect(shop.plugin(ctx, "rollback")).To(ContainSubstring("last served with that protection"))
		Eventually(ctx, ask(office, "")).Should(Equal(goodVersion))
		Eventually(ctx, shop.get).Should(HaveField("Status.Revision.Image", HaveSuffix(goodVersion)))
		Expect(ask(stranger, "")(ctx)).To(Equal(refusedAnswer))
		record(ctx, "rollback", admitted, refused, goodVersion)
	})
}

// clientFrom is like gatewayClient, but uses the given source address. It connects directly to Traefik's pod, because a
// Service may rewrite the source address.
func clientFrom(ctx context.Context, source string) *http.Client {
	pod := cluster.Kubectl(ctx, "get pods -n infra -l app=traefik -o jsonpath={.items[0].status.podIP}")
	dialer := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(source)}}
	browser := gatewayClient(ctx)
	browser.Transport.(*http.Transport).DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		if strings.HasSuffix(address, ":443") {
			return dialer.DialContext(ctx, network, pod+":8443")
		}
		return dialer.DialContext(ctx, network, pod+":8000")
	}
	return browser
}
