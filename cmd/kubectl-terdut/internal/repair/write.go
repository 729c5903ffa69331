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

// write applies the plan to the target's tables, and verifies the result. It does not commit. It holds locks, so it
// sends no statement for a table that has nothing to write.
func (r *repairer) write() {
	r.progress("writing to %s", r.TargetName)
	// The timeout releases the locks even if the client vanishes without closing its connection.
	r.exec(r.Target, "SET LOCAL idle_in_transaction_session_timeout = '1min'; %s", ownFormats)
	// expected starts with the current statistics, and receives the repair's own writes. The rest is due to triggers.
	expected := r.readWrites()
	r.switchTriggers(false)
	order := r.parentsFirst()
	if r.restoresRows() {
		r.insert(order, expected)
	}
	for _, t := range order {
		if t.change.Updated > 0 {
			expected[t].Updated += r.update(t, t.rows.name, "true", r.columns, r.mayRestoreAll(), t.change.Updated)
		}
	}
	for _, ref := range r.references {
		if t := ref.child; ref.activeLinks > 0 {
			expected[t].Updated += r.update(t, t.links, ref.isOwn(), ref.Columns, ref.isCleared(), ref.activeLinks)
		}
	}
	r.progress("verifying the written rows")
	// Run deferred triggers now, so that the checks see their effects. ALTER TABLE also rejects a table with pending ones.
	r.exec(r.Target, "SET CONSTRAINTS ALL IMMEDIATE")
	// Without triggers, the counts of the statements already show that every row was written as staged.
	if r.firesTriggers() {
		r.verify(order, expected)
	}
	r.switchTriggers(true)
	r.checkOtherWrites(expected)
	r.exec(r.Target, formats)
	for _, t := range r.overtaken {
		r.tally(t)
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
		if seen[t] || t.change.Inserted+t.change.Updated == 0 {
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
	if !r.restoresRows() {
		return r.columns
	}
	return t.shared.where(func(n name) bool { return !t.target.column(n).IsGenerated })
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
			i, t.target.sql(), r.restored(t), t.rows.name, isActive))
		counts = append(counts, fmt.Sprintf("(SELECT count(*) FROM i%d)", i))
	}
	// The insertions run in the order in which their counts are read.
	query := "WITH " + strings.Join(inserts, ", ") + " SELECT ARRAY[" + strings.Join(counts, ", ") + "]"
	for i, count := range value[[]int64](r.session, r.Target, "%s", query) {
		expected[order[i]].Inserted += count
		if count != order[i].change.Inserted {
			r.failVerification(order[i])
		}
	}
}

// update copies columns from the planned number of rows in a temporary table to the live rows that pass a guard, and
// returns the number of those rows. PostgreSQL checks the guard again after it has waited for a lock, so a concurrent
// write wins, and its row is skipped.
//
// The rows are locked in the order of their keys, so that the update cannot deadlock with transactions that use the same
// order. The settings leave only joins that keep the order of the sorted subquery.
func (r *repairer) update(t *table, temporary, filter string, columns names, guard string, planned int64) int64 {
	filter += " AND " + isActive
	prevented := r.exec(r.Target, `SET LOCAL enable_hashjoin = off; SET LOCAL enable_material = off;
		WITH "repair:done" AS (
			UPDATE %[1]s l SET %[2]s FROM (SELECT %[10]s FROM %[3]s s WHERE %[4]s ORDER BY %[7]s OFFSET 0) s
			WHERE %[5]s AND %[6]s RETURNING %[7]s)
		UPDATE %[3]s s SET %[8]s = 'a concurrent write or a trigger prevented the update', %[9]s = NULL
		WHERE (SELECT count(*) FROM "repair:done") < %[11]d AND %[4]s
			AND (%[7]s) IN (SELECT %[7]s FROM %[3]s s WHERE %[4]s EXCEPT TABLE "repair:done");
		RESET enable_hashjoin; RESET enable_material`,
		t.target.from(), columns.each("%[1]s = s.%[1]s", ", "), temporary, filter, t.match(), guard,
		t.key.of("s"), skipColumn, exampleColumn, t.key.with(columns).with(numbered("wrong", len(r.Wrong))), planned)
	if prevented > 0 {
		t.hasSkips = true
		r.overtaken = append(r.overtaken, t)
	}
	return planned - prevented
}
