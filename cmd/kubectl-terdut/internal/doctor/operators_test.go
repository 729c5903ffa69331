package doctor

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func TestOperators(t *testing.T) {
	const first = "--leader-elect --modules=steward --watch-namespaces=a\n--leader-elect "
	for deployments, want := range map[string]string{
		"":                                 "the operator is not installed",
		"--leader-elect":                   "no operator reconciles them",
		"--leader-elect --modules=steward": "^$",
		"--modules=steward --watch-namespaces=other":                       "no operator reconciles them",
		"--modules=steward\n--modules steward,tend --watch-namespaces=a,b": "runs the same module",

		first + "--modules=steward --watch-namespaces=b,a":                             "runs the same module",
		first + "--modules=tend\n--modules=tend":                                       "runs the same module",
		first + "--modules=tend":                                                       "^$",
		first + "--modules=steward --watch-namespaces=b":                               "uses the same leader election Lease",
		first + "--modules=steward --watch-namespaces=b --lease-suffix=b":              "^$",
		first + "--modules=steward --watch-namespaces=b --leader-election-namespace=b": "^$",
	} {
		s, got := &cluster{hasCRDs: true, resources: []*resource.Resource{{Kind: "Application", Namespace: "a"}}}, ""
		for args := range strings.Lines(deployments) {
			d := &appsv1.Deployment{}
			d.Spec.Template.Spec.Containers = []corev1.Container{{Args: strings.Fields(args)}}
			s.operators = append(s.operators, operators.New(d))
		}
		for _, f := range append(s.unattended(), s.conflicts()...) {
			got += f.Problem
		}
		NewWithT(t).Expect(got).To(MatchRegexp(want), deployments)
	}
}
