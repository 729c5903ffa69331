package page

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestParse(t *testing.T) {
	g := NewWithT(t)
	const commands = "\n```sh\ntrue\n```\n"
	g.Expect(Parse("*As the administrator*" + commands + "**As a team member**" + commands + "```text\nok\n```")).To(Equal([]Step{
		{Line: 2, User: Administrator, Script: "true\n"}, {Line: 6, User: Member, Script: "true\n", Output: "ok\n"},
	}))
	for _, page := range []string{"", commands, "**As a guest**" + commands, "**As a team member**" + commands + "```\nfalse\n```"} {
		g.Expect(Parse(page)).Error().To(HaveOccurred(), page)
	}
	pattern := OutputPattern("NAME READY AGE\nshop True ...\n")
	g.Expect("created\nNAME   READY   AGE\nshop   True    3s\n").To(MatchRegexp(pattern))
	g.Expect("created\nNAME   READY   AGE\nshop   False   3s\n").NotTo(MatchRegexp(pattern))
}

func TestCommands(t *testing.T) {
	s := Step{Script: "# not tested\nhelm install \\\n  --wait\ntrue\n"}
	NewWithT(t).Expect(s.Commands()).To(Equal([]string{"helm install --wait", "true"}))
	NewWithT(t).Expect(s.IsUntested()).To(BeTrue())
}
