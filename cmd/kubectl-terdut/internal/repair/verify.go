package repair

import (
	"fmt"
	"slices"
	"strings"
)

// verify undoes what triggers changed in the restored values, and fails unless all of them are then in place.
func (r *repairer) verify(order []*table, expected map[*table]*writes) {
	// Children come first, because resetting a child can change its parent again.
	for _, t := range slices.Backward(order) {
		expected[t].Updated += r.reset(t)
	}
	for _, t := range order {
		r.verifyRows(t)
	}
	for _, ref := range r.references {
		if t := ref.child; ref.activeLinks > 0 && len(r.differing(t, t.links, ref.isOwn(), ref.Columns)) > 0 {
			r.failVerification(t)
		}
	}
}

// differing returns those of the columns in which a live row differs from its staged row. It compares the stored bytes,
// which is much faster than converting large values to text.
func (r *repairer) differing(t *table, temporary, filter string, columns names) (found names) {
	const differs = "coalesce(bool_or(CASE WHEN record_image_ne(ROW(l.%[1]s), ROW(s.%[1]s)) " +
		"THEN ROW(l.%[1]s)::text <> ROW(s.%[1]s)::text END), false)"
	for i, isDifferent := range value[[]bool](r.session, r.Target, "SELECT ARRAY[%s] FROM %s s JOIN %s l ON %s WHERE %s AND %s",
		columns.each(differs, ", "), temporary, t.target.from(), t.match(), filter, isActive) {
		if isDifferent {
			found = append(found, columns[i])
		}
	}
	return found
}

// reset undoes what triggers changed in the restored values, and returns the number of rows. For example, a counter in a
// restored parent already includes the children whose insertion has just raised it.
func (r *repairer) reset(t *table) int64 {
	if len(t.key) == 0 {
		return 0
	}
	changed := r.differing(t, t.rows.name, "true", r.restored(t))
	if len(changed) == 0 {
		return 0
	}
	return r.exec(r.Target, "UPDATE %s l SET %s FROM %s s WHERE %s AND %s AND %s",
		t.target.from(), changed.each("%[1]s = s.%[1]s", ", "), t.rows.name, isActive, t.match(), changed.differ())
}

// verifyRows fails if a written row or one of its restored values is not there. An inserted row may have the time of the
// transaction instead of a value, because tables with a column such as updated_at could otherwise never be repaired.
func (r *repairer) verifyRows(t *table) {
	changed := r.restored(t)
	if len(t.key) > 0 {
		changed = r.differing(t, t.rows.name, "true", changed)
	}
	times := changed.where(func(n name) bool {
		baseType := t.target.column(n).BaseType
		return r.restoresRows() && (baseType == "date" || strings.HasPrefix(baseType, "timestamp"))
	})
	if replaced := changed.without(times); len(t.key) > 0 && len(replaced) > 0 {
		r.fail("a trigger replaces the restored values of %s in these columns: %s. Use --triggers=skip", t.name, replaced.display())
	}
	isRestored := t.match()
	if len(t.key) == 0 {
		exact := changed.without(times)
		isRestored = exact.text("l") + " = " + exact.text("s")
	}
	isSameOrNow := isRestored
	for _, n := range times {
		isSameOrNow += fmt.Sprintf(" AND (NOT %s OR l.%s IN (now()::%s, (now() AT TIME ZONE 'UTC')::%[3]s))",
			names{n}.differ(), n, t.target.column(n).Type)
	}
	const countLacking = "SELECT count(*) FROM %s s WHERE %s AND NOT EXISTS (SELECT FROM %s l WHERE %s)"
	if value[int64](r.session, r.Target, countLacking, t.rows.name, isActive, t.target.from(), isSameOrNow) > 0 {
		r.failVerification(t)
	}
	if len(times) == 0 {
		return
	}
	count := value[int64](r.session, r.Target, countLacking, t.rows.name, isActive, t.target.from(), isRestored+" AND NOT "+times.differ())
	if count > 0 {
		r.report(Damage{Table: t.name, Rows: Rows{Count: count}, Problem: fmt.Sprintf(
			"triggers replaced %s with the time of the repair in %s", times.display(), countRows(count))})
	}
}

func (r *repairer) failVerification(t *table) {
	r.fail("a trigger discarded or changed rows that were written to %s. Use --triggers=skip, or see %s", t.name, cutoverGuide)
}

// checkOtherWrites notes the rows that triggers and foreign keys have written, and fails if they deleted any.
func (r *repairer) checkOtherWrites(expected map[*table]*writes) {
	actual := r.readWrites()
	for _, t := range r.tables {
		if actual[t].Deleted > expected[t].Deleted {
			r.fail("a trigger deleted rows of %s. Use --triggers=skip, or see %s", t.name, cutoverGuide)
		}
		if count := actual[t].Inserted - expected[t].Inserted; count > 0 {
			r.note("%s: triggers also inserted %s.", t.name, countRows(count))
			r.record(event{t, onInsert, nil})
		}
		count := actual[t].Updated - expected[t].Updated
		if count <= 0 {
			continue
		}
		r.note("%s: triggers or foreign keys also updated %s.", t.name, countRows(count))
		if r.firesTriggers() && len(r.effectOn(t).columns) == 0 {
			r.record(event{t, onUpdate, t.shared})
		}
	}
}
