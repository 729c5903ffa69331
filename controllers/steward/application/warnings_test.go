package application_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func TestWarningsAreLimited(t *testing.T) {
	var references strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&references, "$(V%d) ", i)
	}
	f := stewardtest.New(t, fmt.Sprintf(`
workload: {image: 'shop:1'}
workers: [{name: a, args: [$(A)]}, {name: b, args: [%q]}, {name: c, args: [%[1]q]}]
jobs: [{name: tidy, schedule: '@daily', args: [$(LAST)]}]`, references.String()))

	var results child.Results
	for _, c := range f.Render() {
		results = append(results, child.Result{Child: c})
	}
	warnings := results.Warnings()
	for condition, all := range warnings {
		warnings[condition] = warning.Shown(condition, all)
	}

	g := NewWithT(t)
	g.Expect(warnings["WorkersReady"]).To(HaveLen(11))
	g.Expect(warnings["WorkersReady"][10]).To(HavePrefix("the WorkersReady condition has 6001 warnings"))
	g.Expect(warnings["JobsReady"]).To(ConsistOf(ContainSubstring("$(LAST)")))
}
