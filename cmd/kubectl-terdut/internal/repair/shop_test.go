package repair

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

const (
	users = `"User"`
	votes = `support."Vote $Log"`
	// signUp is a statement that inserts a user and a vote by that user.
	signUp = `WITH u AS (INSERT INTO "User" (email) VALUES ('new@example.com') RETURNING "userId")
		INSERT INTO ` + votes + ` SELECT "userId", 7, '2026-12-20T14:02:00Z' FROM u`
	// shopWrites is a batch of statements that simulates normal traffic from the service.
	shopWrites = `INSERT INTO orders (customer_id) VALUES (150); UPDATE orders SET status = 'shipped' WHERE id = 601;
		UPDATE customers SET note = 'later' WHERE id = 150; DELETE FROM orders WHERE id = 901`
)

// newShop returns an incident with the database that the manual's recipes are tested on.
func newShop(t *testing.T) *incident {
	schema, err := os.ReadFile("../restore/testdata/shop.sql")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return newIncident(t, string(schema))
}

// undo repairs a column in all rows of a table.
func (in *incident) undo(table, column, wrong string) *Result {
	in.t.Helper()
	request := Request{Table: table, Where: "true", Columns: []string{column}, Triggers: FireTriggers}
	if wrong != "" {
		request.Wrong = []string{wrong}
	}
	return in.repair(request)
}

// remaining returns the number of rows that a repair has skipped.
func remaining(result *Result) (count int64) {
	for _, t := range result.Tables {
		count += t.Skipped
	}
	return count
}

func TestUpdateOfTwoColumns(t *testing.T) {
	in := newShop(t)
	in.damage(`UPDATE orders SET status = 'cancelled', "netPrice" = "netPrice" * 100`)
	in.serve(shopWrites)
	in.Expect(in.undo("orders", "status", "'cancelled'").Skips).To(ConsistOf(HaveField("Example", "'shipped'")))
	in.Expect(in.counts()).To(HaveKeyWithValue("orders", [3]int64{1, 999, 1}))
	in.undo("orders", "netPrice", `"netPrice" * 100`)
	in.expectExact()
}

func TestRoundedValues(t *testing.T) {
	in := newShop(t)
	in.damage(`UPDATE "User" SET latitude = latitude * 1.1, price = price * 1.075`)
	// For a few small values, the mistyped factor rounds to the same result as the real one, so those rows are not
	// skipped.
	in.Expect(remaining(in.undo(users, "latitude", "latitude * 1.11"))).To(And(BeNumerically(">", 80), BeNumerically("<", 100)))
	in.Expect(remaining(in.undo(users, "latitude", "latitude * 1.1"))).To(BeZero())
	in.Expect(remaining(in.undo("User", "price", "price * 1.075"))).To(BeZero())
	in.expectExact()
}

func TestJSONAndNull(t *testing.T) {
	in := newShop(t)
	in.damage(`UPDATE "User" SET "$settings" = '{"plan": "$0"}', old_value = ''`)
	in.Expect(remaining(in.undo(users, `"$settings"`, "'{}'"))).To(BeEquivalentTo(100))
	in.undo(users, "$settings", `'{"plan": "$0"}'`)
	in.Expect(in.counts()).To(Equal(map[string][3]int64{users: {0, 100, 0}}), "an empty string is not NULL")
	in.undo(users, "old_value", "''")
	in.expectExact()
}

func TestVolatileValues(t *testing.T) {
	in := newShop(t)
	in.damage(`UPDATE "User" SET "seenAt" = now(), email = gen_random_uuid()`)
	attempt := in.run(Request{Table: users, Where: "true", Columns: []string{"seenAt"}, Wrong: []string{"now()"}, Apply: true})
	in.Expect(remaining(attempt)).To(BeEquivalentTo(100))
	in.Expect(remaining(in.undo(users, "seenAt", attempt.Skips[0].Example))).To(BeZero())

	in.Expect(remaining(in.undo(users, "email", "gen_random_uuid()"))).To(BeEquivalentTo(100))
	in.Expect(in.undo(users, "email", "")).To(haveNote("--overwrite", "later changes"))
	in.expectExact()
}

func TestColumnSetByTrigger(t *testing.T) {
	in := newShop(t)
	in.damage("UPDATE tags SET color = 'red'")
	in.Expect(in.undo("tags", "color", "'red'").Triggers).To(ConsistOf(Trigger{"tags", "touch"}))
	in.Expect(in.query(in.live, "SELECT slug FROM tags WHERE color IS NOT NULL")).To(BeEmpty())
	in.Expect(in.counts()).To(Equal(map[string][3]int64{"tags": {0, 20, 0}}), "the trigger has set updated_at")
	in.Expect(in.refused(Request{Table: "tags", Where: "true", Columns: []string{"updated_at"}, Triggers: FireTriggers})).To(containAll("trigger", "tags"))
}

func TestCompositeKeyAndOtherFormats(t *testing.T) {
	in := newShop(t)
	const condition = `"userId" <= 50 AND "order" > 0`
	in.damage("DELETE FROM " + votes + " WHERE " + condition + "; UPDATE " + votes + " SET direction = 'down'")
	for _, setting := range []string{"TimeZone = 'Asia/Tokyo'", "DateStyle = 'SQL, DMY'"} {
		in.exec(in.live, fmt.Sprintf("ALTER DATABASE %q SET %s", in.live.Config().Database, setting))
	}
	in.live = in.reconnect(in.live)
	in.Expect(in.counts()).To(Equal(map[string][3]int64{votes: {100, 200, 0}}))
	in.undo(votes, "direction", "'down'")
	in.repair(Request{Table: "support.Vote $Log", Where: condition})
	in.expectExact()
}

func TestGeneratedKey(t *testing.T) {
	in := newShop(t)
	const condition = `name LIKE 'Tag $1%'`
	in.damage("DELETE FROM tags WHERE " + condition)
	in.Expect(in.repair(Request{Table: "tags", Where: condition}).Tables).To(ConsistOf(Change{Table: "tags", Inserted: 11}))
	in.expectExact()
}

func TestTableWithoutKey(t *testing.T) {
	in := newShop(t)
	in.damage("DELETE FROM page_views WHERE ctid IN (SELECT ctid FROM page_views LIMIT 5)")
	in.Expect(in.refused(Request{Table: "page_views", Where: "true"})).To(containAll("page_views", "primary key", cutoverGuide))
	in.Expect(in.refused(Request{Table: "page_views", Where: "true", Columns: []string{"path"}, Wrong: []string{"'/'"}})).To(ContainSubstring("primary key"))
	in.Expect(in.counts()).To(Equal(map[string][3]int64{"page_views": {5, 0, 0}}))
}

// TestConditionWithNow repairs a DELETE eight hours after it ran. The table has one row per hour.
func TestConditionWithNow(t *testing.T) {
	in := newShop(t)
	const condition = `"castAt" > now() - interval '7 days'`
	atAccident := strings.Replace(condition, "now()", "timestamptz '"+time.Now().Add(-8*time.Hour).Format(time.RFC3339)+"'", 1)
	in.damage("DELETE FROM " + votes + " WHERE " + atAccident)
	in.repair(Request{Table: votes, Where: condition})
	in.Expect(in.counts()).To(Equal(map[string][3]int64{votes: {8, 0, 0}}))
	in.repair(Request{Table: votes, Where: atAccident})
	in.expectExact()
}

func TestCascadingDelete(t *testing.T) {
	in := newShop(t)
	in.damage("DELETE FROM customers WHERE id <= 100")
	in.serve(shopWrites)
	in.Expect(in.repair(Request{Table: "customers", Where: "id <= 100", Triggers: FireTriggers}).Tables).To(ConsistOf(
		Change{Table: "customers", Inserted: 100}, Change{Table: "orders", Inserted: 500},
		Change{Table: "order_items", Inserted: 1000}, Change{Table: "support.tickets", Relinked: 100}))
	in.expectExact()
}

func TestConflictingRow(t *testing.T) {
	in := newShop(t)
	in.damage(`DELETE FROM "User" WHERE "userId" <= 5`)
	in.exec(in.live, `INSERT INTO "User" (email) VALUES ('3@example.com')`)
	request := Request{Table: users, Where: `"userId" <= 5`}
	in.Expect(in.repair(request).Text(request, "shop")).To(containAll("3@example.com", `("userId")=(3)`))
	in.Expect(in.counts()).To(Equal(map[string][3]int64{users: {1, 0, 1}, votes: {3, 0, 0}}))
}

func TestTruncate(t *testing.T) {
	in := newShop(t)
	in.damage(`TRUNCATE "User" CASCADE`)
	in.serve(signUp)
	in.Expect(in.counts()).To(Equal(map[string][3]int64{users: {100, 0, 1}, votes: {300, 0, 1}}))
	in.repair(Request{Table: users, Where: "true"})
	in.expectExact()
}

func TestRestartIdentityOfQuotedTables(t *testing.T) {
	in := newShop(t)
	in.damage(`TRUNCATE "User" RESTART IDENTITY CASCADE;` + signUp)
	for _, table := range []string{users, votes} {
		in.Expect(in.refused(Request{Table: table, Where: "true"})).To(containAll(users, `("userId")=(1)`))
	}
}

func TestDroppedColumn(t *testing.T) {
	in := newShop(t)
	in.damage(`ALTER TABLE "User" DROP email`)
	in.Expect(in.refused(Request{Table: users, Where: "true", Columns: []string{"email"}, Wrong: []string{"NULL"}})).To(containAll("email", "type text"))
	in.exec(in.live, `ALTER TABLE "User" ADD email text`)
	in.Expect(in.counts()).To(Equal(map[string][3]int64{users: {0, 100, 0}}))
	in.undo(users, "email", "NULL")
	in.expectExact()
}

func TestDroppedPartition(t *testing.T) {
	in := newShop(t)
	in.damage("DROP TABLE support.old_events")
	in.serve("DELETE FROM events WHERE id = 1")
	in.exec(in.live, "CREATE TABLE support.old_events PARTITION OF events FOR VALUES FROM (MINVALUE) TO ('2026-12-01Z')")
	in.Expect(in.compare("events").Text()).To(MatchRegexp(`(?m)^missing +and 545 more$`))
	in.repair(Request{Table: "support.old_events", Where: "true"})
	in.expectExact()
}
