package repair

import (
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"
)

const (
	// keysTable holds values of staged rows in the copy.
	keysTable = "pg_temp.repair_keys"
	// deepChain is the number of levels of a self-reference after which the rest is followed with a recursive query.
	deepChain = 6
)

// walk describes how to follow foreign keys from parents to children.
type walk struct {
	// set returns the rows of a table whose children are wanted.
	set func(*table) *rowSet
	// visit processes the children that a FROM clause selects in the copy. It may add some of them to their set.
	visit func(ref *reference, from string)
	// admits is the condition under which visit adds the child s to its set, and add adds such children of the inbox.
	admits func(*reference) string
	add    func(*reference)
}

// follow visits the children of all rows in the sets, until it finds no more rows.
func (r *repairer) follow(w walk) {
	order := r.descendants(r.roots)
	levels := map[*reference]int{}
	for r.err == nil {
		i := slices.IndexFunc(order, func(t *table) bool { return w.set(t).followed < w.set(t).batches })
		if i < 0 {
			return
		}
		parent := order[i]
		r.progress("following foreign keys to %s", parent.name)
		set := w.set(parent)
		isNew := fmt.Sprintf("%s >= %d", stepColumn, set.followed)
		references := r.referencesTo(parent)
		for _, ref := range references {
			if levels[ref] >= deepChain {
				levels[ref] = 0
				r.descend(ref, w, isNew)
			}
		}
		// A self-reference adds to the set during the loop. Those rows belong to the next round.
		isNew += fmt.Sprintf(" AND %s < %d", stepColumn, set.batches)
		set.followed = set.batches
		for _, ref := range references {
			size := set.size
			r.withChildren(ref, set, isNew, func(from string) {
				ref.selection = r.selectChildren(ref)
				w.visit(ref, from)
			})
			if set.size > size {
				levels[ref]++
			}
		}
	}
}

// withChildren calls use with a FROM clause for the copy's children of some rows in a set, if they have any.
func (r *repairer) withChildren(ref *reference, set *rowSet, filter string, use func(from string)) {
	from := fmt.Sprintf("%s s WHERE %s AND EXISTS (SELECT FROM %s p WHERE %s)",
		ref.child.copy.from(), ref.child.copy.within(ref.declaredOn), keysTable, ref.match())
	filter += " AND " + ref.parent.target.within(ref.refersTo)
	r.withKeys(ref.parent, ref.ParentColumns, set, filter, from, use)
}

// withParents calls use with a FROM clause for the copy's parents of the staged rows, unless all of them are staged too.
func (r *repairer) withParents(ref *reference, use func(from string)) {
	from := fmt.Sprintf("%s p WHERE %s AND EXISTS (SELECT FROM %s s WHERE %s)",
		ref.parent.copy.from(), ref.parent.copy.within(ref.refersTo), keysTable, ref.match())
	r.withKeys(ref.child, ref.Columns, &ref.child.rows, ref.lacksStagedParent(), from, use)
}

// withKeys fills keysTable with columns of some rows in a set. It calls use if the FROM clause then selects any row.
func (r *repairer) withKeys(t *table, columns names, set *rowSet, filter, from string, use func(from string)) {
	r.exec(r.Copy, "SAVEPOINT related; CREATE TABLE %s AS SELECT %s FROM %s WITH NO DATA", keysTable, columns, t.copy.from())
	keys := r.pipe(r.Target, fmt.Sprintf("SELECT DISTINCT %s FROM %s s WHERE %s", columns, set.name, filter), r.Copy, keysTable)
	// With EXISTS or LIMIT, PostgreSQL would count on an early match, and choose a plan that can take quadratic time.
	if keys > 0 && r.exec(r.Copy, "ANALYZE %s; SELECT FROM %s HAVING count(*) > 0", keysTable, from) > 0 {
		use(from)
	}
	r.exec(r.Copy, "ROLLBACK TO related; RELEASE related")
}

// descend adds all levels of a self-reference below some rows to their set. It loads every descendant that the copy has,
// and then keeps those that the walk would have reached level by level.
func (r *repairer) descend(ref *reference, w walk, filter string) {
	const edges, reached, candidates = "pg_temp.repair_edges", "pg_temp.repair_reached", "pg_temp.repair_candidates"
	t := ref.child
	set := w.set(t)
	columns := ref.Columns.with(ref.ParentColumns)
	r.withChildren(ref, set, filter, func(string) {
		scope := t.copy.within(ref.declaredOn)
		children := t.copy.from()
		if !t.copy.column(ref.Columns[0]).IsIndexed {
			r.createEdges(r.Copy, edges, ref, fmt.Sprintf("SELECT %s FROM %s WHERE %s", columns, children, scope))
			children = edges
		}
		r.exec(r.Copy, "CREATE TABLE %s AS %s; ANALYZE %[1]s", reached, ref.closure("TABLE "+keysTable, children))
		r.load(t, t.shared, fmt.Sprintf("%s s WHERE %s AND EXISTS (SELECT FROM %s p WHERE %s)", t.copy.from(), scope, reached, ref.match()))

		r.createEdges(r.Target, candidates, ref,
			fmt.Sprintf("SELECT %s FROM %s s WHERE %s AND %s", columns, t.inbox, w.admits(ref), set.lacks()))
		start := fmt.Sprintf("SELECT %s FROM %s s WHERE %s", ref.ParentColumns, set.name, filter)
		r.exec(r.Target, `CREATE TABLE %[1]s AS %[2]s; ANALYZE %[1]s;
			DELETE FROM %[3]s s WHERE NOT EXISTS (SELECT FROM %[1]s p WHERE %[4]s); DROP TABLE %[1]s, %[5]s`,
			reached, ref.closure(start, candidates), t.inbox, ref.match(), candidates)
		w.add(ref)
		ref.selection = unknownSelection
	})
}

// createEdges stores the result of a query in a temporary table, with an index for finding the children of a row.
func (r *repairer) createEdges(db *pgx.Conn, temporary string, ref *reference, query string) {
	r.exec(db, "CREATE TABLE %[1]s AS %[2]s; CREATE INDEX ON %[1]s (%[3]s); ANALYZE %[1]s", temporary, query, ref.Columns)
}

// closure returns a query for the keys that another query selects, and the keys of all their descendants in a table.
// OFFSET makes PostgreSQL look up the children of each row, instead of scanning the table once for each level.
func (r *reference) closure(start, children string) string {
	return fmt.Sprintf(`WITH RECURSIVE "repair:found" AS (%s UNION SELECT s.* FROM "repair:found" p,
		LATERAL (SELECT %s FROM %s s WHERE %s OFFSET 0) s) TABLE "repair:found"`, start, r.ParentColumns.of("s"), children, r.match())
}
