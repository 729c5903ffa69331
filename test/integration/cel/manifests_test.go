//go:build integration

package cel_test

import (
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

// applyAll runs the command that the manifests of a directory name.
func applyAll(t *testing.T, directory string) {
	t.Helper()
	output, err := plane.Kubectl(t.Context(), "apply", "--server-side", "-k", filepath.Join(config, directory)).CombinedOutput()
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), "%s", output)
	NewWithT(t).Expect(string(output)).NotTo(ContainSubstring("Warning"))
}

func TestManifests(t *testing.T) {
	g := NewWithT(t)
	typed, err := client.New(plane.Config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	// watches asks whether the operator may watch Secrets in a namespace; "" is the whole cluster.
	watches := func(g Gomega, in string) bool {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               "system:serviceaccount:terdut-system:terdut-operator",
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: in, Resource: "secrets", Verb: "watch"},
		}}
		g.Expect(typed.Create(t.Context(), review)).To(Succeed())
		return review.Status.Allowed
	}

	applyAll(t, "samples/single-tenant")
	applyAll(t, "samples/cross-namespace")
	applyAll(t, "samples/application")
	applyAll(t, "samples/app")

	applyAll(t, "namespaced")
	g.Eventually(func(g Gomega) { g.Expect(watches(g, "payments")).To(BeTrue()) }).Should(Succeed())
	g.Expect(watches(g, "terdut")).To(BeFalse())

	applyAll(t, "default")
	g.Eventually(func(g Gomega) { g.Expect(watches(g, "")).To(BeTrue()) }).Should(Succeed())

	deployment := &appsv1.Deployment{}
	g.Expect(typed.Get(t.Context(), client.ObjectKey{Namespace: "terdut-system", Name: "terdut-operator"}, deployment)).To(Succeed())
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "terdut-system", Name: "operator"}, Spec: deployment.Spec.Template.Spec}
	g.Expect(typed.Create(t.Context(), pod, client.DryRunAll)).To(Succeed(), "the namespace enforces the Pod Security Standard restricted")
}

// TestPlatformSample tries the objects of Kubernetes and of the operator. Part platform of make interop applies all.
func TestPlatformSample(t *testing.T) {
	g := NewWithT(t)
	for _, directory := range []string{"samples/platform", "samples/platform/payments"} {
		output, err := plane.Kubectl(t.Context(), "kustomize", filepath.Join(config, directory)).Output()
		g.Expect(err).NotTo(HaveOccurred())
		for document := range strings.SplitSeq(string(output), "\n---\n") {
			u := &unstructured.Unstructured{}
			g.Expect(yaml.UnmarshalStrict([]byte(document), &u.Object)).To(Succeed())
			if !controllers.Scheme().Recognizes(u.GroupVersionKind()) {
				g.Expect(u.GetKind()).To(BeElementOf("Alertmanager", "Cluster", "Gateway", "ObjectStore", "Prometheus", "ServiceMonitor"))
				continue
			}
			u.SetName("dry-run-" + u.GetName()) // other samples have the same names
			u.SetNamespace(namespace)
			g.Expect(cluster.Create(t.Context(), u, client.DryRunAll)).To(Succeed(), document)
		}
	}
}

// TestExamples applies a manifest of each kind of module terdut, with optional fields that are written out and empty.
func TestExamples(t *testing.T) {
	files, err := filepath.Glob("testdata/examples/*.yaml")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(files).To(HaveLen(5))
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".yaml")
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(dryRun(t, read(t, "examples/"+name))).To(Succeed())
		})
	}
}

// TestStatus: a new object says that no generation was observed, whatever its author wrote into the status.
func TestStatus(t *testing.T) {
	g := NewWithT(t)
	for _, kind := range []string{"terdutserver", "terdutteam", "terdutescalationrule", "terdutdeadmanswitch", "terdutalertsource", "application", "app"} {
		u := read(t, kind, object{"status": object{"observedGeneration": int64(7)}})
		g.Expect(dryRun(t, u)).To(Succeed())
		g.Expect(u.Object["status"]).To(Equal(object{"observedGeneration": int64(-1)}), kind)
	}
}
