//go:build e2e

package nodes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// dropTable takes both ways of the restore page from one copy: the table, and then the whole database.
func dropTable(ctx context.Context, t *team) {
	const orders = 1000
	t.apply(ctx, t.manifest()+"  network: {}\n")
	Expect(t.app.sql(ctx, fmt.Sprintf("INSERT INTO orders SELECT generate_series(1, %d)", orders))).To(BeEmpty())
	moment := time.Now().Truncate(time.Second).Add(time.Second)
	Eventually(ctx, time.Now).Should(BeTemporally(">", moment))
	Expect(t.app.sql(ctx, "DROP TABLE orders")).To(BeEmpty())

	printed := t.backUp(ctx)
	duplicate := t.restoreCopy(ctx, printed.Restore.Archive, printed.Version, moment)
	t.run(ctx, restoreATable.block("terdut dump"))
	publish("recovery-table-back-seconds", seconds(time.Since(moment)), "s")
	t.publishOutage("dropped-table", moment)
	rows, err := t.app.sql(ctx, "SET ROLE app; SELECT id FROM orders")
	Expect(err).NotTo(HaveOccurred())
	t.expectNoLoss(orders - len(rows) + len(t.writes().missingIn(ctx, t.app)))

	t.switchToCopy(ctx, duplicate, printed.Version, moment)
}

// switchToCopy moves the pods to a copy as of a moment, and expects that later rows stay in the old database.
func (t *team) switchToCopy(ctx context.Context, duplicate application, version string, moment time.Time) {
	t.hasCounted = false
	// This cluster has no on-call server.
	t.writeFile("copy.yaml", goBackInTime.block("tier: critical", "version: 17", "version: "+version, "onCall:", "# onCall:"))
	t.run(ctx, goBackInTime.block("kubectl apply"))
	Eventually(ctx, func(g Gomega) { duplicate.expectHealthy(ctx, g) }).Should(Succeed())

	switched := time.Now()
	withoutDatabase, _, _ := strings.Cut(t.manifest(), "  database:\n")
	t.apply(ctx, withoutDatabase+"  network: {}"+goBackInTime.block("shop-copy-db-app", "spec:\n", ""))
	t.run(ctx, "kubectl terdut status shop --wait")
	t.awaitWrites(ctx)
	t.publishOutage("switch", switched)

	all := t.writes()
	onlyInOld := all.missingIn(ctx, duplicate)
	onlyInCopy := all.missingIn(ctx, t.app)
	lost := onlyInOld.without(func(a attempt) bool { return a.Ended.After(moment) && !slices.Contains(onlyInCopy, a) })
	t.expectNoLoss(len(lost))
	Expect(onlyInCopy).To(HaveEach(HaveField("Began", BeTemporally(">", onlyInOld[len(onlyInOld)-1].Ended))),
		"pods have written to both databases at once")
	duplicate.awaitClient(ctx, "shop")

	t.apply(ctx, goBackInTime.block("shop-old"))
	t.app.awaitClient(ctx, "shop-old")
	later := onlyInOld[0].Row
	Expect(t.run(ctx, `kubectl terdut psql shop-old -- -c "SELECT id FROM writes WHERE id = '`+later+`'"`)).To(ContainSubstring(later))
}

// awaitClient waits until the NetworkPolicy of the database admits another Application. Nothing enforces it here.
func (a application) awaitClient(ctx context.Context, name string) {
	GinkgoHelper()
	Eventually(ctx, cluster.Kubectl).WithTimeout(time.Minute).
		WithArguments("get networkpolicy -o jsonpath={.spec.ingress}", a.name()+".database", "-n", a.namespace()).
		Should(ContainSubstring(`"%s"`, name))
}

// removeDatabase has the operator delete a database, and expects its last writes in the archive.
func removeDatabase(ctx context.Context, t *team) {
	last := t.app.awaitBackup(ctx)
	t.apply(ctx, smallManifest("null"))
	Eventually(ctx, t.app.hasNoCluster).Should(BeTrue())
	Eventually(ctx, t.app.instances).Should(BeEmpty())
	duplicate := t.restoreCopy(ctx, last.Archive, fmt.Sprint(last.Version), time.Time{})
	t.expectNoLoss(len(t.writes().missingIn(ctx, duplicate)))
}
