package repair

import (
	"fmt"
	"slices"
	"strings"
)

const (
	cutoverGuide = "docs/services/restore.md#take-the-whole-database-back-in-time"
	tableGuide   = "docs/services/restore.md#restore-a-table"
)

// secondCopyAdvice names the copy. A migration can lose values, so it must never run on the only copy that has them.
const secondCopyAdvice = "restore a second copy, run the same migration there, and repair from that copy. Leave %s " +
	"unchanged, because it has the original values"

// resolve checks the request against the schemas, and determines the tables from which it selects rows.
func (r *repairer) resolve() {
	t, source := r.find(r.Table)
	if r.err != nil {
		return
	}
	for _, typed := range r.Columns {
		r.resolveColumn(t, typed)
	}
	r.checkSchema(t)
	if t.copy.IsEmptyUnlogged || source.IsEmptyUnlogged {
		r.fail("%s is unlogged, so %s does not contain its rows", source.display(), r.CopyName)
	}
	if len(t.key) == 0 {
		r.fail("%s has no primary key or unique index on NOT NULL columns in both databases, so its rows cannot be "+
			"identified. Repair its parent table, add such an index to both databases, or see %s", t.name, cutoverGuide)
	}
	r.checkExpression("--where", r.Where, source)
	for _, wrong := range r.Wrong {
		r.checkExpression("--wrong", wrong, source)
	}
	r.roots = []*table{t}
	t.source = source.from()
	for _, heir := range r.withHeirs(t)[1:] {
		r.resolveHeir(heir, t)
	}
}

// resolveHeir also selects the rows of a table that inherits from the selected one. Such a table does not inherit the
// primary key, but the same columns usually identify its rows.
func (r *repairer) resolveHeir(heir, ancestor *table) {
	if heir.target == nil {
		r.unchecked(heir, "it is missing from "+r.TargetName)
		return
	}
	if obstacle := heir.obstacle(); obstacle != "" {
		r.unchecked(heir, obstacle)
		return
	}
	r.checkSchema(heir)
	if len(heir.key) == 0 {
		const hasDuplicates = "SELECT EXISTS (SELECT FROM %s GROUP BY %s HAVING count(*) > 1)"
		if value[bool](r.session, r.Copy, hasDuplicates, heir.copy.from(), ancestor.key) ||
			value[bool](r.session, r.Target, hasDuplicates, heir.target.from(), ancestor.key) {
			r.unchecked(heir, "it has no key, and the key of "+ancestor.name+" does not identify its rows")
			return
		}
		heir.key = ancestor.key
		heir.keyOperators = ancestor.keyOperators
	}
	// With this alias, the condition can qualify its columns with the name of the selected table.
	heir.source = heir.copy.from() + " AS " + ancestor.copy.Name.String()
	r.roots = append(r.roots, heir)
}

func (r *repairer) resolveColumn(t *table, typed string) {
	found := t.copy.columnNames().where(func(n name) bool { return typed == string(n) || typed == n.String() })
	if len(found) == 0 {
		r.fail("%s has no column %q in %s. Choose from: %s", t.name, typed, r.CopyName, t.copy.columnNames().display())
		return
	}
	n := found[0]
	switch {
	case slices.Contains(r.columns, n):
		r.fail("--column names %s twice", n.display())
	case slices.Contains(t.dropped, n):
		r.fail("%s has no column %s in %s. Add it with the type %s, and use --wrong NULL",
			t.name, n.display(), r.TargetName, t.copy.column(n).Type)
	case slices.Contains(t.key, n):
		r.fail("%s belongs to the key of %s, so the rows cannot be identified. See %s", n.display(), t.name, cutoverGuide)
	case t.target.column(n).IsGenerated:
		r.fail("%s is a generated column. Restore the columns that it is computed from", n.display())
	}
	r.columns = append(r.columns, n)
}

// checkExpression has the copy parse the user's text without running it. Text that closes the parentheses around it
// fails inside CASE, and a prepared statement cannot contain a second statement.
func (r *repairer) checkExpression(flag, expression string, source *relation) {
	for _, format := range []string{"SELECT (%s\n) FROM %s", "SELECT CASE WHEN true THEN %s\nEND FROM %s"} {
		if r.err != nil {
			return
		}
		if _, err := r.Copy.PgConn().Prepare(r.ctx, "", fmt.Sprintf(format, expression, source.from()), nil); err != nil {
			r.fail("%s must be one SQL expression on the columns of %s: %w", flag, source.display(), err)
		}
	}
}

// checkSchema refuses to write a table whose rows are hidden, or whose values may no longer mean what they mean in the
// copy.
func (r *repairer) checkSchema(t *table) {
	if !t.target.IsReadable || !t.copy.IsReadable {
		r.fail("%s cannot be repaired, because %s from the database's owner. See %s", t.name, t.obstacle(), cutoverGuide)
	}
	if len(t.retyped) > 0 {
		var types []string
		for _, n := range t.retyped {
			types = append(types, n.display()+" "+t.copy.column(n).Type)
		}
		r.fail("these columns of %s have another type in the copy: %s. If that change was the accident, return them to "+
			"these types in %s, and restore their values with --column. Otherwise "+secondCopyAdvice,
			t.name, strings.Join(types, ", "), r.TargetName, r.CopyName)
	}
	if len(t.added) > 0 && len(t.dropped) > 0 {
		r.fail("%s has lost the columns (%s) and gained (%s), which may be a rename. If that change was the accident, add "+
			"the lost columns to %s, and restore their values with --column. Otherwise "+secondCopyAdvice,
			t.name, t.dropped.display(), t.added.display(), r.TargetName, r.CopyName)
	}
}

// checkIDs refuses the repair if an ID may denote different rows in the two databases.
func (r *repairer) checkIDs() {
	if r.TrustIDs {
		return
	}
	const (
		advice   = "If each ID still denotes the same row, add --trust-ids. Otherwise see " + cutoverGuide
		systemID = "SELECT system_identifier FROM pg_control_system()"
	)
	if value[int64](r.session, r.Target, systemID) != value[int64](r.session, r.Copy, systemID) {
		r.fail("IDs may have been reused, because %s is not a physical copy of %s. A major upgrade or an import also "+
			"causes this. "+advice, r.CopyName, r.TargetName)
	}
	for _, t := range r.tables {
		isParent := func(ref *reference) bool { return ref.parent == t && ref.child.isWritten() }
		isInvolved := t.isCompared || slices.ContainsFunc(r.references, isParent)
		hasRestarted := func(n name) bool {
			live := t.target.column(n).Sequence
			old := t.copy.column(n).Sequence
			return live != nil && old != nil && live.Filenode != old.Filenode
		}
		if !isInvolved || !slices.ContainsFunc(t.shared, hasRestarted) {
			continue
		}
		if changed := r.compare(t, t.shared, 1).Changed; changed.Count > 0 {
			r.fail("IDs may have been reused, because the sequence of %s was restarted or altered, and the table differs "+
				"from the copy in %s, such as (%s)=%s. Widening an identity column also causes this. "+advice,
				t.name, countRows(changed.Count), t.key.display(), oneLine(changed.Keys[0]))
		}
	}
}

// checkSequences refuses to insert rows that lack a required value, or whose IDs the target would issue again.
func (r *repairer) checkSequences() {
	for _, t := range r.staged {
		if t.change.Inserted == 0 {
			continue
		}
		for _, c := range t.target.Columns {
			if c.IsNotNull && !c.HasDefault && slices.Contains(t.added, c.Name) {
				r.fail("%s.%s needs a value, which the copy lacks. Give the column a default, or "+secondCopyAdvice,
					t.name, c.Name.display(), r.CopyName)
			}
			if c.Sequence != nil && !c.Sequence.Cycles && slices.Contains(t.shared, c.Name) {
				r.checkSequence(t, c)
			}
		}
	}
}

// checkSequence compares the IDs with the live sequence only. The sequence of a healthy copy can be ahead, because
// recovery skips values.
func (r *repairer) checkSequence(t *table, c column) {
	beyond, extreme, further := ">=", "max", "greatest"
	if c.Sequence.Increment < 0 {
		beyond, extreme, further = "<=", "min", "least"
	}
	if value[bool](r.session, r.Target, `SELECT ((SELECT %s(s.%s) FROM %s s WHERE %s) %s
		(SELECT last_value::numeric + is_called::int * %d FROM %s)) IS TRUE`,
		extreme, c.Name, t.rows.name, isActive, beyond, c.Sequence.Increment, c.Sequence.Name) {
		last := value[string](r.session, r.Copy, "SELECT %s(%s)::bigint::text FROM %s", extreme, c.Name, t.copy.from())
		r.fail("%s.%s has restored IDs that its sequence would issue again. Run this statement in %s, and repeat the "+
			"command: SELECT setval(%[4]s, %s(nextval(%[4]s), %[6]s))",
			t.name, c.Name.display(), r.TargetName, literal(c.Sequence.Name), further, last)
	}
}
