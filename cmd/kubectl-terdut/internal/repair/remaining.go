package repair

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"al.essio.dev/pkg/shellescape"
	"github.com/jackc/pgx/v5"
)

// In the temporary table of other rows, skipColumn holds one of these states, or NULL for an intact row.
const missingState, unlinkedState = "'missing'", "'unlinked'"

// survey reports the related rows that the repair does not restore: missing rows that were not deleted along with a
// missing parent, and rows that no longer refer to a parent which is not restored either. The service may have made such
// a change on purpose, so the user must decide.
func (r *repairer) survey() {
	order := r.descendants(r.roots)
	for _, t := range order {
		if t.copy.IsEmptyUnlogged && t.target != nil && (r.selectsAll || r.result.Missing > 0) {
			r.unchecked(t, t.obstacle())
		}
		// TRUNCATE ... CASCADE also removes the rows that refer to nothing.
		if r.selectsAll && t.source == "" {
			r.inspectTable(t)
		}
	}
	r.follow(walk{
		set: func(t *table) *rowSet { return &t.others }, visit: r.inspectChildren, admits: r.isRelated,
		add: func(ref *reference) { r.addOthers(ref, r.isRelated(ref)) },
	})
	for _, t := range order {
		r.reportMissing(t)
	}
	for _, t := range order {
		r.reportUnlinked(t)
	}
}

// inspectTable records all missing rows of a table that are not staged.
func (r *repairer) inspectTable(t *table) {
	if !r.canInspect(t) || value[int64](r.session, r.Copy, "SELECT count(*) FROM %s", t.copy.from()) == t.rows.size {
		return
	}
	r.progress("looking for missing rows of %s", t.name)
	r.load(t, r.linking(t), t.copy.from())
	r.add(t, &t.others, t.isMissing()+" AND "+t.isUnplanned(), "NULL, "+missingState)
}

// inspectChildren records the children of rows that are not restored.
func (r *repairer) inspectChildren(ref *reference, from string) {
	t := ref.child
	if !ref.fitsTarget() || !r.canInspect(t) {
		return
	}
	if ref.Columns.overlap(t.retyped) {
		r.unchecked(t, "its reference to "+ref.parent.name+" has another type in the copy")
		return
	}
	r.load(t, r.linking(t), from)
	r.addOthers(ref, r.isRelated(ref))
	if len(t.key) == 0 {
		return
	}
	isUnlinked := ref.isCleared()
	if ref.OnDelete == setDefault {
		isUnlinked = ref.Columns.differ()
	}
	// These entries have no step, so their children are not followed.
	t.others.size += r.exec(r.Target, "INSERT INTO %s SELECT s.*, NULL, %d, %s FROM %s s JOIN %s l ON %s WHERE %s",
		t.others.name, ref.number, unlinkedState, t.inbox, t.target.from(), t.match(), isUnlinked)
}

func (r *repairer) canInspect(t *table) bool {
	if t.target == nil {
		return false
	}
	if obstacle := t.obstacle(); obstacle != "" {
		r.unchecked(t, obstacle)
		return false
	}
	return true
}

// linking returns the columns that identify a row of a table, or that link it to other rows.
func (r *repairer) linking(t *table) names {
	columns := t.identity()
	for _, ref := range r.references {
		if ref.child == t {
			columns = columns.with(ref.Columns)
		}
		if ref.parent == t {
			columns = columns.with(ref.ParentColumns)
		}
	}
	return t.shared.where(func(n name) bool { return slices.Contains(columns, n) })
}

// isUnplanned is the condition that the row s is neither staged nor reported as a link that cannot be written.
func (t *table) isUnplanned() string {
	return fmt.Sprintf("%s AND NOT EXISTS (SELECT FROM %s link WHERE link.%[3]s = s.%[3]s)", t.rows.lacks(), t.links, originColumn)
}

// isRelated is the condition that the child s is missing, or that it could have been deleted with its parent. The
// children of such a row may be damaged too.
func (r *repairer) isRelated(ref *reference) string {
	t := ref.child
	if ref.keepsChildren() {
		return t.isMissing() + " AND " + t.isUnplanned()
	}
	hasMoved := fmt.Sprintf("EXISTS (SELECT FROM %s l WHERE %s AND %s)", t.target.from(), t.match(), ref.Columns.differ())
	return "NOT " + hasMoved + " AND " + t.isUnplanned()
}

// addOthers records the children in the inbox that pass a filter, and marks those that are missing.
func (r *repairer) addOthers(ref *reference, filter string) {
	t := ref.child
	r.add(t, &t.others, filter+" AND "+t.isMissing(), fmt.Sprintf("%d, %s", ref.number, missingState))
	if !ref.keepsChildren() && len(r.referencesTo(t)) > 0 {
		r.add(t, &t.others, filter, fmt.Sprint(ref.number))
	}
}

func (r *repairer) reportMissing(t *table) {
	isMissing := fmt.Sprintf("s.%s = %s", skipColumn, missingState)
	rows := r.list(t, &t.others, isMissing)
	if rows.Count == 0 {
		return
	}
	damage := Damage{Table: t.name, Rows: rows, Problem: fmt.Sprintf(
		"%s still lacks %s, deleted either by the accident or on purpose", r.TargetName, countRows(rows.Count))}
	if len(t.key) == 0 {
		damage.Problem += ". The table has no key, so changed rows also count. To restore its rows, first add a unique " +
			"index on NOT NULL columns to both databases"
	} else {
		damage.Command = r.restoreCommand(t, t.others.name, isMissing)
	}
	r.report(damage)
}

func (r *repairer) reportUnlinked(t *table) {
	for _, ref := range r.references {
		if ref.child != t || ref.parent.others.isEmpty() {
			continue
		}
		isUnlinked := fmt.Sprintf("s.%s = %s AND %s", skipColumn, unlinkedState, ref.isOwn())
		rows := r.list(t, &t.others, isUnlinked)
		if rows.Count == 0 {
			continue
		}
		damage := Damage{Table: t.name, Rows: rows, Problem: fmt.Sprintf(
			"the reference to %s is still lost in %s, removed either by the accident or on purpose",
			ref.parent.name, countRows(rows.Count))}
		if ref.OnDelete != setDefault {
			damage.Command = r.restoreCommand(t, t.others.name, isUnlinked)
			for _, n := range ref.Columns.without(t.key) {
				damage.Command += " --column " + shellescape.Quote(n.display()) + " --wrong NULL"
			}
		}
		r.report(damage)
	}
}

// list returns the rows of a set that pass a filter.
func (r *repairer) list(t *table, set *rowSet, filter string) Rows {
	if set.isEmpty() {
		return Rows{}
	}
	const query = `WITH found AS MATERIALIZED (SELECT left(%[3]s, 200) AS key, %[4]s FROM %[1]s s WHERE %[2]s)
		SELECT (SELECT count(*) FROM found), ARRAY(SELECT key FROM found ORDER BY %[4]s LIMIT %[5]d)`
	found := collect(r.session, r.Target, pgx.RowToStructByPos[Rows], query,
		set.name, filter, t.identity().text("s"), originColumn, maxKeys)
	if len(found) == 0 {
		return Rows{}
	}
	return found[0]
}

// reportLargeObjects reports the restored rows that refer to a large object which only the copy has.
func (r *repairer) reportLargeObjects(t *table) {
	if t.change.Inserted+t.change.Updated == 0 {
		return
	}
	for _, n := range t.objectColumns() {
		if !r.affects(names{n}) {
			continue
		}
		isLost := fmt.Sprintf("%s AND NOT EXISTS (SELECT FROM pg_largeobject_metadata o WHERE o.oid = s.%s)", isActive, n)
		inCopy := fmt.Sprintf("pg_largeobject_metadata WHERE oid IN (TABLE %s)", keysTable)
		r.withKeys(t, names{n}, &t.rows, isLost, inCopy, func(from string) {
			count := value[int64](r.session, r.Copy, "SELECT count(*) FROM %s", from)
			r.report(Damage{Table: t.name, Rows: Rows{Count: count}, Problem: fmt.Sprintf(
				"%s refers to large objects that only the copy has (%d). Transfer them with psql's \\lo_export and "+
					"lo_from_bytea, or see %s", n.display(), count, cutoverGuide)})
		})
	}
}

// unchecked reports a table that may be damaged, but that the repair cannot inspect.
func (r *repairer) unchecked(t *table, reason string) {
	r.report(Damage{Table: t.name, Problem: "the table could not be checked, because " + reason})
}

func (r *repairer) report(damage Damage) {
	isSame := func(d Damage) bool {
		return d.Table == damage.Table && d.Problem == damage.Problem && d.Command == damage.Command
	}
	if !slices.ContainsFunc(r.result.Remaining, isSame) {
		r.result.Remaining = append(r.result.Remaining, damage)
	}
}

var separators = regexp.MustCompile(`[^\pL\pN]`)

// noteUndeclaredReferences names the columns without a foreign key whose names suggest that they refer to a table with
// restored rows, such as user_id or "userId" for users.
func (r *repairer) noteUndeclaredReferences() {
	simplify := func(n name) string { return separators.ReplaceAllString(strings.ToLower(string(n)), "") }
	var suffixes []string
	for _, t := range r.staged {
		if t.change.Inserted == 0 {
			continue
		}
		plural := simplify(t.target.Name)
		for ending, singular := range map[string]string{"": "", "s": "", "es": "", "ies": "y"} {
			if stem, found := strings.CutSuffix(plural, ending); found && len(stem) > 1 {
				suffixes = append(suffixes, stem+singular+"id")
			}
		}
	}
	var found []string
	for _, t := range r.tables {
		columns := t.shared.where(func(n name) bool {
			isDeclared := func(ref *reference) bool { return ref.child == t && slices.Contains(ref.Columns, n) }
			isOwnKey := t.change.Inserted > 0 && slices.Equal(t.key, names{n})
			hasSuffix := func(suffix string) bool { return strings.HasSuffix(simplify(n), suffix) }
			return slices.ContainsFunc(suffixes, hasSuffix) && !isOwnKey && !slices.ContainsFunc(r.references, isDeclared)
		})
		if len(columns) > 0 {
			found = append(found, fmt.Sprintf("%s (%s)", t.name, columns.display()))
		}
	}
	if len(found) > 0 {
		r.note("These columns have no foreign key, but may refer to restored rows, so compare their tables: %s.",
			strings.Join(found, ", "))
	}
}
