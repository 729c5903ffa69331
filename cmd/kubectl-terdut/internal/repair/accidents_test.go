package repair

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

// forum has a diamond (users to comments, directly and through posts), a self-reference, a cycle between users and
// posts, a table without a key, and a reference that is set to NULL.
const forum = `
CREATE TABLE users (id serial PRIMARY KEY, email text NOT NULL, pinned_post int);
CREATE UNIQUE INDEX users_email ON users (lower(email)) WHERE email <> '';
CREATE TABLE topics (id serial PRIMARY KEY);
CREATE TABLE posts (id serial PRIMARY KEY, user_id int NOT NULL REFERENCES users ON DELETE CASCADE,
  topic_id int REFERENCES topics ON DELETE SET NULL, score float8 DEFAULT 10);
CREATE TABLE comments (id serial PRIMARY KEY, post_id int NOT NULL REFERENCES posts ON DELETE CASCADE,
  user_id int NOT NULL REFERENCES users ON DELETE CASCADE, reply_to int REFERENCES comments ON DELETE CASCADE);
CREATE TABLE views (post_id int REFERENCES posts ON DELETE CASCADE);
CREATE TABLE reports (id serial PRIMARY KEY, post_id int REFERENCES posts ON DELETE SET NULL);
INSERT INTO users (email) SELECT n || '@example.com' FROM generate_series(1, 5) n;
INSERT INTO topics SELECT FROM generate_series(1, 5);
INSERT INTO posts (user_id, topic_id) SELECT n, n FROM generate_series(1, 5) n;
UPDATE users SET pinned_post = id;
ALTER TABLE users ADD FOREIGN KEY (pinned_post) REFERENCES posts ON DELETE CASCADE;
INSERT INTO comments (post_id, user_id, reply_to) VALUES (1, 1, NULL), (1, 2, 1), (2, 1, NULL), (2, 3, 3), (2, 4, 4), (3, 3, NULL);
INSERT INTO views VALUES (1), (1), (1), (2);
INSERT INTO reports (post_id) VALUES (1), (1), (2);
`

const deleteFirstUser = "DELETE FROM users WHERE id = 1"

var firstUser = Request{Table: "users", Where: "id = 1", Triggers: FireTriggers}

func TestCascade(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	in.serve("INSERT INTO comments (post_id, user_id) VALUES (3, 4); UPDATE posts SET score = 11 WHERE id = 3")
	in.Expect(in.counts()).To(Equal(map[string][3]int64{
		"users": {1, 0, 0}, "posts": {1, 1, 0}, "comments": {5, 0, 1}, "views": {3, 0, 0}, "reports": {0, 2, 0},
	}))
	in.Expect(in.compare("posts").Tables).To(Equal([]Difference{
		{Table: "posts", Missing: Rows{1, []string{"(1)"}}, Changed: Rows{1, []string{"(3)"}}},
	}))
	result := in.repair(firstUser)
	in.Expect(result.Tables).To(ConsistOf(Change{Table: "users", Inserted: 1}, Change{Table: "posts", Inserted: 1},
		Change{Table: "comments", Inserted: 5}, Change{Table: "views", Inserted: 3}, Change{Table: "reports", Relinked: 2}))
	in.expectExact()
}

func TestCascadeInApplicationCode(t *testing.T) {
	in := newIncident(t, strings.NewReplacer(" ON DELETE CASCADE", "", " ON DELETE SET NULL", "").Replace(forum)+
		"CREATE TABLE likes (id int PRIMARY KEY, post_id int); INSERT INTO likes VALUES (1, 1), (2, 2)")
	in.damage(`UPDATE users SET pinned_post = NULL WHERE id = 1; UPDATE reports SET post_id = NULL WHERE post_id = 1;
		DELETE FROM likes WHERE post_id = 1; DELETE FROM views WHERE post_id = 1; DELETE FROM comments WHERE post_id = 1;
		DELETE FROM posts WHERE id = 1`)
	in.repair(Request{Table: "posts", Where: "id = 1"})
	in.Expect(in.counts()).To(Equal(map[string][3]int64{"likes": {1, 0, 0}}))
	in.repair(Request{Table: "likes", Where: "post_id = 1"})
	in.expectExact()
}

func TestLaterDeletionsStayDeleted(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	in.serve("DELETE FROM users WHERE id = 2; DELETE FROM topics WHERE id = 1; DELETE FROM reports WHERE id = 2")
	result := in.repair(firstUser)
	in.Expect(result.Skips).To(ConsistOf(
		skipped("comments", "users is gone", "(2)"), skipped("comments", "posts is gone", "(3)", "(4)", "(5)")))
	in.Expect(result.Remaining).To(ConsistOf(damaged("posts", "topic_id is set to NULL", 1), damaged("reports", "or on purpose", 1)))
	in.expectExact()
}

func TestIntendedDeletionReturns(t *testing.T) {
	in := newIncident(t, forum)
	in.serve("DELETE FROM users WHERE id = 5")
	in.damage("DELETE FROM users WHERE id >= 4")
	in.Expect(in.repair(Request{Table: "users", Where: "id >= 4"})).To(haveNote("on purpose", "--where"))
	in.Expect(in.differences()).To(ConsistOf(HavePrefix(`+users {"id": 5`), HavePrefix(`+posts {"id": 5`)))
}

func TestDeletedUserSignsUpAgain(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE accounts (id int PRIMARY KEY, user_id int REFERENCES users ON DELETE CASCADE,
			handle text UNIQUE);
		CREATE TABLE mentions (id int PRIMARY KEY, handle text REFERENCES accounts (handle) ON DELETE CASCADE);
		INSERT INTO accounts VALUES (1, 5, 'five'); INSERT INTO mentions VALUES (1, 'five')`)
	in.damage("DELETE FROM users WHERE id IN (1, 5)")
	in.exec(in.live, "INSERT INTO users (email) VALUES ('1@EXAMPLE.com'); INSERT INTO accounts VALUES (2, 6, 'five')")
	result := in.repair(Request{Table: "users", Where: "id IN (1, 5)"})
	in.Expect(result.Skips).To(ContainElements(
		And(skipped("users", "users_email", "(1)"), HaveField("Example", "(1@example.com)")),
		skipped("posts", "users is skipped", "(1)"), skipped("reports", "posts is skipped", "(1)", "(2)"),
		skipped("accounts", "accounts_handle_key", "(1)"), skipped("mentions", "accounts is skipped", "(1)")))
	in.Expect(in.counts()).To(Equal(map[string][3]int64{
		"users": {1, 0, 1}, "posts": {1, 0, 0}, "comments": {5, 0, 0}, "views": {3, 0, 0}, "reports": {0, 2, 0},
		"accounts": {1, 0, 1}, "mentions": {1, 0, 0},
	}))
}

func TestUniqueIndexWithEqualNulls(t *testing.T) {
	in := newIncident(t, `CREATE TABLE a (id int PRIMARY KEY, strict int UNIQUE NULLS NOT DISTINCT, lenient int UNIQUE);
		INSERT INTO a VALUES (1, NULL, 1), (2, 2, NULL)`)
	in.damage("DELETE FROM a; INSERT INTO a VALUES (3, NULL, NULL)")
	in.Expect(in.repair(Request{Table: "a", Where: "true"}).Skips).To(ConsistOf(skipped("a", "a_strict_key", "(1)")))
}

func TestChildrenThatCannotBeRelinked(t *testing.T) {
	in := newIncident(t, forum+`CREATE TABLE clicks (post_id int REFERENCES posts ON DELETE SET NULL, n int);
		CREATE TABLE shares (post_id int REFERENCES posts, n int);
		INSERT INTO clicks VALUES (1, 7); INSERT INTO shares VALUES (1, 8), (1, 9)`)
	in.damage("UPDATE shares SET post_id = NULL WHERE n = 8; DELETE FROM shares WHERE n = 9;" + deleteFirstUser)
	in.serve("UPDATE reports SET post_id = 3 WHERE id = 1")
	in.Expect(in.repair(firstUser).Skips).To(ConsistOf(
		skipped("clicks", "no key", "(1,7)"), skipped("shares", "no key", "(1,8)"), skipped("reports", "another value", "(1)")))
	in.Expect(in.differences()).To(ConsistOf(`-clicks {"n": 7, "post_id": 1}`, `+clicks {"n": 7, "post_id": null}`,
		`-shares {"n": 8, "post_id": 1}`, `+shares {"n": 8, "post_id": null}`))
}

// createTrigger returns statements that create a row trigger with a function body.
func createTrigger(name, when, body string) string {
	return "CREATE FUNCTION " + name + "() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN " + body + "; RETURN NEW; END $$;" +
		"CREATE TRIGGER " + name + " " + when + " FOR EACH ROW EXECUTE FUNCTION " + name + "();"
}

func TestCountersMaintainedByTriggers(t *testing.T) {
	in := newIncident(t, forum+`ALTER TABLE posts ADD comments int;
		UPDATE posts SET comments = (SELECT count(*) FROM comments WHERE post_id = posts.id);`+
		createTrigger("count_comments", "AFTER INSERT OR DELETE ON comments", `
			UPDATE posts SET comments = comments + 1 WHERE id = NEW.post_id;
			UPDATE posts SET comments = comments - 1 WHERE id = OLD.post_id`))
	in.damage(deleteFirstUser)
	in.Expect(in.run(firstUser)).To(HaveField("Triggers", ConsistOf(Trigger{"comments", "count_comments"})))
	in.repair(firstUser)
	in.expectExact()
}

func TestOutboxAndApplicationCounters(t *testing.T) {
	in := newIncident(t, forum+"CREATE TABLE outbox (post_id int); CREATE TABLE totals AS SELECT 5 AS posts;"+
		createTrigger("publish", "AFTER INSERT ON posts", "INSERT INTO outbox VALUES (NEW.id)"))
	in.damage(deleteFirstUser + "; UPDATE totals SET posts = posts - 1")
	result := in.repair(firstUser)
	in.Expect(result).To(haveNote("outbox", "inserted 1 row"))
	in.Expect(result.Text(firstUser, "shop")).To(ContainSubstring("counters"))
	in.Expect(in.differences()).To(ConsistOf(`+outbox {"post_id": 1}`, `+totals {"posts": 4}`, `-totals {"posts": 5}`))
}

func TestTriggersThatInterfere(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	for _, c := range []struct{ when, body, table string }{
		{"AFTER INSERT ON posts", "DELETE FROM reports WHERE id = 3", "reports"},
		{"BEFORE INSERT ON views", "RETURN NULL", "views"},
		{"BEFORE INSERT ON comments", "NEW.id = NEW.id + 100; NEW.reply_to = NULL", "comments"},
		{"BEFORE UPDATE ON reports", "NEW.post_id = 3", "reports"},
	} {
		in.exec(in.live, createTrigger("interfere", c.when, c.body))
		in.Expect(in.refused(firstUser)).To(containAll("nothing was written", "trigger", c.table))
		in.exec(in.live, "DROP FUNCTION interfere CASCADE")
	}
	in.exec(in.live, createTrigger("initialize", "BEFORE INSERT ON posts", "NEW.score = 0"))
	in.repair(firstUser)
	in.expectExact()

	in.damage(deleteFirstUser)
	in.exec(in.live, createTrigger("insist", "BEFORE UPDATE ON posts", "NEW.score = 0"))
	in.Expect(in.refused(firstUser)).To(containAll("nothing was written", "posts", "replaces", "score", "--triggers=skip"))
}

func TestIdentityGeneratedColumnsPartitionsAndUniqueIndex(t *testing.T) {
	in := newIncident(t, `
		CREATE TABLE parents (id int GENERATED ALWAYS AS IDENTITY, zone int NOT NULL, twice int GENERATED ALWAYS AS (id * 2) STORED,
		  UNIQUE (id, zone) INCLUDE (twice)) PARTITION BY LIST (zone);
		CREATE TABLE even PARTITION OF parents FOR VALUES IN (0);
		CREATE TABLE odd PARTITION OF parents FOR VALUES IN (1);
		CREATE TABLE children (n int PRIMARY KEY, id int, zone int NOT NULL,
		  FOREIGN KEY (id, zone) REFERENCES parents (id, zone) ON DELETE SET NULL (id)) PARTITION BY HASH (n);
		CREATE TABLE first PARTITION OF children FOR VALUES WITH (MODULUS 2, REMAINDER 0);
		CREATE TABLE second PARTITION OF children FOR VALUES WITH (MODULUS 2, REMAINDER 1);
		INSERT INTO parents (zone) SELECT n % 2 FROM generate_series(1, 6) n;
		INSERT INTO children SELECT id, id, zone FROM parents`)
	in.damage("DELETE FROM parents WHERE id <= 4")
	in.serve("INSERT INTO parents (zone) VALUES (0)")
	in.Expect(in.repair(Request{Table: "parents", Where: "parents.id <= 4 -- the first four"}).Tables).
		To(ConsistOf(Change{Table: "parents", Inserted: 4}, Change{Table: "children", Relinked: 4}))
	in.expectExact()
}

func TestColumnAddedOrDropped(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	in.serve("ALTER TABLE users ADD plan text NOT NULL DEFAULT 'free'; ALTER TABLE posts DROP score")
	in.serve("DROP TABLE views; CREATE TABLE news ()")
	in.Expect(in.compare("")).To(And(haveNote("users.plan", "new"), haveNote("posts.score", "missing"),
		haveNote("views", "missing"), haveNote("news", "new")))
	in.Expect(in.repair(firstUser)).To(And(
		haveNote("users", "plan", "default"), haveNote("posts", "score", "omitted"), haveNote("views", "not followed")))
	in.expectExact()

	in.damage(deleteFirstUser)
	in.serve("ALTER TABLE users ALTER plan DROP DEFAULT")
	in.Expect(in.refused(firstUser)).To(containAll("users.plan", "second copy", "Leave shop-dec20-1401 unchanged"))
}

func TestColumnRetypedOrRenamed(t *testing.T) {
	in := newIncident(t, forum)
	for migration, names := range map[string][]string{
		"ALTER TABLE posts ALTER score TYPE bigint":       {"posts", "score"},
		"ALTER TABLE comments RENAME user_id TO author":   {"comments", "user_id", "author"},
		"ALTER TABLE users RENAME email TO email_address": {"users", "email_address"},
	} {
		in.damage(deleteFirstUser)
		in.serve(migration)
		in.Expect(in.compare("")).To(haveNote(names[0], names[1]))
		in.Expect(in.refused(firstUser)).To(containAll(append(names, "second copy", "Leave shop-dec20-1401 unchanged")...))
		in.exec(in.copy, migration)
		in.repair(firstUser)
		in.expectExact()
	}
}

func TestRestartIdentity(t *testing.T) {
	in := newIncident(t, forum)
	in.damage("TRUNCATE users RESTART IDENTITY CASCADE")
	all := Request{Table: "users", Where: "true"}
	in.Expect(in.refused(all)).To(containAll("users.id", "setval"))

	in.exec(in.live, "INSERT INTO users (email) VALUES ('new@example.com')")
	for _, request := range []Request{all, firstUser, {Table: "posts", Where: "id = 1"}} {
		in.Expect(in.refused(request)).To(containAll("users", "(id)=(1)", "--trust-ids", cutoverGuide))
	}
}

// TestAdvisedSetval checks that the repair succeeds after running the setval statements that its errors suggest. A copy
// whose sequence is merely ahead must not be rejected.
func TestAdvisedSetval(t *testing.T) {
	in := newIncident(t, `CREATE TABLE "it's" (up serial PRIMARY KEY, down int GENERATED BY DEFAULT AS IDENTITY (INCREMENT -1));
		INSERT INTO "it's" SELECT FROM generate_series(1, 5)`)
	in.exec(in.copy, `SELECT setval('"it''s_up_seq"', 37)`)
	in.damage(`TRUNCATE "it's" RESTART IDENTITY`)
	all := Request{Table: "it's", Where: "true"}
	for range 2 {
		_, statement, _ := strings.Cut(in.refused(all), "repeat the command: ")
		in.exec(in.live, statement)
	}
	in.repair(all)
	in.exec(in.live, `INSERT INTO "it's" DEFAULT VALUES`)
	in.Expect(in.differences()).To(ConsistOf(`+it's {"up": 6, "down": -6}`))
}

func TestWidenedIdentityNeedsTrust(t *testing.T) {
	in := newIncident(t, `CREATE TABLE a (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n int);
		CREATE TABLE b (id int PRIMARY KEY, a int REFERENCES a); INSERT INTO a (n) VALUES (1); INSERT INTO b VALUES (1, 1)`)
	in.damage("DELETE FROM b")
	in.serve("ALTER TABLE a ALTER id TYPE bigint; UPDATE a SET n = 2")
	in.Expect(in.refused(Request{Table: "b", Where: "true"})).To(containAll("Widening", "--trust-ids"))
	in.repair(Request{Table: "b", Where: "true", TrustIDs: true})
	in.expectExact()
}

func TestCopyOnAnotherServerNeedsTrust(t *testing.T) {
	in := newIncident(t, forum)
	other, err := postgres.Start(t.Context(), "127.0.0.1")
	in.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { in.Expect(other.Stop()).To(Succeed()) })
	in.copy = in.create(other, forum)
	in.damage(deleteFirstUser)
	in.Expect(in.refused(firstUser)).To(containAll("not a physical copy", "--trust-ids"))
	in.repair(Request{Table: "users", Where: "id = 1", TrustIDs: true})
	in.expectExact()
}

func TestIDsReusedThroughSetval(t *testing.T) {
	in := newIncident(t, forum)
	in.damage("DELETE FROM users WHERE id = 5; SELECT setval('users_id_seq', 4); INSERT INTO users (email) VALUES ('new@example.com')")
	in.Expect(in.run(Request{Table: "users", Where: "id = 5"})).To(haveNote("users", "selected", "(id)=(5)"))
	in.Expect(in.run(Request{Table: "posts", Where: "id = 5"})).To(And(haveNote("users", "referenced by posts", "(id)=(5)"),
		haveNote("cannot always be detected")))
}

func TestRenumberedKeys(t *testing.T) {
	in := newIncident(t, "CREATE TABLE a (id int PRIMARY KEY, n int); INSERT INTO a VALUES (1, 1), (2, 2)")
	in.damage("UPDATE a SET id = 3 WHERE id = 2; UPDATE a SET id = 2 WHERE id = 1")
	in.Expect(in.run(Request{Table: "a", Where: "true"})).To(haveNote("selected", "(id)=(2)"))
	in.Expect(in.refused(Request{Table: "a", Where: "true", Columns: []string{"id"}, Wrong: []string{"id + 1"}})).To(containAll("key", cutoverGuide))
}

func TestWrongUpdateThenServiceWrites(t *testing.T) {
	in := newIncident(t, forum)
	in.damage("UPDATE posts SET score = 0")
	in.serve("UPDATE posts SET score = 7 WHERE id = 2; UPDATE posts SET score = 0 WHERE id = 3; DELETE FROM users WHERE id = 5")
	result := in.repair(Request{Table: "posts", Where: "true", Columns: []string{"score"}, Wrong: []string{"0"}})
	in.Expect(result).To(And(HaveField("Matched", int64(5)), HaveField("Missing", int64(1)), haveNote("on purpose", "--wrong")))
	in.Expect(result.Skips).To(ConsistOf(And(skipped("posts", "score", "(2)"), HaveField("Example", "'7'"))))
	in.Expect(in.differences()).To(ConsistOf(HavePrefix(`+posts {"id": 3, "score": 10`), HavePrefix(`-posts {"id": 3, "score": 0`)))
}

func TestColumnWithConstraints(t *testing.T) {
	in := newIncident(t, forum)
	in.damage("UPDATE users SET email = ''; UPDATE reports SET post_id = 3")
	in.exec(in.live, "INSERT INTO users (email) VALUES ('2@example.com'); DELETE FROM posts WHERE id = 2; "+
		"INSERT INTO users (email) VALUES ('3@example.com')")
	in.Expect(in.repair(Request{Table: "users", Where: "true", Columns: []string{"email"}, Wrong: []string{"''"}}).Skips).
		To(ConsistOf(skipped("users", "users_email", "(3)")))
	in.Expect(in.repair(Request{Table: "reports", Where: "true", Columns: []string{"post_id"}, Wrong: []string{"3"}}).Skips).
		To(ConsistOf(skipped("reports", "posts is gone", "(3)")))
	in.Expect(in.query(in.live, "SELECT post_id::text FROM reports ORDER BY id")).To(Equal([]string{"1", "1", "3"}))
}
