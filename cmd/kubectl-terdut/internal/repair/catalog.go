package repair

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

//go:embed catalog.sql
var catalogQuery string

// relation is a table or a partition in one database. Its SQL expressions name columns without a table.
type relation struct {
	// Root is the OID of the partitioned table that a partition belongs to. For a table, it equals OID.
	OID, Root                 int64
	Schema, Name              name
	IsPartitioned, IsReadable bool
	// IsEmptyUnlogged is true for an unlogged table without data, which is how recovery leaves such a table.
	IsEmptyUnlogged bool
	// Bounds is the condition that a row belongs to this partition.
	Bounds string
	// Inherits lists the OIDs of the tables in the INHERITS clause.
	Inherits []int64
	Columns  []column
	// Indexes lists the unique indexes and exclusion constraints, starting with the primary key.
	Indexes     []index
	Checks      []check
	ForeignKeys []foreignKey
	Triggers    []trigger
	partitions  []*relation
}

type column struct {
	Name name
	// BaseType is the type without its modifiers and its domain.
	Type, BaseType                     string
	IsNotNull, IsGenerated, HasDefault bool
	// IsIndexed is true if an index starts with the column.
	IsIndexed bool
	Sequence  *struct {
		Name                string
		Filenode, Increment int64
		Cycles              bool
	}
}

// index forbids two rows for which each operator is true of the values of its expression.
type index struct {
	Name, Predicate            string
	Expressions, Operators     []string
	NullsAreEqual, IsExclusion bool
	// Columns lists all columns that the index reads. Key lists its columns if it identifies every row.
	Columns, Key names
}

type check struct {
	Name, Expression string
	Columns          names
}

type foreignKey struct {
	Parent                 int64
	Columns, ParentColumns names
	// Operators compare each column of the parent with that of the child.
	Operators []string
	// OnDelete and OnUpdate are the actions as pg_constraint encodes them. Cleared lists the columns that SET NULL changes.
	OnDelete, OnUpdate string
	Cleared            names
}

// These are the actions of a foreign key that change its rows.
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

// withPartitions returns the relation, followed by its partitions at all levels.
func (r *relation) withPartitions() []*relation { return append([]*relation{r}, r.partitions...) }

// within returns the condition that a row belongs to the table, or to one of its partitions, with one of the given names.
func (r *relation) within(relations []string) string {
	if slices.Contains(relations, r.display()) {
		return "true"
	}
	return r.inPartition(func(p *relation) bool { return slices.Contains(relations, p.display()) })
}

// inPartition returns the condition that a row belongs to one of the selected partitions.
func (r *relation) inPartition(isSelected func(*relation) bool) string {
	bounds := []string{"false"}
	for _, p := range r.partitions {
		if isSelected(p) {
			bounds = append(bounds, p.Bounds)
		}
	}
	return "(" + strings.Join(bounds, " OR ") + ")"
}

// adopt takes over the triggers of a partition, and its constraints, which apply only within its bounds.
func (r *relation) adopt(partition *relation) {
	r.partitions = append(r.partitions, partition)
	r.Triggers = append(r.Triggers, partition.Triggers...)
	for _, i := range partition.Indexes {
		i.Predicate = fmt.Sprintf("(%s) AND (%s)", i.Predicate, partition.Bounds)
		i.Key = nil
		r.Indexes = append(r.Indexes, i)
	}
	for _, c := range partition.Checks {
		c.Expression = fmt.Sprintf("(%s) OR NOT (%s)", c.Expression, partition.Bounds)
		r.Checks = append(r.Checks, c)
	}
}

// readCatalog returns the tables and partitions of a database by OID.
func (s *session) readCatalog(db *pgx.Conn) map[int64]*relation {
	// With an empty search path, types and functions are printed with their schemas.
	s.exec(db, "%s; SET search_path = ''", settings)
	all := collect(s, db, pgx.RowToAddrOf[relation], "%s", catalogQuery)
	s.exec(db, "RESET search_path")
	relations := map[int64]*relation{}
	for _, r := range all {
		relations[r.OID] = r
	}
	for _, r := range all {
		if r.Root != r.OID {
			relations[r.Root].adopt(r)
		}
	}
	return relations
}
