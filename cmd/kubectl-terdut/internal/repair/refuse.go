package repair

import (
	"fmt"
	"slices"
)

const (
	cutoverGuide = "docs/services/restore.md#take-the-whole-database-back-in-time"
	tableGuide   = "docs/services/restore.md#restore-a-table"
)

// resolve checks the request against the schemas. It returns the relation in the copy from which to select rows.
func (r *repairer) resolve() *relation {
	t, source := r.find(r.Table)
	if r.err != nil {
		return nil
	}
	r.root = t
	if r.Column != "" {
		r.resolveColumn()
	}
	r.checkSchema(t)
	if len(t.key) == 0 {
		r.fail("%s has no primary key or unique index on NOT NULL columns in both databases, so its rows cannot be "+
			"identified. Repair its parent table, add such an index to both databases, or see %s", t.name, cutoverGuide)
	}
	r.checkExpression("--where", r.Where, source)
	if r.Wrong != "" {
		r.checkExpression("--wrong", r.Wrong, source)
	}
	return source
}

func (r *repairer) resolveColumn() {
	t := r.root
	for _, n := range t.copy.columnNames() {
		if r.Column == string(n) || r.Column == n.String() {
			r.column = n
		}
	}
	switch {
	case r.column == "":
		r.fail("%s has no column %q in %s. Choose from: %s", t.name, r.Column, r.CopyName, t.copy.columnNames().display())
	case slices.Contains(t.dropped, r.column):
		r.fail("%s has no column %s in %s. Add it with the type %s, and use --wrong NULL",
			t.name, r.column.display(), r.TargetName, t.copy.column(r.column).Type)
	case slices.Contains(t.key, r.column):
		r.fail("%s belongs to the key of %s, so the rows cannot be identified. See %s", r.column.display(), t.name, cutoverGuide)
	case t.target.column(r.column).IsGenerated:
		r.fail("%s is a generated column. Restore the columns that it is computed from", r.column.display())
	}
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

// checkSchema refuses to write a table whose values may no longer mean what they mean in the copy.
func (r *repairer) checkSchema(t *table) {
	const advice = "Run the same migration on %s, and repeat the command"
	if len(t.retyped) > 0 {
		r.fail("these columns of %s have another type in the copy: %s. "+advice, t.name, t.retyped.display(), r.CopyName)
	}
	if len(t.added) > 0 && len(t.dropped) > 0 {
		r.fail("%s has lost the columns (%s) and gained (%s), which may be a rename. "+advice,
			t.name, t.dropped.display(), t.added.display(), r.CopyName)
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
		isParent := func(ref *reference) bool { return ref.parent == t && ref.child.isWritten }
		isInvolved := t.inbox != "" || slices.ContainsFunc(r.references, isParent)
		hasRestarted := func(n name) bool {
			live := t.target.column(n).Sequence
			old := t.copy.column(n).Sequence
			return live != nil && old != nil && live.Filenode != old.Filenode
		}
		if !isInvolved || !slices.ContainsFunc(t.shared, hasRestarted) {
			continue
		}
		if changed := r.compare(t, 1).Changed; changed.Count > 0 {
			r.fail("IDs may have been reused, because the sequence of %s was restarted or altered, and the table differs "+
				"from the copy in %s, such as (%s)=%s. Widening an identity column also causes this. "+advice,
				t.name, countRows(changed.Count), t.key.display(), changed.Keys[0])
		}
	}
}

// checkSequences refuses to insert rows that lack a required value, or whose IDs the target would issue again.
func (r *repairer) checkSequences() {
	for _, t := range r.staged {
		if t.active == 0 || r.column != "" {
			continue
		}
		for _, c := range t.target.Columns {
			if c.IsNotNull && !c.HasDefault && slices.Contains(t.added, c.Name) {
				r.fail("%s.%s needs a value, which the copy lacks. Run the same migration on %s, and repeat the command",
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
	if value[bool](r.session, r.Target, `SELECT EXISTS (SELECT FROM %s s WHERE %s AND s.%s %s
		(SELECT last_value::numeric + is_called::int * %d FROM %s))`,
		t.rows, isActive, c.Name, beyond, c.Sequence.Increment, c.Sequence.Name) {
		last := value[string](r.session, r.Copy, "SELECT %s(%s)::bigint::text FROM %s", extreme, c.Name, t.copy.from())
		r.fail("%s.%s has restored IDs that its sequence would issue again. Run this statement in %s, and repeat the "+
			"command: SELECT setval(%[4]s, %s(nextval(%[4]s), %[6]s))",
			t.name, c.Name.display(), r.TargetName, literal(c.Sequence.Name), further, last)
	}
}
