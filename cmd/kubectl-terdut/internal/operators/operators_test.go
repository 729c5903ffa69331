package operators

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestListSkipsTheChildrenOfTheOperator(t *testing.T) {
	const deployment = `{apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {containers: [{name: a}]}}},
		metadata: {namespace: a, name: %s, labels: {app.kubernetes.io/name: terdut-operator, %s}}}`
	c := clustertest.New(t).Put(
		fmt.Sprintf(deployment, "helm", "app.kubernetes.io/managed-by: Helm"),
		fmt.Sprintf(deployment, "kustomize", ""),
		fmt.Sprintf(deployment, "child", "app.kubernetes.io/managed-by: terdut-operator"))
	NewWithT(t).Expect(List(t.Context(), c)).To(ConsistOf(HaveField("Name", "helm"), HaveField("Name", "kustomize")))
}
