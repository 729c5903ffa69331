package repair

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// writes counts the rows that the current transaction has written to a table.
type writes struct {
	OID                        int64
	Inserted, Updated, Deleted int64
}

// write applies the plan to the target's tables, and verifies the result. It does not commit.
func (r *repairer) write() {
	r.progress("writing to %s", r.TargetName)
	// Release the locks even if the client vanishes without closing its connection.
	r.exec(r.Target, "SET LOCAL idle_in_transaction_session_timeout = '1min'")
	// expected starts with the current statistics, and receives the repair's own writes. The rest is due to triggers.
	expected := r.readWrites()
	order := r.parentsFirst()
	if r.column == "" {
		r.insert(order, expected)
	} else {
		expected[r.root].Updated += r.update(r.root, r.root.rows, "true", names{r.column}, r.isStillWrong())
	}
	for _, ref := range r.references {
		if t := ref.child; t.isWritten && r.column == "" && len(t.key) > 0 && ref.parent.active > 0 && ref.fitsTarget() {
			expected[t].Updated += r.update(t, t.links, ref.isLink(), ref.Columns, ref.isCleared())
		}
	}
	r.progress("verifying the written rows")
	// Run deferred triggers now, so that the checks see their effects.
	r.exec(r.Target, "SET CONSTRAINTS ALL IMMEDIATE")
	// Children come first, because resetting a child can change its parent again.
	for _, t := range slices.Backward(order) {
		expected[t].Updated += r.reset(t)
	}
	for _, t := range order {
		r.verify(t)
	}
	actual := r.readWrites()
	for _, t := range r.tables {
		if actual[t].Deleted > expected[t].Deleted {
			r.fail("a trigger deleted rows of %s. Disable that trigger for the repair, or see %s", t.name, cutoverGuide)
		}
		if count := actual[t].Inserted - expected[t].Inserted; count > 0 {
			r.note("%s: triggers also inserted %s.", t.name, countRows(count))
		}
		if count := actual[t].Updated - expected[t].Updated; count > 0 {
			r.note("%s: triggers or foreign keys also updated %s.", t.name, countRows(count))
		}
	}
}

func (r *repairer) readWrites() map[*table]*writes {
	all := collect(r.session, r.Target, pgx.RowToAddrOfStructByPos[writes], `
		SELECT coalesce(pg_partition_root(relid), relid)::oid::bigint, sum(n_tup_ins), sum(n_tup_upd), sum(n_tup_del)
		FROM pg_stat_xact_user_tables WHERE n_tup_ins + n_tup_upd + n_tup_del > 0 GROUP BY 1`)
	byTable := map[*table]*writes{}
	for _, t := range r.tables {
		byTable[t] = &writes{}
		if i := slices.IndexFunc(all, func(w *writes) bool { return t.target != nil && w.OID == t.target.OID }); i >= 0 {
			byTable[t] = all[i]
		}
	}
	return byTable
}

// parentsFirst orders the tables that have rows to write, because a trigger may look up the parent of its row.
func (r *repairer) parentsFirst() (order []*table) {
	seen := map[*table]bool{}
	var visit func(*table)
	visit = func(t *table) {
		if seen[t] || t.active == 0 {
			return
		}
		seen[t] = true
		for _, ref := range r.references {
			if ref.child == t {
				visit(ref.parent)
			}
		}
		order = append(order, t)
	}
	// In a cycle, the table that is visited first comes last, and that should not be the selected table.
	for _, t := range slices.Backward(r.staged) {
		visit(t)
	}
	return order
}

// restored returns the columns whose values the repair sets in a table.
func (r *repairer) restored(t *table) names {
	if r.column != "" {
		return names{r.column}
	}
	return slices.DeleteFunc(slices.Clone(t.shared), func(n name) bool { return t.target.column(n).IsGenerated })
}

// insert inserts into all tables with one statement. Foreign keys are checked at its end, so cycles need no special care.
func (r *repairer) insert(order []*table, expected map[*table]*writes) {
	if len(order) == 0 {
		return
	}
	var inserts, counts []string
	for i, t := range order {
		inserts = append(inserts, fmt.Sprintf(
			"i%d AS (INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %[3]s FROM %s s WHERE %s RETURNING 1)",
			i, t.target.sql(), r.restored(t), t.rows, isActive))
		counts = append(counts, fmt.Sprintf("(SELECT count(*) FROM i%d)", i))
	}
	// The insertions run in the order in which their counts are read.
	query := "WITH " + strings.Join(inserts, ", ") + " SELECT ARRAY[" + strings.Join(counts, ", ") + "]"
	for i, count := range value[[]int64](r.session, r.Target, "%s", query) {
		expected[order[i]].Inserted += count
		if count != order[i].active {
			r.failVerification(order[i])
		}
	}
}

// update copies columns from a temporary table to the live rows that pass a guard, and returns the number of those rows.
// PostgreSQL checks the guard again after it has waited for a lock, so a concurrent write wins, and its row is skipped.
func (r *repairer) update(t *table, temporary, filter string, columns names, guard string) int64 {
	filter += " AND " + isActive
	r.exec(r.Target, `WITH done AS (UPDATE %[1]s l SET %[2]s FROM %[3]s s WHERE %[4]s AND %[5]s AND %[6]s RETURNING s.%[7]s)
		UPDATE %[3]s s SET %[8]s = 'a concurrent write or a trigger prevented the update', %[9]s = NULL
		WHERE %[4]s AND s.%[7]s IN (SELECT %[7]s FROM %[3]s s WHERE %[4]s EXCEPT TABLE done)`,
		t.target.from(), columns.each("%[1]s = s.%[1]s", ", "), temporary, filter, t.match(), guard,
		originColumn, skipColumn, exampleColumn)
	if temporary == t.links && len(r.differing(t, temporary, filter, columns)) > 0 {
		r.failVerification(t)
	}
	return value[int64](r.session, r.Target, "SELECT count(*) FROM %s s WHERE %s", temporary, filter)
}

// differing returns those of the columns in which a live row differs from its staged row.
func (r *repairer) differing(t *table, temporary, filter string, columns names) (found names) {
	const differs = "coalesce(bool_or(ROW(l.%[1]s)::text <> ROW(s.%[1]s)::text), false)"
	for i, isDifferent := range value[[]bool](r.session, r.Target, "SELECT ARRAY[%s] FROM %s s JOIN %s l ON %s WHERE %s",
		columns.each(differs, ", "), temporary, t.target.from(), t.match(), filter) {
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
	changed := r.differing(t, t.rows, isActive, r.restored(t))
	if len(changed) == 0 {
		return 0
	}
	if len(r.result.Skips) > 0 {
		r.note("%s: triggers changed %s, which was reset to the copy's value. A counter may include skipped rows.",
			t.name, changed.display())
	}
	return r.exec(r.Target, "UPDATE %s l SET %s FROM %s s WHERE %s AND %s AND %s",
		t.target.from(), changed.each("%[1]s = s.%[1]s", ", "), t.rows, isActive, t.match(), changed.differ())
}

// verify fails if a written row or a repaired column is not there. It only notes other values that triggers insist on,
// such as updated_at, because such tables could otherwise never be repaired.
func (r *repairer) verify(t *table) {
	lost := value[int64](r.session, r.Target, "SELECT count(*) FROM %s s WHERE %s AND NOT EXISTS (SELECT FROM %s l WHERE %s)",
		t.rows, isActive, t.target.from(), t.match())
	if len(t.key) == 0 {
		if lost > 0 {
			r.note("%s: triggers changed %s, which cannot be reset without a key.", t.name, countRows(lost))
		}
		return
	}
	changed := r.differing(t, t.rows, isActive, r.restored(t))
	if lost > 0 || (r.column != "" && len(changed) > 0) {
		r.failVerification(t)
	}
	if len(changed) > 0 {
		r.note("%s: triggers have replaced restored values in these columns: %s.", t.name, changed.display())
	}
}

func (r *repairer) failVerification(t *table) {
	r.fail("a trigger discarded or changed rows that were written to %s. Disable that trigger for the repair, or see %s",
		t.name, cutoverGuide)
}
