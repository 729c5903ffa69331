//go:build e2e

package pruning_test

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
)

// TestHelmUpgrade upgrades from each earlier chart version, and checks that no CRD is added or removed.
func TestHelmUpgrade(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("this needs the Git history: make interop PARTS=gitops")
	}
	for version, commit := range map[string]string{"0.1": release01, "0.2": release02, "0.3": release03, "0.4": release04} {
		t.Run(version, func(t *testing.T) {
			g, ctx, old := NewWithT(t), t.Context(), t.TempDir()
			g.Expect(os.CopyFS(old, oldChart(t, commit))).To(Succeed())
			plane, err := controlplane.Start(ctx, controlplane.Options{Controllers: []string{}})
			g.Expect(err).NotTo(HaveOccurred())
			defer func() { g.Expect(plane.Stop()).To(Succeed()) }()
			h := helm.Helm{Kubeconfig: plane.AdminKubeconfig(), Home: t.TempDir()}
			names := func(kind string) string {
				output, getErr := plane.Kubectl(ctx, "get", kind, "-o=name").Output()
				g.Expect(getErr).NotTo(HaveOccurred())
				return string(output)
			}

			g.Expect(h.Run(ctx, "install", "terdut-operator", old)).Error().NotTo(HaveOccurred())
			before := names("crds")
			g.Expect(names("configmaps")).To(ContainSubstring("control"))
			g.Expect(h.Run(ctx, "upgrade", "terdut-operator", root+chart, "--reset-then-reuse-values")).Error().NotTo(HaveOccurred())
			g.Expect(names("configmaps")).NotTo(ContainSubstring("control"))
			g.Expect(names("crds")).To(And(Equal(before), ContainSubstring("terdutservers")))
			g.Expect(names("deployments")).To(Equal("deployment.apps/terdut-operator\n"))
		})
	}
}
