package main

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &o.Object); err != nil {
		t.Fatal(err)
	}
	return o
}

func TestSelects(t *testing.T) {
	s := &cluster{others: map[string][]unstructured.Unstructured{"Namespace": {*parse(t, "metadata: {name: payments, labels: {team: payments}}")}}}
	rule := parse(t, "metadata: {namespace: payments, name: shop, labels: {release: prometheus}}")
	for spec, want := range map[string]bool{
		"{}":                          false,
		"{ruleSelector: {}}":          false, // only its own namespace
		"{ruleNamespaceSelector: {}}": false, // no rule
		"{ruleSelector: {}, ruleNamespaceSelector: {}}":                                                                                               true,
		"{ruleSelector: {matchLabels: {release: prometheus}}, ruleNamespaceSelector: {matchLabels: {team: payments}}}":                                true,
		"{ruleSelector: {matchLabels: {release: other}}, ruleNamespaceSelector: {}}":                                                                  false,
		"{ruleSelector: {}, ruleNamespaceSelector: {matchLabels: {team: other}}}":                                                                     false,
		"{ruleSelector: {matchExpressions: [{key: release, operator: In, values: [a, prometheus]}]}, ruleNamespaceSelector: {}}":                      true,
		"{ruleSelector: {matchLabels: {release: prometheus}, matchExpressions: [{key: release, operator: DoesNotExist}]}, ruleNamespaceSelector: {}}": false,
	} {
		by := parse(t, "{metadata: {namespace: monitoring}, spec: "+spec+"}")
		NewWithT(t).Expect(s.selects(by, "rule", rule)).To(Equal(want), spec)
	}
	NewWithT(t).Expect(s.selects(parse(t, "{metadata: {namespace: payments}, spec: {ruleSelector: {}}}"), "rule", rule)).To(BeTrue(), "its own namespace")
}

// What ends by itself or is wanted is no mistake, and what waits for a broken parent is reported there.
func TestReported(t *testing.T) {
	team := &resource{Kind: "TerdutTeam", Namespace: "payments", Name: "payments", object: parse(t, "{}")}
	s := &cluster{resources: []*resource{team}}
	for reason, command := range map[string]string{
		"":               "kubectl get deployments -A -l 'app.kubernetes.io/name in (terdut-operator,terdut-operator-steward,terdut-operator-tend)'", // no condition at all
		"Progressing":    "",
		"WaitingForTeam": "",
		"WaitingForRule": "kubectl -n payments get tesc",
		"SomethingNew":   "kubectl -n payments describe tesc rule",
	} {
		r := &resource{Kind: "TerdutEscalationRule", Namespace: "payments", Name: "rule", object: parse(t, "{metadata: {namespace: payments}, spec: {teamRef: {name: payments}}}")}
		if reason != "" {
			r.Conditions = []metav1.Condition{{Type: "Ready", Status: metav1.ConditionFalse, Reason: reason}, {Type: "Synced", Status: metav1.ConditionFalse, Reason: reason}}
		}
		got := ""
		for _, f := range s.reported(r) {
			got += f.Command
		}
		NewWithT(t).Expect(got).To(Equal(command), reason)
	}
}

func TestNames(t *testing.T) {
	e := &exporter{taken: map[string]bool{}}
	for _, name := range []string{"Payments", "payments!", "Größe & Co", "日本", ""} {
		e.add("TerdutTeam", name, &unstructured.Unstructured{Object: map[string]any{}})
	}
	var got []string
	for _, o := range e.out {
		got = append(got, o.GetName())
	}
	NewWithT(t).Expect(got).To(Equal([]string{"payments", "payments-2", "gr-e-co", "team", "team-2"}))
}

func TestUnexpectedAnswerLeadsToCheckServer(t *testing.T) {
	server, team := object("v1", "TerdutServer", "oncall", "terdut"), object("v1", "TerdutTeam", "payments", "payments")
	team.Object["spec"] = map[string]any{"serverRef": map[string]any{"namespace": "oncall", "name": "terdut"}}
	for _, r := range []*resource{newResource(server), newResource(team)} {
		if got := fill(serverCommand(r, "UnexpectedAnswer"), r); got != "kubectl terdut -n oncall check-server terdut" {
			t.Errorf("%s: the command is %q", r.Kind, got)
		}
	}
}
