package doctor

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func TestSelects(t *testing.T) {
	s := &cluster{others: map[string][]unstructured.Unstructured{"Namespace": {*clustertest.Parse(t, "metadata: {name: payments, labels: {team: payments}}")}}}
	rule := clustertest.Parse(t, "metadata: {namespace: payments, name: shop, labels: {release: prometheus}}")
	for spec, want := range map[string]bool{
		"{}":                          false,
		"{ruleSelector: {}}":          false, // selects rules only in its own namespace
		"{ruleNamespaceSelector: {}}": false, // selects no rules
		"{ruleSelector: {}, ruleNamespaceSelector: {}}":                                                                                               true,
		"{ruleSelector: {matchLabels: {release: prometheus}}, ruleNamespaceSelector: {matchLabels: {team: payments}}}":                                true,
		"{ruleSelector: {matchLabels: {release: other}}, ruleNamespaceSelector: {}}":                                                                  false,
		"{ruleSelector: {}, ruleNamespaceSelector: {matchLabels: {team: other}}}":                                                                     false,
		"{ruleSelector: {matchExpressions: [{key: release, operator: In, values: [a, prometheus]}]}, ruleNamespaceSelector: {}}":                      true,
		"{ruleSelector: {matchLabels: {release: prometheus}, matchExpressions: [{key: release, operator: DoesNotExist}]}, ruleNamespaceSelector: {}}": false,
	} {
		by := clustertest.Parse(t, "{metadata: {namespace: monitoring}, spec: "+spec+"}")
		NewWithT(t).Expect(s.selects(by, "rule", rule)).To(Equal(want), spec)
	}
	NewWithT(t).Expect(s.selects(clustertest.Parse(t, "{metadata: {namespace: payments}, spec: {ruleSelector: {}}}"), "rule", rule)).To(BeTrue(), "its own namespace")
}

// TestReported checks which conditions doctor reports. Transient and intentional states are not findings. If a resource
// is waiting for a broken parent, the finding is reported on the parent instead.
func TestReported(t *testing.T) {
	team := &resource.Resource{Kind: "TerdutTeam", Namespace: "payments", Name: "payments", Object: clustertest.Parse(t, "{}")}
	s := &cluster{}
	s.addResources(team)
	for reason, command := range map[string]string{
		"":               "kubectl get deployments -A -l terdut.ryuvia.com/module   # for the platform team", // no condition at all
		"Progressing":    "",
		"WaitingForTeam": "",
		"WaitingForRule": "kubectl -n payments get tesc",
		"NobodyToPage":   "kubectl -n payments describe tesc rule",
		"SomethingNew":   "kubectl -n payments describe tesc rule",
	} {
		r := &resource.Resource{Kind: "TerdutEscalationRule", Namespace: "payments", Name: "rule", Object: clustertest.Parse(t, "{metadata: {namespace: payments}, spec: {teamRef: {name: payments}}}")}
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

func TestUnexpectedAnswerLeadsToCheckServer(t *testing.T) {
	server, team := resource.Object("v1", "TerdutServer", "oncall", "terdut"), resource.Object("v1", "TerdutTeam", "payments", "payments")
	team.Object["spec"] = map[string]any{"serverRef": map[string]any{"namespace": "oncall", "name": "terdut"}}
	const want = "kubectl terdut -n oncall check-server terdut   # for the platform team"
	for _, r := range []*resource.Resource{resource.New(server), resource.New(team)} {
		if got := fill(serverCommand(r, "UnexpectedAnswer"), r); got != want {
			t.Errorf("%s: the command is %q", r.Kind, got)
		}
	}
}
