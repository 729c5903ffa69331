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

// applyAll applies a kustomization under config/ with the command that its manifests document, and expects no warnings.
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
	// watches reports whether the operator is allowed to watch Secrets in a namespace, or cluster-wide for "".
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

// TestPlatformSample validates the platform sample's built-in objects and the operator's own resources with a dry run.
// The "platform" part of `make interop` also applies the third-party objects.
func TestPlatformSample(t *testing.T) {
	g := NewWithT(t)
	for _, directory := range []string{"samples/platform", "samples/platform/payments"} {
		output, err := plane.Kubectl(t.Context(), "kustomize", filepath.Join(config, directory)).Output()
		g.Expect(err).NotTo(HaveOccurred())
		for document := range strings.SplitSeq(string(output), "\n---\n") {
			u := &unstructured.Unstructured{}
			g.Expect(yaml.UnmarshalStrict([]byte(document), &u.Object)).To(Succeed())
			if !controllers.Scheme().Recognizes(u.GroupVersionKind()) {
				g.Expect(u.GetKind()).To(BeElementOf(
					"Alertmanager", "Cluster", "Gateway", "ObjectStore", "Prometheus", "ScheduledBackup", "ServiceMonitor"))
				continue
			}
			// Avoid name conflicts with the other samples.
			u.SetName("dry-run-" + u.GetName())
			u.SetNamespace(namespace)
			g.Expect(cluster.Create(t.Context(), u, client.DryRunAll)).To(Succeed(), document)
		}
	}
}

// TestExamples validates one manifest for each kind in the terdut module. The manifests set optional fields to explicit
// empty values.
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

// TestStatus checks that a new object has an observedGeneration of -1, even if its manifest includes a status.
func TestStatus(t *testing.T) {
	g := NewWithT(t)
	for _, kind := range []string{"terdutserver", "terdutteam", "terdutescalationrule", "terdutdeadmanswitch", "terdutalertsource", "application", "app"} {
		u := read(t, kind, object{"status": object{"observedGeneration": int64(7)}})
		g.Expect(dryRun(t, u)).To(Succeed())
		g.Expect(u.Object["status"]).To(Equal(object{"observedGeneration": int64(-1)}), kind)
	}
}
