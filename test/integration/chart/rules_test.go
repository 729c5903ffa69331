//go:build integration

package chart_test

import (
	"testing"

	. "github.com/onsi/gomega"
)

// TestRuleValues checks that a mistake in a rule set fails the installation instead of allowing everything. The tests
// in the install subdirectory cover which Applications the rules reject.
func TestRuleValues(t *testing.T) {
	g := NewWithT(t)
	values := func(set string) string { return "modules: {steward: {enabled: true, rules: {teams: " + set + "}}}" }
	for set, says := range map[string]string{
		`{tiers: [standard]}`: "namespaceSelector",
		`{namespaceSelector: {env: prod}, tiers: [standard]}`:    "'env'",
		`{namespaceSelector: {}}`:                                "modules.steward.rules.teams contains no rules",
		`{namespaceSelector: {}, tiers: [standard]}`:             "modules.steward.rules.teams needs an action",
		`{namespaceSelector: {}, registry: [ghcr.io]}`:           "'registry'",
		`{namespaceSelector: {}, registries: []}`:                "/teams/registries",
		`{namespaceSelector: {}, registries: [nginx]}`:           "/teams/registries/0",
		`{namespaceSelector: {}, domains: ["*.example.com"]}`:    "/teams/domains/0",
		`{namespaceSelector: {}, gateways: [public]}`:            "/teams/gateways/0",
		`{namespaceSelector: {}, maxStorage: 10GB}`:              "/teams/maxStorage",
		`{namespaceSelector: {}, maxSize: small, action: Block}`: "/teams/action",
	} {
		_, err := render(t, values(set))
		g.Expect(err).To(MatchError(ContainSubstring(says)), set)
	}
	g.Expect(render(t, values("null"))).NotTo(ContainSubstring("ValidatingAdmissionPolicy"))
	g.Expect(render(t, "watchNamespaces: [shop]\n"+values("{namespaceSelector: {}, action: Warn, domains: []}"))).To(And(
		ContainSubstring("name: terdut-operator-rules-teams.terdut-system\n"),
		ContainSubstring(`{key: kubernetes.io/metadata.name, operator: In, values: ["shop"]}`),
		ContainSubstring("validationActions: [Warn, Audit]"),
		ContainSubstring("Allowed: no route"),
	))
}
