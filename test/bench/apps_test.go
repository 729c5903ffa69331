//go:build bench

package bench

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const (
	appClass = `
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: sandbox}
spec:
  policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}`

	app = `
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: app-%04d}
spec: {classRef: {name: sandbox}, owner: {user: alice}}`
)

// TestApps checks the request and memory budgets for Apps. It does not compare the time with a bare loop, because Apps
// wait for the ResourceQuota controller.
func TestApps(t *testing.T) {
	c := newCluster(t, "serviceaccount-controller", "resourcequota-controller")
	c.create(appClass)
	c.Expect(c.Admin.Create(t.Context(), testenv.NewOwnerRole())).To(Succeed())
	l := load{module: "tend", n: scaled(100), manifest: app, reads: 30, writes: 17, restartReads: 7.1, restRequests: 5, memory: 23}
	r := newReport(t, "apps-%d", l.n)
	r.figure("create-seconds", c.countAll(r, l), "s", noBudget)
}
