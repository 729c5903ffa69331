package repair

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"al.essio.dev/pkg/shellescape"
	"github.com/jackc/pgx/v5"
)

const (
	// maxListed is the number of keys up to which a suggested command prefers a list to a subquery.
	maxListed = 20
	// maxSelection limits the length of a selection, which can double with each table in a diamond or a cycle.
	maxSelection = 2000
)

// selection is an SQL condition that selects rows of a table in the copy, for a command that a result suggests. It is
// empty if it selects no rows.
type selection string

// unknownSelection stands for rows that no short condition selects.
const unknownSelection selection = "?"

// selectLoaded returns a condition for all rows of a table that the repair has reached, including the intact ones.
func (r *repairer) selectLoaded(t *table) selection {
	var parts []string
	if t.source != "" {
		where := r.Where
		if strings.Contains(where, "--") {
			where += "\n"
		}
		parts = append(parts, where)
	}
	for _, ref := range r.references {
		if ref.child == t && ref.selection == unknownSelection {
			return unknownSelection
		}
		if ref.child == t && ref.selection != "" {
			parts = append(parts, string(ref.selection))
		}
	}
	return selection(strings.Join(parts, " OR "))
}

func (r *repairer) selectChildren(ref *reference) selection {
	return selectRelated(ref.Columns, ref.parent, ref.ParentColumns, r.selectLoaded(ref.parent))
}

// selectRelated selects the rows whose columns have the same values as the columns of some rows in another table.
func selectRelated(columns names, other *table, otherColumns names, rows selection) selection {
	if rows == "" || rows == unknownSelection || len(rows) > maxSelection {
		return unknownSelection
	}
	return selection(fmt.Sprintf("%s IN (SELECT %s FROM %s WHERE %s)", tuple(columns), otherColumns, other.copy.sql(), rows))
}

// restoreCommand returns the command that previews the repair of some rows of a temporary table.
func (r *repairer) restoreCommand(t *table, temporary, filter string) string {
	all := r.selectLoaded(t)
	if r.selectsAll && t.source == "" {
		all = "true"
	}
	return r.command(t, r.selectValues(t, t.key, t.key, temporary, filter, all))
}

// parentCommand returns the command that previews the repair of the parents of some staged rows. It is empty if those
// parents cannot be selected.
func (r *repairer) parentCommand(ref *reference, filter string) string {
	if len(ref.parent.key) == 0 || !ref.fitsCopy() {
		return ""
	}
	all := selectRelated(ref.ParentColumns, ref.child, ref.Columns, r.selectLoaded(ref.child))
	return r.command(ref.parent, r.selectValues(ref.parent, ref.ParentColumns, ref.Columns, ref.child.rows.name, filter, all))
}

// selectValues returns a condition that lists the values which some rows of a temporary table have in the given
// columns. For many values, it returns the wider condition if that is known. Otherwise it lists only the first values,
// and the next run of the repair reports the rest.
func (r *repairer) selectValues(t *table, labels, columns names, temporary, filter string, wider selection) selection {
	rows := collect(r.session, r.Target, pgx.RowTo[[]string],
		"SELECT ARRAY[%s] FROM (SELECT DISTINCT %s FROM %s s WHERE %s ORDER BY %[2]s LIMIT %[5]d) s",
		columns.each("%s::text", ", "), columns, temporary, filter, maxKeys)
	if len(rows) > maxListed && wider != "" && wider != unknownSelection {
		return wider
	}
	var list []string
	for _, values := range rows {
		var constants []string
		for i, text := range values {
			constants = append(constants, constant(text, t.copy.column(labels[i])))
		}
		list = append(list, parenthesize(constants))
	}
	return selection(fmt.Sprintf("%s IN (%s)", tuple(labels), strings.Join(list, ", ")))
}

// command returns a command line for a table. Without a selection, the command compares the table.
func (r *repairer) command(t *table, where selection) string {
	typed := t.name
	// A table that only inherits from the selected one may have no key of its own.
	if where != "" && t.source != "" && !slices.ContainsFunc(t.target.Indexes, func(i index) bool { return len(i.Key) > 0 }) {
		typed = r.roots[0].name
	}
	line := r.Command + " --table " + shellescape.Quote(typed)
	if where == "" {
		return line
	}
	if r.TrustIDs {
		line += " --trust-ids"
	}
	return line + " --where " + shellescape.Quote(string(where))
}

func tuple(columns names) string {
	var parts []string
	for _, n := range columns {
		parts = append(parts, n.String())
	}
	return parenthesize(parts)
}

func parenthesize(parts []string) string {
	if len(parts) == 1 {
		return parts[0]
	}
	return "(" + strings.Join(parts, ", ") + ")"
}

var needsEscapes = regexp.MustCompile(`[\p{Cc}\\]`)

// constant returns a value as an SQL constant on one line. PostgreSQL converts it to the type of the column that it is
// compared with. Dollar quotes are easier to read in a shell command than single quotes, which need escaping there.
func constant(text string, c column) string {
	if slices.Contains([]string{"smallint", "integer", "bigint"}, c.BaseType) {
		return text
	}
	if !needsEscapes.MatchString(text) && !strings.Contains(text, "$") {
		return "$$" + text + "$$"
	}
	return "E" + literal(oneLine(strings.ReplaceAll(text, `\`, `\\`)))
}
