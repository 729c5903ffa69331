package status

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestImageIsNotThatOfAnInjectedProxy(t *testing.T) {
	for label, container := range map[string]string{"shop": "shop", "shop.mail": "shop-mail", "shop-cache": "cache"} {
		injected := "containers: [{name: proxy, image: mesh}, {name: " + container + ", "
		c := duringRollout(t).Put(strings.Replace(pod("meshed", label, "own:1", ""), "containers: [{", injected, 1))
		NewWithT(t).Expect(load(t, c, "shop").Text(style)).To(And(ContainSubstring("own:1"), Not(ContainSubstring("mesh"))))
	}
}

func TestDetailsFitATerminal(t *testing.T) {
	g := NewWithT(t)
	image := "123456789012.dkr.ecr.eu-central-1.amazonaws.com/payments/shop:" + strings.Repeat("4f2a9c1e", 5) +
		"@sha256:" + strings.Repeat("b7d03e58", 8)
	app := fmt.Sprintf(`{kind: Application, metadata: {namespace: payments, name: shop}, status: {
  revision: {wanted: 2, running: 1, image: %q},
  conditions: [{type: MigrationReady, status: "True", reason: Ready, message: "the migration for %[1]s has succeeded"}]}}`, image)
	report := load(t, clustertest.New(t).WithCRDs().Put(app, pod("shop-a", "shop", image, "")), "shop")
	g.Expect(strings.Count(report.Text(style), image)).To(Equal(3), "a pipe gets whole values")

	narrow := style
	narrow.Width = 100
	g.Expect(report.Text(narrow)).NotTo(MatchRegexp(`.{101}`))
	g.Expect(strings.Count(report.Text(narrow), "/payments/shop:4f2a9c1…@sha256:b7d03e5…")).To(Equal(3))
}
