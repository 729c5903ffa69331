package repair

import (
	"fmt"
	"slices"
)

// reference is a foreign key that exists in at least one of the databases.
type reference struct {
	foreignKey
	child, parent *table
	// declaredOn and refersTo name the child and the parent. If the foreign key applies only to some of their
	// partitions, they name those.
	declaredOn, refersTo []string
	number               int
	// hasLinks is true if links were staged for the reference, and activeLinks counts those that are not skipped.
	hasLinks    bool
	activeLinks int64
	// selection is a condition for the copy that selects the children which were loaded through the reference.
	selection selection
}

func (s *session) addReference(r *reference) {
	for _, other := range s.references {
		isSame := other.child == r.child && slices.Equal(other.refersTo, r.refersTo) &&
			slices.Equal(other.Columns, r.Columns) && slices.Equal(other.ParentColumns, r.ParentColumns)
		if !isSame {
			continue
		}
		if slices.Contains(other.declaredOn, r.declaredOn[0]) || slices.Contains(other.declaredOn, r.child.name) {
			return
		}
		// Partitions that declare the same foreign key share a reference.
		if other.OnDelete == r.OnDelete {
			other.declaredOn = append(other.declaredOn, r.declaredOn...)
			return
		}
	}
	r.number = len(s.references)
	s.references = append(s.references, r)
}

// referencesTo returns the references that can be followed from a table to its children in the copy.
func (s *session) referencesTo(parent *table) []*reference {
	return slices.DeleteFunc(slices.Clone(s.references), func(r *reference) bool { return r.parent != parent || !r.fitsCopy() })
}

// descendants lists tables and the tables below them, with parents first as far as cycles allow.
func (s *session) descendants(roots []*table) (order []*table) {
	seen := map[*table]bool{}
	var visit func(*table)
	visit = func(t *table) {
		if seen[t] {
			return
		}
		seen[t] = true
		for _, ref := range slices.Backward(s.referencesTo(t)) {
			visit(ref.child)
		}
		order = append(order, t)
	}
	for _, t := range slices.Backward(roots) {
		visit(t)
	}
	slices.Reverse(order)
	return order
}

func (r *reference) fitsTarget() bool {
	return r.Columns.within(r.child.target.columnNames()) && r.ParentColumns.within(r.parent.target.columnNames())
}

func (r *reference) fitsCopy() bool {
	return r.Columns.within(r.child.copy.columnNames()) && r.ParentColumns.within(r.parent.shared)
}

// keepsChildren reports whether deleting a parent leaves its children in place.
func (r *reference) keepsChildren() bool { return r.OnDelete == setNull || r.OnDelete == setDefault }

// match is the condition that the row s refers to the row p.
func (r *reference) match() string { return r.ParentColumns.match("p", r.Operators, r.Columns, "s") }

// isOwn is the condition that the row s of a temporary table was found through this reference.
func (r *reference) isOwn() string { return fmt.Sprintf("s.%s = %d", referenceColumn, r.number) }

func (r *reference) parentID() string { return describe(r.ParentColumns, r.Columns, "s") }

// isCleared is the condition that the reference of the live row l was set to NULL, and is otherwise that of s.
func (r *reference) isCleared() string {
	return fmt.Sprintf("num_nulls(%s) > 0 AND %s", r.Columns.of("l"), isNullOrSame(r.Columns))
}

// isNullOrSame is the condition that each column of the live row l is NULL, or has the value that it has in s.
func isNullOrSame(columns names) string {
	condition := "true"
	for _, n := range columns {
		condition += fmt.Sprintf(" AND (l.%s IS NULL OR NOT %s)", n, names{n}.differ())
	}
	return condition
}

// The conditions below name the columns of a partition's bounds without a table, so s must be alone in its FROM clause.

// isSet is the condition that the row s has a parent through this reference.
func (r *reference) isSet() string {
	return r.Columns.each("s.%s IS NOT NULL", " AND ") + " AND " + r.child.target.within(r.declaredOn)
}

// hasParentIn is the condition that the row s refers to one of the rows in a FROM clause that pass a filter.
func (r *reference) hasParentIn(from, filter string) string {
	return fmt.Sprintf("EXISTS (SELECT FROM %s p WHERE %s AND %s AND %s)", from, filter, r.match(), r.parent.target.within(r.refersTo))
}

// lacksStagedParent is the condition that the row s refers to a row that is not staged.
func (r *reference) lacksStagedParent() string {
	if r.parent.rows.isEmpty() {
		return r.isSet()
	}
	return r.isSet() + " AND NOT " + r.hasParentIn(r.parent.rows.name, "true")
}

// lacksParent is the condition that the row s refers to a row that is neither staged nor live.
func (r *reference) lacksParent() string {
	return r.lacksStagedParent() + " AND NOT " + r.hasParentIn(r.parent.target.from(), "true")
}

// hasSkippedParent is the condition that the row s refers to a skipped row. It ignores the live rows, because one that
// has taken the parent's unique value must not receive the parent's children.
func (r *reference) hasSkippedParent() string {
	return r.isSet() + " AND " + r.hasParentIn(r.parent.rows.name, "p."+skipColumn+" IS NOT NULL")
}
