//go:build e2e

package interop

import (
	"context"
	"net/url"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

const (
	importPage = "services/import-database.md"
	// importNamespace is the namespace in the examples of that page.
	importNamespace = "payments"
)

// shopCluster is the name of a CloudNativePG Cluster in importNamespace that contains the database "shop".
type shopCluster string

// sql runs statements as the superuser, and returns a line for each row.
func (c shopCluster) sql(ctx context.Context, statements string) string {
	GinkgoHelper()
	output, err := cluster.Exec(ctx, importNamespace, "service/"+string(c)+"-rw", "psql", "--dbname=shop", "-qAt", "--command="+statements)
	Expect(err).NotTo(HaveOccurred())
	return strings.TrimSpace(output)
}

// url returns the address of the database, with the login from the named Secret.
func (c shopCluster) url(ctx context.Context, secret string) string {
	GinkgoHelper()
	user := cluster.Kubectl(ctx, "get secret", secret, "-o go-template={{.data.username|base64decode}} -n", importNamespace)
	login := url.UserPassword(user, passwordIn(ctx, importNamespace, secret))
	return (&url.URL{Scheme: "postgres", User: login, Host: string(c) + "-rw." + importNamespace + ".svc", Path: "/shop"}).String()
}

func (c shopCluster) awaitInstances(ctx context.Context, count int) {
	GinkgoHelper()
	Eventually(ctx, cluster.Kubectl).
		WithArguments("get", clusters, string(c), "-o jsonpath={.status.readyInstances} -n", importNamespace).
		Should(Equal(strconv.Itoa(count)))
}

func (c shopCluster) backUp(ctx context.Context) {
	GinkgoHelper()
	cluster.Apply(ctx, importNamespace, "apiVersion: postgresql.cnpg.io/v1\nkind: Backup\nmetadata: {name: first}\n"+
		"spec: {cluster: {name: "+string(c)+"}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}")
	cluster.Kubectl(ctx, "wait backups.postgresql.cnpg.io/first --for=jsonpath={.status.phase}=completed --timeout=5m -n", importNamespace)
}

// volumes returns the UIDs of the Cluster's claims.
func (c shopCluster) volumes(ctx context.Context) string {
	GinkgoHelper()
	return cluster.Kubectl(ctx, "get pvc -l cnpg.io/cluster="+string(c), "-o jsonpath={.items[*].metadata.uid} -n", importNamespace)
}

// fingerprint returns a text that changes with the Cluster's spec or metadata, its Secrets, Services and claims, a
// restart, or its databases, roles and extensions.
func (c shopCluster) fingerprint(ctx context.Context) string {
	GinkgoHelper()
	const fields = "{.metadata['uid','generation','labels','annotations','ownerReferences','finalizers']}"
	return cluster.Kubectl(ctx, "get", clusters, string(c), "-o jsonpath="+fields, "-n", importNamespace) +
		cluster.Kubectl(ctx, "get secrets,services,pvc -l cnpg.io/cluster="+string(c), "-n", importNamespace,
			"-o jsonpath={.items[*].metadata['name','resourceVersion']}") +
		c.sql(ctx, "SELECT pg_postmaster_start_time(); SELECT datname FROM pg_database ORDER BY 1; "+
			"SELECT rolname, md5(rolpassword) FROM pg_authid ORDER BY 1; SELECT extname FROM pg_extension ORDER BY 1")
}

// remove deletes the Cluster as the platform team, and waits until its claims are gone.
func (c shopCluster) remove(ctx context.Context) {
	GinkgoHelper()
	cluster.Kubectl(ctx, "delete --ignore-not-found", clusters, string(c), "-n", importNamespace)
	cluster.Kubectl(ctx, "delete pods --now -l cnpg.io/cluster="+string(c), "-n", importNamespace)
	Eventually(ctx, c.volumes).Should(BeEmpty())
}

// discard deletes Applications and their retained databases, because the node cannot run them all.
func discard(ctx context.Context, apps ...application) {
	GinkgoHelper()
	for _, app := range apps {
		cluster.Kubectl(ctx, "delete sapp --ignore-not-found --timeout=5m", app.name, "-n", app.namespace)
		shopCluster(app.name + "-db").remove(ctx)
	}
}

// applyOtherShop is like applyShop, for an Application with another name.
func applyOtherShop(ctx context.Context, app application, blocks ...string) {
	GinkgoHelper()
	manifest := cluster.Read(testdata+"shop.yaml", "{name: shop}", "{name: "+app.name+"}")
	cluster.Apply(ctx, app.namespace, manifest+"  "+strings.Join(blocks, "\n  "))
}

// newOwnerLaptop returns the shell of a cluster administrator, which also has helm.
func newOwnerLaptop(ctx context.Context, namespace string) laptop {
	GinkgoHelper()
	dir, env := cluster.UserHome(ctx, cluster.UserConfig(namespace, "system:masters"))
	for i := range env {
		if strings.HasPrefix(env[i], "PATH=") {
			env[i] += ":" + filepath.Dir(cluster.Program("helm"))
		}
	}
	return laptop{dir: dir, env: env}
}

// printedCommand returns the part of a message that matches a regular expression.
func printedCommand(message, expression string) string {
	GinkgoHelper()
	Expect(message).To(MatchRegexp(expression))
	return regexp.MustCompile(expression).FindString(message)
}

// killOperator sends SIGKILL to the operator's steward module.
func killOperator(ctx context.Context) {
	GinkgoHelper()
	container := cluster.Kubectl(ctx, "get pods -l app.kubernetes.io/name=terdut-operator-steward -n", cluster.Namespace,
		"-o jsonpath={.items[0].status.containerStatuses[0].containerID}")
	Expect(node.KillContainer(ctx, container)).To(Succeed())
}

// writers are the shop, and a client outside the Application that keeps writing to one Cluster whatever happens.
type writers struct {
	payments *paymentStream
	stop     func()
	// reports are the IDs that the outside client has committed. Read them only after calling stop.
	reports []string
}

// startWriters starts both writers on the Cluster that the shop uses.
func startWriters(ctx context.Context, shop application, primary shopCluster) *writers {
	GinkgoHelper()
	// Every stream of payments uses the same IDs, so the rows of an earlier one would hide a loss.
	primary.sql(ctx, "DELETE FROM payments")
	address := primary.url(ctx, string(primary)+"-app")
	w := &writers{payments: startPayments(ctx, shop)}
	w.stop = inBackground(func(ctx context.Context) {
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
			defer cancel()
			if id, err := queryOnce(ctx, address, "INSERT INTO reports DEFAULT VALUES RETURNING id::text"); err == nil {
				w.reports = append(w.reports, id)
			}
		}, 100*time.Millisecond)
	})
	return w
}

// expectNoLoss stops the writers, and expects every acknowledged row in the new primary. It records the figures under
// the given name.
func (w *writers) expectNoLoss(ctx context.Context, name string, primary shopCluster) {
	GinkgoHelper()
	payments, outage := w.payments.finish(ctx)
	w.stop()
	Expect(w.reports).NotTo(BeEmpty())
	acknowledged := sets.New(payments...).Insert(w.reports...)
	lost := acknowledged.Difference(sets.New(strings.Fields(primary.sql(ctx, "TABLE payments; TABLE reports"))...))
	Expect(figures.Value("interop", name+"-write-stop-seconds", int(outage.Seconds()), "s")).To(Succeed())
	Expect(figures.Count("interop", name+"-rows-kept", acknowledged.Len()-lost.Len(), acknowledged.Len())).To(Succeed())
	Expect(lost).To(BeEmpty())
}
