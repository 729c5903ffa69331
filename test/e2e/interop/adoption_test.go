//go:build e2e

package interop

import (
	"context"
	"net/http"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// adoption is the Ginkgo label of the specs for services that move to an Application. They need no database.
const adoption = "adoption"

var _ = Describe("An existing service", Label(adoption), func() {
	const namespace = "payments" // the namespace used in the manual's examples
	shop := application{namespace, "shop"}
	get := func(ctx context.Context, objects, path string) []string {
		GinkgoHelper()
		return strings.Fields(cluster.Kubectl(ctx, "get", objects, "-o jsonpath="+path, "-n", namespace))
	}
	pods := func(ctx context.Context) []string { return get(ctx, "pods", "{.items[*].metadata.name}") }
	var browser *http.Client
	requestsTo := func(ctx context.Context, client *http.Client, url string) *versionRequests {
		GinkgoHelper()
		return startVersionRequests(ctx, func(ctx context.Context) (string, error) { return askVersion(ctx, client, url) })
	}

	BeforeEach(func(ctx SpecContext) {
		installGateway(ctx)
		browser = gatewayClient(ctx)
		cluster.Load(ctx, toolsImage(webImage))
		newNamespace(ctx, namespace)
	})

	It("moves from Helm without losing a request or a file", func(ctx SpecContext) {
		cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
		alice := newLaptop(ctx, namespace)
		helm := func(args ...string) (string, error) { return cluster.Helm.Run(ctx, append(args, "-n", namespace)...) }
		Expect(helm("install", "shop", filepath.Join(cluster.Root, testdata, "chart"))).To(ContainSubstring("deployed"))
		cluster.AwaitRollout(ctx, namespace, "deployment/shop")
		Expect(shop.shell(ctx, `echo '"photo"' >/srv/media/upload`)).To(BeEmpty())
		identities := func() []string {
			return get(ctx, "service/shop serviceaccount/shop pvc/shop", "{.items[*].metadata.uid}")
		}
		before := identities()
		Expect(before).To(HaveLen(3))
		address := get(ctx, "service/shop", "{.spec.clusterIP}")[0]
		direct := requestsTo(ctx, cluster.HTTP, "http://"+address+":80/media/upload")
		routed := requestsTo(ctx, browser, "http://adopted.example.com/media/upload")

		alice.followAdoptionGuide(ctx, "1. Convert the Deployment", "terdut convert")
		alice.succeed(ctx, "cat shop.yaml")
		alice.followAdoptionGuide(ctx, "2. Release the objects from their tool", "meta.helm.sh/release-name-")
		Expect(helm("uninstall", "shop")).Error().To(MatchError(ContainSubstring("not found")))
		alice.followAdoptionGuide(ctx, "3. Prepare the objects", "patch deployment")
		alice.followAdoptionGuide(ctx, "3. Prepare the objects", "annotate serviceaccount")
		oldPods := pods(ctx)
		alice.followAdoptionGuide(ctx, "4. Apply the Application", "apply -f")
		alice.followAdoptionGuide(ctx, "5. Clean up", "delete replicasets")
		shop.await(ctx, "RouteReady", "NameConflict")
		alice.followAdoptionGuide(ctx, "Replace the old Ingress", "shop-old")
		shop.await(ctx, "Ready", "Ready")
		Eventually(ctx, pods).Should(And(HaveLen(2), HaveEach(Not(BeElementOf(oldPods)))))

		direct.expectNoLoss(ctx, "adoption", "photo")
		routed.expectNoLoss(ctx, "adoption-ingress", "photo")
		Expect(identities()).To(Equal(before))
		Expect(shop.shell(ctx, "echo more >/srv/media/second && cat /srv/media/second")).To(Equal("more"))
		Expect(get(ctx, "deployments,services,serviceaccounts,ingresses,hpa,pdb -l "+steward.LabelApplication,
			"{.items[*].metadata.ownerReferences[*].kind}")).To(And(HaveLen(6), HaveEach("Application")))
		Expect(get(ctx, "replicasets", "{.items[*].metadata.labels.platform\\.steward\\.sh/application}")).
			To(HaveLen(len(get(ctx, "replicasets", "{.items[*].metadata.name}"))), "no orphaned ReplicaSet remains")
		Expect(get(ctx, "pods", "{.items[*].metadata.labels.app\\.kubernetes\\.io/name}")).To(HaveEach("web"))
	})

	It("keeps its own Ingress and HTTPRoute through a release", func(ctx SpecContext) {
		version := func(name string) string {
			return `{"workload": {"args": ["sh", "-c", "echo '\"` + name + `\"' >/srv/version; trap 'exit 0' TERM; ` +
				`httpd -f -p 8080 -h /srv & wait"]}}`
		}
		example := func(kind, hostname string) string {
			return cluster.CodeBlock("services/routes.md", "Keep your own Ingress or HTTPRoute", "kind: "+kind,
				"shop.payments.example.com", hostname)
		}
		cluster.Apply(ctx, namespace, example("Ingress", "own-ingress.example.com"))
		cluster.Apply(ctx, namespace, example("HTTPRoute", "own-route.example.com"))
		shop.create(ctx, `{"spec": `+version("first")+"}")
		shop.await(ctx, "Ready", "Ready")
		oldPods := pods(ctx)
		ingress := requestsTo(ctx, browser, "http://own-ingress.example.com/version")
		route := requestsTo(ctx, browser, "https://own-route.example.com/version")

		for _, name := range []string{"second", "third"} {
			shop.patch(ctx, version(name))
			shop.await(ctx, "Ready", "Ready")
			Eventually(ctx, pods).Should(HaveEach(Not(BeElementOf(oldPods))))
			oldPods = pods(ctx)
		}

		ingress.expectNoLoss(ctx, "own-ingress", "first", "second", "third")
		route.expectNoLoss(ctx, "own-httproute", "first", "second", "third")
		Expect(shop.get(ctx).Status.Conditions).NotTo(ContainElement(HaveField("Type", steward.ConditionRouteReady)))
		Expect(get(ctx, "ingress/shop httproute/shop", "{.items[*].metadata.generation}")).To(ConsistOf("1", "1"))
		Expect(get(ctx, "ingress/shop httproute/shop", "{.items[*].metadata.ownerReferences}")).To(BeEmpty())
	})
})

// followAdoptionGuide runs the code block that contains text in a section of the adoption guide.
func (l laptop) followAdoptionGuide(ctx context.Context, heading, text string, replacements ...string) {
	GinkgoHelper()
	l.succeed(ctx, "set -e\n"+cluster.CodeBlock("services/adopt.md", heading, text, replacements...))
}

// expectNoLoss stops the requests, and records their figures under the given name. All requests must have succeeded,
// and each of the answers must have occurred.
func (r *versionRequests) expectNoLoss(ctx context.Context, name string, answers ...string) {
	GinkgoHelper()
	r.finish(ctx)
	Expect(figures.Value("interop", name+"-requests", r.sent, "")).To(Succeed())
	Expect(figures.Value("interop", name+"-requests-lost", len(r.errors), "")).To(Succeed())
	Expect(r.errors).To(BeEmpty())
	Expect(sets.List(r.versions)).To(ConsistOf(answers))
}
