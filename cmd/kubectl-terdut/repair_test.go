package main

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

const databasePassword = "only-for-this-test"

// clusterWithCopy returns a fake cluster with the Application shop and its restored copy. Each has a database with a
// primary, a replica and a credentials Secret.
func clusterWithCopy(t *testing.T) *clustertest.Cluster {
	c := clustertest.New(t).WithCRDs()
	NewWithT(t).Expect(steward.AddToScheme(c.Scheme())).To(Succeed())
	c.Put(
		repairedApplication("shop", "workload: {image: shop}, database: {}"),
		`{kind: Application, spec: {database: {}},
		metadata: {name: copy, namespace: payments, annotations: {platform.steward.sh/copy-of: "shop@2026-12-20T14:01:00Z"}}}`)
	for _, app := range []string{"shop", "copy"} {
		c.Put(fmt.Sprintf(`{apiVersion: v1, kind: Pod, status: {phase: Running}, metadata: {name: %[1]s-db-2, namespace: payments,
			labels: {cnpg.io/cluster: %[1]s-db, cnpg.io/instanceRole: primary}}}`, app),
			fmt.Sprintf(`{apiVersion: v1, kind: Pod, status: {phase: Running}, metadata: {name: %[1]s-db-1, namespace: payments,
			labels: {cnpg.io/cluster: %[1]s-db, cnpg.io/instanceRole: replica}}}`, app),
			fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: %s-db-app, namespace: payments}, data: {password: %s}}`,
				app, base64.StdEncoding.EncodeToString([]byte(databasePassword))))
	}
	return c
}

func repairedApplication(name, spec string) string {
	return fmt.Sprintf("{kind: Application, metadata: {name: %s, namespace: payments, uid: %[1]s}, spec: {%s}}", name, spec)
}

// runRepair runs the command against an API server that rejects port-forwards, and returns its messages and its error.
func runRepair(t *testing.T, c *clustertest.Cluster, args string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Error(w, "rejected "+r.URL.Path, http.StatusForbidden)
	}))
	defer server.Close()
	t.Setenv("KUBECONFIG", os.DevNull)
	var output strings.Builder
	cmd := (&plugin{out: &output, errOut: &output, api: c, access: &rest.Config{Host: server.URL}}).command()
	cmd.SetArgs(strings.Fields("-n payments repair " + args))
	err := cmd.ExecuteContext(t.Context())
	NewWithT(t).Expect(err).To(HaveOccurred())
	return output.String() + explain(err)
}

func TestRepairRejectsIncompleteFlags(t *testing.T) {
	for args, want := range map[string]string{
		"shop":                     "with --from",
		"shop --from copy --apply": "requires --where",
		"shop --from copy --table a --column b --wrong 1":                          "requires --where",
		"shop --from copy --where true":                                            "with --table",
		"shop --from copy --table a --overwrite":                                   "with --column",
		"shop --from copy --table a --where true --wrong 1":                        "with --column",
		"shop --from copy --table a --where true --column b":                       "either --wrong",
		"shop --from copy --table a --where true --column b --wrong 1 --overwrite": "either --wrong",
		"shop --from copy --table a --where true --column b --wrong 1 --column c":  "its own --wrong",
		"shop --from copy --table a --where true --triggers=off":                   "fire or skip",
		"shop --from copy --table a --triggers=skip":                               "requires --where",
	} {
		NewWithT(t).Expect(runRepair(t, clusterWithCopy(t), args)).To(ContainSubstring(want), args)
	}
}

func TestRepairRefusesDatabases(t *testing.T) {
	const podsOnOldDatabase = `{apiVersion: apps/v1, kind: Deployment,
		metadata: {name: other, namespace: payments,
			ownerReferences: [{apiVersion: v1, kind: Application, name: other, uid: other, controller: true}]},
		spec: {template: {spec: {containers: [{name: other,
			env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: other-db-app, key: uri}}}]}]}}}}`
	for spec, want := range map[string]string{
		"workload: {image: other}":                                             "other has no database",
		"database: {}":                                                         "no running primary. See kubectl terdut status",
		"database: {}, suspended: true":                                        "other is suspended",
		"database: {secretRef: {name: rds}}":                                   "external",
		"database: {secretRef: {name: shop-db-app}}":                           "both use Cluster shop-db",
		"database: {secretRef: {name: copy-db-app}}, workload: {image: other}": "cutover from Cluster other-db to Cluster copy-db",
	} {
		c := clusterWithCopy(t).Put(repairedApplication("other", spec))
		if strings.Contains(want, "cutover") {
			c.Put(podsOnOldDatabase)
		}
		for _, args := range []string{"shop --from other", "other --from shop"} {
			NewWithT(t).Expect(runRepair(t, c, args)).To(ContainSubstring(want), "%s with %s", args, spec)
		}
	}
}

func TestRepairWarnings(t *testing.T) {
	g := NewWithT(t)
	c := clusterWithCopy(t)
	g.Expect(runRepair(t, c, "shop --from copy")).NotTo(ContainSubstring("warning"))
	g.Expect(runRepair(t, c, "copy --from shop")).To(ContainSubstring("kubectl terdut repair -n payments shop --from copy"))

	c.Put(repairedApplication("web", "workload: {image: web}, database: {secretRef: {name: copy-db-app}}"))
	g.Expect(runRepair(t, c, "copy --from shop")).NotTo(ContainSubstring("warning"))

	c.Put(`{kind: Application, metadata: {name: shop, namespace: payments}, spec: {database: {}},
		status: {conditions: [{type: Ready, status: "False", reason: MigrationInProgress}]}}`)
	g.Expect(runRepair(t, c, "shop --from copy")).To(HavePrefix("warning: a migration of shop"))
}

func TestRepairForwardsToThePrimary(t *testing.T) {
	// If the command did not ignore PGSERVICE, pgx would fail to look up this service before it connects.
	t.Setenv("PGSERVICE", "elsewhere")
	c := clusterWithCopy(t).Put(repairedApplication("shop-old", "database: {secretRef: {name: shop-db-app}}"))
	NewWithT(t).Expect(runRepair(t, c, "shop-old --from copy")).To(And(
		ContainSubstring("rejected /api/v1/namespaces/payments/pods/shop-db-2/portforward"), Not(ContainSubstring(databasePassword))))
}
