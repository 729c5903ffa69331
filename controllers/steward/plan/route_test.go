package plan_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestPlanOfRoutes(t *testing.T) {
	const (
		office = "filters: [{group: traefik.io, kind: Middleware, name: office}]"
		login  = "annotations: {login: staff}"
	)
	for _, c := range []struct{ stored, edit, child, want string }{
		{"", "path: /api", "HTTPRoute shop", "changed"},
		{"", office, "HTTPRoute shop", "changed"},
		{office, "timeout: 1m", "HTTPRoute shop", "changed"},
		{office, "filters: null", "HTTPRoute shop",
			"changed; removes protection: requests no longer pass through Middleware office"},
		{office, "filters: null, ingressClass: a", "Ingress shop",
			"created; removes protection: requests no longer pass through Middleware office"},
		{login, "timeout: ''", "Ingress shop", "unchanged"},
		{login, "annotations: {login: all}", "Ingress shop", "changed; changes any protection that the annotation login provides"},
		{"ingressClass: a, " + login, "annotations: null", "Ingress shop", "changed; removes any protection that the annotation login provides"},
	} {
		got := changes(t, stewardtest.Web+"route: {hostnames: [a.example.com], "+c.stored+"}", "route: {"+c.edit+"}")
		NewWithT(t).Expect(got).To(HaveKeyWithValue(c.child, c.want), "%v", c)
	}
}

func TestPlanOfRoutesWithARelease(t *testing.T) {
	const stored = stewardtest.Web + "route: {hostnames: [a.example.com], path: /v1, filters: [{group: a.io, kind: Middleware, name: office}]}"
	for edit, want := range map[string]OmegaMatcher{
		"filters: null": And(ContainSubstring("keeps Middleware office until revision"), ContainSubstring("restore Middleware office too")),
		"filters: [{group: a.io, kind: Middleware, name: login}]": ContainSubstring("the change of Middleware office applies at once"),
		"path: /v2": ContainSubstring("the path changes from /v1 to /v2 immediately"),
	} {
		got := changes(t, stored, "workload: {image: 'shop:2'}\nroute: {"+edit+"}")
		NewWithT(t).Expect(got).To(HaveKeyWithValue("HTTPRoute shop", want), edit)
	}
}
