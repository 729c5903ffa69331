package repair

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

//go:embed catalog.sql
var catalogQuery string

// relation is a table or a partition in one database.
type relation struct {
	// Root is the OID of the partitioned table that a partition belongs to. For a table, it equals OID.
	OID, Root                 int64
	Schema, Name              name
	IsPartitioned, IsReadable bool
	Columns                   []column
	// Indexes lists the unique indexes, starting with the primary key.
	Indexes     []index
	ForeignKeys []foreignKey
	Triggers    names
	partitions  []*relation
}

type column struct {
	Name                               name
	Type                               string
	IsNotNull, IsGenerated, HasDefault bool
	Sequence                           *struct {
		Name                string
		Filenode, Increment int64
		Cycles              bool
	}
}

type index struct {
	Name, Expressions, Predicate string
	NullsAreEqual                bool
	// Key lists the columns if the index identifies every row.
	Key names
}

type foreignKey struct {
	Parent                 int64
	Columns, ParentColumns names
	// OnDelete is the action as pg_constraint encodes it, and Cleared lists the columns that SET NULL changes.
	OnDelete string
	Cleared  names
}

// These are values of foreignKey.OnDelete.
const cascade, setNull, setDefault = "c", "n", "d"

func (r *relation) sql() string { return r.Schema.String() + "." + r.Name.String() }

// from returns the relation for a FROM clause. It includes partitions, but not tables that merely inherit from it.
func (r *relation) from() string {
	if r.IsPartitioned {
		return r.sql()
	}
	return "ONLY " + r.sql()
}

func (r *relation) display() string {
	if r.Schema == "public" {
		return r.Name.display()
	}
	return r.Schema.display() + "." + r.Name.display()
}

// isCalled reports whether a user's text names the relation. Quotes and the schema public are optional.
func (r *relation) isCalled(typed string) bool {
	spellings := []string{string(r.Name), r.Name.String()}
	for _, schema := range []string{string(r.Schema), r.Schema.String()} {
		if rest, found := strings.CutPrefix(typed, schema+"."); found && slices.Contains(spellings, rest) {
			return true
		}
	}
	return r.Schema == "public" && slices.Contains(spellings, typed)
}

// columnNames returns nil if the table does not exist.
func (r *relation) columnNames() (all names) {
	for _, c := range cmp.Or(r, &relation{}).Columns {
		all = append(all, c.Name)
	}
	return all
}

// column returns the zero value if there is no such column.
func (r *relation) column(n name) column {
	if i := slices.Index(r.columnNames(), n); i >= 0 {
		return r.Columns[i]
	}
	return column{}
}

// table is a table in both databases. Either target or copy is nil if only one database has the table.
type table struct {
	name         string
	target, copy *relation
	// key is empty unless the same columns identify a row in both databases.
	key names
	// shared lists the columns that can be transferred and compared: the key, and those whose type is unchanged.
	shared, added, dropped, retyped names
	staging
}

// match is the condition that the live row l is the staged row s. Without a key, all columns must be equal.
func (t *table) match() string {
	if len(t.key) == 0 {
		return t.shared.text("l") + " = " + t.shared.text("s")
	}
	return t.key.each("l.%[1]s = s.%[1]s", " AND ")
}

// reference is a foreign key that exists in at least one of the databases.
type reference struct {
	foreignKey
	child, parent *table
	number        int
}

// match is the condition that the row s refers to the row p.
func (r *reference) match() string {
	return fmt.Sprintf("(%s) = (%s)", r.Columns.of("s"), r.ParentColumns.of("p"))
}

func (r *reference) fitsTarget() bool {
	return r.Columns.within(r.child.target.columnNames()) && r.ParentColumns.within(r.parent.target.columnNames())
}

func (r *reference) fitsCopy() bool {
	return r.Columns.within(r.child.copy.columnNames()) && r.ParentColumns.within(r.parent.shared)
}

// readCatalog returns the tables of a database by OID. A partitioned table takes over the foreign keys and triggers of
// its partitions.
func (s *session) readCatalog(db *pgx.Conn) map[int64]*relation {
	s.exec(db, settings)
	// With an empty search path, types and functions are printed with their schemas.
	s.exec(db, "SET search_path = ''")
	relations := collect(s, db, pgx.RowToAddrOf[relation], "%s", catalogQuery)
	s.exec(db, "RESET search_path")
	tables := map[int64]*relation{}
	for _, r := range relations {
		if r.Root == r.OID {
			tables[r.OID] = r
		}
	}
	for _, r := range relations {
		if root := tables[r.Root]; root != nil && root != r {
			root.partitions = append(root.partitions, r)
			root.ForeignKeys = append(root.ForeignKeys, r.ForeignKeys...)
			root.Triggers = append(root.Triggers, r.Triggers.without(root.Triggers)...)
		}
	}
	return tables
}

// pair matches the tables of the two databases by name, and collects their foreign keys.
func (s *session) pair(inTarget, inCopy map[int64]*relation) {
	byName := map[string]*table{}
	for _, r := range inTarget {
		byName[r.display()] = &table{name: r.display(), target: r}
	}
	for _, r := range inCopy {
		byName[r.display()] = cmp.Or(byName[r.display()], &table{name: r.display()})
		byName[r.display()].copy = r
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
			for _, key := range catalog[oid].ForeignKeys {
				s.addReference(key, byName[catalog[oid].display()], byName[catalog[key.Parent].display()])
			}
		}
	}
}

func (s *session) addReference(key foreignKey, child, parent *table) {
	r := &reference{foreignKey: key, child: child, parent: parent, number: len(s.references)}
	isSame := func(o *reference) bool { return o.child == r.child && o.parent == r.parent && o.match() == r.match() }
	if !slices.ContainsFunc(s.references, isSame) {
		s.references = append(s.references, r)
	}
}

func (t *table) pairColumns() {
	for _, candidate := range t.target.Indexes {
		isInCopy := func(i index) bool { return len(i.Key) > 0 && i.Key.within(candidate.Key) }
		if len(t.key) == 0 && candidate.Key.within(t.copy.columnNames()) && slices.ContainsFunc(t.copy.Indexes, isInCopy) {
			t.key = candidate.Key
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
		for _, r := range append([]*relation{t.copy}, t.copy.partitions...) {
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
