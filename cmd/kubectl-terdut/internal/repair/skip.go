package repair

import (
	"fmt"
	"slices"
	"strings"
)

// skipConflicts marks the staged rows that cannot be written, and their descendants.
func (r *repairer) skipConflicts() {
	r.progress("checking for conflicts")
	var required, optional []*reference
	for _, ref := range r.references {
		if ref.child.rows.isEmpty() || !ref.fitsTarget() || !r.affects(ref.Columns) {
			continue
		}
		isNotNull := func(n name) bool { return ref.child.target.column(n).IsNotNull }
		if r.restoresRows() && ref.OnDelete == setNull && !slices.ContainsFunc(ref.Cleared, isNotNull) {
			optional = append(optional, ref)
			continue
		}
		required = append(required, ref)
		r.skipRows(ref.child, ref.lacksParent(), ref.goneReason(), ref.parentID(), ref)
	}
	for _, t := range r.staged {
		if !t.rows.isEmpty() {
			r.skipViolations(t)
		}
	}
	if !r.restoresRows() {
		return
	}
	// Clearing a reference can violate a check, and skipping that row affects its own children.
	for again := true; again; {
		again = false
		r.skipDescendants(required)
		for _, ref := range optional {
			if r.clear(ref) > 0 && r.skipInvalid(ref.child) > 0 {
				again = true
			}
		}
	}
	for _, ref := range r.references {
		if ref.hasLinks {
			r.skipLinks(ref)
		}
	}
}

// affects reports whether the repair writes any of the columns of a constraint.
func (r *repairer) affects(columns names) bool { return r.restoresRows() || columns.overlap(r.columns) }

func (r *reference) goneReason() string { return "the parent in " + r.parent.name + " is gone" }

func (r *reference) skippedReason() string { return "the parent in " + r.parent.name + " is skipped" }

// skipDescendants marks the rows whose parent is skipped, at all levels.
func (r *repairer) skipDescendants(required []*reference) {
	for again := true; again; {
		again = false
		for _, ref := range required {
			if ref.parent.hasSkips && r.skipOrphans(ref) > 0 {
				again = true
			}
		}
	}
}

// skipOrphans marks the children of skipped rows. For a self-reference, it marks all levels.
func (r *repairer) skipOrphans(ref *reference) int64 {
	t := ref.child
	count := r.skipRows(t, ref.hasSkippedParent(), ref.skippedReason(), ref.parentID(), ref)
	if count == 0 || ref.parent != t {
		return count
	}
	const edges, reached = "pg_temp.repair_edges", "pg_temp.repair_reached"
	r.createEdges(r.Target, edges, ref,
		fmt.Sprintf("SELECT %s FROM %s s WHERE %s AND %s", ref.Columns.with(ref.ParentColumns), t.rows.name, isActive, ref.isSet()))
	start := fmt.Sprintf("SELECT %s FROM %s s WHERE NOT %s AND %s", ref.ParentColumns, t.rows.name, isActive, t.target.within(ref.refersTo))
	r.exec(r.Target, "CREATE TABLE %s AS %s; ANALYZE %[1]s", reached, ref.closure(start, edges))
	isReached := fmt.Sprintf("%s AND EXISTS (SELECT FROM %s p WHERE %s)", ref.isSet(), reached, ref.match())
	count += r.skipRows(t, isReached, ref.skippedReason(), ref.parentID(), ref)
	r.exec(r.Target, "DROP TABLE %s, %s", edges, reached)
	return count
}

// clear applies ON DELETE SET NULL to the staged rows whose parent is gone or skipped, and returns their number. In the
// first case it reports the rows, because the accident may have deleted that parent too. In the second case the reference
// becomes a link, which is then reported as skipped.
func (r *repairer) clear(ref *reference) int64 {
	t := ref.child
	setToNull := func(condition string) int64 {
		return r.exec(r.Target, "UPDATE %s s SET %s WHERE %s", t.rows.name, ref.Cleared.each("%s = NULL", ", "), condition)
	}
	isOrphan := isActive + " AND " + ref.lacksParent()
	orphans := r.list(t, &t.rows, isOrphan)
	if orphans.Count > 0 {
		r.report(Damage{Table: t.name, Rows: orphans, Command: r.parentCommand(ref, isOrphan), Problem: fmt.Sprintf(
			"%s is set to NULL in %s, because the parent in %s was deleted either by the accident or on purpose",
			ref.Cleared.display(), countRows(orphans.Count), ref.parent.name)})
		setToNull(isOrphan)
	}
	if !ref.parent.hasSkips {
		return orphans.Count
	}
	hasSkippedParent := isActive + " AND " + ref.hasSkippedParent()
	r.addLinks(ref, "SELECT %s, %s, NULL, %d FROM %s s WHERE %s",
		t.target.columnNames(), originColumn, ref.number, t.rows.name, hasSkippedParent)
	return orphans.Count + setToNull(hasSkippedParent)
}

// skipLinks marks the links whose parent is skipped, or with which the live row would violate a check.
func (r *repairer) skipLinks(ref *reference) {
	t := ref.child
	if ref.parent.hasSkips {
		r.skip(t.links, ref.isOwn()+" AND "+ref.hasSkippedParent(), ref.skippedReason(), ref.parentID(), ref)
	}
	for _, c := range t.target.Checks {
		if !c.Columns.overlap(ref.Columns) || t.hasGenerated(c.Columns) {
			continue
		}
		relinked := fmt.Sprintf("SELECT %s%s FROM %s l WHERE %s",
			t.target.columnNames().without(ref.Columns).each("l.%s, ", ""), ref.Columns.of("s"), t.target.from(), t.match())
		r.skip(t.links, fmt.Sprintf("%s AND EXISTS (SELECT FROM (%s) relinked WHERE (%s) IS FALSE)", ref.isOwn(), relinked, c.Expression),
			c.reason(), "NULL", ref)
	}
}

func (c check) reason() string { return "it would violate the check constraint " + c.Name }

func (t *table) hasGenerated(columns names) bool {
	return slices.ContainsFunc(columns, func(n name) bool { return t.target.column(n).IsGenerated })
}

// skipRows is like skip, for the rows to insert or update.
func (r *repairer) skipRows(t *table, condition, reason, example string, cause *reference) int64 {
	count := r.skip(t.rows.name, condition, reason, example, cause)
	t.hasSkips = t.hasSkips || count > 0
	return count
}

// skip marks the rows of a temporary table that meet a condition, and returns their number. The cause is the reference
// that the reason is about, if any.
func (r *repairer) skip(temporary, condition, reason, example string, cause *reference) int64 {
	number := "NULL"
	if cause != nil {
		number = fmt.Sprint(cause.number)
	}
	count := r.exec(r.Target, "UPDATE %s s SET %s = %s, %s = %s, %s = %s WHERE %s AND %s",
		temporary, skipColumn, literal(reason), exampleColumn, example, referenceColumn, number, isActive, condition)
	if count > 0 {
		// With the old statistics, PostgreSQL would expect no skipped rows, and choose a plan that takes quadratic time.
		r.exec(r.Target, "ANALYZE %s", temporary)
	}
	return count
}

// skipViolations marks the rows that the table's own constraints would reject.
func (r *repairer) skipViolations(t *table) {
	if t.target.IsPartitioned && r.restoresRows() {
		fits := t.target.inPartition(func(p *relation) bool { return !p.IsPartitioned })
		r.skipRows(t, fits+" IS NOT TRUE", "no partition accepts it", "NULL", nil)
	}
	r.skipInvalid(t)
	// A skipped row keeps its live value, which may in turn conflict with the value to restore in another row.
	for again := true; again; {
		again = r.skipDuplicates(t) > 0 && !r.restoresRows()
	}
}

// skipInvalid marks the rows that violate a check or a NOT NULL constraint, and returns their number.
func (r *repairer) skipInvalid(t *table) (count int64) {
	for _, n := range r.restored(t) {
		if t.target.column(n).IsNotNull && !t.copy.column(n).IsNotNull {
			count += r.skipRows(t, fmt.Sprintf("num_nulls(s.%s) > 0", n), n.display()+" must no longer be NULL", "NULL", nil)
		}
	}
	for _, c := range t.target.Checks {
		// The staged row lacks the defaults of new columns, and after a column repair, the new generated values.
		isKnown := !c.Columns.overlap(t.added)
		if !r.restoresRows() {
			isKnown = !t.hasGenerated(c.Columns)
		}
		if isKnown && r.affects(c.Columns) {
			count += r.skipRows(t, "("+c.Expression+") IS FALSE", c.reason(), "NULL", nil)
		}
	}
	return count
}

// skipDuplicates marks the rows that conflict in an index with a live row that the repair does not change.
func (r *repairer) skipDuplicates(t *table) (count int64) {
	isUnchanged := "true"
	if !r.restoresRows() {
		isUnchanged = fmt.Sprintf("NOT EXISTS (SELECT FROM %s s WHERE %s AND %s)", t.rows.name, isActive, t.match())
	}
	for _, i := range t.target.Indexes {
		// An index that includes the key cannot conflict, because only rows with a missing key are inserted.
		if !r.affects(i.Columns) || (len(t.key) > 0 && t.key.within(i.Key)) {
			continue
		}
		values := strings.Join(i.Expressions, ", ")
		text := "ROW(" + values + ")::text"
		operators := i.Operators
		if i.NullsAreEqual {
			values = text
			operators = []string{"="}
		}
		reason := "another row has the same value in the unique index " + i.Name
		if i.IsExclusion {
			reason = "another row conflicts with it in the exclusion constraint " + i.Name
		}
		labels := numbered("value", len(operators))
		condition := fmt.Sprintf(`%[1]s IN (SELECT %[1]s FROM (SELECT %[2]s, %[1]s FROM %[3]s s WHERE %[4]s) staged (%[5]s)
			JOIN (SELECT %[2]s FROM %[6]s l WHERE (%[4]s) AND %[7]s) live (%[5]s) ON %[8]s)`,
			originColumn, values, t.rows.name, i.Predicate, labels, t.target.from(), isUnchanged,
			labels.match("live", operators, labels, "staged"))
		count += r.skipRows(t, condition, reason, text, nil)
	}
	return count
}
