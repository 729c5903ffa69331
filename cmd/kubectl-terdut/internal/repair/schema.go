package repair

import (
	"cmp"
	"maps"
	"slices"
)

// table is a table in both databases. Either target or copy is nil if only one database has the table.
type table struct {
	name         string
	target, copy *relation
	// key is empty unless the same columns identify a row in both databases. keyOperators compare those columns.
	key          names
	keyOperators []string
	// shared lists the columns that can be transferred and compared: the key, and those whose type is unchanged.
	shared, added, dropped, retyped names
	staging
}

// match is the condition that the live row l is the staged row s. Without a key, all columns must be equal.
func (t *table) match() string {
	if len(t.key) == 0 {
		return t.shared.text("l") + " = " + t.shared.text("s")
	}
	return t.key.match("l", t.keyOperators, t.key, "s")
}

// isMissing is the condition that the target lacks the staged row s.
func (t *table) isMissing() string {
	return "NOT EXISTS (SELECT FROM " + t.target.from() + " l WHERE " + t.match() + ")"
}

// identity returns the columns by which a row is recognized.
func (t *table) identity() names {
	if len(t.key) == 0 {
		return t.shared
	}
	return t.key
}

// obstacle returns the reason why the rows of a table that both databases have cannot be compared, if there is one.
func (t *table) obstacle() string {
	if !t.target.IsReadable || !t.copy.IsReadable {
		return "privileges or row-level security hide its rows"
	}
	if t.copy.IsEmptyUnlogged {
		return "it is unlogged, and a backup does not contain the rows of such a table"
	}
	return ""
}

// pair matches the tables of the two databases by name, and collects their foreign keys.
func (s *session) pair(inTarget, inCopy map[int64]*relation) {
	byName := map[string]*table{}
	for _, r := range inTarget {
		if r.Root == r.OID {
			byName[r.display()] = &table{name: r.display(), target: r}
		}
	}
	for _, r := range inCopy {
		if r.Root == r.OID {
			byName[r.display()] = cmp.Or(byName[r.display()], &table{name: r.display()})
			byName[r.display()].copy = r
		}
	}
	for _, n := range slices.Sorted(maps.Keys(byName)) {
		t := byName[n]
		s.tables = append(s.tables, t)
		if t.target != nil && t.copy != nil {
			t.pairColumns()
		}
	}
	// The target comes first, so that its action wins if a foreign key has changed.
	for _, catalog := range []map[int64]*relation{inTarget, inCopy} {
		for _, oid := range slices.Sorted(maps.Keys(catalog)) {
			child := catalog[oid]
			for _, key := range child.ForeignKeys {
				parent := catalog[key.Parent]
				s.addReference(&reference{
					foreignKey: key, child: byName[catalog[child.Root].display()], parent: byName[catalog[parent.Root].display()],
					declaredOn: []string{child.display()}, refersTo: []string{parent.display()},
				})
			}
		}
	}
}

func (t *table) pairColumns() {
	for _, candidate := range t.target.Indexes {
		isInCopy := func(i index) bool { return len(i.Key) > 0 && i.Key.within(candidate.Key) }
		if len(t.key) == 0 && candidate.Key.within(t.copy.columnNames()) && slices.ContainsFunc(t.copy.Indexes, isInCopy) {
			t.key = candidate.Key
			t.keyOperators = candidate.Operators
		}
	}
	t.added = t.target.columnNames().without(t.copy.columnNames())
	t.dropped = t.copy.columnNames().without(t.target.columnNames())
	common := t.target.columnNames().without(t.added)
	for _, n := range common {
		if t.target.column(n).Type != t.copy.column(n).Type {
			t.retyped = append(t.retyped, n)
		}
	}
	t.shared = common.without(t.retyped.without(t.key))
}

// find returns the table that the user named, and the relation in the copy that the name denotes, which may be one of
// its partitions. The name is only compared with the catalog, and never becomes part of a statement.
func (s *session) find(typed string) (*table, *relation) {
	for _, t := range s.tables {
		if t.copy == nil {
			continue
		}
		for _, r := range t.copy.withPartitions() {
			if !r.isCalled(typed) {
				continue
			}
			if t.target == nil {
				s.fail("%s has no table %s. To restore a dropped table, see %s", s.TargetName, t.name, tableGuide)
			}
			return t, r
		}
	}
	s.fail("%s has no table %q. Check the spelling, and add the schema unless it is public", s.CopyName, typed)
	return nil, nil
}

// withHeirs returns a table, followed by the tables that inherit from it in the copy. A statement on the table also
// affects their rows.
func (s *session) withHeirs(t *table) []*table {
	family := []*table{t}
	for i := 0; i < len(family); i++ {
		for _, other := range s.tables {
			if other.copy != nil && slices.Contains(other.copy.Inherits, family[i].copy.OID) && !slices.Contains(family, other) {
				family = append(family, other)
			}
		}
	}
	return family
}
