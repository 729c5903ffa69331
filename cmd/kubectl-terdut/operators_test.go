package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

func TestUnattended(t *testing.T) {
	for operators, want := range map[string]string{
		"":                                 "the operator is not installed",
		"--leader-elect":                   "no operator runs it",
		"--leader-elect --modules=steward": "^$",
		"--modules=steward --watch-namespaces=other":                       "no operator runs it",
		"--modules=steward\n--modules steward,tend --watch-namespaces=a,b": "several operators",
	} {
		s, got := &cluster{resources: []*resource{{Kind: "Application", Namespace: "a"}}}, ""
		for args := range strings.Lines(operators) {
			d := &appsv1.Deployment{}
			d.Spec.Template.Spec.Containers = []corev1.Container{{Args: strings.Fields(args)}}
			s.operators = append(s.operators, newOperator(d))
		}
		for _, f := range s.unattended() {
			got += f.Problem
		}
		NewWithT(t).Expect(got).To(MatchRegexp(want), operators)
	}
}
