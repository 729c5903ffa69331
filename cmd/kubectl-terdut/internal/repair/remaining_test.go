package repair

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTruncateLeavesChildrenWithNullableReferences(t *testing.T) {
	in := newIncident(t, `CREATE TABLE users (id int PRIMARY KEY); INSERT INTO users VALUES (1);
		CREATE TABLE tickets (id int PRIMARY KEY, owner int REFERENCES users ON DELETE SET NULL);
		CREATE TABLE replies (id int PRIMARY KEY, ticket int REFERENCES tickets);
		CREATE TABLE drafts (id text PRIMARY KEY, owner int REFERENCES users ON DELETE CASCADE);
		INSERT INTO tickets VALUES (1, 1), (2, NULL); INSERT INTO replies VALUES (1, 1);
		INSERT INTO drafts VALUES ('a', 1), (E'it''s\n$$\\ $(false)', NULL), ('o''clock', NULL)`)
	in.damage("TRUNCATE users CASCADE")
	expected := ConsistOf(damaged("tickets", "lacks", 2), damaged("replies", "lacks", 1), damaged("drafts", "lacks", 2))
	in.Expect(in.run(allOf("users", "")).Remaining).To(expected)
	result := in.repair(allOf("users", ""))
	in.Expect(result.Remaining).To(expected)
	in.Expect(result.LeavesDamage()).To(BeTrue())
	in.followAdvice(result)
	in.expectExact()
	in.Expect(in.run(allOf("users", "")).LeavesDamage()).To(BeFalse())
}

func TestRepetitionListsTheChildrenOfSurvivors(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE tags (id int PRIMARY KEY, post int REFERENCES posts ON DELETE CASCADE, slug text UNIQUE);
		CREATE TABLE uses (id int PRIMARY KEY, tag int REFERENCES tags ON DELETE SET NULL);
		INSERT INTO tags VALUES (1, 1, 'go'), (3, 3, 'other'); INSERT INTO uses VALUES (1, 1)`)
	in.damage(deleteFirstUser + "; INSERT INTO tags VALUES (2, 2, 'go')")
	in.serve("DELETE FROM tags WHERE id = 3")
	in.Expect(in.repair(firstUser).Skips).To(ContainElement(HaveField("Command", HaveSuffix(`--table tags --where '"id" IN (1)'`))))

	in.exec(in.live, "DELETE FROM tags WHERE id = 2")
	result := in.repair(firstUser)
	in.Expect(result.Tables).To(BeEmpty())
	in.Expect(result.Remaining).To(ConsistOf(damaged("tags", "or on purpose", 1), damaged("uses", "reference to tags", 1)))
	in.Expect(result.Text(firstUser, "shop")).NotTo(ContainSubstring("nothing to write"))
	in.followAdvice(result)
	in.expectExact()
	in.Expect(in.run(firstUser).Text(firstUser, "shop")).To(HaveSuffix("There is nothing to write.\n"))
}

func TestCommandsForManyRowsStayShort(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE likes (id int PRIMARY KEY, post int REFERENCES posts);
		INSERT INTO likes SELECT n, 1 + n % 2 FROM generate_series(1, 5000) n`)
	in.damage("DELETE FROM likes WHERE post = 1")
	in.serve("DELETE FROM likes WHERE id = 1")
	result := in.repair(firstUser)
	in.Expect(result.Remaining).To(ConsistOf(damaged("likes", "lacks", 2500)))
	in.Expect(len(result.Remaining[0].Command)).To(BeNumerically("<", 500))
	in.followAdvice(result)
	in.expectExact()
}

func TestMissingParentComesWithItsCommand(t *testing.T) {
	in := newIncident(t, `CREATE TABLE projects (id int PRIMARY KEY); CREATE TABLE people (id int PRIMARY KEY);
		CREATE TABLE tasks (id int PRIMARY KEY, project int NOT NULL REFERENCES projects, assignee int REFERENCES people);
		INSERT INTO projects VALUES (1), (2); INSERT INTO people VALUES (7), (8); INSERT INTO tasks VALUES (1, 1, 7), (2, 1, 8)`)
	in.damage("DELETE FROM tasks; DELETE FROM projects WHERE id = 1; DELETE FROM people WHERE id = 7")
	result := in.repair(Request{Table: "projects", Where: "id = 1"})
	in.Expect(result.Skips).To(ConsistOf(And(skipped("tasks", "people is gone", "(1)"), HaveField("Example", "(id)=(7)"),
		HaveField("Command", HaveSuffix(`--table people --where '"id" IN (7)'`)))))
	in.followAdvice(result)
	in.expectExact()
}

func TestInheritance(t *testing.T) {
	in := newIncident(t, `CREATE TABLE events (id int PRIMARY KEY, kind text); CREATE TABLE events_2026 (day int) INHERITS (events);
		CREATE TABLE december () INHERITS (events_2026); CREATE TABLE repeated () INHERITS (events);
		INSERT INTO events_2026 VALUES (1, 'a', 1), (2, 'a', 2); INSERT INTO december VALUES (3, 'a', 3)`)
	in.damage("DELETE FROM events WHERE id > 1; UPDATE events SET kind = 'b'")
	in.Expect(in.compare("events").Tables).To(ConsistOf(HaveField("Table", "events_2026"), HaveField("Table", "december")))
	in.repair(Request{Table: "events", Where: "events.id > 1"})
	in.repair(Request{Table: "events", Where: "true", Columns: []string{"kind"}, Wrong: []string{"'b'"}})
	in.expectExact()

	in.exec(in.copy, "INSERT INTO repeated VALUES (4), (4)")
	in.Expect(in.run(allOf("events", "")).Remaining).To(ConsistOf(damaged("repeated", "could not be checked", 0)))
}

func TestLargeObjects(t *testing.T) {
	in := newIncident(t, `CREATE TABLE documents (id int PRIMARY KEY, body oid);
		INSERT INTO documents VALUES (1, lo_from_bytea(0, 'lost')), (2, lo_from_bytea(0, 'kept')), (3, 42)`)
	in.damage("SELECT lo_unlink(body) FROM documents WHERE id = 1; DELETE FROM documents")
	in.Expect(in.repair(allOf("documents", "")).Remaining).To(ConsistOf(damaged("documents", "large objects", 1)))
	in.Expect(in.compare("").Text()).To(And(ContainSubstring("Large objects were not compared"), Not(ContainSubstring("No rows differ"))))
}

func TestColumnsThatLookLikeReferences(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE badges (id int, user_id int, "topicId" int, "lastPostId" int)`)
	in.damage(deleteFirstUser)
	in.Expect(in.run(firstUser)).To(And(haveNote("no foreign key", `: badges (user_id, "lastPostId").`),
		haveNote("is not detected", "tables without foreign keys")))
}

func TestIncompleteComparison(t *testing.T) {
	in := newIncident(t, `CREATE TABLE p (id int PRIMARY KEY, price numeric(6, 2)); INSERT INTO p VALUES (1, 1.49);
		CREATE TABLE hidden (id int PRIMARY KEY); CREATE TABLE intact (id int PRIMARY KEY);
		CREATE UNLOGGED TABLE sessions (id int PRIMARY KEY, p int REFERENCES p)`)
	in.damage("ALTER TABLE p ALTER price TYPE int; ALTER TABLE hidden ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
	for _, table := range []string{"", "p", "hidden", "sessions"} {
		in.Expect(in.compare(table).Text()).To(And(containAll("not compared", "incomplete"), Not(ContainSubstring("No rows differ"))), table)
	}
	in.Expect(in.compare("intact").Text()).To(Equal("No rows differ.\n"))
	in.Expect(in.refused(allOf("hidden", ""))).To(And(ContainSubstring("row-level security"),
		Not(ContainSubstring("--where")), Not(ContainSubstring("NO FORCE"))))
	in.Expect(in.refused(allOf("sessions", ""))).To(ContainSubstring("unlogged"))

	undo := Request{Table: "p", Where: "true", Columns: []string{"price"}, Wrong: []string{"price::int"}}
	in.Expect(in.refused(undo)).To(containAll("price numeric(6,2)", "these types in shop,", "Leave shop-dec20-1401 unchanged"))
	in.exec(in.live, "ALTER TABLE p ALTER price TYPE numeric(6,2); DROP TABLE hidden")
	in.repair(undo)
	in.expectExact()
	in.Expect(in.run(allOf("p", "")).Remaining).To(ConsistOf(damaged("sessions", "unlogged", 0)))
}

func TestValuesCannotPoseAsOutput(t *testing.T) {
	in := newIncident(t, `CREATE TABLE a (id text PRIMARY KEY, label text UNIQUE);
		INSERT INTO a VALUES (E'x\nNo rows differ.\n', E'x\nNo rows differ.\n')`)
	in.damage("UPDATE a SET id = 'other'")
	for _, text := range []string{in.compare("a").Text(), in.run(allOf("a", "")).Text(Request{}, "shop")} {
		in.Expect(text).To(ContainSubstring(`x\u000aNo rows differ.`))
		in.Expect(strings.Split(text, "\n")).NotTo(ContainElement("No rows differ."))
	}
}
