package repair

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"
)

// maxKeys limits each list of keys in a result, so that memory does not grow with the damage.
const maxKeys = 1000

// Comparison lists the differences between the copy and the target.
type Comparison struct {
	// Tables omits the tables whose rows are equal.
	Tables []Difference `json:"tables"`
	// Complete is false if some tables, columns or large objects were not compared.
	Complete bool `json:"complete"`
	// Notes describes the differences between the schemas, and the limits of the comparison.
	Notes []string `json:"notes,omitempty"`
}

// Difference counts the rows of a table that only the copy has, that differ, and that only the target has.
type Difference struct {
	Table   string `json:"table"`
	Missing Rows   `json:"missing"`
	Changed Rows   `json:"changed"`
	New     Rows   `json:"new"`
}

// Rows is a number of rows, with the keys of at most 1,000 of them.
type Rows struct {
	Count int64    `json:"count"`
	Keys  []string `json:"keys,omitempty"`
}

func (r *Rows) add(key []byte, limit int) {
	r.Count++
	if len(r.Keys) < limit {
		r.Keys = append(r.Keys, string(key))
	}
}

// Compare compares all tables. If a table is named, it compares only that table and those that inherit from it, and
// lists the keys that differ.
func (d Databases) Compare(ctx context.Context, tableName string) (*Comparison, error) {
	defer d.Status.Clear()
	s := d.open(ctx)
	tables := s.tables
	limit := 0
	if tableName != "" {
		t, _ := s.find(tableName)
		if s.err != nil {
			return nil, explain(s.err)
		}
		tables = s.withHeirs(t)
		limit = maxKeys
	}
	compared := slices.DeleteFunc(slices.Clone(tables), func(t *table) bool { return !s.noteSchema(t) })
	if tableName == "" || slices.ContainsFunc(compared, func(t *table) bool { return len(t.objectColumns()) > 0 }) {
		s.noteLargeObjects()
	}
	// Each note so far describes something that is not compared.
	result := &Comparison{Tables: []Difference{}, Complete: len(s.notes) == 0}
	for _, t := range compared {
		found := s.compare(t, t.shared, limit)
		if found.Missing.Count+found.Changed.Count+found.New.Count == 0 {
			continue
		}
		result.Tables = append(result.Tables, found)
		if len(t.key) == 0 {
			s.note("%s has no key, so a changed row counts as missing and as new.", t.name)
		}
	}
	result.Notes = s.notes
	return result, explain(s.err)
}

// noteSchema notes how the definition of a table differs, and reports whether its rows can be compared.
func (s *session) noteSchema(t *table) bool {
	switch {
	case t.target == nil:
		s.note("Table %s is missing from %s.", t.name, s.TargetName)
	case t.copy == nil:
		s.note("Table %s is new in %s.", t.name, s.TargetName)
	case t.obstacle() != "":
		s.note("Table %s was not compared, because %s.", t.name, t.obstacle())
	default:
		for _, p := range t.copy.partitions {
			if p.IsEmptyUnlogged {
				s.note("Partition %s is unlogged, so the copy lacks its rows, and lost rows cannot be found.", p.display())
			}
		}
		for _, n := range t.dropped {
			s.note("Column %s.%s is missing from %s.", t.name, n.display(), s.TargetName)
		}
		for _, n := range t.added {
			s.note("Column %s.%s is new in %s.", t.name, n.display(), s.TargetName)
		}
		for _, n := range t.retyped {
			s.note("Column %s.%s was retyped from %s to %s, so its values were not compared.",
				t.name, n.display(), t.copy.column(n).Type, t.target.column(n).Type)
		}
		return true
	}
	return false
}

func (s *session) noteLargeObjects() {
	if value[bool](s, s.Copy, "SELECT EXISTS (SELECT FROM pg_largeobject_metadata)") {
		s.note("Large objects were not compared.")
	}
}

// objectColumns returns the columns that can refer to a large object.
func (t *table) objectColumns() names {
	return t.shared.where(func(n name) bool { return t.copy.column(n).BaseType == "oid" })
}

// compare merges two sorted streams of keys and hashes of the columns. It keeps up to limit keys of each kind of
// difference.
func (s *session) compare(t *table, columns names, limit int) Difference {
	found := Difference{Table: t.name}
	if s.err != nil {
		return found
	}
	s.progress("comparing %s", t.name)
	hash := fmt.Sprintf("hashtextextended(%s, 0)", columns.text("l"))
	key := t.key.text("l")
	if len(t.key) == 0 {
		key = hash + "::text"
		limit = 0
	}
	start := func(db *pgx.Conn, r *relation) *stream {
		// Sorting bytes gives the same order in both servers and in Go. Rows.Err also returns the error of Query.
		query := fmt.Sprintf("SELECT convert_to(%s, 'UTF8'), %s FROM %s l ORDER BY 1", key, hash, r.from())
		rows, _ := db.Query(s.ctx, query, pgx.QueryExecModeDescribeExec)
		return &stream{Rows: rows}
	}
	old := start(s.Copy, t.copy)
	defer old.Close()
	live := start(s.Target, t.target)
	defer live.Close()
	old.advance()
	live.advance()
	for (old.key != nil || live.key != nil) && old.Err() == nil && live.Err() == nil {
		switch order := bytes.Compare(old.key, live.key); {
		case live.key == nil || (old.key != nil && order < 0):
			found.Missing.add(old.key, limit)
			old.advance()
		case old.key == nil || order > 0:
			found.New.add(live.key, limit)
			live.advance()
		default:
			if !bytes.Equal(old.hash, live.hash) {
				found.Changed.add(old.key, limit)
			}
			old.advance()
			live.advance()
		}
	}
	s.err = cmp.Or(old.Err(), live.Err())
	return found
}

// stream holds the current row of a query. Its key is nil after the last row.
type stream struct {
	pgx.Rows
	key, hash []byte
}

func (s *stream) advance() {
	s.key = nil
	if s.Next() {
		s.key = s.RawValues()[0]
		s.hash = s.RawValues()[1]
	}
}
