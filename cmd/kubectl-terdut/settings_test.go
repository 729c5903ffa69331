package main

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
)

func TestRenderRefusesWhatTheOperatorRefuses(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: a}\n"})
	for arguments, want := range map[string]string{
		"--steward-prober-address nonsense --steward-prober-domains example.com": `--steward-prober-address is "nonsense"`,
		"--steward-backup-store s3://bucket":                                     `--steward-backup-store is "s3://bucket"`,
		"--default-gateway public":                                               `--default-gateway is "public"`,
	} {
		stdout, _, err := execute("render -f shop.yaml " + arguments)
		g.Expect(err).To(MatchError(HavePrefix(want)))
		g.Expect(stdout).To(BeEmpty())
	}
}

func TestSettingsOfNamespacedOperator(t *testing.T) {
	g := NewWithT(t)
	d := &appsv1.Deployment{}
	d.Spec.Template.Spec.Containers = []corev1.Container{{Args: []string{"--watch-namespaces=a,b", "--steward-monitoring-labels=k=v"}}}
	got := settingsOf(operators.New(d))
	g.Expect(got.Namespaces).To(Equal([]string{"a", "b"}))
	g.Expect(got.Site.MonitoringLabels).To(Equal(map[string]string{"k": "v"}))
}
