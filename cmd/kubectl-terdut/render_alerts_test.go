package main

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestRenderChecksTeamAlerts(t *testing.T) {
	g := NewWithT(t)
	const withAlerts = shop + "  workload: {image: a}\n  observability:\n    alerts:\n"
	inDirectory(t, map[string]string{
		"right.yaml": withAlerts + "    - {name: NoPayments, expr: paid == 0, summary: a, urgent: true}\n",
		"wrong.yaml": withAlerts + "    - {name: NoPayments, expr: paid = 0, summary: a}\n",
		"dead.yaml":  withAlerts + `    - {name: Errors, expr: 'requests{exported_namespace="a"} > 0', summary: a}`,
	})
	stdout, stderr, err := execute("render --strict=all -n staging -f right.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(stdout).To(ContainSubstring(`paid{namespace="staging"} == 0`))
	g.Expect(stderr).To(ContainSubstring("do not page anyone"))

	stdout, stderr, err = execute("render --strict=all -f dead.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(stdout).To(ContainSubstring("alert: Errors"))
	g.Expect(stderr).To(MatchRegexp("Errors probably cannot fire.*exported_namespace"))

	_, stderr, err = execute("render --strict=all -f wrong.yaml")
	g.Expect(err).To(HaveOccurred())
	g.Expect(stderr).To(MatchRegexp("NoPayments.*expr, line 1, column 6"))
}
