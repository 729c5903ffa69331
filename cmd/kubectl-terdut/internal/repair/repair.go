package repair

import (
	"context"
	"errors"
	"fmt"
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
	// Columns are restored in the selected rows. Without columns, the missing rows are restored with their children.
	Columns []string
	// Wrong has an SQL expression for the faulty value of each column. If it is empty, every value is overwritten.
	Wrong []string
	// Triggers must be set to apply a repair that could fire a trigger.
	Triggers TriggerMode
	// TrustIDs skips the check for reused IDs.
	TrustIDs bool
	// Apply writes the changes. Without it, the repair is a preview.
	Apply bool
}

func (r Request) restoresRows() bool { return len(r.Columns) == 0 }

// repairer is the state of one repair.
type repairer struct {
	*session
	Request
	// roots lists the selected table and the tables that inherit from it. columns lists the columns to restore, if any.
	roots   []*table
	columns names
	// selectsAll is true if the condition matches every row of the selected table.
	selectsAll bool
	// staged lists the tables that have temporary tables in the target.
	staged []*table
	// overtaken lists the tables in which rows were skipped while they were written.
	overtaken []*table
	// triggers lists the triggers that the writes could fire.
	triggers []trigger
	effects  map[*table]*effect
	result   Result
}

// Repair plans a repair in temporary tables, and writes it if the request says so. It uses a single transaction in the
// target, so an error or a lost connection leaves either all changes or none.
func (d Databases) Repair(ctx context.Context, request Request) (*Result, error) {
	defer d.Status.Clear()
	r := &repairer{session: d.open(ctx), Request: request, effects: map[*table]*effect{}}
	r.resolve()
	if r.err != nil {
		return nil, explain(r.err)
	}
	for _, db := range []*pgx.Conn{r.Target, r.Copy} {
		// If this fails, the connection is gone, and the server rolls back by itself.
		defer func() { _, _ = db.Exec(ctx, "ROLLBACK") }()
	}
	r.exec(r.Copy, "BEGIN ISOLATION LEVEL REPEATABLE READ")
	r.exec(r.Target, "BEGIN ISOLATION LEVEL READ COMMITTED")
	r.plan()
	if r.Apply {
		r.write()
	}
	if r.err != nil {
		return nil, fmt.Errorf("nothing was written: %w", explain(r.err))
	}
	if !r.Apply {
		r.noteEffects()
		return r.finish(), nil
	}
	// An interruption at this point would only make the outcome unknown.
	if _, err := r.Target.Exec(context.WithoutCancel(ctx), "COMMIT"); err != nil {
		return nil, fmt.Errorf("the commit was not confirmed, so either everything or nothing was written. "+
			"It is safe to repeat the command: %w", err)
	}
	r.checkEffects()
	return r.finish(), nil
}

// plan determines what to write and what remains damaged. It writes only temporary tables.
func (r *repairer) plan() {
	if r.restoresRows() {
		r.planRows()
	} else {
		for _, t := range r.roots {
			r.planColumns(t)
		}
	}
	r.skipConflicts()
	for _, t := range r.staged {
		r.tally(t)
	}
	r.checkIDs()
	r.checkSequences()
	r.findTriggers()
	if r.restoresRows() {
		r.survey()
	}
	for _, t := range r.staged {
		r.reportLargeObjects(t)
	}
	r.predictEffects()
	r.noteRisks()
}

// noteRisks notes what the user should know before applying the repair, and what the repair cannot know.
func (r *repairer) noteRisks() {
	var written int64
	for _, t := range r.staged {
		written += t.change.Inserted + t.change.Relinked + t.change.Updated
		if t.change.Inserted > 0 && len(t.added) > 0 {
			r.note("%s: the copy lacks these columns, which get their defaults: %s.", t.name, t.added.display())
		}
		if t.change.Inserted > 0 && len(t.dropped) > 0 {
			r.note("%s: these columns no longer exist, so their values are omitted: %s.", t.name, t.dropped.display())
		}
	}
	if written > largeRepair {
		r.note("A repair of this size can block the service's writes until it ends. Consider splitting --where into ranges.")
	}
	r.noteUndeclaredReferences()
	switch {
	case r.restoresRows():
		r.note("A row that was deleted on purpose also returns if it matches --where.")
	case len(r.Wrong) == 0:
		r.note("--overwrite also undoes the service's later changes.")
	default:
		r.note("A value that was set on purpose is also undone if it equals --wrong.")
	}
	unseen := "other columns"
	if r.restoresRows() {
		unseen = "tables without foreign keys, the service's own counters,"
	}
	r.note("Damage to %s or rows that are newer than the copy is not detected.", unseen)
	r.note("Reused IDs cannot always be detected.")
}

// explain adds the next step to an error of the server. It omits PostgreSQL's details unless they contain only a foreign
// key, because they can quote a whole row.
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
		advice = "If the service has just changed the data, repeat the command. If a trigger wrote the row, use " +
			"--triggers=skip. Otherwise exclude the row with --where."
	case cause.Code == "42501":
		// PostgreSQL's hint would advise switching off row-level security.
		advice = ""
	}
	if cause.Code == "23503" {
		advice = oneLine(cause.Detail) + " " + advice
	}
	if advice = strings.TrimSpace(advice); advice != "" {
		return fmt.Errorf("%w. %s", err, advice)
	}
	return err
}
