//go:build e2e

package interop

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

const (
	webImage   = "terdut-e2e.local/web:1"
	themeImage = "registry.example.com/theme:1"
	mediaClaim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: media}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	// mediaOwner is the user ID that may write to the files that prepareMedia creates.
	mediaOwner = "2000"
)

// toolsImage returns an image with BusyBox. By default, it serves /srv on port 8080, and exits on SIGTERM.
func toolsImage(name string) node.Image {
	links := map[string]string{}
	for tool := range strings.FieldsSeq("sh cat chown cp httpd ls mkdir mount sleep stat umount") {
		links["/bin/"+tool] = "busybox"
	}
	return node.Image{
		Name:     name,
		Files:    map[string]string{"/bin/busybox": busybox()},
		Links:    links,
		Contents: map[string]string{"/srv/index.html": "ok"},
		Cmd:      []string{"sh", "-c", "trap 'exit 0' TERM; httpd -f -p 8080 -h /srv & wait"},
		Env:      []string{"PATH=/bin"},
	}
}

// create applies an Application that runs webImage in one pod. The fragments, such as examples from the manual, are
// merged into its manifest.
func (a application) create(ctx context.Context, fragments ...string) {
	GinkgoHelper()
	app := &steward.Application{}
	base := fmt.Sprintf("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: %s}, spec: {team: a, owner: b, "+
		"tier: development, workload: {image: '%s', ports: [{name: http, containerPort: 8080}]}}}", a.name, webImage)
	for _, fragment := range append([]string{base}, fragments...) {
		Expect(yaml.UnmarshalStrict([]byte(fragment), app)).To(Succeed())
	}
	manifest, err := json.Marshal(app)
	Expect(err).NotTo(HaveOccurred())
	cluster.Apply(ctx, a.namespace, string(manifest))
}

// shell runs a script in the main container of a pod of the workload, and returns its output.
func (a application) shell(ctx context.Context, script string) (string, error) {
	output, err := cluster.Exec(ctx, a.namespace, "deployment/"+a.name, "sh", "-c", script)
	return strings.TrimSpace(output), err
}

// rollouts returns the number of pod templates that the workload's Deployment has had.
func (a application) rollouts(ctx context.Context) (string, error) {
	const revision = `jsonpath={.metadata.annotations.deployment\.kubernetes\.io/revision}`
	return cluster.TryKubectl(ctx, "get deployment", a.name, "-n", a.namespace, "-o", revision)
}

// onMedia runs a script as root in a pod that mounts the claim at /media, and returns its output.
func onMedia(ctx context.Context, namespace, script string) string {
	GinkgoHelper()
	cluster.Apply(ctx, namespace, fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: visitor}, spec: {restartPolicy: Never,
		containers: [{name: visitor, image: %q, command: [sh, -c, %q], volumeMounts: [{name: media, mountPath: /media}]}],
		volumes: [{name: media, persistentVolumeClaim: {claimName: media}}]}}`, webImage, script))
	cluster.Kubectl(ctx, "wait pod/visitor --for=jsonpath={.status.phase}=Succeeded --timeout=3m -n", namespace)
	defer cluster.Kubectl(ctx, "delete pod/visitor -n", namespace)
	return cluster.Kubectl(ctx, "logs pod/visitor -n", namespace)
}

// prepareMedia creates the "media" PVC, with files that belong to mediaOwner and to a group that no pod is a member of.
func prepareMedia(ctx context.Context, namespace string) {
	GinkgoHelper()
	cluster.Apply(ctx, namespace, mediaClaim)
	onMedia(ctx, namespace, "mkdir /media/maps && echo europe >/media/maps/eu && chown -R "+mediaOwner+":3000 /media")
}

var _ = Describe("Mounts and pod settings", Label("mounts"), func() {
	const namespace = "payments" // the namespace used in the manual's examples
	shop := application{namespace, "shop"}
	selector := "-l " + steward.LabelApplication + "=shop"
	claimExample := func() string {
		return cluster.CodeBlock("services/volumes.md", "Use an existing volume", "claim: media")
	}
	initExample := func() string {
		return cluster.CodeBlock("services/processes.md", "Prepare files before the service starts", "runOnce")
	}
	var alice laptop

	BeforeEach(func(ctx SpecContext) {
		theme := toolsImage(themeImage)
		theme.Contents["/theme/style.css"] = "blue"
		cluster.Load(ctx, toolsImage(webImage), theme)
		newNamespace(ctx, namespace)
		cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
		alice = newLaptop(ctx, namespace)
	})

	It("prepares files with an init container of another image, and names one that hangs or fails", func(ctx SpecContext) {
		shop.create(ctx, initExample())
		shop.await(ctx, "Ready", "Ready")
		Expect(shop.shell(ctx, "cat /srv/theme/style.css")).To(Equal("blue"))
		Expect(alice.succeed(ctx, "kubectl terdut run shop -- cat /srv/theme/style.css")).To(Equal("blue"))

		message := func(ctx context.Context) string { return shop.message(ctx, "Ready") }
		sidecars := func(command string) string {
			return `"sidecars": [{"name": "theme", "image": "` + themeImage + `", "runOnce": true, "command": ["sh", "-c", "` + command + `"]}]`
		}
		const hangs = "trap 'exit 1' TERM; sleep 600 & wait"
		shop.patch(ctx, `{"workload": {`+sidecars(hangs)+"}}")
		Eventually(ctx, message).Should(ContainSubstring("init container theme has not finished"))
		shop.patch(ctx, `{"workload": {`+sidecars("exit 3")+"}}")
		Expect(shop.await(ctx, "Ready", "CrashLooping").Message).To(MatchRegexp("container theme .* exited with code 3"))
		shop.patch(ctx, `{"migration": {"command": ["true"], `+sidecars(hangs)+"}}")
		Eventually(ctx, message).Should(ContainSubstring("init container theme of the migration has not finished"))
	})

	It("restarts the pods for a mounted key, and not for another key", func(ctx SpecContext) {
		alice.succeed(ctx, "kubectl create secret generic shop-tls --from-literal=tls.key=first --from-literal=tls.crt=first")
		alice.succeed(ctx, "kubectl create secret generic partner-certs --from-literal=bank.crt=bank")
		shop.create(ctx, cluster.CodeBlock("services/secrets.md", "Mount a Secret as a file", "subPath"))
		shop.await(ctx, "Ready", "Ready")
		Expect(shop.shell(ctx, "cat /app/key.pem /etc/certs/bank.crt")).To(Equal("firstbank"))

		alice.succeed(ctx, `kubectl patch secret shop-tls -p '{"stringData": {"tls.crt": "second"}}'`)
		alice.succeed(ctx, "kubectl terdut reconcile application/shop")
		alice.succeed(ctx, `kubectl patch secret shop-tls -p '{"stringData": {"tls.key": "second"}}'`)
		Eventually(ctx, shop.shell).WithArguments("cat /app/key.pem").Should(Equal("second"))
		Expect(shop.rollouts(ctx)).To(Equal("2"), "only one of the two changes has restarted the pods")
	})

	It("shares a claim between two Applications, and keeps its files and owners when both are deleted", func(ctx SpecContext) {
		const owners = "cd /media && stat -c '%n %u:%g %a' . maps maps/eu"
		blog := application{namespace, "blog"}
		shop.create(ctx, claimExample(), "spec: {workload: {runAsUser: "+mediaOwner+"}}")
		shop.await(ctx, "Ready", "ClaimMissing")
		prepareMedia(ctx, namespace)
		before := onMedia(ctx, namespace, owners)
		blog.create(ctx, "spec: {workload: {mounts: [{path: /media, claim: media}]}, volume: {storage: 1Gi, paths: {own: /own}}}")
		shop.await(ctx, "Ready", "Ready")
		blog.await(ctx, "Ready", "Ready")

		Expect(shop.shell(ctx, "echo photo >/media/upload && cat /maps/eu")).To(Equal("europe"))
		Expect(blog.shell(ctx, "cat /media/upload")).To(Equal("photo"))
		Expect(shop.shell(ctx, "echo lost >/maps/eu")).Error().To(MatchError(ContainSubstring("Read-only file system")))
		Expect(blog.shell(ctx, "echo lost >/media/upload")).Error().To(MatchError(ContainSubstring("Read-only file system")))

		alice.succeed(ctx, "kubectl delete sapp shop blog --cascade=foreground")
		Expect(before).To(ContainSubstring("maps/eu " + mediaOwner + ":3000"))
		Expect(onMedia(ctx, namespace, owners+" && cat upload maps/eu")).To(Equal(before + "photo\neurope\n"))
	})

	It("elects a leader with apiToken, and gives other pods no token", func(ctx SpecContext) {
		const image = "terdut-e2e.local/leader:1"
		cluster.Load(ctx, cluster.ProgramImage(image, cluster.Build(ctx, "./test/e2e/interop/leader")))
		example := func(text string) string {
			return cluster.CodeBlock("services/secrets.md", "Call the Kubernetes API", text)
		}
		cluster.Kubectl(ctx, "create rolebinding owner --clusterrole=admin --user=alice -n", namespace)
		alice.succeed(ctx, example("kubectl create role"))
		shop.create(ctx, example("apiToken"), "spec: {workload: {image: '"+image+"', replicas: 2, ports: []}}")
		shop.await(ctx, "Ready", "Ready")

		leader := func(ctx context.Context) string {
			return cluster.Kubectl(ctx, "get lease leader --ignore-not-found -o jsonpath={.spec.holderIdentity} -n", namespace)
		}
		pods := strings.Fields(cluster.Kubectl(ctx, "get pods -o jsonpath={..items[*].metadata.name}", selector, "-n", namespace))
		Expect(pods).To(HaveLen(2))
		Eventually(ctx, leader).Should(BeElementOf(pods))
		first := leader(ctx)
		alice.succeed(ctx, "kubectl delete pod "+first)
		Eventually(ctx, leader).Should(And(HavePrefix("shop-"), Not(Equal(first))))

		blog := application{namespace, "blog"}
		blog.create(ctx)
		blog.await(ctx, "Ready", "Ready")
		Expect(blog.shell(ctx, "test -e /var/run/secrets/kubernetes.io || echo no token")).To(Equal("no token"))
	})

	It("keeps serving for drainSeconds after a pod's deletion", func(ctx SpecContext) {
		shop.create(ctx, cluster.CodeBlock("services/scaling.md", "Avoid errors behind a slow load balancer", "drainSeconds"))
		shop.await(ctx, "Ready", "Ready")
		address := cluster.Kubectl(ctx, "get pods -o jsonpath={.items[0].status.podIP}", selector, "-n", namespace)
		serves := func(ctx context.Context) bool {
			request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+":8080/", nil)
			Expect(err).NotTo(HaveOccurred())
			response, err := cluster.HTTP.Do(request)
			return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
		}
		Expect(serves(ctx)).To(BeTrue())

		deleted := time.Now()
		cluster.Kubectl(ctx, "delete pods --wait=false", selector, "-n", namespace)
		Eventually(ctx, serves).WithPolling(200 * time.Millisecond).Should(BeFalse())
		served := time.Since(deleted)
		cluster.Progressf("      the pod served for %.1f s after its deletion", served.Seconds())
		// Only a lower bound is checked, so a slow machine cannot cause a failure.
		Expect(served.Seconds()).To(BeNumerically(">=", shop.get(ctx).Spec.Workload.DrainSeconds))
	})

	It("adopts a Deployment with a claim and an init container", func(ctx SpecContext) {
		prepareMedia(ctx, namespace)
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"adopted.yaml"))
		cluster.AwaitRollout(ctx, namespace, "deployment/shop")
		Expect(shop.shell(ctx, "echo photo >/media/upload")).To(BeEmpty())
		identities := func() string {
			return cluster.Kubectl(ctx, "get pvc/media service/shop -o jsonpath={..uid} -n", namespace)
		}
		before := strings.Fields(identities())

		alice.followAdoptionGuide(ctx, "3. Prepare the objects", "patch deployment")
		shop.create(ctx, claimExample(), initExample(), `metadata: {annotations: {platform.steward.sh/adopt: "true"}}`,
			"spec: {workload: {replicas: 2, ports: [{name: http, containerPort: 8080, servicePort: 80}]}}")
		shop.await(ctx, "Ready", "Ready")
		alice.followAdoptionGuide(ctx, "5. Clean up", "delete replicasets", "app.kubernetes.io/instance=shop", "app=shop")

		Expect(cluster.Kubectl(ctx, "get deployment shop -o jsonpath={..ownerReferences[*].kind} -n", namespace)).To(Equal("Application"))
		Expect(strings.Fields(identities())).To(ContainElements(before))
		Eventually(ctx, shop.shell).WithArguments("cat /media/upload /maps/eu /srv/theme/style.css").Should(Equal("photo\neurope\nblue"))
	})
})
