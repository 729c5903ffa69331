package repair

import (
	"fmt"
	"slices"
)

// A temporary table has the columns of the target's table, followed by these. In statements, s is a row of a temporary
// table, l is a live row of the target, and p is a parent row.
const (
	// originColumn identifies the row in the copy, even if its table has no key.
	originColumn = `"repair:origin"`
	// wrongColumn holds the faulty value as text.
	wrongColumn = `"repair:wrong"`
	// stepColumn holds the batch in which a row was found. For a link, it holds the number of the reference.
	stepColumn = `"repair:step"`
	// skipColumn holds the reason why a row is skipped, and exampleColumn the value that caused it.
	skipColumn    = `"repair:skip"`
	exampleColumn = `"repair:example"`

	isActive = "s." + skipColumn + " IS NULL"
)

// staging is the plan for one table.
type staging struct {
	// inbox is the temporary table with the rows that were last loaded from the copy. rows has the rows to insert or
	// update, and links has the surviving rows whose reference to a restored row has changed.
	inbox, rows, links string
	// batches counts the additions to rows, and followed counts those whose children have been loaded.
	batches, followed int
	// active is the number of entries in rows that are not skipped.
	active int64
	// isWritten is true if the plan inserts, updates or relinks any row.
	isWritten bool
}

// load replaces the inbox of a table with rows of the copy, and returns their number. The query runs in a read-only
// subtransaction, because it may contain the user's expressions.
func (r *repairer) load(t *table, columns names, wrong, from string) int64 {
	if t.inbox == "" {
		t.inbox = fmt.Sprintf("pg_temp.repair_%d", len(r.staged))
		t.rows = t.inbox + "_rows"
		t.links = t.inbox + "_links"
		r.staged = append(r.staged, t)
		r.exec(r.Target, "CREATE TEMP TABLE %s ON COMMIT DROP AS SELECT *, '' %s, '' %s FROM %s WITH NO DATA",
			t.inbox, originColumn, wrongColumn, t.target.from())
		for _, temporary := range []string{t.rows, t.links} {
			r.exec(r.Target, "CREATE TEMP TABLE %s (LIKE %s, %s int, %s text, %s text) ON COMMIT DROP; ANALYZE %[1]s",
				temporary, t.inbox, stepColumn, skipColumn, exampleColumn)
		}
	}
	r.exec(r.Target, "TRUNCATE %s", t.inbox)
	r.exec(r.Copy, "SAVEPOINT reading; SET TRANSACTION READ ONLY")
	count := r.pipe(r.Copy, fmt.Sprintf("SELECT %s, tableoid || ':' || ctid, %s FROM %s", columns, wrong, from),
		r.Target, fmt.Sprintf("%s (%s, %s, %s)", t.inbox, columns, originColumn, wrongColumn))
	r.exec(r.Copy, "ROLLBACK TO reading; RELEASE reading")
	r.exec(r.Target, "ANALYZE %s", t.inbox)
	return count
}

// withRelated finds the rows in the copy of a table whose columns match some staged rows. If there are any, it calls use
// with a FROM clause that selects them.
func (r *repairer) withRelated(staged *table, values names, filter string, t *table, columns names, use func(from string)) {
	const keys = "pg_temp.repair_keys"
	r.exec(r.Copy, "SAVEPOINT related; CREATE TABLE %s AS SELECT %s FROM %s WITH NO DATA", keys, values, staged.copy.from())
	r.pipe(r.Target, fmt.Sprintf("SELECT DISTINCT %s FROM %s s WHERE %s", values, staged.rows, filter), r.Copy, keys)
	r.exec(r.Copy, "ANALYZE %s", keys)
	from := fmt.Sprintf("%s WHERE (%s) IN (TABLE %s)", t.copy.from(), columns, keys)
	if value[int64](r.session, r.Copy, "SELECT count(*) FROM %s", from) > 0 {
		use(from)
	}
	r.exec(r.Copy, "ROLLBACK TO related; RELEASE related")
}

// selection returns the FROM clause for the user's condition. The line break ends a comment in the condition.
func (r *repairer) selection(source *relation) string {
	r.progress("selecting rows of %s", r.root.name)
	return fmt.Sprintf("%s WHERE (%s\n)", source.from(), r.Where)
}

// planRows stages the selected rows that are missing, and follows all foreign keys to them until it finds no more rows.
func (r *repairer) planRows(source *relation) {
	r.result.Matched = r.load(r.root, r.root.shared, "NULL", r.selection(source))
	r.result.Missing = r.stageMissing(r.root, "true")
	r.noteChanged(r.root, r.root.key, "selected rows")
	for r.err == nil {
		i := slices.IndexFunc(r.staged, func(t *table) bool { return t.followed < t.batches })
		if i < 0 {
			break
		}
		parent := r.staged[i]
		isNew := fmt.Sprintf("%s >= %d", stepColumn, parent.followed)
		parent.followed = parent.batches
		for _, ref := range r.references {
			if ref.parent == parent && ref.fitsCopy() {
				r.progress("following foreign keys to %s", parent.name)
				r.withRelated(parent, ref.ParentColumns, isNew, ref.child, ref.Columns, func(from string) {
					r.stageChildren(ref, from)
				})
			}
		}
	}
	for _, t := range r.staged {
		// A row without a key may have been reported through one foreign key, and found missing through another.
		r.exec(r.Target, "DELETE FROM %[1]s WHERE %[3]s IN (SELECT %[3]s FROM %[2]s); ANALYZE %[1]s",
			t.links, t.rows, originColumn)
	}
	for _, ref := range r.references {
		if ref.child.batches > 0 && ref.fitsCopy() && ref.fitsTarget() {
			r.withRelated(ref.child, ref.Columns, ref.lacksStagedParent(), ref.parent, ref.ParentColumns, func(from string) {
				r.load(ref.parent, ref.parent.shared, "NULL", from)
				r.noteChanged(ref.parent, ref.ParentColumns, "rows referenced by "+ref.child.name)
			})
		}
	}
}

// stageMissing stages the rows of the inbox that pass a filter and that the target lacks. It returns their number.
func (r *repairer) stageMissing(t *table, filter string) int64 {
	// Without MATERIALIZED, the check for each row could scan the rows that this statement has already inserted.
	count := r.exec(r.Target, `WITH staged AS MATERIALIZED (SELECT %[7]s FROM %[1]s)
		INSERT INTO %[1]s SELECT s.*, %[2]d FROM %[3]s s WHERE %[4]s AND NOT EXISTS (SELECT FROM %[5]s l WHERE %[6]s)
		AND NOT EXISTS (SELECT FROM staged WHERE %[7]s = s.%[7]s);
		ANALYZE %[1]s`, t.rows, t.batches, t.inbox, filter, t.target.from(), t.match(), originColumn)
	if count > 0 {
		t.batches++
	}
	return count
}

// stageChildren loads the rows that refer to restored rows through one reference, and stages their insertion or relinking.
func (r *repairer) stageChildren(ref *reference, from string) {
	t := ref.child
	r.checkSchema(t)
	if !ref.fitsTarget() {
		r.note("%s (%s) refers to restored rows in the copy, but is missing from %s, so it was not followed.",
			t.name, ref.Columns.display(), r.TargetName)
		return
	}
	r.load(t, t.shared, "NULL", from)
	// These actions delete no children, so a missing child was deleted for another reason.
	keepsChildren := ref.OnDelete == setNull || ref.OnDelete == setDefault
	isDeleted := fmt.Sprint(!keepsChildren)
	if len(t.key) > 0 {
		r.exec(r.Target, `INSERT INTO %s SELECT s.*, %d, CASE WHEN (%s) IS NOT TRUE THEN %s END, %s
			FROM %s s JOIN %s l ON %s WHERE %s`,
			t.links, ref.number, ref.isCleared(), literal("the reference to "+ref.parent.name+" now has another value"),
			describe(ref.Columns, ref.Columns, "l"), t.inbox, t.target.from(), t.match(), ref.Columns.differ())
	} else if ref.OnDelete != cascade {
		survives := "true"
		if !keepsChildren {
			// The service's own code may have cleared the reference. Inserting such a row would duplicate it.
			others := t.shared.without(ref.Columns)
			survives = fmt.Sprintf("EXISTS (SELECT FROM %s l WHERE num_nulls(%s) > 0 AND %s = %s)",
				t.target.from(), ref.Columns.of("l"), others.text("l"), others.text("s"))
			isDeleted = "NOT " + survives
		}
		r.exec(r.Target, "INSERT INTO %s SELECT s.*, %d, %s FROM %s s WHERE %s",
			t.links, ref.number, literal("the table has no key with which to relink rows to "+ref.parent.name), t.inbox, survives)
	}
	r.stageMissing(t, isDeleted)
}

// isCleared is the condition that the reference of the live row l was set to NULL, and is otherwise that of s.
func (r *reference) isCleared() string {
	isCompatible := r.Columns.each("(l.%[1]s IS NULL OR l.%[1]s = s.%[1]s)", " AND ")
	return fmt.Sprintf("num_nulls(%s) > 0 AND %s", r.Columns.of("l"), isCompatible)
}

// noteChanged notes the rows of the inbox whose ID belongs to a different row in the target. The service may have
// updated such a row, but it may also have reused the ID.
func (r *repairer) noteChanged(t *table, id names, subject string) {
	summary := value[string](r.session, r.Target, `SELECT count(*) || ', such as ' || min(%s)
		FROM %s s JOIN %s l USING (%s) WHERE %s HAVING count(*) > 0`,
		describe(id, id, "s"), t.inbox, t.target.from(), id, t.shared.differ())
	if summary != "" {
		r.note("%s: %s that differ from the copy: %s. Check that their IDs were not reused.", t.name, subject, summary)
	}
}

// planColumn stages the live rows in which the column differs from the copy, with the copy's value in that column.
func (r *repairer) planColumn(source *relation) {
	t := r.root
	column := names{r.column}
	wrong := "NULL"
	if r.Wrong != "" {
		// The cast rounds the value as the faulty statement did when it assigned it.
		wrong = fmt.Sprintf("ROW(CAST((%s\n) AS %s))::text", r.Wrong, t.copy.column(r.column).Type)
	}
	r.result.Matched = r.load(t, slices.Concat(t.key, column), wrong, r.selection(source))
	r.result.Missing = value[int64](r.session, r.Target, "SELECT count(*) FROM %s s WHERE NOT EXISTS (SELECT FROM %s l WHERE %s)",
		t.inbox, t.target.from(), t.match())
	others := t.target.columnNames().without(column)
	r.exec(r.Target, `INSERT INTO %[1]s (%s, %s, %s, %s, %s, %s)
		SELECT %s, s.%[3]s, s.%[4]s, s.%[5]s, CASE WHEN NOT %[9]s THEN %s END, quote_nullable(l.%[3]s::text)
		FROM %[11]s s JOIN %s l ON %s WHERE %s; ANALYZE %[1]s`,
		t.rows, others, column, originColumn, wrongColumn, skipColumn, exampleColumn, others.of("l"), r.isStillWrong(),
		literal(r.column.display()+" has neither the copy's value nor the wrong value"),
		t.inbox, t.target.from(), t.match(), column.differ())
	t.batches = 1
}

// isStillWrong is the condition that the column may be restored in the live row l.
func (r *repairer) isStillWrong() string {
	if r.Wrong == "" {
		return "true"
	}
	return names{r.column}.text("l") + " = s." + wrongColumn
}

// describe returns an expression for text such as (id)=(3).
func describe(labels, columns names, alias string) string {
	return literal("("+labels.display()+")=") + " || " + columns.text(alias)
}
