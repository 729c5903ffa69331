package repair

import (
	"fmt"
	"slices"
)

// skipConflicts marks the staged rows that cannot be written, and their descendants.
func (r *repairer) skipConflicts() {
	r.progress("checking for conflicts")
	var required, optional []*reference
	for _, ref := range r.references {
		isAffected := ref.child.batches > 0 && (r.column == "" || slices.Contains(ref.Columns, r.column))
		if !isAffected || !ref.fitsTarget() {
			continue
		}
		isNotNull := func(n name) bool { return ref.child.target.column(n).IsNotNull }
		if r.column == "" && ref.OnDelete == setNull && !slices.ContainsFunc(ref.Cleared, isNotNull) {
			optional = append(optional, ref)
			continue
		}
		required = append(required, ref)
		r.skip(ref.child.rows, ref.lacksParent(), "the parent in "+ref.parent.name+" is gone", ref.parentID())
	}
	for _, t := range r.staged {
		// A skipped row keeps its live value, which may in turn conflict with the value to restore in another row.
		for again := t.batches > 0; again; {
			again = r.skipDuplicates(t) > 0 && r.column != ""
		}
	}
	if r.column != "" {
		return
	}
	for again := true; again; {
		again = false
		for _, ref := range required {
			again = r.skipOrphans(ref, ref.child.rows, "true") > 0 || again
		}
	}
	for _, ref := range optional {
		r.clear(ref)
	}
	for _, ref := range r.references {
		if ref.child.links != "" && ref.fitsTarget() {
			r.skipOrphans(ref, ref.child.links, ref.isLink())
		}
	}
}

// clear applies ON DELETE SET NULL to the staged rows whose parent is gone or skipped. In the second case the reference
// is damage that remains, so it becomes a link, which is then reported as skipped.
func (r *repairer) clear(ref *reference) {
	t := ref.child
	r.exec(r.Target, "INSERT INTO %s SELECT %s, %s, NULL, %d FROM %s s WHERE %s AND %s; ANALYZE %[1]s",
		t.links, t.target.columnNames(), originColumn, ref.number, t.rows, isActive, ref.hasSkippedParent())
	var count int64
	for _, condition := range []string{ref.lacksParent(), ref.hasSkippedParent()} {
		count += r.exec(r.Target, "UPDATE %s s SET %s WHERE %s AND %s",
			t.rows, ref.Cleared.each("%s = NULL", ", "), isActive, condition)
	}
	if count > 0 {
		r.note("%s: %s is set to NULL in %s, because the parent in %s is gone or skipped.",
			t.name, ref.Cleared.display(), countRows(count), ref.parent.name)
	}
}

// skip marks the rows of a temporary table that meet a condition, and returns their number.
func (r *repairer) skip(temporary, condition, reason, example string) int64 {
	count := r.exec(r.Target, "UPDATE %s s SET %s = %s, %s = %s WHERE %s AND %s",
		temporary, skipColumn, literal(reason), exampleColumn, example, isActive, condition)
	if count > 0 {
		// With the old statistics, PostgreSQL would expect no skipped rows, and choose a plan that takes quadratic time.
		r.exec(r.Target, "ANALYZE %s", temporary)
	}
	return count
}

func (r *repairer) skipOrphans(ref *reference, temporary, filter string) int64 {
	reason := "the parent in " + ref.parent.name + " is skipped"
	return r.skip(temporary, filter+" AND "+ref.hasSkippedParent(), reason, ref.parentID())
}

// skipDuplicates marks the rows whose value in a unique index belongs to a live row that the repair does not change.
func (r *repairer) skipDuplicates(t *table) (count int64) {
	isUnchanged := "true"
	if r.column != "" {
		isUnchanged = fmt.Sprintf("NOT EXISTS (SELECT FROM %s s WHERE %s AND %s)", t.rows, isActive, t.match())
	}
	for _, i := range t.target.Indexes {
		// The expressions name columns without a table, so they refer to s outside the subquery and to l inside it.
		values := i.Expressions
		text := "ROW(" + values + ")::text"
		if i.NullsAreEqual {
			values = text
		}
		condition := fmt.Sprintf("(%[1]s) AND (%[2]s) IN (SELECT %[2]s FROM %s l WHERE (%[1]s) AND %[4]s)",
			i.Predicate, values, t.target.from(), isUnchanged)
		count += r.skip(t.rows, condition, "another row has the same value in the unique index "+i.Name, text)
	}
	return count
}

// isLink is the condition that the link s belongs to this reference.
func (r *reference) isLink() string { return fmt.Sprintf("s.%s = %d", stepColumn, r.number) }

func (r *reference) parentID() string { return describe(r.ParentColumns, r.Columns, "s") }

// lacksStagedParent is the condition that the row s refers to a row that is not staged.
func (r *reference) lacksStagedParent() string {
	isSet := r.Columns.each("s.%s IS NOT NULL", " AND ")
	if r.parent.batches == 0 {
		return isSet
	}
	return fmt.Sprintf("%s AND NOT EXISTS (SELECT FROM %s p WHERE %s)", isSet, r.parent.rows, r.match())
}

// lacksParent is the condition that the row s refers to a row that is neither staged nor live.
func (r *reference) lacksParent() string {
	return fmt.Sprintf("%s AND NOT EXISTS (SELECT FROM %s p WHERE %s)", r.lacksStagedParent(), r.parent.target.from(), r.match())
}

// hasSkippedParent is the condition that the row s refers to a skipped row. It ignores the live rows, because one that
// has taken the parent's unique value must not receive the parent's children.
func (r *reference) hasSkippedParent() string {
	if r.parent.batches == 0 {
		return "false"
	}
	return fmt.Sprintf("EXISTS (SELECT FROM %s p WHERE p.%s IS NOT NULL AND %s)", r.parent.rows, skipColumn, r.match())
}
