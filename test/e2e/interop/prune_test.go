//go:build e2e

package interop

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

var _ = Describe("Argo CD with a TerdutServer", Label("gitops"), Ordered, func() {
	const (
		single = "config/samples/single-tenant"
		cross  = "config/samples/cross-namespace"
	)
	var ops *gitOps
	var database *postgres.Postgres

	// pushSample pushes a sample to Git and points its TerdutServer at a new database outside the cluster.
	pushSample := func(ctx context.Context, sample, directory, serverFile, name string) {
		Expect(database.CreateDatabase(ctx, name, name, "replace-me-this-is-a-placeholder")).To(Succeed())
		ops.push(ctx, directory, os.DirFS(filepath.Join(cluster.Root, sample)))
		ops.pushFile(ctx, directory+serverFile, cluster.Read(sample+serverFile, "terdut@terdut-postgres:5432/terdut", name+"@"+database.Address+"/"+name))
	}
	keepOnly := func(ctx context.Context, directory, files string) {
		ops.pushFile(ctx, directory+"/kustomization.yaml", "resources: ["+files+"]\n")
	}
	// expectKeptTeam redeploys a pruned TerdutServer on its old database and checks that the team is still on the server.
	expectKeptTeam := func(ctx context.Context, application, directory, namespace string) {
		GinkgoHelper()
		keepOnly(ctx, directory, "namespace.yaml, database-secret.yaml, terdutserver.yaml")
		ops.sync(ctx, application, "Healthy")
		server := serverClient(ctx, namespace)
		Expect(server.ListTeams(ctx)).To(HaveLen(1))
		Expect(server.ListServiceAccounts(ctx)).To(HaveLen(1), "that of the operator")
	}
	const credentials, firstUser = "secret/terdut-operator-credentials", "secret/terdut-first-user"

	BeforeAll(func(ctx SpecContext) {
		var err error
		database, err = postgres.Start(ctx, node.Address)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(database.Stop)
		cluster.LoadServer(ctx)
		deleteNamespaces := func(ctx SpecContext) {
			for _, name := range []string{"terdut", "platform-oncall", "payments"} {
				cluster.DeleteNamespace(ctx, name)
			}
		}
		deleteNamespaces(ctx)
		// This runs after Argo CD has stopped, so that Argo CD cannot recreate the namespaces.
		DeferCleanup(deleteNamespaces)
		ops = startGitOps(ctx)
	})

	It("syncs the repositories of two teams with config/gitops/argocd.yaml", func(ctx SpecContext) {
		pushSample(ctx, cross, cross, "/platform/terdutserver.yaml", "shared")
		kit := cluster.Read("config/gitops/argocd.yaml", "https://git.ryuvia.com/niklas/terdut-operator", ops.git.CloneURL(ops.repository))
		// Drop sync wave 0, because the operator is already installed with Helm.
		cluster.Apply(ctx, "", regexp.MustCompile(`(?s)# Wave 0.*# Wave 1`).ReplaceAllString(kit, "#"))
		Expect(ops.await(ctx, "on-call", "Synced", "Healthy").HealthOf("TerdutServer").Status).To(Equal("Healthy"))
		Expect(ops.await(ctx, "payments", "Synced", "Healthy").Resources).To(And(HaveLen(4), HaveEach(HaveField("Health.Status", "Healthy"))))
		Expect(serverClient(ctx, "platform-oncall").ListTeams(ctx)).To(ConsistOf(HaveField("Name", "Payments")))
	})

	It("shows a paused team as Suspended, and one that the server does not permit as Degraded", func(ctx SpecContext) {
		cluster.Kubectl(ctx, "annotate terdutteam payments-team -n payments terdut.ryuvia.com/paused=true")
		Expect(ops.await(ctx, "payments", "Synced", "Suspended").HealthOf("TerdutTeam").Status).To(Equal("Suspended"))
		cluster.Kubectl(ctx, "annotate terdutteam payments-team -n payments terdut.ryuvia.com/paused-")

		const file = cross + "/platform/payments-namespace.yaml"
		ops.pushFile(ctx, file, cluster.Read(file, `allowed: "true"`, `allowed: "false"`))
		ops.sync(ctx, "on-call", "Healthy")
		ops.await(ctx, "payments", "Synced", "Degraded")
		ops.pushFile(ctx, file, cluster.Read(file))
		ops.sync(ctx, "on-call", "Healthy")
		ops.await(ctx, "payments", "Synced", "Healthy")
	})

	It("prunes a server before its team of another repository, and keeps the team and the Secrets to regain it", func(ctx SpecContext) {
		keepOnly(ctx, cross+"/platform", "namespace.yaml, payments-namespace.yaml")
		Expect(ops.argo.Refresh(ctx, "on-call")).To(Succeed())
		cluster.Kubectl(ctx, `wait terdutserver/terdut -n platform-oncall --timeout=3m --for=jsonpath={.status.conditions[?(@.type=="Degraded")].reason}=TeamsAttached`)
		Eventually(ctx, func() (string, error) {
			status, err := ops.argo.Status(ctx, "on-call")
			return status.HealthOf("TerdutServer").Status, err
		}).Should(Equal("Progressing"))
		Expect(serverClient(ctx, "platform-oncall").ListTeams(ctx)).To(HaveLen(1), "it still serves")

		keepOnly(ctx, cross+"/payments", "")
		// Without allowEmpty, Argo CD does not automatically prune the last resources of an Application.
		cluster.Kubectl(ctx, `patch applications.argoproj.io payments -n argocd --type=merge -p {"spec":{"syncPolicy":{"automated":{"allowEmpty":true}}}}`)
		ops.sync(ctx, "payments", "Healthy")
		ops.await(ctx, "on-call", "Synced", "Healthy")
		Eventually(ctx, objectsIn).WithArguments("payments").Should(ConsistOf("rolebinding.rbac.authorization.k8s.io/on-call"))
		Eventually(ctx, objectsIn).WithArguments("platform-oncall").Should(
			ConsistOf(credentials, firstUser, HavePrefix("secret/terdut-kept-team-")))
		expectKeptTeam(ctx, "on-call", cross+"/platform", "platform-oncall")
	})

	It("prunes a server and its team in one sync, and keeps the team", func(ctx SpecContext) {
		pushSample(ctx, single, "single", "/terdutserver.yaml", "single")
		ops.deploy(ctx, "single", "default", "terdut")
		ops.sync(ctx, "single", "Healthy")
		Expect(serverClient(ctx, "terdut").ListTeams(ctx)).To(HaveLen(1))

		keepOnly(ctx, "single", "namespace.yaml")
		ops.sync(ctx, "single", "Healthy")
		Eventually(ctx, objectsIn).WithArguments("terdut").Should(ConsistOf(credentials, firstUser))
		expectKeptTeam(ctx, "single", "single", "terdut")
	})
})

// objectsIn lists the objects of all kinds in a namespace, except Events and the objects that Kubernetes creates in
// every namespace.
func objectsIn(ctx context.Context, namespace string) []string {
	kinds := strings.Fields(cluster.Kubectl(ctx, "api-resources --namespaced --verbs=list,delete -o name"))
	names := cluster.Kubectl(ctx, "get -o name -n", namespace, strings.Join(kinds, ","))
	return strings.Fields(regexp.MustCompile(`(?m)^(event[./].*|serviceaccount/default|configmap/kube-root-ca.crt)$`).ReplaceAllString(names, ""))
}
