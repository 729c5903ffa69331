package repair

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
)

func TestColumnsThatShareACheck(t *testing.T) {
	in := newIncident(t, `CREATE DOMAIN required AS text NOT NULL;
		CREATE TABLE orders (id int PRIMARY KEY, status text, cancelled_at date, note required,
		  CHECK ((status = 'cancelled') = (cancelled_at IS NOT NULL)));
		INSERT INTO orders VALUES (1, 'paid', NULL, ''), (2, 'cancelled', '2026-01-01', ''), (3, 'paid', NULL, '')`)
	in.damage("UPDATE orders SET status = 'cancelled', cancelled_at = '2026-12-20'")
	in.serve("UPDATE orders SET status = 'shipped', cancelled_at = NULL WHERE id = 3")
	request := Request{Table: "orders", Where: "id = 1", Columns: []string{"status"}, Wrong: []string{"'cancelled'"}}
	in.Expect(in.repair(request).Skips).To(ConsistOf(skipped("orders", "orders_check", "(1)")))

	request = Request{Table: "orders", Where: "true", Columns: []string{"status", "cancelled_at"}, Wrong: []string{"'cancelled'", "'2026-12-20'"}}
	in.Expect(in.repair(request).Skips).To(ConsistOf(skipped("orders", "status has neither", "(3)")))
	in.expectExact()
	in.Expect(in.refused(Request{Table: "orders", Where: "true", Columns: []string{"status", "status"}})).To(ContainSubstring("twice"))
}

func TestColumnThatIsWrongInNearlyEveryRow(t *testing.T) {
	in := newIncident(t, fmt.Sprintf(shuffledAccounts, 100))
	in.damage("UPDATE accounts SET plan = 'free' WHERE id > 1")
	in.serve("UPDATE accounts SET plan = 'trial' WHERE id = 2; DELETE FROM accounts WHERE id = 3")
	result := in.run(undoPlan)
	in.Expect(result.Missing).To(BeEquivalentTo(1))
	in.Expect(result.Tables).To(ConsistOf(Change{Table: "accounts", Updated: 97, Skipped: 1}))
	in.Expect(result.Skips).To(ConsistOf(skipped("accounts", "neither", "(2)")))
	in.expectExact()
}

func TestColumnThatRefersToItsOwnTable(t *testing.T) {
	in := newIncident(t, `CREATE TABLE a (id int PRIMARY KEY, code text UNIQUE, parent text REFERENCES a (code));
		INSERT INTO a VALUES (1, 'x', NULL), (2, 'y', 'x')`)
	in.damage("UPDATE a SET parent = NULL")
	in.repair(Request{Table: "a", Where: "true", Columns: []string{"parent"}, Wrong: []string{"NULL"}})
	in.expectExact()
}

func TestChildrenThatCannotBeWritten(t *testing.T) {
	in := newIncident(t, `CREATE TABLE users (id int PRIMARY KEY); INSERT INTO users VALUES (1), (2);
		CREATE TABLE visits (day int PRIMARY KEY, user_id int REFERENCES users ON DELETE CASCADE) PARTITION BY LIST (day);
		CREATE TABLE visits_1 PARTITION OF visits FOR VALUES IN (1); CREATE TABLE visits_2 PARTITION OF visits FOR VALUES IN (2, 3);
		CREATE TABLE bookings (id int PRIMARY KEY, user_id int REFERENCES users ON DELETE CASCADE, days int4range, price int,
		  EXCLUDE USING gist (days WITH &&));
		CREATE TABLE tickets (id int PRIMARY KEY, user_id int REFERENCES users ON DELETE SET NULL, state text);
		INSERT INTO visits VALUES (1, 1), (2, 1), (3, 1); INSERT INTO tickets VALUES (1, 1, 'open'), (2, 1, 'closed');
		INSERT INTO bookings VALUES (1, 1, '[1,5)', 1), (2, 1, '[5,6)', -1), (3, 1, '[6,7)', NULL), (4, 1, '[7,8)', 1)`)
	in.damage(deleteFirstUser + `; DROP TABLE visits_1; ALTER TABLE visits_2 ADD CHECK (day < 3);
		INSERT INTO bookings VALUES (5, 2, '[2,3)', 1); ALTER TABLE bookings ADD CHECK (price > 0), ALTER price SET NOT NULL;
		ALTER TABLE tickets ADD CHECK (user_id IS NULL OR state = 'open')`)
	result := in.repair(firstUser)
	in.Expect(result.Skips).To(ConsistOf(
		skipped("visits", "no partition", "(1)"), skipped("visits", "visits_2_day_check", "(3)"),
		skipped("bookings", "exclusion constraint", "(1)"), skipped("bookings", "bookings_price_check", "(2)"),
		skipped("bookings", "NULL", "(3)"), skipped("tickets", "tickets_check", "(2)")))
	in.Expect(result.total()).To(Equal(Change{Inserted: 3, Relinked: 1}))
}

func TestRowWithoutKeyThatLostTwoReferences(t *testing.T) {
	in := newIncident(t, `CREATE TABLE users (id int PRIMARY KEY); INSERT INTO users VALUES (1);
		CREATE TABLE log (actor int REFERENCES users, subject int REFERENCES users, action text); INSERT INTO log VALUES (1, 1, 'edit')`)
	in.damage("UPDATE log SET actor = NULL, subject = NULL; DELETE FROM users")
	in.Expect(in.repair(firstUser).Tables).To(ConsistOf(Change{Table: "users", Inserted: 1}, Change{Table: "log", Skipped: 1}))
}

func TestForeignKeyOfOnePartition(t *testing.T) {
	in := newIncident(t, `CREATE TABLE users (id int PRIMARY KEY); CREATE TABLE teams (id int PRIMARY KEY);
		CREATE TABLE notes (kind text, id int, owner int, PRIMARY KEY (kind, id)) PARTITION BY LIST (kind);
		CREATE TABLE of_users PARTITION OF notes (FOREIGN KEY (owner) REFERENCES users ON DELETE CASCADE) FOR VALUES IN ('user');
		CREATE TABLE of_teams PARTITION OF notes (FOREIGN KEY (owner) REFERENCES teams ON DELETE CASCADE) FOR VALUES IN ('team');
		INSERT INTO users VALUES (1), (2), (3); INSERT INTO teams VALUES (1);
		INSERT INTO notes VALUES ('user', 1, 1), ('user', 2, 2), ('team', 1, 1)`)
	in.damage("DELETE FROM users WHERE id <= 2")
	in.serve("DELETE FROM of_teams")
	in.Expect(in.repair(Request{Table: "users", Where: "id <= 2"}).LeavesDamage()).To(BeFalse())
	in.expectExact()
}

func TestOperatorsOutsideTheSearchPath(t *testing.T) {
	in := newIncident(t, `CREATE SCHEMA extensions; CREATE EXTENSION citext SCHEMA extensions;
		CREATE TABLE users (email extensions.citext PRIMARY KEY, handle extensions.citext UNIQUE);
		CREATE TABLE logins (id int PRIMARY KEY, email extensions.citext REFERENCES users ON DELETE CASCADE);
		INSERT INTO users VALUES ('a@example.com', 'a'), ('b@example.com', 'b'); INSERT INTO logins VALUES (1, 'A@example.com')`)
	in.damage("DELETE FROM users; INSERT INTO users VALUES ('c@example.com', 'B')")
	in.Expect(in.repair(allOf("users", "")).Tables).To(ConsistOf(
		Change{Table: "users", Inserted: 1, Skipped: 1}, Change{Table: "logins", Inserted: 1}))
}

func TestTimeoutsOfTheDatabaseAreCleared(t *testing.T) {
	in := newIncident(t, forum)
	const timeouts = " FROM pg_settings WHERE name IN ('statement_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout')"
	for _, setting := range in.query(in.live, "SELECT name"+timeouts) {
		in.exec(in.live, fmt.Sprintf("SET %s = '1h'", setting))
	}
	in.run(firstUser)
	in.Expect(in.query(in.live, "SELECT setting"+timeouts)).To(HaveEach("0"))
}
