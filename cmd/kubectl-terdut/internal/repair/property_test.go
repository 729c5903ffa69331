package repair

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

var (
	firstSeed = flag.Uint64("seed", 1, "first seed of the random tests")
	seedCount = flag.Uint64("n", 30, "number of seeds of each random test")
)

const rowsPerTable = 12

var (
	awkwardNames = []name{"s", "l", "p", "order", "User", `a "b"`, "it's", "100%d", "$1", "x.y", "Åsa; --", `back\slash`}
	// keyShapes lists the kinds of primary key, each as its columns. In a value, # is a placeholder for the row number.
	keyShapes = [][]typedValue{
		{{"int", "#"}},
		{{"text", `E'it''s\t\\N,"' || #`}},
		{{"uuid", "md5('#')::uuid"}},
		{{"smallint", "# % 3"}, {"timestamptz", "timestamptz '2026-01-01Z' + # * interval '1.000001 s'"}},
	}
	payloads = []typedValue{
		{"float8", "# / 7.0::float8 * 1e-300"}, {"json", `'{"b":  #, "a": "\\."}'`}, {"bytea", `'\x00ff0a' || int4send(#)`},
		{"interval", "# * interval '-1 mon 2 days -3 s'"}, {"text[]", `ARRAY['#', NULL, '', E'\n\\.\n']`}, {"point", "point(#, 0.1)"},
		{"numeric", "CASE WHEN # % 2 = 0 THEN 'NaN' ELSE #.10 END"}, {"char(5)", "nullif('#', '3')"}, {"daterange", "'[2026-01-02,)'"},
	}
	actions = []string{"CASCADE", "CASCADE", "SET NULL", "SET NULL", "SET DEFAULT", "NO ACTION", "RESTRICT"}
)

type typedValue struct{ sqlType, value string }

func (v typedValue) of(row int) string { return strings.ReplaceAll(v.value, "#", fmt.Sprint(row)) }

// randomTable is a generated table. Its column n numbers the rows for the test, and its column label is unique. Row 1 is
// never deleted, so that SET DEFAULT can refer to it.
type randomTable struct {
	name, payloadName name
	key               names
	shape             []typedValue
	payload           typedValue
	foreignKeys       []randomForeignKey
	isPartitioned     bool
}

type randomForeignKey struct {
	parent     *randomTable
	columns    names
	action     string
	isRequired bool
}

// history generates a random schema and random writes to its tables.
type history struct {
	*incident
	*rand.Rand
	tables []*randomTable
	// newest is the number of the row that was inserted last.
	newest int
}

func pick[T any](h *history, options []T) T { return options[h.IntN(len(options))] }

func (h *history) shuffledNames() names {
	all := slices.Clone(awkwardNames)
	h.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// generateTables generates random tables. A foreign key can refer to any table that has a primary key, so cycles are
// possible. The first table always has a primary key.
func (h *history) generateTables() {
	var keyed []*randomTable
	columns := map[*randomTable]names{}
	for i, n := range h.shuffledNames()[:2+h.IntN(4)] {
		free := h.shuffledNames()
		t := &randomTable{name: n, payloadName: free[0], payload: pick(h, payloads)}
		if i == 0 || h.IntN(5) > 0 {
			t.shape = pick(h, keyShapes)
			t.key = free[1 : 1+len(t.shape)]
			keyed = append(keyed, t)
		}
		columns[t] = free[3:]
		h.tables = append(h.tables, t)
	}
	for _, t := range h.tables {
		for i := range 1 + h.IntN(2) {
			key := randomForeignKey{parent: pick(h, keyed), action: pick(h, actions)}
			key.columns = columns[t][2*i : 2*i+len(key.parent.key)]
			key.isRequired = !strings.HasPrefix(key.action, "SET") && h.IntN(3) == 0
			t.foreignKeys = append(t.foreignKeys, key)
		}
	}
}

// createTables returns the statements that create and fill the tables, without foreign keys.
func (h *history) createTables() string {
	statements := []string{"DROP SCHEMA public CASCADE", "CREATE SCHEMA public"}
	for _, t := range h.tables {
		columns := []string{"n int", "label text", t.payloadName.String() + " " + t.payload.sqlType}
		for i, n := range t.key {
			columns = append(columns, fmt.Sprintf("%s %s NOT NULL", n, t.shape[i].sqlType))
		}
		for _, key := range t.foreignKeys {
			for i, n := range key.columns {
				definition := n.String() + " " + key.parent.shape[i].sqlType
				if key.isRequired {
					definition += " NOT NULL"
				}
				if key.action == "SET DEFAULT" {
					definition += " DEFAULT (" + key.parent.shape[i].of(1) + ")"
				}
				columns = append(columns, definition)
			}
		}
		if len(t.key) > 0 {
			columns = append(columns, fmt.Sprintf("%s (%s)", pick(h, []string{"PRIMARY KEY", "UNIQUE"}), t.key))
		}
		statements = append(statements, fmt.Sprintf("CREATE TABLE %s (%s)", t.name, strings.Join(columns, ", "))+t.partitions())
		for row := 1; row <= rowsPerTable; row++ {
			statements = append(statements, h.insert(t, row, row, func(*randomTable) int { return min(row, 1+h.IntN(rowsPerTable)) }))
		}
	}
	return strings.Join(statements, ";\n")
}

// partitions returns the end of a table's definition, and the statements that create its partitions.
func (t *randomTable) partitions() string {
	if !t.isPartitioned {
		return ""
	}
	statements := fmt.Sprintf(" PARTITION BY HASH (%s)", append(slices.Clone(t.key), "n")[0])
	for i := range 2 {
		statements += fmt.Sprintf(";\nCREATE TABLE %s PARTITION OF %s FOR VALUES WITH (MODULUS 2, REMAINDER %d)", t.partition(i), t.name, i)
	}
	return statements
}

func (t *randomTable) partition(i int) name { return name(fmt.Sprint(string(t.name), i)) }

func (h *history) insert(t *randomTable, row, label int, chooseParent func(*randomTable) int) string {
	values := []string{fmt.Sprint(row), fmt.Sprintf("'%d'", label), t.payload.of(row)}
	for _, part := range t.shape {
		values = append(values, part.of(row))
	}
	for _, key := range t.foreignKeys {
		values = append(values, h.refer(key, chooseParent(key.parent))...)
	}
	return fmt.Sprintf("INSERT INTO %s VALUES (%s)", t.name, strings.Join(values, ", "))
}

// refer returns the column values with which a foreign key refers to the given row. For a nullable foreign key, it
// sometimes returns NULLs instead.
func (h *history) refer(key randomForeignKey, row int) (values []string) {
	if !key.isRequired && h.IntN(4) == 0 {
		return slices.Repeat([]string{"NULL"}, len(key.columns))
	}
	for _, part := range key.parent.shape {
		values = append(values, part.of(row))
	}
	return values
}

// foreignKeys returns statements that create or replace the foreign keys. If cascadesInCode is true, ON DELETE actions
// that would reject a deletion become CASCADE. This simulates a framework that cascades deletions in application code.
func (h *history) foreignKeys(cascadesInCode bool) (statements string) {
	for _, t := range h.tables {
		for i, key := range t.foreignKeys {
			action := key.action
			if cascadesInCode && !strings.HasPrefix(action, "SET") {
				action = "CASCADE"
			}
			statements += fmt.Sprintf("ALTER TABLE %s DROP CONSTRAINT IF EXISTS fk%d, ADD CONSTRAINT fk%[2]d FOREIGN KEY (%s) "+
				"REFERENCES %s (%s) ON DELETE %s;\n", t.name, i, key.columns, key.parent.name, key.parent.key, action)
		}
	}
	return statements
}

func (h *history) liveRow(t *randomTable) (row int) {
	_, err := fmt.Sscan(pick(h, h.query(h.live, fmt.Sprintf("SELECT n::text FROM %s t ORDER BY t.n", t.name))), &row)
	h.Expect(err).NotTo(HaveOccurred())
	return row
}

// laterWrite returns a random statement that the service runs after the accident. The statement refers only to rows
// that survived the accident.
func (h *history) laterWrite() string {
	t := pick(h, h.tables)
	where := fmt.Sprintf(" WHERE n > 1 AND n = %d", h.liveRow(t))
	switch h.IntN(5) {
	case 0:
		return "DELETE FROM " + t.name.String() + where
	case 1:
		return fmt.Sprintf("UPDATE %s SET %s = %s", t.name, t.payloadName, t.payload.of(99)) + where
	case 2:
		key := pick(h, t.foreignKeys)
		return fmt.Sprintf("UPDATE %s SET (%s) = ROW(%s)", t.name, key.columns, strings.Join(h.referTo(key), ", ")) + where
	}
	h.newest++
	label := 1 + h.IntN(rowsPerTable)
	if len(h.query(h.live, fmt.Sprintf("SELECT label FROM %s WHERE label = '%d'", t.name, label))) > 0 {
		label = h.newest
	}
	return h.insert(t, h.newest, label, h.liveRow)
}

// referTo returns a reference to a live row. It is never NULL, because a repair cannot tell a reference that the service
// cleared from one that the accident cleared.
func (h *history) referTo(key randomForeignKey) []string {
	key.isRequired = true
	return h.refer(key, h.liveRow(key.parent))
}

// TestRandomAccidents deletes rows in generated schemas, lets the service write, and repairs the deletion. Every row that
// then differs from the control database must have been reported as skipped. Conversely, a row may be reported only if
// it differs, or if the service has changed or deleted it.
func TestRandomAccidents(t *testing.T) {
	in := newIncident(t, "")
	var total Change
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := &history{Rand: rand.New(rand.NewPCG(seed, 0)), newest: rowsPerTable}
			h.incident = &incident{WithT: NewWithT(t), t: t, live: in.live, copy: in.copy, control: in.control}
			for _, change := range h.check().Tables {
				total.Inserted += change.Inserted
				total.Relinked += change.Relinked
				total.Skipped += change.Skipped
			}
		})
	}
	t.Logf("inserted %d rows, relinked %d, skipped %d", total.Inserted, total.Relinked, total.Skipped)
}

func (h *history) check() *Result {
	h.generateTables()
	schema := h.createTables() + ";\n"
	// The control database has no unique labels, because it must hold both a deleted row and the row that took its label.
	var labels string
	for _, t := range h.tables {
		labels += fmt.Sprintf("CREATE UNIQUE INDEX ON %s (label);\n", t.name)
	}
	h.t.Log(schema + h.foreignKeys(false))
	h.exec(h.copy, schema+labels+h.foreignKeys(false))
	h.exec(h.live, schema+labels+h.foreignKeys(true))
	h.exec(h.control, schema+h.foreignKeys(true))

	root := h.tables[0]
	request := Request{Table: string(root.name), Where: fmt.Sprintf("n > 1 AND n %% 3 = %d", h.IntN(3))}
	h.damage(fmt.Sprintf("DELETE FROM %s WHERE %s", root.name, request.Where))
	for range h.IntN(12) {
		write := h.laterWrite()
		h.t.Log(write)
		h.serve(write)
	}
	h.exec(h.live, h.foreignKeys(false))
	result := h.repair(request)
	for _, t := range h.tables {
		h.checkTable(t, result.Skips)
	}
	return result
}

func (h *history) checkTable(t *randomTable, skips []Skip) {
	key := "t.*"
	if len(t.key) > 0 {
		key = t.key.of("t")
	}
	read := func(rows []string) map[string]string {
		byNumber := map[string]string{}
		for _, row := range rows {
			number, content, _ := strings.Cut(row, " ")
			byNumber[number] += content
		}
		return byNumber
	}
	query := fmt.Sprintf("SELECT n || ' ' || ROW(t.*)::text FROM %s t", t.name)
	live := read(h.query(h.live, query))
	control := read(h.query(h.control, query))
	original := read(h.query(h.copy, query))
	keys := read(h.query(h.copy, fmt.Sprintf("SELECT n || ' ' || left(ROW(%s)::text, 200) FROM %s t", key, t.name)))

	numbers := maps.Clone(original)
	maps.Copy(numbers, live)
	maps.Copy(numbers, control)
	for number := range numbers {
		isReported := slices.ContainsFunc(skips, func(s Skip) bool {
			return s.Table == t.name.display() && slices.Contains(s.Keys, keys[number])
		})
		description := fmt.Sprintf("row %s of %s is %q, and should be %q", number, t.name, live[number], control[number])
		if live[number] != control[number] {
			h.Expect(isReported).To(BeTrue(), "not reported: %s", description)
		} else if control[number] == original[number] {
			h.Expect(isReported).To(BeFalse(), "reported without a reason: %s", description)
		}
	}
}
