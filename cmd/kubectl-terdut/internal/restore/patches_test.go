package restore

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestMissingPatches(t *testing.T) {
	original := clustertest.Parse(t, `
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  labels: {audited: "true"}
  managedFields:
  - manager: terdut-operator
    fieldsV1:
      f:spec: {f:instances: {}, f:storage: {f:size: {}}}
  - manager: kubectl-patch
    fieldsV1:
      f:metadata: {f:labels: {f:audited: {}}}
      f:spec:
        f:instances: {}
        f:storage: {.: {}}
        f:plugins: {}
        f:managed: {.: {}, f:roles: {'k:{"name":"reader"}': {f:name: {}, f:login: {}}}}
        f:postgresql: {f:parameters: {f:pgaudit.log: {}, f:work_mem: {}, f:max_wal_size: {}}}
spec:
  instances: 3
  storage: {size: 5Gi}
  plugins: [{name: barman}]
  managed: {roles: [{name: reader, login: true}]}
  postgresql: {parameters: {pgaudit.log: ddl, work_mem: 8MB, max_wal_size: 2GB, wal_level: logical}}
`)
	restored := clustertest.Parse(t, `
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
spec:
  instances: 1
  storage: {size: 10Gi}
  postgresql: {parameters: {work_mem: 8MB, max_wal_size: 1GB}}
`)
	NewWithT(t).Expect(missingPatches(original, restored)).To(HaveExactElements(
		"spec.managed.roles", "spec.postgresql.parameters.max_wal_size", "spec.postgresql.parameters.pgaudit.log"))
}

func TestLostOriginalDoesNotFailTheRestore(t *testing.T) {
	s := newFakeCluster(t, "", faults{})
	plan, err := Read(t.Context(), s, s.shop, Options{Time: "10m", Production: true}, testNow)
	s.Expect(err).NotTo(HaveOccurred())
	s.putCluster(copyName, tenMinutesAgo)
	s.Expect(Restorer{Plan: plan, Client: s}.comparePatches(t.Context())).To(Succeed())
	s.Expect(plan.NextSteps()).To(ContainSubstring("could not be compared with Cluster shop-db"))
}
