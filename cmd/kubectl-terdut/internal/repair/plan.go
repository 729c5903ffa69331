package repair

import "fmt"

// planRows stages the selected rows that are missing, and follows all foreign keys to them until it finds no more rows.
func (r *repairer) planRows() {
	r.selectsAll = true
	for _, t := range r.roots {
		r.stageSelected(t)
	}
	r.follow(walk{set: func(t *table) *rowSet { return &t.rows }, visit: r.stageChildren, admits: r.wasDeleted, add: r.stageDeleted})
	for _, t := range r.staged {
		if !t.rows.isEmpty() {
			// A row may have been only reported through one foreign key, and staged through another.
			r.exec(r.Target, "DELETE FROM %[1]s s WHERE NOT %[3]s; DELETE FROM %[2]s s WHERE NOT %[3]s; ANALYZE %[1]s, %[2]s",
				t.links, t.others.name, t.rows.lacks())
		}
	}
	for _, ref := range r.references {
		if !ref.child.rows.isEmpty() && ref.fitsCopy() && ref.fitsTarget() {
			r.withParents(ref, func(from string) {
				r.load(ref.parent, ref.parent.shared, from)
				r.noteChanged(ref.parent, ref.ParentColumns, "rows referenced by "+ref.child.name)
			})
		}
	}
}

// stageSelected stages the rows that match the user's condition and that the target lacks. The other matches are only
// inspected.
func (r *repairer) stageSelected(t *table) {
	t.isCompared = true
	matched := r.load(t, t.shared, r.selected(t))
	const countSurvivors = "SELECT count(*) FROM %s s WHERE EXISTS (SELECT FROM %s l WHERE %s)"
	if value[int64](r.session, r.Target, countSurvivors, t.inbox, t.target.from(), t.match()) == 0 {
		r.stageInbox(t, matched)
	} else {
		r.add(t, &t.rows, t.isMissing(), "")
	}
	r.result.Matched += matched
	r.result.Missing += t.rows.size
	if value[bool](r.session, r.Copy, "SELECT EXISTS (SELECT FROM %s OFFSET %d)", t.source, matched) {
		r.selectsAll = false
	}
	if matched == t.rows.size {
		return
	}
	r.noteChanged(t, t.key, "selected rows")
	if len(r.referencesTo(t)) > 0 {
		r.add(t, &t.others, t.rows.lacks(), "")
	}
}

// stageChildren loads the rows that refer to restored rows through one reference, and stages their insertion or relinking.
func (r *repairer) stageChildren(ref *reference, from string) {
	t := ref.child
	if t.target != nil {
		r.checkSchema(t)
	}
	if !ref.fitsTarget() {
		r.note("%s (%s) refers to restored rows in the copy, but is missing from %s, so it was not followed.",
			t.name, ref.Columns.display(), r.TargetName)
		return
	}
	t.isCompared = true
	r.load(t, t.shared, from)
	r.stageLinks(ref)
	if !ref.keepsChildren() {
		r.stageDeleted(ref)
		return
	}
	// Deleting the parent did not delete these children. A TRUNCATE or the service may have, so they are only reported.
	r.addOthers(ref, "NOT "+r.survivesWithoutKey(ref))
}

func (r *repairer) stageDeleted(ref *reference) {
	r.add(ref.child, &ref.child.rows, r.wasDeleted(ref), "")
}

// wasDeleted is the condition that the child s was deleted along with its parent.
func (r *repairer) wasDeleted(ref *reference) string {
	if ref.keepsChildren() {
		return "false"
	}
	return ref.child.isMissing() + " AND NOT " + r.survivesWithoutKey(ref)
}

// stageLinks stages the children in the inbox that still exist, but no longer refer to their parent.
func (r *repairer) stageLinks(ref *reference) {
	t := ref.child
	if len(t.key) == 0 {
		r.addLinks(ref, "SELECT s.*, NULL, %d, %s FROM %s s WHERE %s", ref.number,
			literal("the table has no key with which to relink rows to "+ref.parent.name), t.inbox, r.survivesWithoutKey(ref))
		return
	}
	r.addLinks(ref, "SELECT s.*, NULL, %d, CASE WHEN (%s) IS NOT TRUE THEN %s END, %s FROM %s s JOIN %s l ON %s WHERE %s",
		ref.number, ref.isCleared(), literal("the reference to "+ref.parent.name+" now has another value"),
		describe(ref.Columns, ref.Columns, "l"), t.inbox, t.target.from(), t.match(), ref.Columns.differ())
}

// addLinks adds the result of a query to the links of a reference.
func (r *repairer) addLinks(ref *reference, format string, args ...any) {
	if r.exec(r.Target, "INSERT INTO %s %s; ANALYZE %[1]s", ref.child.links, fmt.Sprintf(format, args...)) > 0 {
		ref.hasLinks = true
	}
}

// survivesWithoutKey is the condition that the child s has no key, and may still exist with this reference cleared.
// Inserting such a row would duplicate it. Its other references may have been cleared as well.
func (r *repairer) survivesWithoutKey(ref *reference) string {
	t := ref.child
	if len(t.key) > 0 || ref.OnDelete == cascade {
		return "false"
	}
	// The service may have changed such a child in any way, so only an empty table proves that it is gone.
	if ref.keepsChildren() {
		return fmt.Sprintf("EXISTS (SELECT FROM %s)", t.target.from())
	}
	var referring names
	for _, other := range r.references {
		if other.child == t && other.Columns.within(t.shared) {
			referring = referring.with(other.Columns)
		}
	}
	rest := t.shared.without(referring)
	return fmt.Sprintf("EXISTS (SELECT FROM %s l WHERE %s AND %s = %s)", t.target.from(), ref.isCleared(), rest.text("l"), rest.text("s"))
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
