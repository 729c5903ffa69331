package repair

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// largeRepair is the number of rows above which a repair holds its locks for long enough to disturb a service.
const largeRepair = 100_000

// Request describes a repair. Its fields correspond to the flags of the repair command.
type Request struct {
	// Where is an SQL expression that selects rows of Table in the copy.
	Table, Where string
	// Column is restored in the selected rows. If it is empty, the missing rows are restored with their children.
	Column string
	// Wrong is an SQL expression for the faulty value of Column. If it is empty, every value is overwritten.
	Wrong string
	// TrustIDs skips the check for reused IDs.
	TrustIDs bool
	// Apply writes the changes. Without it, the repair is a preview.
	Apply bool
}

// Result describes what a repair has written, or what a preview would write.
type Result struct {
	Applied bool `json:"applied"`
	// Matched is the number of rows that the condition selects in the copy. Missing counts those that the target lacks.
	Matched int64    `json:"matched"`
	Missing int64    `json:"missing"`
	Tables  []Change `json:"tables"`
	Skips   []Skip   `json:"skips,omitempty"`
	Notes   []string `json:"notes,omitempty"`
}

// Change counts the rows of one table.
type Change struct {
	Table    string `json:"table"`
	Inserted int64  `json:"inserted"`
	Relinked int64  `json:"relinked"`
	Updated  int64  `json:"updated"`
	Skipped  int64  `json:"skipped"`
}

// Skip describes the rows of a table that were not repaired for one reason. Without a key, a row is listed in full.
type Skip struct {
	Table  string `json:"table"`
	Reason string `json:"reason"`
	// Example is a value that caused one of the rows to be skipped. It may be empty.
	Example string `json:"example,omitempty"`
	Rows
}

// repairer is the state of one repair.
type repairer struct {
	*session
	Request
	// root is the selected table, and column is the column to restore, if any.
	root   *table
	column name
	// staged lists the tables that have temporary tables in the target.
	staged []*table
	result Result
}

// Repair plans a repair in temporary tables, and writes it if the request says so. It uses a single transaction in the
// target, so an error or a lost connection leaves either all changes or none.
func (d Databases) Repair(ctx context.Context, request Request) (*Result, error) {
	defer d.Status.Clear()
	r := &repairer{session: d.open(ctx), Request: request}
	source := r.resolve()
	if r.err != nil {
		return nil, explain(r.err)
	}
	for _, db := range []*pgx.Conn{r.Target, r.Copy} {
		// If this fails, the connection is gone, and the server rolls back by itself.
		defer func() { _, _ = db.Exec(ctx, "ROLLBACK") }()
	}
	r.exec(r.Copy, "BEGIN ISOLATION LEVEL REPEATABLE READ")
	r.exec(r.Target, "BEGIN ISOLATION LEVEL READ COMMITTED")
	if r.column == "" {
		r.planRows(source)
	} else {
		r.planColumn(source)
	}
	r.skipConflicts()
	r.tally()
	r.checkIDs()
	r.checkSequences()
	r.noteRisks()
	if r.Apply {
		r.write()
		r.tally()
	}
	if r.err != nil {
		return nil, fmt.Errorf("nothing was written: %w", explain(r.err))
	}
	if r.Apply {
		// An interruption at this point would only make the outcome unknown.
		if _, err := r.Target.Exec(context.WithoutCancel(ctx), "COMMIT"); err != nil {
			return nil, fmt.Errorf("the commit was not confirmed, so either everything or nothing was written. "+
				"It is safe to repeat the command: %w", err)
		}
	}
	r.result.Applied = r.Apply
	r.result.Notes = r.notes
	return &r.result, nil
}

// tally counts the staged rows into the result.
func (r *repairer) tally() {
	r.result.Tables = []Change{}
	r.result.Skips = nil
	for _, t := range r.staged {
		skipped := fmt.Sprintf("(TABLE %s UNION ALL TABLE %s) s WHERE NOT %s", t.rows, t.links, isActive)
		t.active = value[int64](r.session, r.Target, "SELECT count(*) FROM %s s WHERE %s", t.rows, isActive)
		const countRows = "SELECT count(DISTINCT " + originColumn + ") FROM %s"
		change := Change{
			Table:    t.name,
			Relinked: value[int64](r.session, r.Target, countRows, t.links+" s WHERE "+isActive),
			Skipped:  value[int64](r.session, r.Target, countRows, skipped),
		}
		if r.column == "" {
			change.Inserted = t.active
		} else {
			change.Updated = t.active
		}
		t.isWritten = t.active+change.Relinked > 0
		if t.isWritten || change.Skipped > 0 {
			r.result.Tables = append(r.result.Tables, change)
		}
		key := t.key
		if len(key) == 0 {
			key = t.shared
		}
		r.result.Skips = append(r.result.Skips, collect(r.session, r.Target, pgx.RowToStructByPos[Skip], `
			SELECT %s, reason, coalesce(min(example), ''), count(*), array_agg(key ORDER BY n) FILTER (WHERE n <= %d)
			FROM (SELECT %s AS reason, left(%s, 200) AS example, left(%s, 200) AS key,
				row_number() OVER (PARTITION BY %[3]s ORDER BY %[7]s) n FROM %[6]s) skipped
			GROUP BY reason ORDER BY reason`,
			literal(t.name), maxKeys, skipColumn, exampleColumn, key.text("s"), skipped, originColumn)...)
	}
}

// noteRisks notes what the user should know before applying the repair, and what the repair cannot know.
func (r *repairer) noteRisks() {
	for _, t := range r.staged {
		if t.isWritten && len(t.target.Triggers) > 0 {
			r.note("%s: these triggers can fire: %s.", t.name, names(slices.Sorted(slices.Values(t.target.Triggers))).display())
		}
		if t.active > 0 && r.column == "" && len(t.added) > 0 {
			r.note("%s: the copy lacks these columns, which get their defaults: %s.", t.name, t.added.display())
		}
		if t.active > 0 && r.column == "" && len(t.dropped) > 0 {
			r.note("%s: these columns no longer exist, so their values are omitted: %s.", t.name, t.dropped.display())
		}
	}
	if total := r.result.total(); total.Inserted+total.Relinked+total.Updated > largeRepair {
		r.note("A repair of this size can block the service's writes until it ends. Consider splitting --where into ranges.")
	}
	switch {
	case r.column == "":
		r.note("A row that was deleted on purpose also returns if it matches --where.")
	case r.Wrong == "":
		r.note("--overwrite also undoes the service's later changes. Rows that are newer than the copy are not repaired.")
	default:
		r.note("A value that was set on purpose is also undone if it equals --wrong. Rows that are newer than the copy " +
			"are not repaired.")
	}
	r.note("Reused IDs cannot always be detected.")
}

// explain adds PostgreSQL's details and the next step to an error of the server.
func explain(err error) error {
	var cause *pgconn.PgError
	if !errors.As(err, &cause) {
		return err
	}
	advice := cause.Hint
	switch class := cause.Code[:2]; {
	case cause.Code == "55P03" || class == "40":
		advice = "Another transaction, such as a migration, holds a lock. Repeat the command when it has ended."
	case class == "23":
		advice = "If the service has just changed the data, repeat the command. Otherwise exclude the row with --where, " +
			"or disable the trigger that writes it."
	}
	if more := strings.TrimSpace(cause.Detail + " " + advice); more != "" {
		return fmt.Errorf("%w. %s", err, more)
	}
	return err
}
