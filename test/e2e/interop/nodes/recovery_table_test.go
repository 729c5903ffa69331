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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// orders is the initial number of rows in the orders table.
const orders = 1000

// dropTable drops a table and then runs each procedure of the restore guide in turn: restore the table, cut over to a
// copy of the whole database, restore rows from a second copy, and return to a single Application.
func dropTable(ctx context.Context, t *team) {
	t.apply(ctx, t.manifest()+"  network: {}\n")
	Expect(t.app.sql(ctx, fmt.Sprintf("INSERT INTO orders SELECT generate_series(1, %d)", orders))).To(BeEmpty())
	moment := awaitNextSecond(ctx)
	Expect(t.app.sql(ctx, "DROP TABLE orders")).To(BeEmpty())

	duplicate := t.restoreMoment(ctx, t.app, moment)
	t.run(ctx, moveSequences.block("setval", copyOnPage, duplicate.name()))
	t.run(ctx, restoreATable.block("pg_constraint", copyOnPage, duplicate.name())+restoreATable.block("terdut dump"))
	publish("recovery-table-back-seconds", seconds(time.Since(moment)), "s")
	t.publishOutage("dropped-table", moment)
	rows, err := t.app.sql(ctx, "SET ROLE app; SELECT id FROM orders")
	Expect(err).NotTo(HaveOccurred())
	t.expectNoLoss(orders - len(rows) + len(t.writes().missingIn(ctx, t.app)))

	t.switchToCopy(ctx, duplicate, moment)
	switched := time.Now()
	t.expectToStayOn(ctx, duplicate)
	t.deleteRows(ctx, duplicate)
	t.pasteRestoreTooEarly(ctx, duplicate)
	t.returnToOneApplication(ctx, duplicate, switched)
	t.changeSetting(ctx)
}

// awaitNextSecond waits until the next whole second has passed, and returns it for use as a restore target.
func awaitNextSecond(ctx context.Context) time.Time {
	moment := time.Now().Truncate(time.Second).Add(time.Second)
	Eventually(ctx, time.Now).Should(BeTemporally(">", moment))
	return moment
}

// switchToCopy cuts the pods over to a point-in-time copy while a psql console is open. Rows written between that point
// in time and the cutover must remain in the old database. The pods must keep serving until the console is closed. If
// they stop earlier, the spec fails only after the figures have been published.
func (t *team) switchToCopy(ctx context.Context, duplicate application, moment time.Time) {
	t.hasCounted = false
	name := duplicate.name()
	t.run(ctx, "kubectl terdut psql shop -- -c 'SELECT pg_sleep(3600)' </dev/null >console.log 2>&1 &")
	t.run(ctx, goBackInTime.block("--production", copyOnPage, name, "2026-12-20T14:01:00Z", moment.Format(time.RFC3339)))
	Eventually(ctx, func(g Gomega) { duplicate.expectHealthy(ctx, g) }).Should(Succeed())
	console := t.awaitConsole(ctx)

	switched := time.Now()
	t.apply(ctx, t.manifestOnCopy(duplicate))
	interrupted := InterceptGomegaFailure(func() {
		// If the three pods were being stopped, they could not complete this many writes before they exit.
		Eventually(ctx, func() int { return len(t.logs.attempts(t.app, switched).acknowledged()) }).WithTimeout(time.Minute).
			Should(BeNumerically(">=", 60), "the pods have stopped for a console")
		Expect(t.app.conditions(ctx)).To(haveCondition(steward.ConditionReady, metav1.ConditionFalse, "delete job "+console))
	})
	t.run(ctx, "kubectl delete job "+console)
	t.run(ctx, "kubectl terdut status shop --wait")
	t.awaitWrites(ctx)
	t.publishOutage("switch", switched)

	all := t.writes()
	onlyInOld := all.missingIn(ctx, duplicate)
	onlyInCopy := all.missingIn(ctx, t.app)
	lost := onlyInOld.without(func(a attempt) bool { return a.Ended.After(moment) && !slices.Contains(onlyInCopy, a) })
	t.expectNoLoss(len(lost))
	Expect(interrupted).NotTo(HaveOccurred())
	Expect(onlyInCopy).To(HaveEach(HaveField("Began", BeTemporally(">", onlyInOld[len(onlyInOld)-1].Ended))),
		"pods have written to both databases at once")
	duplicate.awaitClient(ctx, "shop")

	t.apply(ctx, readOldData.block("shop-old"))
	t.app.awaitClient(ctx, "shop-old")
	later := onlyInOld[0].Row
	Expect(t.run(ctx, `kubectl terdut psql shop-old -- -c "SELECT id FROM writes WHERE id = '`+later+`'"`)).To(ContainSubstring(later))
	Eventually(ctx, t.run).WithTimeout(time.Minute).WithArguments(goBackInTime.block("pg_stat_activity")).
		Should(ContainSubstring("(0 rows)"), "a client still uses the old database")
	Expect(t.run(ctx, compareRows.block("terdut repair", copyOnPage, "shop-old"))).To(MatchRegexp(`(?m)^writes +[1-9]`))
}

// manifestWith returns the Application's manifest with spec.database replaced by the given YAML.
func (t *team) manifestWith(database string) string {
	withoutDatabase, _, _ := strings.Cut(t.manifest(), "  database:\n")
	return withoutDatabase + "  network: {}\n" + database
}

// manifestOnCopy returns the Application's manifest with a database secretRef that points to the copy, as in the guide.
func (t *team) manifestOnCopy(duplicate application) string {
	return t.manifestWith(goBackInTime.block("secretRef", copyOnPage, duplicate.name(), "spec:\n", ""))
}

// awaitConsole waits until the console is connected, and returns the name of its Job.
func (t *team) awaitConsole(ctx context.Context) string {
	GinkgoHelper()
	Eventually(ctx, t.app.sql).WithArguments("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'").Should(HaveLen(1))
	selector := steward.LabelProcessOf + "=shop," + steward.LabelCommand + "=psql"
	names := strings.Fields(cluster.Kubectl(ctx, "get jobs -o jsonpath={.items[*].metadata.name} -l", selector, "-n", t.app.namespace()))
	Expect(names).To(HaveLen(1))
	return names[0]
}

// expectToStayOn checks that, after the cutover, the plugin's commands refer to the copy and a rollback does not return
// to the old database.
func (t *team) expectToStayOn(ctx context.Context, duplicate application) {
	since := time.Now()
	Expect(t.refused(ctx, "kubectl terdut rollback shop")).To(ContainSubstring("nothing was changed"))
	Expect(t.run(ctx, "kubectl terdut status shop")).To(And(MatchRegexp(`Database: +Cluster %s `, duplicate.databaseName()),
		MatchRegexp(`Database \(secretRef\) +True`), MatchRegexp(`Backup \(secretRef\) +True`)))
	Expect(t.run(ctx, "kubectl terdut history shop")).To(MatchRegexp(`Cluster %s .* running`, duplicate.databaseName()))
	Expect(t.run(ctx, "kubectl terdut backup shop --list")).To(And(ContainSubstring(duplicate.name()), Not(ContainSubstring("restore:"))))
	Expect(t.refused(ctx, "kubectl terdut backup shop")).To(ContainSubstring("backup -n %s %s", t.app.namespace(), duplicate.name()))
	t.awaitWrites(ctx)
	t.expectNoLoss(len(t.logs.attempts(t.app, since).missingIn(ctx, duplicate)))
}

// deleteRows simulates a second incident. It deletes rows from the first copy, which is now the production database,
// and recovers them from a second copy.
func (t *team) deleteRows(ctx context.Context, production application) {
	const added = 50
	t.hasCounted = false
	moment := awaitNextSecond(ctx)
	accident := fmt.Sprintf("DELETE FROM orders WHERE id <= 300; INSERT INTO orders SELECT %d + generate_series(1, %d)", orders, added)
	Expect(production.sql(ctx, accident)).To(BeEmpty())
	instances := production.instanceUIDs(ctx)

	second := t.restoreMoment(ctx, production, moment)
	t.run(ctx, restoreRows.block("terdut repair", copyOnPage, second.name(), "customers", "orders", "100'", "300' --apply"))
	t.publishOutage("deleted-rows", moment)
	rows, err := production.sql(ctx, "SELECT id FROM orders")
	Expect(err).NotTo(HaveOccurred())
	t.expectNoLoss(orders + added - len(rows) + len(t.logs.attempts(t.app, moment).missingIn(ctx, production)))
	Expect(production.instanceUIDs(ctx)).To(Equal(instances))
	Expect(t.run(ctx, compareRows.block("terdut repair", copyOnPage, second.name()))).
		To(MatchRegexp(`NEW\norders +0 +0 +%d\n(writes +0 +0 +\d+\n)?These`, added))

	t.run(ctx, "kubectl patch sapp "+second.name()+` --type=merge -p '{"spec": {"database": {"restore": {"time": null}}}}'`)
	Expect(t.refused(ctx, "kubectl terdut status --wait "+second.name())).To(ContainSubstring(steward.ReasonRestoreIgnored))
	t.run(ctx, "kubectl delete sapp "+second.name())
}

// awaitClient waits until the database's NetworkPolicy allows the named Application. It checks only the policy's spec,
// because this cluster does not enforce NetworkPolicies.
func (a application) awaitClient(ctx context.Context, name string) {
	GinkgoHelper()
	Eventually(ctx, cluster.Kubectl).WithTimeout(time.Minute).
		WithArguments("get networkpolicy -o jsonpath={.spec.ingress}", a.name()+".database", "-n", a.namespace()).
		Should(ContainSubstring(`"%s"`, name))
}

// removeDatabase removes the database from the spec so that the operator deletes it, and expects a restore from the
// archive to contain the last writes.
func removeDatabase(ctx context.Context, t *team) {
	last := t.app.awaitBackup(ctx)
	t.apply(ctx, smallManifest("null"))
	Eventually(ctx, t.app.hasNoCluster).Should(BeTrue())
	Eventually(ctx, t.app.instances).Should(BeEmpty())
	duplicate := t.restoreArchive(ctx, last.Archive, fmt.Sprint(last.Version))
	t.expectNoLoss(len(t.writes().missingIn(ctx, duplicate)))
}
