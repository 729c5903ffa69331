//go:build integration

package releases_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// TestSandboxOfAnOpenClass upgrades the App of version 0.11 whose class has no priorityClasses and no git.namespace. Its
// pods can still be replaced, and its open pull request still promotes it.
func TestSandboxOfAnOpenClass(t *testing.T) {
	const (
		app   = "/registry/" + tend.Domain + "/apps/notes-bot"
		quota = "/registry/resourcequotas/tend-app-notes-bot/tend-priority-classes"
	)
	t.Parallel()
	u := load(t, "0.11")
	u.Expect(u.Admin.Create(t.Context(), &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "high"}})).To(Succeed())
	u.Expect(u.Admin.Create(t.Context(), sandboxPod("high"))).To(Succeed())

	u.startOperator()
	u.eventually(func(now *fixture, problem report) {
		if now.Cluster[quota] == nil {
			problem("%s is missing", quota)
		}
	})
	u.setStatus(u.current().Cluster[quota], `{"hard": {"pods": "0"}, "used": {"pods": "0"}}`)
	admit := func(class string) error { return u.Admin.Create(t.Context(), sandboxPod(class), client.DryRunAll) }
	u.Eventually(admit).WithArguments("system-cluster-critical").Should(MatchError(ContainSubstring("exceeded quota: tend-priority-classes")))
	u.Expect(admit("high")).To(Succeed())
	u.Expect(admit("")).To(Succeed())

	u.Expect(u.forge.Merge(t.Context(), "alice", repositoryName, 2)).To(Succeed())
	merged, err := u.forge.dump(t.Context())
	u.Expect(err).NotTo(HaveOccurred())
	u.annotate(u.stored.Cluster[app], "reconcile", "after-the-merge")
	u.eventually(func(now *fixture, problem report) {
		if state := field(now.Cluster[app], "status", "state"); state != "Promoted" {
			problem("%s is %s", app, state)
		}
	})
	u.Expect(u.forge.dump(t.Context())).To(Equal(merged))
}

// sandboxPod returns a pod with the given PriorityClass that meets the restricted Pod Security Standard.
func sandboxPod(priorityClass string) *corev1.Pod {
	container := corev1.Container{Name: "web", Image: "registry.example.com/web:1", SecurityContext: &corev1.SecurityContext{
		RunAsNonRoot: new(true), AllowPrivilegeEscalation: new(false),
		Capabilities:   &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}}
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "tend-app-notes-bot", GenerateName: "web-"},
		Spec:       corev1.PodSpec{PriorityClassName: priorityClass, Containers: []corev1.Container{container}},
	}
}
