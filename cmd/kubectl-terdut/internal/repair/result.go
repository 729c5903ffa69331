package repair

import (
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"
)

// Result describes what a repair has written, or what a preview would write.
type Result struct {
	Applied bool `json:"applied"`
	// Matched is the number of rows that the condition selects in the copy. Missing counts those that the target lacks.
	Matched int64    `json:"matched"`
	Missing int64    `json:"missing"`
	Tables  []Change `json:"tables"`
	// Triggers lists the triggers that the writes could fire.
	Triggers []Trigger `json:"triggers,omitempty"`
	Skips    []Skip    `json:"skips,omitempty"`
	// Remaining lists the possible damage that the repair does not try to undo.
	Remaining []Damage `json:"remaining,omitempty"`
	Notes     []string `json:"notes,omitempty"`
}

// LeavesDamage reports whether any rows are known or suspected to be damaged after the repair.
func (r *Result) LeavesDamage() bool { return len(r.Skips)+len(r.Remaining) > 0 }

// Change counts the rows of one table.
type Change struct {
	Table    string `json:"table"`
	Inserted int64  `json:"inserted"`
	Relinked int64  `json:"relinked"`
	Updated  int64  `json:"updated"`
	Skipped  int64  `json:"skipped"`
}

// Trigger names a trigger.
type Trigger struct {
	Table string `json:"table"`
	Name  string `json:"name"`
}

// Skip describes the rows of a table that were not repaired for one reason. Without a key, a row is listed in full.
type Skip struct {
	Table  string `json:"table"`
	Reason string `json:"reason"`
	// Example is a value that caused one of the rows to be skipped. It may be empty.
	Example string `json:"example,omitempty"`
	Rows
	// Command previews the repair of the missing parents, or of the rows themselves once their conflict is resolved.
	Command string `json:"command,omitempty"`
	// restoresParents is true if Command is for the missing parents.
	restoresParents bool
}

// Damage describes rows of a table that may still be damaged. Its count is 0 if it is unknown.
type Damage struct {
	Table   string `json:"table"`
	Problem string `json:"problem"`
	Rows
	// Command previews the repair of the rows, or lists them if the repair depends on the service. It may be empty.
	Command string `json:"command,omitempty"`
}

// tally counts the staged rows and links of a table.
func (r *repairer) tally(t *table) {
	references := slices.DeleteFunc(slices.Clone(r.references), func(ref *reference) bool { return ref.child != t || !ref.hasLinks })
	if t.rows.isEmpty() && len(references) == 0 {
		return
	}
	if !t.hasSkips && len(references) == 0 {
		r.setChange(t, t.rows.size, 0, 0)
		return
	}
	skipped := fmt.Sprintf("(TABLE %s UNION ALL TABLE %s) s WHERE NOT %s", t.rows.name, t.links, isActive)
	query := fmt.Sprintf(`(SELECT count(*) FROM %[1]s s WHERE %[3]s), (SELECT count(DISTINCT %[4]s) FROM %[2]s s WHERE %[3]s),
		(SELECT count(DISTINCT %[4]s) FROM %[5]s)`, t.rows.name, t.links, isActive, originColumn, skipped)
	for _, ref := range references {
		query += fmt.Sprintf(", (SELECT count(*) FROM %s s WHERE %s AND %s)", t.links, isActive, ref.isOwn())
	}
	counts := value[[]int64](r.session, r.Target, "SELECT ARRAY[%s]", query)
	if r.err != nil {
		return
	}
	r.setChange(t, counts[0], counts[1], counts[2])
	for i, ref := range references {
		ref.activeLinks = counts[3+i]
	}
	if t.change.Skipped > 0 {
		r.listSkips(t, skipped)
	}
}

func (r *repairer) setChange(t *table, written, relinked, skipped int64) {
	t.change = Change{Table: t.name, Inserted: written, Relinked: relinked, Skipped: skipped}
	if !r.restoresRows() {
		t.change = Change{Table: t.name, Updated: written, Skipped: skipped}
	}
}

// listSkips groups the skipped rows that a FROM clause selects by their reason and the reference that it is about.
func (r *repairer) listSkips(t *table, from string) {
	type group struct {
		Reason, Example string
		Reference       *int
		IsRow           bool
		Rows
	}
	groups := collect(r.session, r.Target, pgx.RowToStructByPos[group], `
		SELECT reason, coalesce(min(example), ''), reference, bool_or(step IS NOT NULL), count(*),
			array_agg(key ORDER BY n) FILTER (WHERE n <= %[1]d)
		FROM (SELECT %[2]s AS reason, left(%[3]s, 200) AS example, left(%[4]s, 200) AS key, %[7]s AS reference, %[8]s AS step,
			row_number() OVER (PARTITION BY %[2]s, %[7]s ORDER BY %[6]s) n FROM %[5]s) skipped
		GROUP BY reason, reference ORDER BY reason, reference`,
		maxKeys, skipColumn, exampleColumn, t.identity().text("s"), from, originColumn, referenceColumn, stepColumn)
	t.skips = nil
	for _, g := range groups {
		skip := Skip{Table: t.name, Reason: g.Reason, Example: g.Example, Rows: g.Rows}
		filter := fmt.Sprintf("s.%s = %s", skipColumn, literal(g.Reason))
		if g.Reference != nil {
			ref := r.references[*g.Reference]
			if g.Reason == ref.goneReason() {
				skip.Command = r.parentCommand(ref, filter+" AND "+ref.isOwn())
				skip.restoresParents = true
			}
		} else if g.IsRow && r.restoresRows() && len(t.key) > 0 {
			skip.Command = r.restoreCommand(t, t.rows.name, filter)
		}
		t.skips = append(t.skips, skip)
	}
}

// finish completes the result.
func (r *repairer) finish() *Result {
	r.result.Applied = r.Apply
	r.result.Notes = r.notes
	r.result.Tables = []Change{}
	for _, t := range r.staged {
		if t.isWritten() || t.change.Skipped > 0 {
			r.result.Tables = append(r.result.Tables, t.change)
		}
		r.result.Skips = append(r.result.Skips, t.skips...)
	}
	return &r.result
}
