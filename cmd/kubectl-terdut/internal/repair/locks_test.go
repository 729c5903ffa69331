package repair

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"
	. "github.com/onsi/gomega"
)

// shuffledAccounts creates a table whose rows are not stored in the order of their keys.
const shuffledAccounts = `CREATE TABLE accounts (id int PRIMARY KEY, plan text DEFAULT 'paid', balance int DEFAULT 0);
	INSERT INTO accounts SELECT n FROM generate_series(1, %d) n ORDER BY md5(n::text); ANALYZE accounts`

var undoPlan = Request{Table: "accounts", Where: "true", Columns: []string{"plan"}, Wrong: []string{"'free'"}, Apply: true}

func TestRowsAreLockedInKeyOrder(t *testing.T) {
	for _, rows := range []int{6, 100, 10_000} {
		t.Run(fmt.Sprint(rows), func(t *testing.T) {
			in := newIncident(t, fmt.Sprintf(shuffledAccounts, rows))
			in.exec(in.live, "UPDATE accounts SET plan = 'free'")
			middle := rows / 2
			b := in.block(fmt.Sprintf("UPDATE accounts SET balance = 1 WHERE id = %d", middle), undoPlan)
			const unlocked = "SELECT min(id) || ' ' || count(*) FROM (SELECT id FROM accounts FOR UPDATE SKIP LOCKED) a"
			in.Expect(in.query(in.live, unlocked)).To(ConsistOf(fmt.Sprint(middle+1, rows-middle)))
			in.exec(b.writer, "COMMIT")
			in.Expect(<-b.ended).To(Succeed())
			in.Expect(b.result.total().Updated).To(BeEquivalentTo(rows))
		})
	}
}

func TestColumnRepairUnderOrderedWrites(t *testing.T) {
	const rows = 10_000
	in := newIncident(t, fmt.Sprintf(shuffledAccounts, rows))
	service := in.reconnect(in.live)
	for run := range uint64(10) {
		in.exec(in.live, "UPDATE accounts SET plan = 'free'")
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() {
			random := rand.New(rand.NewPCG(run, 0))
			var err error
			for err == nil && ctx.Err() == nil {
				const write = "UPDATE accounts SET balance = balance + 1 WHERE id = %d;"
				_, err = service.Exec(t.Context(), fmt.Sprintf(write+write, 1+random.IntN(rows/2), rows-random.IntN(rows/2)))
			}
			ended <- err
		}()
		result, err := in.databases().Repair(t.Context(), undoPlan)
		stop()
		in.Expect(<-ended).To(Succeed())
		in.Expect(err).NotTo(HaveOccurred())
		in.Expect(result.total().Updated).To(BeEquivalentTo(rows))
	}
}

// roundTrips counts the statements on a connection from the protocol's trace.
type roundTrips struct{ all, sinceFirstWrite int }

func (r *roundTrips) Write(message []byte) (int, error) {
	if strings.Contains(string(message), "\tReadyForQuery\t") {
		r.all++
		r.sinceFirstWrite++
	}
	if strings.Contains(string(message), "OVERRIDING SYSTEM VALUE") {
		r.sinceFirstWrite = 0
	}
	return len(message), nil
}

// countRoundTrips applies a repair, and counts the round trips to the live database.
func (in *incident) countRoundTrips(request Request) (*Result, roundTrips) {
	var count roundTrips
	databases := in.databases()
	databases.Target = in.reconnect(in.live)
	databases.Target.PgConn().Frontend().Trace(&count, pgproto3.TracerOptions{SuppressTimestamps: true})
	request.Apply = true
	result, err := databases.Repair(in.t.Context(), request)
	in.Expect(err).NotTo(HaveOccurred())
	return result, count
}

func TestIdleTablesCostNoRoundTripsUnderLocks(t *testing.T) {
	in := newIncident(t, forum)
	in.damage(deleteFirstUser)
	_, few := in.countRoundTrips(firstUser)
	for i := range 10 {
		// The first table has no affected rows, and the only row of the second one is skipped.
		create := fmt.Sprintf(`CREATE TABLE idle%d (id int PRIMARY KEY, post int REFERENCES posts ON DELETE SET NULL);
			CREATE TABLE skipped%[1]d (post int REFERENCES posts ON DELETE SET NULL); INSERT INTO skipped%[1]d VALUES (1)`, i)
		in.exec(in.copy, create)
		in.serve(create)
	}
	in.damage(deleteFirstUser)
	_, many := in.countRoundTrips(firstUser)
	in.Expect(many.all).To(BeNumerically(">", few.all))
	in.Expect(many.sinceFirstWrite).To(Equal(few.sinceFirstWrite))
}

// TestDeepSelfReference restores, skips and inspects chains. None of that may need more round trips for a longer chain.
func TestDeepSelfReference(t *testing.T) {
	for _, index := range []string{"", "CREATE INDEX ON chain (parent);"} {
		t.Run(index, func(t *testing.T) {
			in := newIncident(t, `CREATE TABLE chain (id int PRIMARY KEY, parent int REFERENCES chain ON DELETE CASCADE, label int UNIQUE);`+
				index+`INSERT INTO chain SELECT n, nullif(n - 1, 0), n FROM generate_series(1, 400) n`)
			var trips [][3]int
			for _, first := range []int{351, 2} {
				request := Request{Table: "chain", Where: fmt.Sprint("id = ", first)}
				in.damage("DELETE FROM chain WHERE " + request.Where)
				in.exec(in.live, fmt.Sprintf("INSERT INTO chain VALUES (0, NULL, %d)", first+20))
				result, restoring := in.countRoundTrips(request)
				in.Expect(result.Tables).To(ConsistOf(Change{Table: "chain", Inserted: 20, Skipped: int64(381 - first)}))

				in.exec(in.live, "DELETE FROM chain WHERE id = 0")
				result, inspecting := in.countRoundTrips(request)
				in.Expect(result.Remaining).To(ConsistOf(damaged("chain", "lacks", int64(381-first))))
				_, completing := in.countRoundTrips(in.parse(result.Remaining[0].Command))
				in.expectExact()
				trips = append(trips, [3]int{restoring.all, inspecting.all, completing.all})
			}
			in.Expect(trips[1]).To(Equal(trips[0]))
		})
	}
}

// TestDeepChainStopsAtSurvivors checks that the recursive query follows only missing parents.
func TestDeepChainStopsAtSurvivors(t *testing.T) {
	in := newIncident(t, `CREATE TABLE chain (id int PRIMARY KEY, parent int REFERENCES chain);
		INSERT INTO chain SELECT n, nullif(n - 1, 0) FROM generate_series(1, 40) n`)
	in.damage("UPDATE chain SET parent = NULL WHERE id = 30; DELETE FROM chain WHERE id < 30")
	in.serve("DELETE FROM chain WHERE id > 35")
	in.Expect(in.repair(Request{Table: "chain", Where: "id = 1"}).Tables).To(ConsistOf(Change{Table: "chain", Inserted: 29, Relinked: 1}))
	in.expectExact()
}
