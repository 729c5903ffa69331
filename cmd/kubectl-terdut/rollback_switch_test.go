package main

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestRollbackToAnotherDatabase(t *testing.T) {
	template := func(secret string) string {
		return fmt.Sprintf("{template: {metadata: {labels: {a: b}}, spec: {containers: [{name: shop, "+
			"env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: %s, key: uri}}}]}]}}}", secret)
	}
	const hibernated = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, " +
		"metadata: {namespace: prod, name: %s-db, annotations: {cnpg.io/hibernation: 'on'}}}"
	for name, c := range map[string]struct {
		// pods and target are Secrets. The spec names own.
		pods, target  string
		chosen        bool
		says, refusal string
	}{
		"the same database":  {pods: "own", target: "own"},
		"two own Secrets":    {pods: "own", target: "other"},
		"before the switch":  {pods: "shop-db-app", target: "shop-db-app", says: "what it writes does not reach Secret own"},
		"across the switch":  {pods: "own", target: "shop-db-app", refusal: "kubectl terdut rollback -n prod application/shop --to 1"},
		"with --to":          {pods: "own", target: "shop-db-app", chosen: true, says: "stay behind in the database of Secret own"},
		"a suspended source": {pods: "own", target: "copy-db-app", chosen: true, refusal: "is hibernated: resume Application copy first"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "{workload: {image: 'shop:2'}, database: {secretRef: {name: own}}}")
			f.App.Status.Revision = &steward.RevisionStatus{Wanted: 2}
			cluster := clustertest.New(t)
			cluster.Put(
				fmt.Sprintf(hibernated, "shop"), fmt.Sprintf(hibernated, "copy"),
				"{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: prod, name: shop}, spec: "+template(c.pods)+"}",
				"{apiVersion: apps/v1, kind: ControllerRevision, metadata: {namespace: prod, name: shop.1, "+
					"labels: {platform.steward.sh/application: shop}}, data: {processes: [{name: shop, deployment: "+template(c.target)+"}]}}",
			)
			out := &strings.Builder{}
			_, err := (&plugin{errOut: out}).checkSwitch(t.Context(), cluster, f.App, 1, c.chosen)
			if c.refusal != "" {
				f.Expect(err).To(MatchError(HaveSuffix(c.refusal)))
			} else {
				f.Expect(err).NotTo(HaveOccurred())
			}
			if c.says != "" {
				f.Expect(out.String()).To(ContainSubstring(c.says))
			} else {
				f.Expect(out.String()).To(BeEmpty())
			}
		})
	}
}
