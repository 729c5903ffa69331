//go:build integration

package install_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/config/crd"
)

// TestLife covers the lifecycle of a Helm release: installation, upgrade, and removal in both the wrong and the
// documented order.
func TestLife(t *testing.T) {
	w := newWorld(t, "life")
	for _, step := range []struct {
		name string
		run  func(*world)
	}{
		{"install", install},
		{"rights of people", peoplesRights},
		{"upgrade", upgrade},
		{"uninstall before the server is deleted", uninstallTooEarly},
		{"upgrade of custom resource definitions", upgradeDefinitions},
		{"removal in the documented order", remove},
	} {
		if !t.Run(step.name, func(t *testing.T) {
			step.run(&world{WithT: NewWithT(t), t: t, helm: w.helm, system: w.system, oncall: w.oncall})
		}) {
			return
		}
	}
}

func install(w *world) {
	w.Expect(w.install()).To(ContainSubstring("terdutserver/terdut"), "the notes name the server")
	_, stop := w.startOperator(release)
	defer stop()
	w.Eventually(func() error { return w.read(w.serverDeployment()) }).Should(Succeed())
}

// peoplesRights checks the permissions that the chart aggregates into the built-in view, edit and admin roles.
func peoplesRights(w *world) {
	for _, test := range []struct {
		role, verb, resource string
		allowed              bool
	}{
		{"view", "get", "terdutservers", true},
		{"view", "update", "terdutteams", false},
		{"view", "get", "secrets", false},
		{"edit", "create", "terdutteams", true},
		{"edit", "create", "terdutservers", false},
		{"admin", "create", "terdutservers", true},
		{"admin", "update", "terdutservers/status", false},
	} {
		person := "somebody-with-" + test.role
		w.Expect(client.IgnoreAlreadyExists(admin.Create(w.t.Context(), &rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: person},
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: test.role},
			Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: person}},
		}))).To(Succeed())
		resource, subresource, _ := strings.Cut(test.resource, "/")
		group := v1alpha1.SchemeGroupVersion.Group
		if resource == "secrets" {
			group = ""
		}
		w.Eventually(func(g Gomega) {
			review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
				User: person, ResourceAttributes: &authorizationv1.ResourceAttributes{
					Namespace: w.oncall, Group: group, Resource: resource, Subresource: subresource, Verb: test.verb,
				},
			}}
			g.Expect(admin.Create(w.t.Context(), review)).To(Succeed())
			g.Expect(review.Status.Allowed).To(Equal(test.allowed), "%+v", test)
		}).Should(Succeed())
	}
}

func upgrade(w *world) {
	_, stop := w.startOperator(release)
	defer stop()
	w.install("--set=server.image.tag=v0.10.3", "--set=replicas=2")
	w.Eventually(func(g Gomega) {
		deployment := w.serverDeployment()
		g.Expect(w.read(deployment)).To(Succeed())
		g.Expect(deployment.Spec.Template.Spec.Containers[0].Image).To(HaveSuffix(":v0.10.3"))
	}).Should(Succeed())
}

// uninstallTooEarly uninstalls the chart while the TerdutServer still exists. Without an operator, deleting the server
// blocks until the `release` command removes its finalizer.
func uninstallTooEarly(w *world) {
	w.run("uninstall")
	w.eventuallyGone(&appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: w.system, Name: release}})
	server := w.server()
	w.Expect(w.read(server)).To(Succeed())
	w.Expect(server.DeletionTimestamp).To(BeNil())
	w.Expect(w.read(w.serverDeployment())).To(Succeed())

	w.Expect(admin.Delete(w.t.Context(), server)).To(Succeed())
	w.Expect(w.read(server)).To(Succeed())
	w.Expect(server.Finalizers).To(ContainElement(v1alpha1.Finalizer))
	cmd := exec.CommandContext(w.t.Context(), program, "release", "--namespaces="+w.oncall)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+plane.AdminKubeconfig())
	output, err := cmd.CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	w.Expect(string(output)).To(ContainSubstring("TerdutServer " + w.oncall + "/terdut\n"))
	w.eventuallyGone(server)
	w.eventuallyGone(w.serverDeployment())
}

// upgradeDefinitions checks that the operator creates a missing CRD, upgrades an older one, and leaves a newer one
// unchanged.
func upgradeDefinitions(w *world) {
	w.install()
	older := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "terdutteams.terdut.ryuvia.com"}}
	newer := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "terdutalertsources.terdut.ryuvia.com"}}
	for definition, version := range map[*apiextensionsv1.CustomResourceDefinition]string{older: "v0.0.1", newer: "v99.0.0"} {
		w.Expect(w.read(definition)).To(Succeed())
		definition.Annotations[crd.VersionAnnotation] = version
		definition.Spec.Names.ShortNames = nil
		w.Expect(admin.Update(w.t.Context(), definition)).To(Succeed())
	}
	missing := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "terdutdeadmanswitches.terdut.ryuvia.com"}}
	w.Expect(admin.Delete(w.t.Context(), missing)).To(Succeed())
	w.eventuallyGone(missing)
	log, stop := w.startOperator(release)
	defer stop()
	w.Eventually(func() error { return w.read(missing) }).Should(Succeed())
	w.Eventually(func(g Gomega) {
		g.Expect(w.read(older)).To(Succeed())
		g.Expect(older.Spec.Names.ShortNames).To(ConsistOf("tteam"))
	}).Should(Succeed())
	w.Eventually(log.Contents).Should(ContainSubstring("not upgraded"))
	w.Expect(w.read(newer)).To(Succeed())
	w.Expect(newer.Spec.Names.ShortNames).To(BeEmpty())
}

func remove(w *world) {
	_, stop := w.startOperator(release)
	w.Expect(admin.Delete(w.t.Context(), w.server())).To(Succeed())
	w.eventuallyGone(w.server())
	stop()
	w.run("uninstall")
	w.eventuallyGone(w.serverDeployment())
	w.eventuallyGone(&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: release + "-terdut"}})
	w.deleteDefinitions()
}

// TestNamespaced checks that the operator works with watchNamespaces set, and that the Helm release then contains no
// cluster-scoped objects.
func TestNamespaced(t *testing.T) {
	w := newWorld(t, "namespaced")
	w.deleteDefinitions()
	w.install("--set=watchNamespaces={" + w.oncall + "}")
	w.Expect(w.definitions()).To(And(HaveLen(5), HaveEach(HaveSuffix(".terdut.ryuvia.com"))))
	manifest, err := w.helm.Run(t.Context(), "get", "manifest", release, "--namespace="+w.system)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(manifest).To(ContainSubstring("\nkind: Role\n"))
	w.Expect(manifest).NotTo(ContainSubstring("\nkind: Cluster"))
	_, stop := w.startOperator(release)
	w.Eventually(func() error { return w.read(w.serverDeployment()) }).Should(Succeed())
	w.Expect(admin.Delete(t.Context(), w.server())).To(Succeed())
	w.eventuallyGone(w.server())
	stop()
	w.run("uninstall")
}

// TestLostNamespace checks that the operator keeps serving its other namespaces when a watched namespace, and the Role
// in it, no longer exists.
func TestLostNamespace(t *testing.T) {
	w := newWorld(t, "lost")
	w.install("--set=watchNamespaces={" + w.oncall + "}")
	// A deferred uninstall would remove the operator's Role while the operator is still renewing its lease.
	t.Cleanup(func() { w.run("uninstall") })
	log, _ := w.startOperator(release, "--watch-namespaces=gone")
	w.Eventually(log.Contents).Should(ContainSubstring("none of the configured namespaces can be watched"))

	log, _ = w.startOperator(release, "--watch-namespaces=gone,"+w.oncall)
	w.Eventually(func() error { return w.read(w.serverDeployment()) }).Should(Succeed())
	w.Expect(log.Contents()).To(ContainSubstring("may not read namespace gone"))

	server := w.server()
	w.Expect(admin.Delete(t.Context(), server)).To(Succeed())
	w.Eventually(func(g Gomega) {
		g.Expect(w.read(server)).To(Succeed())
		g.Expect(server.Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring("correct watchNamespaces"))))
	}).Should(Succeed())
	w.mustKubectl("annotate", "terdutserver", server.Name, "-n", w.oncall, v1alpha1.AnnotationForceOrphan+"=true")
	w.eventuallyGone(server)
}

// TestSteward checks that the steward module can be installed alongside the terdut module and works with its own
// permissions.
func TestSteward(t *testing.T) {
	w := newWorld(t, "steward")
	w.install("--set=modules.steward.enabled=true")
	// The API server's admission check rejects owner references to a new kind until it refreshes its discovery cache,
	// which happens every 30 seconds.
	w.Eventually(func() error {
		cmd := plane.Kubectl(t.Context(), "create", "--dry-run=server", "--validate=false", "-n", w.oncall, "-f", "-",
			"--as=system:serviceaccount:"+w.system+":"+release+"-steward")
		cmd.Stdin = strings.NewReader("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: probe, ownerReferences: " +
			"[{apiVersion: platform.steward.sh/v1alpha1, kind: Application, name: shop, uid: a, blockOwnerDeletion: true}]}")
		return cmd.Run()
	}, "2m", "1s").Should(Succeed())
	_, stop := w.startOperator(release + "-steward")
	app := &stewardv1alpha1.Application{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: "shop"},
		Spec:       stewardv1alpha1.ApplicationSpec{Team: "shop", Owner: "shop", Workload: &stewardv1alpha1.Workload{Image: "shop:v1"}},
	}
	w.Expect(admin.Create(t.Context(), app)).To(Succeed())
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: app.Name}}
	w.Eventually(func() error { return w.read(deployment) }).Should(Succeed())
	w.Expect(admin.Delete(t.Context(), app)).To(Succeed())
	w.eventuallyGone(app)
	stop()
	w.run("uninstall")
}

// TestAccepted applies the chart's golden files with a server-side dry run. The API server must accept every field, and
// the pods must comply with the restricted Pod Security Standard.
func TestAccepted(t *testing.T) {
	g := NewWithT(t)
	output, err := plane.Kubectl(t.Context(), "apply", "--server-side", "--force-conflicts", "-k", root+"/config/crd").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)
	for _, name := range []string{"terdut-system", "oncall", "payments"} {
		g.Expect(admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{
			Name: name, Labels: map[string]string{"pod-security.kubernetes.io/warn": "restricted"},
		}})).To(Succeed())
	}
	files, err := filepath.Glob("../testdata/*.golden.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(files).NotTo(BeEmpty())
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			g := NewWithT(t)
			content, err := os.ReadFile(file)
			g.Expect(err).NotTo(HaveOccurred())
			// Skip the Prometheus operator's kinds, because their CRDs are not installed.
			documents := slices.DeleteFunc(strings.Split(string(content), "---\n"), func(d string) bool {
				return strings.Contains(d, "\napiVersion: monitoring.coreos.com/v1\n")
			})
			cmd := plane.Kubectl(t.Context(), "apply", "--server-side", "--dry-run=server", "--validate=strict", "-f", "-")
			cmd.Stdin = strings.NewReader(strings.Join(documents, "---\n"))
			output, err := cmd.CombinedOutput()
			g.Expect(err).NotTo(HaveOccurred(), "%s", output)
			g.Expect(string(output)).NotTo(ContainSubstring("Warning"))
		})
	}
}
