package repair

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
)

func allOf(table string, triggers TriggerMode) Request {
	return Request{Table: table, Where: "true", Triggers: triggers}
}

func TestHashingTrigger(t *testing.T) {
	for _, definition := range []string{"id int PRIMARY KEY", "id int"} {
		t.Run(definition, func(t *testing.T) {
			in := newIncident(t, "CREATE TABLE users (id int PRIMARY KEY); INSERT INTO users VALUES (1);"+
				"CREATE TABLE logins ("+definition+" REFERENCES users ON DELETE CASCADE, password text);"+
				createTrigger("hash", "BEFORE INSERT OR UPDATE ON logins", "NEW.password = md5(NEW.password)")+
				"INSERT INTO logins VALUES (1, 'open sesame')")
			in.damage("DELETE FROM users")
			undecided := allOf("users", "")
			in.Expect(in.run(undecided).Text(undecided, "shop")).To(containAll("hash on logins", fireAdvice, skipAdvice))
			in.Expect(in.refused(undecided)).To(containAll("requires --triggers", "hash on logins"))
			in.Expect(in.refused(allOf("users", FireTriggers))).To(containAll("logins", "--triggers=skip"))
			in.Expect(in.repair(allOf("users", SkipTriggers)).LeavesDamage()).To(BeFalse())
			in.expectExact()
		})
	}
}

// TestTriggersThatWriteOtherTables checks that one mode repairs each accident exactly, and that the other mode names the
// table that it leaves wrong.
func TestTriggersThatWriteOtherTables(t *testing.T) {
	const tables = `CREATE TABLE items (id int PRIMARY KEY); CREATE TABLE totals (id int PRIMARY KEY, amount int, note text);
		CREATE TABLE wallets (item int REFERENCES items ON DELETE CASCADE); INSERT INTO totals VALUES (1, 10);`
	const counter = "UPDATE totals SET amount = amount + CASE TG_OP WHEN 'INSERT' THEN 1 ELSE -1 END"
	for name, c := range map[string]struct {
		when, body, accident, table string
		right, wrong                TriggerMode
	}{
		"stock":     {"INSERT", "UPDATE totals SET amount = amount - 1", "DELETE FROM items", "totals", SkipTriggers, FireTriggers},
		"dynamic":   {"INSERT", "EXECUTE 'UPDATE tot' || 'als SET amount = amount - 1'", "DELETE FROM items", "totals", SkipTriggers, FireTriggers},
		"counter":   {"INSERT OR DELETE", counter, "DELETE FROM items", "totals", FireTriggers, SkipTriggers},
		"truncated": {"INSERT OR DELETE", counter, "TRUNCATE items CASCADE", "totals", SkipTriggers, FireTriggers},
		"wallet":    {"INSERT", "INSERT INTO wallets VALUES (NEW.id)", "DELETE FROM items", "wallets", SkipTriggers, FireTriggers},
	} {
		t.Run(name, func(t *testing.T) {
			in := newIncident(t, tables+createTrigger("act", "AFTER "+c.when+" ON items", c.body)+"INSERT INTO items VALUES (1), (2)")
			in.damage(c.accident)
			in.serve("UPDATE totals SET note = 'the trigger does not write this column'")
			in.Expect(in.repair(allOf("items", c.right)).LeavesDamage()).To(BeFalse())
			in.expectExact()

			in.damage(c.accident)
			in.Expect(in.repair(allOf("items", c.wrong)).Remaining).To(ConsistOf(
				And(HaveField("Table", c.table), HaveField("Command", HaveSuffix("--table "+c.table)))))
			in.Expect(in.differences()).To(ContainElement(HavePrefix("+" + c.table)))
		})
	}
}

func TestTriggersSeeTheTimeZoneOfTheDatabase(t *testing.T) {
	in := newIncident(t, `SET TimeZone = 'Asia/Tokyo'; CREATE TABLE sales (id int PRIMARY KEY, at timestamptz);
		CREATE TABLE days (day date PRIMARY KEY, sales int); INSERT INTO days VALUES ('2026-12-20', 0), ('2026-12-21', 0);`+
		createTrigger("count_sales", "AFTER INSERT OR DELETE ON sales", `UPDATE days SET sales = sales + 1 WHERE day = NEW.at::date;
			UPDATE days SET sales = sales - 1 WHERE day = OLD.at::date`)+"INSERT INTO sales VALUES (1, '2026-12-20T20:00Z')")
	in.exec(in.live, fmt.Sprintf("ALTER DATABASE %q SET TimeZone = 'Asia/Tokyo'", in.live.Config().Database))
	in.live = in.reconnect(in.live)
	in.damage("DELETE FROM sales")
	in.Expect(in.repair(allOf("sales", FireTriggers)).LeavesDamage()).To(BeFalse())
	in.expectExact()
}

func TestTriggerThatSetsATimestamp(t *testing.T) {
	in := newIncident(t, "CREATE TABLE a (id int PRIMARY KEY, at timestamp(3)); INSERT INTO a VALUES (1, '2026-12-01');"+
		createTrigger("touch", "BEFORE INSERT OR UPDATE ON a", "NEW.at = now()"))
	in.damage("DELETE FROM a")
	in.Expect(in.repair(allOf("a", FireTriggers)).Remaining).To(ConsistOf(damaged("a", "time of the repair", 1)))

	in.damage("DELETE FROM a;" + createTrigger("truncate_time", "BEFORE INSERT OR UPDATE ON a", "NEW.at = '2020-01-01'"))
	in.Expect(in.refused(allOf("a", FireTriggers))).To(ContainSubstring("--triggers=skip"))
}

func TestOnlyTriggersThatCouldFireAreNamed(t *testing.T) {
	in := newIncident(t, `CREATE TABLE a (id int PRIMARY KEY, code text UNIQUE, n int);
		CREATE TABLE b (id int PRIMARY KEY, code text REFERENCES a (code) ON UPDATE CASCADE ON DELETE SET NULL);
		INSERT INTO a VALUES (1, 'x', 1); INSERT INTO b VALUES (1, 'x');`+
		createTrigger("of_n", "AFTER UPDATE OF n ON a", "NULL")+createTrigger("deleted", "AFTER DELETE ON a", "NULL")+
		createTrigger("updated", "AFTER UPDATE ON b", "NULL")+createTrigger("inserted", "AFTER INSERT ON b", "NULL")+
		createTrigger("disabled", "AFTER INSERT OR UPDATE ON a", "NULL")+"ALTER TABLE a DISABLE TRIGGER disabled")
	in.damage("UPDATE a SET code = 'y'")
	in.Expect(in.run(Request{Table: "a", Where: "true", Columns: []string{"code"}}).Triggers).To(ConsistOf(Trigger{"b", "updated"}))
	in.damage("DELETE FROM a")
	in.Expect(in.run(allOf("a", "")).Triggers).To(ConsistOf(Trigger{"b", "updated"}))
}

// TestSkippingKeepsTriggersAndForeignKeys stops a repair after it has disabled the triggers, and then deletes a parent
// while it waits to insert the child.
func TestSkippingKeepsTriggersAndForeignKeys(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE log (post int REFERENCES posts ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED)
			PARTITION BY LIST (post);
		CREATE TABLE one PARTITION OF log FOR VALUES IN (1); CREATE TABLE two PARTITION OF log FOR VALUES IN (2);
		CREATE TABLE rest PARTITION OF log DEFAULT; INSERT INTO log VALUES (1); SET CONSTRAINTS ALL IMMEDIATE;`+
		createTrigger("reject", "BEFORE INSERT ON log", "RAISE 'fired'")+
		"ALTER TABLE one ENABLE ALWAYS TRIGGER reject; ALTER TABLE two DISABLE TRIGGER reject")
	const modes = "SELECT format('%s %s %s', tgrelid::regclass, tgname, tgenabled) FROM pg_trigger ORDER BY oid"
	before := in.query(in.live, modes)
	request := Request{Table: "users", Where: "id = 1", Triggers: SkipTriggers}
	in.damage(deleteFirstUser)

	b := in.block("SELECT FROM reports FOR UPDATE", request)
	in.Expect(in.query(in.live, modes)).To(Equal(before))
	in.exec(in.live, "SELECT pg_terminate_backend(pid)"+waitingSessions)
	in.Expect(<-b.ended).To(HaveOccurred())
	in.exec(b.writer, "ROLLBACK")
	in.Expect(in.query(in.live, modes)).To(Equal(before))

	b = in.block("DELETE FROM topics WHERE id = 1", request)
	in.exec(b.writer, "COMMIT")
	in.exec(in.control, "DELETE FROM topics WHERE id = 1")
	in.Expect(<-b.ended).To(MatchError(containAll("nothing was written", "foreign key", "topics")))

	in.repair(request)
	in.Expect(in.query(in.live, modes)).To(Equal(before))
	in.expectExact()
}
