package repair

import (
	"fmt"
	"strings"
)

// A temporary table has columns of the target's table, followed by these. In statements, s is a row of a temporary
// table, l is a live row of the target, and p is a parent row.
const (
	// originColumn identifies the row in the copy, even if its table has no key.
	originColumn = `"repair:origin"`
	// stepColumn holds the batch in which a row was found, and referenceColumn the number of the reference that led to it.
	stepColumn      = `"repair:step"`
	referenceColumn = `"repair:reference"`
	// skipColumn holds the reason why a row is not written, and exampleColumn the value that caused it.
	skipColumn    = `"repair:skip"`
	exampleColumn = `"repair:example"`

	isActive = "s." + skipColumn + " IS NULL"
)

// staging is the plan for one table.
type staging struct {
	// source is the FROM clause for the user's condition. It is empty unless the condition selects rows of this table.
	source string
	// inbox is the temporary table with the rows that were last loaded from the copy. links has the surviving rows whose
	// reference to a restored row has changed.
	inbox, links string
	// rows has the rows to insert or update. others has the related rows that the repair only inspects.
	rows, others rowSet
	// isCompared is true if the plan depends on matching the table's keys between the databases.
	isCompared bool
	// hasSkips is false if no entry of rows is skipped.
	hasSkips bool
	// change and skips are the table's part of the result.
	change Change
	skips  []Skip
}

func (s *staging) isWritten() bool { return s.change.Inserted+s.change.Relinked+s.change.Updated > 0 }

// rowSet is a temporary table that grows in batches while foreign keys are followed.
type rowSet struct {
	name string
	// batches counts the additions, and followed counts those whose children have been loaded.
	batches, followed int
	size              int64
}

func (s *rowSet) isEmpty() bool { return s.size == 0 }

// grow records a batch with the given number of rows.
func (s *rowSet) grow(count int64) {
	if count > 0 {
		s.batches++
		s.size += count
	}
}

// lacks is the condition that the set does not contain the row s.
func (s *rowSet) lacks() string {
	if s.isEmpty() {
		return "true"
	}
	return fmt.Sprintf("NOT EXISTS (SELECT FROM %[1]s known WHERE known.%[2]s = s.%[2]s AND known.%[3]s IS NOT NULL)",
		s.name, originColumn, stepColumn)
}

// prepare creates the temporary tables of a table with the given select list, unless they exist.
func (r *repairer) prepare(t *table, columns string) {
	if t.inbox != "" {
		return
	}
	t.inbox = fmt.Sprintf("pg_temp.repair_%d", len(r.staged))
	t.rows.name = t.inbox + "_rows"
	t.others.name = t.inbox + "_others"
	t.links = t.inbox + "_links"
	r.staged = append(r.staged, t)
	statements := fmt.Sprintf(`CREATE TEMP TABLE %s ON COMMIT DROP AS SELECT %s, '' COLLATE "C" %s FROM %s WITH NO DATA`,
		t.inbox, columns, originColumn, t.target.from())
	for _, temporary := range []string{t.rows.name, t.others.name, t.links} {
		statements += fmt.Sprintf("; CREATE TEMP TABLE %s (LIKE %s, %s int, %s int, %s text, %s text) ON COMMIT DROP; ANALYZE %[1]s",
			temporary, t.inbox, stepColumn, referenceColumn, skipColumn, exampleColumn)
	}
	r.exec(r.Target, "%s", statements)
}

// load replaces the inbox of a table with some columns of rows of the copy, and returns the number of rows.
func (r *repairer) load(t *table, columns names, from string) int64 {
	r.prepare(t, "*")
	return r.loadValues(t, columns, columns.String(), from)
}

// loadValues is like load, but computes the columns with a select list. The query runs in a read-only subtransaction,
// because it may contain the user's expressions.
func (r *repairer) loadValues(t *table, columns names, values, from string) int64 {
	r.exec(r.Target, "TRUNCATE %s", t.inbox)
	r.exec(r.Copy, "SAVEPOINT reading; SET TRANSACTION READ ONLY")
	count := r.pipe(r.Copy, fmt.Sprintf("SELECT %s, tableoid || ':' || ctid FROM %s", values, from),
		r.Target, fmt.Sprintf("%s (%s, %s)", t.inbox, columns, originColumn))
	r.exec(r.Copy, "ROLLBACK TO reading; RELEASE reading")
	r.exec(r.Target, "ANALYZE %s", t.inbox)
	return count
}

// add adds the rows of the inbox that pass a filter to a set, unless it has them already. The values are a select list for
// the columns after stepColumn, and may be empty.
func (r *repairer) add(t *table, set *rowSet, filter, values string) {
	if values != "" {
		values = ", " + values
	}
	// Without MATERIALIZED, the check for each row could scan the rows that this statement has already inserted.
	known := rowSet{name: `"repair:known"`, size: set.size}
	set.grow(r.exec(r.Target, `WITH %[1]s AS MATERIALIZED (SELECT %[2]s, %[3]s FROM %[4]s)
		INSERT INTO %[4]s SELECT s.*, %[5]d%[6]s FROM %[7]s s WHERE %[8]s AND %[9]s; ANALYZE %[4]s`,
		known.name, originColumn, stepColumn, set.name, set.batches, values, t.inbox, filter, known.lacks()))
}

// stageInbox turns the whole inbox, which has the given number of rows, into the first batch of rows to write. This
// saves copying them.
func (r *repairer) stageInbox(t *table, count int64) {
	r.exec(r.Target, `DROP TABLE %[1]s; ALTER TABLE %[2]s RENAME TO %[3]s; CREATE TABLE %[2]s (LIKE %[1]s) ON COMMIT DROP;
		ALTER TABLE %[1]s ADD %[4]s int DEFAULT 0, ADD %[5]s int, ADD %[6]s text, ADD %[7]s text; ANALYZE %[1]s`,
		t.rows.name, t.inbox, strings.TrimPrefix(t.rows.name, "pg_temp."), stepColumn, referenceColumn, skipColumn, exampleColumn)
	t.rows.grow(count)
}

// selected returns the FROM clause for the user's condition. The line break ends a comment in the condition.
func (r *repairer) selected(t *table) string {
	r.progress("selecting rows of %s", t.name)
	return fmt.Sprintf("%s WHERE (%s\n)", t.source, r.Where)
}

// describe returns an expression for text such as (id)=(3).
func describe(labels, columns names, alias string) string {
	return literal("("+labels.display()+")=") + " || " + columns.text(alias)
}
