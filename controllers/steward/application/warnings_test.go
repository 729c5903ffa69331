package application_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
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

	warnings := map[string][]string{}
	for _, c := range f.Render() {
		warnings[c.Condition] = append(warnings[c.Condition], c.Warnings...)
	}

	g := NewWithT(t)
	g.Expect(warnings["WorkersReady"]).To(HaveLen(11))
	g.Expect(warnings["WorkersReady"][10]).To(HavePrefix("WorkersReady has 6001 warnings"))
	g.Expect(warnings["JobsReady"]).To(ConsistOf(ContainSubstring("$(LAST)")))
}
