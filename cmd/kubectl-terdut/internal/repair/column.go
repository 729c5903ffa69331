package repair

import (
	"fmt"
	"slices"
	"strings"
)

// planColumns stages the live rows in which any of the columns differs from the copy, with the copy's values in those
// columns.
func (r *repairer) planColumns(t *table) {
	t.isCompared = true
	wrongColumns := numbered("wrong", len(r.Wrong))
	others := r.constrainedWith(t).without(t.key).without(r.columns)
	loaded := slices.Concat(t.key, r.columns)
	layout := slices.Concat(loaded, others).String()
	values := loaded.String()
	for i, wrong := range r.Wrong {
		layout += fmt.Sprintf(", %s AS %s", r.columns[i], wrongColumns[i])
		// The cast rounds the value as the faulty statement did when it assigned it.
		values += fmt.Sprintf(", CAST((%s\n) AS %s)", wrong, t.copy.column(r.columns[i]).Type)
	}
	r.prepare(t, layout)
	matched := r.loadValues(t, slices.Concat(loaded, wrongColumns), values, r.selected(t))
	if len(others) == 0 {
		r.stageRestorable(t, slices.Concat(loaded, wrongColumns), matched)
	}

	staged := []string{loaded.of("s"), others.of("l"), wrongColumns.of("s"), "s." + originColumn}
	reason := "CASE WHEN false THEN ''"
	example := reason
	for i := range r.Wrong {
		when := " WHEN NOT " + r.mayRestore(i) + " THEN "
		reason += when + literal(r.columns[i].display()+" has neither the copy's value nor the wrong value")
		example += when + fmt.Sprintf("quote_nullable(l.%s::text)", r.columns[i])
	}
	count := r.exec(r.Target, "INSERT INTO %s SELECT %s, 0, NULL, %s END, %s END FROM %s s JOIN %s l ON %s WHERE %s; ANALYZE %[1]s",
		t.rows.name, strings.Join(slices.DeleteFunc(staged, func(list string) bool { return list == "" }), ", "),
		reason, example, t.inbox, t.target.from(), t.match(), r.columns.differ())
	t.rows.grow(count)
	t.hasSkips = count > 0
	r.result.Matched += matched
	if t.rows.size < matched {
		r.result.Missing += value[int64](r.session, r.Target, "SELECT count(*) FROM %s s WHERE %s", t.inbox, t.isMissing())
	}
}

// stageRestorable saves copying the inbox if nearly all of its rows have the wrong value. It stages those rows in place,
// and leaves the exceptions in the inbox. The search ends early if it finds many exceptions.
func (r *repairer) stageRestorable(t *table, columns names, size int64) {
	limit := size / 10
	exceptions := r.exec(r.Target, `WITH "repair:found" AS MATERIALIZED (
			SELECT * FROM %s s WHERE NOT EXISTS (SELECT FROM %s l WHERE %s AND %s AND %s))
		INSERT INTO %s TABLE "repair:found" LIMIT %d + 1`,
		t.inbox, t.target.from(), t.match(), r.columns.differ(), r.mayRestoreAll(), t.others.name, limit)
	if exceptions > limit {
		return
	}
	if exceptions > 0 {
		r.exec(r.Target, "ANALYZE %[1]s; DELETE FROM %[2]s WHERE %[3]s IN (SELECT %[3]s FROM %[1]s)", t.others.name, t.inbox, originColumn)
	}
	r.stageInbox(t, size-exceptions)
	r.exec(r.Target, "INSERT INTO %s SELECT %s, %s FROM %s; ANALYZE %[1]s", t.inbox, columns, originColumn, t.others.name)
}

// constrainedWith returns the columns that share a constraint with a restored column. The remaining columns are not
// staged, because they can be large.
func (r *repairer) constrainedWith(t *table) (all names) {
	include := func(columns names) {
		if columns.overlap(r.columns) {
			all = all.with(columns)
		}
	}
	for _, i := range t.target.Indexes {
		include(i.Columns)
	}
	for _, c := range t.target.Checks {
		include(c.Columns)
	}
	for _, ref := range r.references {
		if ref.child == t && ref.fitsTarget() {
			include(ref.Columns)
		}
		if ref.parent == t && slices.Contains(r.roots, ref.child) && ref.fitsTarget() && ref.Columns.overlap(r.columns) {
			all = all.with(ref.ParentColumns)
		}
	}
	return all
}

// mayRestore is the condition that the live row l has either the wrong value or the copy's value in one of the columns.
func (r *repairer) mayRestore(i int) string {
	wrong := numbered("wrong", len(r.Wrong))[i]
	return fmt.Sprintf("(NOT %s OR NOT %s)", differs("l."+r.columns[i].String(), "s."+wrong.String()), r.columns[i:i+1].differ())
}

// mayRestoreAll is the condition that the service has not changed any of the columns in the live row l.
func (r *repairer) mayRestoreAll() string {
	condition := "true"
	for i := range r.Wrong {
		condition += " AND " + r.mayRestore(i)
	}
	return condition
}
