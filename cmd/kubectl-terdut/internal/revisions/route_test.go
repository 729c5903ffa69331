package revisions

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestRollbackSaysToPutAKeptFilterBack(t *testing.T) {
	f := stewardtest.New(t, stewardtest.Web+"route: {hostnames: [shop.example.com]}")
	f.App.Status.Revision = &steward.RevisionStatus{Wanted: 2}
	f.App.Status.Conditions = []metav1.Condition{{Type: steward.ConditionReady, ObservedGeneration: f.App.Generation}}
	r := &Revisions{app: f.App, history: revision.History{{Key: revision.Key{Number: 1}, Facts: revision.Facts{Turn: 1}}}}
	c := clustertest.New(t)
	describe := func() (string, error) {
		rollback, err := r.PlanRollback(t.Context(), c, 1, true)
		return r.Describe(rollback), err
	}
	f.Expect(describe()).NotTo(ContainSubstring("The route keeps"))

	c.Put(`{apiVersion: v1, kind: Service, metadata: {namespace: prod, name: shop, annotations: {platform.steward.sh/route: '{"protection": [
  {"filter": {"kind": "Middleware", "name": "limit"}},
  {"filter": {"kind": "Middleware", "name": "login"}, "kept": true, "until": 2}]}'}}}`)
	f.Expect(describe()).To(ContainSubstring(
		"If you restore the last working image in the manifest, restore Middleware login too"))
}
