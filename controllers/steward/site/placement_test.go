package site

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

func TestDataNodes(t *testing.T) {
	g := NewWithT(t)
	g.Expect(parse(`--steward-data-nodes={"nodeSelector":{"pool":"data"},"tolerations":[{"operator":"Exists"}]}`)).To(
		HaveField("DataNodes", Placement{
			NodeSelector: map[string]string{"pool": "data"},
			Tolerations:  []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
		}))
	g.Expect(parse("--steward-data-nodes=")).To(HaveField("DataNodes", BeZero()))

	for text, want := range map[string]string{
		"pool=data":                                     "expected an object",
		"selector: {pool: data}":                        `unknown field "selector"`,
		"nodeSelector: {pool: a b}":                     "nodeSelector: ",
		"tolerations: [{}]":                             "tolerations[0]: the toleration has no key: set a key",
		"tolerations: [{key: a=b}]":                     "syntax of Kubernetes labels",
		"tolerations: [{key: a, operator: In}]":         "Equal or Exists",
		"tolerations: [{value: a, operator: Exists}]":   "remove the value",
		"tolerations: [{key: a, effect: NO_SCHEDULE}]":  "set effect to one of",
		"tolerations: [{key: a, tolerationSeconds: 5}]": "remove tolerationSeconds",
	} {
		g.Expect(new(Settings).setDataNodes(text)).To(MatchError(ContainSubstring(want)), text)
	}
}
