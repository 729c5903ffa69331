package main

import (
	"fmt"
	"os"
	"testing"

	. "github.com/onsi/gomega"
)

// TestChangelogGivesTheEdits covers the values that earlier operator versions stored, and that are rejected when their
// object is created again. The changelog must name each value with its edit, and the edited object must be valid.
func TestChangelogGivesTheEdits(t *testing.T) {
	const (
		terdut  = "apiVersion: terdut.ryuvia.com/v1alpha1\nmetadata: {name: a}\nkind: "
		tend    = "apiVersion: tendtech.io/v1alpha1\nmetadata: {name: a}\nkind: "
		matcher = terdut + "TerdutDeadmanSwitch\nspec: {teamRef: {name: a}, name: a, timeout: 15m, severity: critical, matcher: %q}"
		server  = terdut + "TerdutServer\nspec:\n  database: {dsn: 'postgres://a@db/a'}\n"
		class   = tend + "AppClass\nspec:\n  policies: [{kind: NetworkPolicy, name: a, spec: {podSelector: {}}}]\n"
	)
	changelog, err := os.ReadFile("../../CHANGELOG.md")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for _, c := range []struct{ manifest, stored, edited string }{
		{shop + "  database: {backup: {schedule: %q}}", "0 24 * * *", "0 0 * * *"},
		{shop + "  workload: {image: a, resources: {limits: {memory: %s}}}", "512m", "512Mi"},
		{shop + "  workload: {image: a, ports: [{name: a, containerPort: 80}, {name: b, %s}]}", "containerPort: 80", "containerPort: 81"},
		{shop + "  workload: {image: a, ports: [{name: %q, containerPort: 80}]}", "8080", "http"},
		{terdut + "TerdutTeam\nspec: {serverRef: {name: a}, displayName: %s}", "retired-7", "payments"},
		{terdut + "TerdutAlertSource\nspec: {teamRef: {name: a}, kind: alertmanager, name: %s}", "new-0a1b2c3d", "payments"},
		{matcher, "alertname=Watchdog,", "alertname=Watchdog"},
		{matcher, "alertname='Watchdog'", "alertname=Watchdog"},
		{matcher, `{alertname="Watchdog"}`, "alertname=Watchdog"},
		{matcher, "alertname=Watchdog,env!=dev", "alertname=Watchdog,env=prod"},
		{matcher, "alertname=Watchdog env=prod", "alertname=Watchdog,env=prod"},
		{matcher, "env=prod", "alertname=Watchdog,env=prod"},
		{matcher, `alertname=Watchdog,job="a,b"`, "alertname=Watchdog,env=prod"},
		{server + "  deadman: {matchers: %q}", "alertname='Watchdog'", "alertname=Watchdog"},
		{server + "  resources: {limits: {memory: %s}}", "512m", "512Mi"},
		{server + "  image: {%s}", "repository: example.com/terdut:v1", "repository: example.com/terdut, tag: v1"},
		{terdut + "TerdutServer\nspec: {database: {dsn: %q}}", "postgres://terdut@db:/terdut", "postgres://terdut@db/terdut"},
		{terdut + "TerdutServer\nspec: {%s}", "database: {}", "database: {cnpgClusterRef: {name: db}}"},
		{class + "  caps: {cpu: '1', storage: 1Gi, pods: 1, memory: %s}", "512m", "512Mi"},
		{class + "  caps: {cpu: '1', storage: 1Gi, pods: 1, memory: 1Gi}\n  git: {url: 'https://example.com', repository: a/b, " +
			"approverGroup: a, tokenSecretRef: {namespace: a, name: a}, namespace: %s}", "App___APP__", "app-__APP__"},
	} {
		g := NewWithT(t)
		inDirectory(t, map[string]string{"a.yaml": fmt.Sprintf(c.manifest, c.stored), "b.yaml": fmt.Sprintf(c.manifest, c.edited)})
		_, _, err = execute("render -f a.yaml")
		g.Expect(err).To(MatchError(ContainSubstring("mistake")), c.stored)
		_, stderr, err := execute("render -f b.yaml")
		g.Expect(err).NotTo(HaveOccurred(), "%s: %s", c.edited, stderr)
		g.Expect(string(changelog)).To(And(ContainSubstring("`"+c.stored+"`"), ContainSubstring("`"+c.edited+"`")))
	}
}
