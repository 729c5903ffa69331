package restore

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// selection returns "Select the rows" for a table and a condition. It enters the condition with read, as the guide advises.
func (in *incident) selection(table, rows string) string {
	read := page.InlineCode(in.t, guidePage, "Select the rows", "read ")
	variables := fmt.Sprintf("table='%s'\n%s <<'EOF'\n%s\nEOF", table, read, rows)
	return in.block("Select the rows", "count", "table=orders rows='true'", variables)
}

// undo returns "Undo an UPDATE" for a column and the expression that the accident assigned.
func (in *incident) undo(column, wrong string) string {
	variables := fmt.Sprintf("column='%s' wrong='%s'", column, strings.ReplaceAll(wrong, "'", `'\''`))
	return in.block("Undo an UPDATE", "UPDATE", `column=status wrong="'cancelled'"`, variables)
}

// insertion returns "Restore deleted rows".
func (in *incident) insertion() string { return in.block("Restore deleted rows", "INSERT") }

func wrongUpdate(in *incident) {
	in.damage(`UPDATE orders SET status = 'cancelled', "netPrice" = "netPrice" * 100`, "")
	in.restore("Restore a copy")
	selection := in.block("Select the rows", "count")
	in.Expect(in.run(selection)).To(ContainSubstring(" 1000\n"))
	output := in.runTwice(selection + in.block("Undo an UPDATE", "UPDATE"))
	in.Expect(output).To(ContainSubstring("shipped"), "the service's own update remains")
	in.Expect(in.unexplained(copyName, differentRows)).To(HaveKeyWithValue("orders", BeNumerically(">", 900)), "the second column is wrong")

	in.runTwice(selection + in.undo(`"netPrice"`, `"netPrice" * 100`))
	in.expectRepaired()
}

func roundedValues(in *incident) {
	in.damage(`UPDATE "User" SET latitude = latitude * 1.1, price = price * 1.075`, "")
	in.restore("Restore a copy")
	selection := in.selection(users, "true")
	// For a few small values, the mistyped factor has the same rounded result.
	partial := in.run(selection + in.undo("latitude", "latitude * 1.11"))
	in.Expect(in.remaining(partial)).To(And(BeNumerically(">", 80), BeNumerically("<", 100)))

	in.Expect(in.remaining(in.runTwice(selection + in.undo("latitude", "latitude * 1.1")))).To(BeZero())
	in.Expect(in.remaining(in.runTwice(selection + in.undo("price", "price * 1.075")))).To(BeZero())
	in.expectRepaired()
}

// jsonAndNull overwrites a json column that is NULL in half of the rows, and a text column that is NULL in all.
func jsonAndNull(in *incident) {
	in.damage(`UPDATE "User" SET "$settings" = '{"plan": "$0"}', old_value = ''`, "")
	in.restore("Restore a copy")
	selection := in.selection(users, "true")
	in.Expect(in.remaining(in.run(selection + in.undo(`"$settings"`, "'{}'")))).To(Equal(100))
	in.runTwice(selection + in.undo(`"$settings"`, `'{"plan": "$0"}'`))
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 100}), "an empty string is not NULL")
	in.runTwice(selection + in.undo("old_value", "''"))
	in.expectRepaired()
}

// volatileValues assigns expressions that have another value each time they are evaluated.
func volatileValues(in *incident) {
	in.damage(`UPDATE "User" SET "seenAt" = now(), email = gen_random_uuid()`, "")
	in.restore("Restore a copy")
	selection := in.selection(users, "true")
	output := in.run(selection + in.undo(`"seenAt"`, "now()"))
	in.Expect(in.remaining(output)).To(Equal(100))
	lastRow, _, _ := strings.Cut(output, "\n(10 rows)")
	shown := strings.TrimSpace(lastRow[strings.LastIndex(lastRow, "|")+1:])
	in.Expect(in.remaining(in.runTwice(selection + in.undo(`"seenAt"`, "'"+shown+"'")))).To(BeZero())

	undo := selection + in.undo("email", "gen_random_uuid()")
	in.Expect(in.remaining(in.run(undo))).To(Equal(100))
	condition := page.InlineCode(in.t, guidePage, "Undo an UPDATE", "wrong_value")
	in.runTwice(page.Replace(in.t, guidePage, undo, condition, ""))
	in.expectRepaired()
}

// triggerColumn has a trigger that sets updated_at, so the repaired rows differ from the copy in that column.
func triggerColumn(in *incident) {
	in.damage("UPDATE tags SET color = 'red'", "")
	in.restore("Restore a copy")
	condition := page.InlineCode(in.t, guidePage, "Compare the rows", "updated_at")
	check := in.selection("tags", "true") + in.block("Compare the rows", "rows.sql", "GROUP BY", condition+" GROUP BY")
	in.Expect(in.run(check)).To(ContainSubstring(" 20 tags\n"))
	in.runTwice(in.selection("tags", "true") + in.undo("color", "'red'"))
	in.Expect(in.run(check)).NotTo(ContainSubstring("tags"))
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{"tags": 20}))
}

// compositeKey has a time in its key, and the two databases print times in different zones.
func compositeKey(in *incident) {
	in.damage(`DELETE FROM `+votes+` WHERE "userId" <= 50 AND "order" > 0; UPDATE `+votes+` SET direction = 'down'`, "")
	in.restore("Restore a copy")
	alterDatabase := fmt.Sprintf("ALTER DATABASE %q ", in.live.Config().Database)
	in.exec(in.live, alterDatabase+"SET TimeZone = 'Asia/Tokyo'")

	in.runTwice(in.selection(votes, "true") + in.undo("direction", "'down'"))
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{votes: 100}))
	in.runTwice(in.selection(votes, `"userId" <= 50 AND "order" > 0`) + in.insertion())
	in.exec(in.live, alterDatabase+"RESET TimeZone")
	in.expectRepaired()
}

func generatedKey(in *incident) {
	const condition = `name LIKE 'Tag $1%'`
	in.damage("DELETE FROM tags WHERE "+condition, "")
	in.restore("Restore a copy")
	in.Expect(in.runTwice(in.selection("tags", condition) + in.insertion())).To(ContainSubstring("INSERT 0 11"))
	in.expectRepaired()
}

// noPrimaryKey deletes some of many identical rows. The recipes must fail instead of guessing, and the check must count the rows.
func noPrimaryKey(in *incident) {
	in.damage("DELETE FROM page_views WHERE ctid IN (SELECT ctid FROM page_views LIMIT 5)", "")
	in.restore("Restore a copy")
	for _, recipe := range []string{in.insertion(), in.undo("path", "'/'")} {
		output, err := in.try(in.selection("page_views", "true") + recipe)
		in.Expect(err).To(HaveOccurred(), output)
	}
	in.Expect(in.unexplained(copyName, missingRows)).To(Equal(rowCounts{"page_views": 5}))
}

// conditionWithNow repairs a DELETE eight hours after it ran. The table has one row per hour.
func conditionWithNow(in *incident) {
	const condition = `"castAt" > now() - interval '7 days'`
	accident := time.Now().Add(-8 * time.Hour).Format(time.RFC3339)
	atAccident := strings.Replace(condition, "now()", "timestamptz '"+accident+"'", 1)
	in.damage("DELETE FROM "+votes+" WHERE "+atAccident, "")
	in.restore("Restore a copy")
	in.runTwice(in.selection(votes, condition) + in.insertion())
	in.Expect(in.compareRows(copyName)).To(MatchRegexp(`(?s)^missing:\n.* 8 support."Vote \$Log"\n.*different:\n`))

	in.runTwice(in.selection(votes, atAccident) + in.insertion())
	in.expectRepaired()
}

func cascadingDelete(in *incident) {
	in.damage("DELETE FROM customers WHERE id <= 100", "")
	in.restore("Restore a copy")
	list := in.selection("customers", "id <= 100") + in.block("Follow a cascade", "ROLLBACK")
	for range 2 {
		in.Expect(strings.Join(strings.Fields(in.run(list)), " ")).To(And(
			ContainSubstring("customers | 100 | 0"), ContainSubstring("orders | 500 | 0"),
			ContainSubstring("order_items | 1000 | 0"), ContainSubstring("support.tickets | 0 | 100"), ContainSubstring("(4 rows)")))
	}
	for variables := range strings.Lines(in.block("Follow a cascade", "table=customers")) {
		in.Expect(in.unexplained(copyName, missingRows)).NotTo(BeEmpty())
		in.runTwice(in.block("Select the rows", "count", "table=orders rows='true'", variables) + in.insertion())
	}
	in.Expect(in.unexplained(copyName, differentRows)).To(And(HaveLen(1), HaveKey("support.tickets")), "one table is still damaged")

	in.runTwice(in.selection("support.tickets", "customer_id <= 100") + in.undo("customer_id", "NULL"))
	in.expectRepaired()
}

// conflictingRow has a deleted user who signs up again with the same address.
func conflictingRow(in *incident) {
	in.damage(`DELETE FROM "User" WHERE "userId" <= 5`, "")
	in.exec(in.live, `INSERT INTO "User" (email) VALUES ('3@example.com')`)
	in.restore("Restore a copy")
	output, err := in.try(in.selection(users, `"userId" <= 5`) + in.insertion())
	in.Expect(err).To(HaveOccurred())
	in.Expect(output).To(ContainSubstring("3@example.com"))
	in.Expect(in.unexplained(copyName, missingRows)).To(Equal(rowCounts{users: 5, votes: 15}))

	for _, table := range []string{users, votes} {
		in.runTwice(in.selection(table, `"userId" <= 5 AND "userId" <> 3`) + in.insertion())
	}
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 1, votes: 3}))
}

func truncatedTables(in *incident) {
	in.damage(`TRUNCATE "User" CASCADE`, "")
	in.exec(in.live, signUp)
	in.exec(in.control, signUp)
	in.restore("Restore a copy")
	in.Expect(in.unexplained(copyName, missingRows)).To(Equal(rowCounts{users: 100, votes: 300}))
	in.runTwice(in.selection(users, "true") + in.insertion())
	in.Expect(in.unexplained(copyName, missingRows)).To(Equal(rowCounts{votes: 300}))
	in.runTwice(in.selection(votes, "true") + in.insertion())
	in.expectRepaired()
}

// restartedIdentityAsDelete ignores the guide's warning. No row is missing afterwards, but the check shows the reused ID.
func restartedIdentityAsDelete(in *incident) {
	in.damage(`TRUNCATE "User" RESTART IDENTITY CASCADE`, "")
	in.exec(in.live, signUp)
	in.restore("Restore a copy")
	in.runTwice(in.selection(users, "true") + in.insertion() + in.selection(votes, "true") + in.insertion())
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 1}))
}

func droppedColumn(in *incident) {
	in.damage(`ALTER TABLE "User" DROP email`, "")
	in.restore("Restore a copy")
	in.exec(in.live, `ALTER TABLE "User" ADD email text`)
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 100}))
	in.Expect(in.remaining(in.runTwice(in.selection(users, "true") + in.undo("email", "NULL")))).To(BeZero())
	in.Expect(in.unexplained(copyName, differentRows)).To(BeEmpty())
	in.expectRightRows()

	in.Expect(in.schemaDifferences()).To(MatchRegexp(`(?m)^< .* UNIQUE \(email\)`))
	in.exec(in.live, `ALTER TABLE "User" ADD UNIQUE (email)`)
	in.Expect(in.schemaDifferences()).To(And(ContainSubstring("email text"), Not(ContainSubstring("UNIQUE"))))
}

func droppedPartition(in *incident) {
	in.damage("DROP TABLE support.old_events", "")
	in.excused.Insert(rowKey{"events", 1901}) // it was deleted after the moment
	in.restore("Restore a copy")
	in.exec(in.live, "CREATE TABLE support.old_events PARTITION OF events FOR VALUES FROM (MINVALUE) TO ('2026-12-01Z')")
	in.Expect(in.unexplained(copyName, missingRows)).To(HaveKey("events"))
	recipe := in.selection("support.old_events", "true") + in.insertion()
	in.run(recipe)
	// The service deletes restored rows here. As the guide says, a later repetition would return them.
	in.Expect(in.run(recipe)).To(ContainSubstring("INSERT 0 0"))
	in.expectRepaired()
}
