//go:build integration

package install_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestStewardAlone runs the steward module without the other modules' CRDs, and then enables the tend module.
func TestStewardAlone(t *testing.T) {
	const manifest = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: shop},
  spec: {team: shop, owner: shop, workload: {image: "shop:v1"}, onCall: {teamRef: {name: shop}}}}`
	w := newWorld(t, "steward-alone")
	w.deleteDefinitions()
	w.run("install", chart, "--create-namespace", "--set=modules.terdut.enabled=false,modules.steward.enabled=true")
	defer w.run("uninstall")
	_, stop := w.startOperator(release + "-steward")
	w.kubectl(manifest, "create -f -")
	w.Eventually(func() string { return w.kubectl("", "get sapp shop -o jsonpath={.status.conditions}") }).Should(ContainSubstring("the terdut module"))
	w.kubectl("", "get deployment shop")
	w.Expect(w.definitions()).To(ConsistOf("applications.platform.steward.sh"))
	w.Expect(w.kubectl("", "get clusterroles -o name -l app.kubernetes.io/instance="+release)).To(MatchRegexp(`^(.*-steward-.*\n)+$`))

	w.Expect(w.command(plugin, "", "status -A")).To(ContainSubstring("shop"))
	w.Expect(w.command(plugin, "", "doctor -A")).To(ContainSubstring("DependencyNotInstalled"))
	w.Expect(w.command(plugin, strings.Replace(manifest, "shop:v1", "shop:v2", 1), "plan -f - -n "+w.oncall)).To(MatchRegexp("restart +Deployment +shop"))
	w.Expect(w.command(program, "", "release --force --dry-run")).To(ContainSubstring("Application " + w.oncall + "/shop"))
	w.kubectl(manifest, "delete --timeout=1m -f -")
	stop()

	enable := []string{"upgrade", release, chart, "--namespace=" + w.system, "--reset-then-reuse-values", tendWithClass}
	w.Expect(w.helm.Run(t.Context(), enable...)).Error().To(MatchError(ContainSubstring("kubectl apply --server-side -f charts/tend/crds")))
	w.kubectl("", "apply --server-side -f "+chart+"/charts/tend/crds")
	w.awaitDefinitions()
	w.Expect(w.helm.Run(t.Context(), enable...)).Error().NotTo(HaveOccurred())
	w.kubectl("", "get appclass sandbox")
}

const tendWithClass = `--set-json=modules.tend={"enabled":true,"class":{"caps":{"cpu":4,"memory":"8Gi","storage":"20Gi","pods":20}}}`

// TestTendAlone runs the tend module from its kustomize overlay, without the other modules' CRDs.
func TestTendAlone(t *testing.T) {
	const manifest = `{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: alone},
  spec: {classRef: {name: sandbox}, owner: {user: alice}, suspended: false}}`
	w := newWorld(t, "tend-alone")
	w.system, w.oncall = "tend-system", "tend-system"
	w.deleteDefinitions()
	w.kubectl("", "apply --server-side -k "+root+"/config/modules/tend")
	defer w.deleteDefinitions()
	defer w.kubectl("", "delete --wait=false -f "+root+"/config/modules/tend/operator.yaml")
	w.awaitDefinitions()
	_, stop := w.startOperator(release + "-tend")
	w.kubectl(manifest, "apply -f "+root+"/config/samples/app/appclass.yaml -f -")
	// After CRDs were deleted, the quota controller can take a minute to resync and enforce the sandbox's quota.
	w.kubectl("", "wait tapp alone --for=condition=Ready --timeout=2m")

	suspended := strings.Replace(manifest, "false", "true", 1)
	w.Expect(w.command(plugin, "", "status -A")).To(ContainSubstring("alone"))
	w.Expect(w.command(plugin, "", "status tapp/alone")).To(HavePrefix("App alone is ready"))
	w.Expect(w.command(plugin, "", "doctor -n tend-app-alone")).To(And(ContainSubstring("none of the operator's pods are available"), ContainSubstring("\n1 finding")))
	w.Expect(w.command(plugin, suspended, "plan -f -")).To(ContainSubstring("spec.suspended"))
	w.Expect(w.command(program, "", "release --force --dry-run")).To(ContainSubstring("App /alone"))
	w.kubectl(suspended, "apply -f -")
	w.kubectl("", `wait tapp alone --for=jsonpath={.status.conditions[?(@.type=="Ready")].reason}=Suspended`)
	w.kubectl(manifest, "delete --timeout=1m -f -")
	stop()
}

// TestOverlaysKeepResources installs a module from config/install, and checks that deleting the overlay keeps the CRD that
// the operator has created.
func TestOverlaysKeepResources(t *testing.T) {
	w := newWorld(t, "overlays")
	w.system, w.oncall = "steward-system", "steward-system"
	w.deleteDefinitions()
	defer w.deleteDefinitions()
	overlay := t.TempDir()
	w.Expect(os.CopyFS(filepath.Join(overlay, "config"), os.DirFS(root+"/config"))).To(Succeed())
	resources := []byte("resources: [config/install/terdut, config/install/steward, config/install/tend]")
	w.Expect(os.WriteFile(filepath.Join(overlay, "kustomization.yaml"), resources, 0o600)).To(Succeed())
	w.Expect(w.mustKubectl("kustomize", overlay)).NotTo(ContainSubstring("\nkind: CustomResourceDefinition"))

	steward := filepath.Join(overlay, "config/install/steward")
	w.mustKubectl("apply", "--server-side", "-k", steward)
	_, stop := w.startOperator(release + "-steward")
	w.Eventually(w.definitions).Should(ContainElement("applications.platform.steward.sh"))
	w.awaitDefinitions()
	stop()
	w.mustKubectl("delete", "--wait=false", "-k", steward)
	w.Expect(w.definitions()).To(ContainElement("applications.platform.steward.sh"))
}

// definitions returns the names of all installed custom resource definitions.
func (w *world) definitions() (names []string) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinitionList"))
	w.Expect(admin.List(w.t.Context(), list)).To(Succeed())
	for _, definition := range list.Items {
		names = append(names, definition.Name)
	}
	return names
}

// awaitDefinitions waits until all CRDs are established. `kubectl wait` would fail on a CRD that has no conditions yet.
func (w *world) awaitDefinitions() {
	w.t.Helper()
	w.Eventually(func() ([]apiextensionsv1.CustomResourceDefinition, error) {
		list := &apiextensionsv1.CustomResourceDefinitionList{}
		err := admin.List(w.t.Context(), list)
		return list.Items, err
	}).Should(HaveEach(HaveField("Status.Conditions", ContainElement(And(
		HaveField("Type", apiextensionsv1.Established), HaveField("Status", apiextensionsv1.ConditionTrue))))))
}

func (w *world) deleteDefinitions() {
	w.t.Helper()
	// Delete the CRDs one by one, because DeleteAllOf would leave their custom resources in etcd.
	for _, name := range w.definitions() {
		w.Expect(admin.Delete(w.t.Context(), &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: name}})).To(Succeed())
	}
	w.Eventually(w.definitions).Should(BeEmpty())
}

// kubectl runs kubectl in the w.oncall namespace, expects it to succeed and returns its output.
func (w *world) kubectl(input, args string) string {
	w.t.Helper()
	cmd := plane.Kubectl(w.t.Context(), append(strings.Fields(args), "--namespace="+w.oncall, "--cache-dir="+w.helm.Home)...)
	cmd.Stdin = strings.NewReader("---\n" + input)
	output, err := cmd.CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	return string(output)
}

// command runs the operator or the plugin as an administrator and returns its output. It also accepts exit code 2,
// which means that the command reported findings.
func (w *world) command(path, input, args string) string {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), path, strings.Fields(args)...)
	cmd.Env, cmd.Stdin = append(os.Environ(), "KUBECONFIG="+plane.AdminKubeconfig()), strings.NewReader("---\n"+input)
	output, err := cmd.CombinedOutput()
	w.Expect(cmd.ProcessState.ExitCode()).To(BeElementOf(0, 2), "%s: %v: %s", args, err, output)
	return string(output)
}
