package repair

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"
)

func TestBadInput(t *testing.T) {
	in := newIncident(t, forum+`CREATE FUNCTION purge() RETURNS bool LANGUAGE sql AS 'DELETE FROM views; SELECT true';
		ALTER TABLE posts ADD half float8 GENERATED ALWAYS AS (score / 2) STORED`)
	in.damage(deleteFirstUser + "; DROP TABLE reports")
	for request, want := range map[*Request]string{
		{Table: "user", Where: "true"}:                                                           `no table "user"`,
		{Table: "users; DROP TABLE views", Where: "true"}:                                        "no table",
		{Table: "reports", Where: "true"}:                                                        tableGuide,
		{Table: "users", Where: "true", Columns: []string{"email = ''"}}:                         "Choose from: id, email",
		{Table: "posts", Where: "true", Columns: []string{"half"}}:                               "generated",
		{Table: "users", Where: "name = 1"}:                                                      "--where",
		{Table: "users", Where: "id = 1; DELETE FROM views"}:                                     "--where",
		{Table: "users", Where: "false) OR (true"}:                                               "--where",
		{Table: "users", Where: "true) TO STDOUT; COMMIT; DELETE FROM views"}:                    "--where",
		{Table: "users", Where: "id"}:                                                            "boolean",
		{Table: "users", Where: "purge()"}:                                                       "read-only",
		{Table: "users", Where: "nextval('users_id_seq') > 0"}:                                   "read-only",
		{Table: "users", Where: "1 / (id - 3) = 0"}:                                              "division by zero",
		{Table: "users", Where: "true", Columns: []string{"email"}, Wrong: []string{"'a', 'b'"}}: "--wrong",
		{Table: "users", Where: "true", Columns: []string{"email"}, Wrong: []string{"purge()"}}:  "read-only",
	} {
		in.Expect(in.refused(*request)).To(ContainSubstring(want), "%+v", request)
	}
}

// TestNewConstraintRollsBack uses a constraint on a new column, which cannot be evaluated before the insertion.
func TestNewConstraintRollsBack(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser + "; ALTER TABLE users ADD first int DEFAULT 1, ADD CHECK (id > first)")
	in.Expect(in.refused(firstUser)).To(And(containAll("nothing was written", "users", "exclude the row with --where"),
		Not(ContainSubstring("1@example.com"))))
}

func TestRowLevelSecurityHidesNothingSilently(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser + "; ALTER TABLE reports ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
	in.Expect(in.compare("")).To(haveNote("reports", "not compared"))
	in.Expect(in.refused(firstUser)).To(containAll("row-level security", "reports"))
}

// blockedRepair is a repair that waits for a lock in the middle of its writes.
type blockedRepair struct {
	// writer is the connection whose open transaction holds the lock.
	writer *pgx.Conn
	cancel context.CancelFunc
	ended  chan error
	result *Result
}

// block runs a write in an open transaction, starts a repair, and waits until that write blocks the repair.
func (in *incident) block(write string, request Request) *blockedRepair {
	ctx, cancel := context.WithCancel(in.t.Context())
	b := &blockedRepair{writer: in.reconnect(in.live), cancel: cancel, ended: make(chan error, 1)}
	in.exec(b.writer, "BEGIN;"+write)
	databases := in.databases()
	databases.Target = in.reconnect(in.live)
	databases.Copy = in.reconnect(in.copy)
	request.Apply = true
	go func() {
		var err error
		b.result, err = databases.Repair(ctx, request)
		b.ended <- err
	}()
	in.Eventually(in.query).WithArguments(in.live, "SELECT pid::text"+waitingSessions).WithTimeout(time.Minute).Should(HaveLen(1))
	return b
}

const waitingSessions = " FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"

// TestInterruption stops a repair after its insertions, while it waits to relink a row.
func TestInterruption(t *testing.T) {
	in := newIncident(t, forum)
	for name, interrupt := range map[string]func(*blockedRepair){
		"cancellation":    func(b *blockedRepair) { b.cancel() },
		"lost connection": func(*blockedRepair) { in.exec(in.live, "SELECT pg_terminate_backend(pid)"+waitingSessions) },
		"lock timeout":    func(*blockedRepair) {},
	} {
		in.damage(deleteFirstUser)
		before := in.rows(in.live)
		b := in.block("SELECT FROM reports FOR UPDATE", firstUser)
		interrupt(b)
		in.Expect(<-b.ended).To(MatchError(ContainSubstring("nothing was written")), name)
		in.exec(b.writer, "ROLLBACK")
		in.Expect(in.rows(in.live)).To(Equal(before), name)
		in.repair(firstUser)
		in.expectExact()
	}
}

func TestConcurrentWritesWin(t *testing.T) {
	in := newIncident(t, forum)
	for _, c := range []struct {
		accident, write string
		request         Request
	}{
		{
			"UPDATE posts SET score = 0", "UPDATE posts SET score = 7 WHERE id = 2",
			Request{Table: "posts", Where: "true", Columns: []string{"score"}, Wrong: []string{"0"}},
		},
		{deleteFirstUser, "UPDATE reports SET post_id = 3 WHERE id = 2", firstUser},
	} {
		in.damage(c.accident)
		b := in.block(c.write, c.request)
		in.exec(b.writer, "COMMIT")
		in.exec(in.control, c.write)
		in.Expect(<-b.ended).To(Succeed())
		in.Expect(b.result.Skips).To(ConsistOf(HaveField("Keys", ConsistOf("(2)"))))
		in.expectExact()
	}
}

func TestPreviewNeedsNoRowLocks(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	// EXCLUSIVE mode blocks everything except plain reads.
	in.exec(in.reconnect(in.live), "BEGIN; LOCK users, topics, posts, comments, views, reports IN EXCLUSIVE MODE")
	in.Expect(in.run(firstUser).total()).To(Equal(Change{Inserted: 10, Relinked: 2}))
}
