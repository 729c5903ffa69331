//go:build integration

package main

import (
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
)

func TestRun(t *testing.T) {
	g := NewWithT(t)
	plane, err := controlplane.Start(t.Context(), controlplane.Options{
		CRDPaths: []string{"../../../config/crd/terdut.ryuvia.com_terdutteams.yaml"}, Controllers: []string{},
	})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(plane.Stop()).To(Succeed()) })
	t.Setenv("KUBECONFIG", plane.AdminKubeconfig())
	apply := func(displayName string) error {
		return run(t.Context(), "default", "payments", "oncall/terdut", displayName)
	}
	patch := func(spec string) error {
		return plane.Kubectl(t.Context(), "patch", "terdutteam/payments", "--type=merge", "-p", "spec: "+spec).Run()
	}

	g.Expect(apply("")).To(MatchError(ContainSubstring("-display-name")))
	g.Expect(apply("Payments")).To(Succeed())
	g.Expect(patch("{oidc: {memberGroup: staff}}")).To(Succeed())
	g.Expect(apply("Billing")).To(Succeed())
	fields := "jsonpath={.spec.serverRef.namespace}/{.spec.serverRef.name} {.spec.displayName} {.spec.oidc.memberGroup}"
	g.Expect(plane.Kubectl(t.Context(), "get", "terdutteam/payments", "-o", fields).Output()).To(BeEquivalentTo("oncall/terdut Billing staff"))

	g.Expect(patch("{displayName: Theirs}")).To(Succeed())
	g.Expect(apply("Billing")).To(MatchError(apierrors.IsConflict, "IsConflict"))
}
