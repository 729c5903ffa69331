package repair

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
)

func countRows(count int64) string { return plural.Count(count, "row", "rows") }

// Text returns the comparison for people.
func (c *Comparison) Text() string {
	var counts, keys [][]string
	lines := oneLineEach(c.Notes)
	for _, t := range c.Tables {
		row := []string{oneLine(t.Table)}
		for i, rows := range []Rows{t.Missing, t.Changed, t.New} {
			kind := []string{"missing", "changed", "new"}[i]
			row = append(row, fmt.Sprint(rows.Count))
			// The keys of several tables are listed if some inherit from the selected one.
			if len(c.Tables) > 1 {
				kind = row[0] + ": " + kind
			}
			for _, key := range rows.Keys {
				keys = append(keys, []string{kind, oneLine(key)})
			}
			if more := rows.Count - int64(len(rows.Keys)); len(rows.Keys) > 0 && more > 0 {
				keys = append(keys, []string{kind, fmt.Sprintf("and %d more", more)})
			}
		}
		counts = append(counts, row)
	}
	switch {
	case len(counts) > 0:
		lines = append(lines, "These counts include the service's own writes.")
	case c.Complete:
		lines = append(lines, "No rows differ.")
	}
	if !c.Complete {
		lines = append(lines, "The comparison is incomplete: anything that the notes above name may be damaged.")
	}
	return terminal.Table(nil, keys) + terminal.Table([]string{"TABLE", "MISSING", "CHANGED", "NEW"}, counts) +
		strings.Join(lines, "\n") + "\n"
}

func (r *Result) total() (sum Change) {
	for _, t := range r.Tables {
		sum.Inserted += t.Inserted
		sum.Relinked += t.Relinked
		sum.Updated += t.Updated
	}
	return sum
}

// Text returns the result of a request for people. It calls the repaired database by the name target.
func (r *Result) Text(request Request, target string) string {
	header := []string{"TABLE", "INSERT", "RELINK", "SKIP"}
	if !request.restoresRows() {
		header = []string{"TABLE", "UPDATE", "SKIP"}
	}
	var counts [][]string
	for _, t := range r.Tables {
		row := []string{oneLine(t.Table), fmt.Sprint(t.Inserted), fmt.Sprint(t.Relinked), fmt.Sprint(t.Skipped)}
		if !request.restoresRows() {
			row = []string{oneLine(t.Table), fmt.Sprint(t.Updated), fmt.Sprint(t.Skipped)}
		}
		counts = append(counts, row)
	}
	lines := slices.Concat(r.damageLines(), oneLineEach(r.Notes), r.triggerLines(request), r.conclusion(request, target))
	return fmt.Sprintf("The condition matches %s in the copy, of which %s lacks %d.\n", countRows(r.Matched), target, r.Missing) +
		terminal.Table(header, counts) + strings.Join(lines, "\n") + "\n"
}

func (r *Result) damageLines() (lines []string) {
	add := func(text, introduction, command string) {
		if command == "" {
			lines = append(lines, oneLine(text)+".")
			return
		}
		lines = append(lines, oneLine(text)+". "+introduction+":", "  "+command)
	}
	for _, skip := range r.Skips {
		text := fmt.Sprintf("%s: skipping %s, because %s", skip.Table, countRows(skip.Count), skip.Reason)
		if skip.Example != "" {
			text += ", such as " + skip.Example
		}
		introduction := "Once that is resolved, continue with"
		if skip.restoresParents {
			introduction = "Unless it was deleted on purpose, restore it first"
		}
		add(text, introduction, skip.Command)
	}
	for _, damage := range r.Remaining {
		add(damage.Table+": "+damage.Problem, "Continue with", damage.Command)
	}
	return lines
}

func (r *Result) triggerLines(request Request) []string {
	if len(r.Triggers) == 0 {
		return nil
	}
	list := oneLine(listTriggers(r.Triggers))
	switch {
	case !r.Applied:
		return []string{"These triggers could fire: " + list + ".", fireAdvice, skipAdvice}
	case request.Triggers == SkipTriggers:
		return []string{"These triggers were skipped: " + list + "."}
	}
	return []string{"These triggers were allowed to fire: " + list + "."}
}

func listTriggers(triggers []Trigger) string {
	var labels []string
	for _, t := range triggers {
		labels = append(labels, t.Name+" on "+t.Table)
	}
	return strings.Join(labels, ", ")
}

func (r *Result) conclusion(request Request, target string) (lines []string) {
	switch total := r.total(); {
	case total == Change{} && !r.LeavesDamage():
		return []string{"There is nothing to write."}
	case total == Change{}:
		lines = []string{"This command cannot repair the rows above."}
	case !r.Applied && len(r.Triggers) > 0 && request.Triggers == "":
		lines = []string{"Nothing was written. Repeat with --apply, and either --triggers=fire or --triggers=skip."}
	case !r.Applied:
		lines = []string{"Nothing was written. Repeat with --apply."}
	case !request.restoresRows():
		lines = []string{fmt.Sprintf("Updated %s in %s.", countRows(total.Updated), target)}
	default:
		lines = []string{fmt.Sprintf("Inserted %s and relinked %d in %s.", countRows(total.Inserted), total.Relinked, target)}
	}
	if !r.LeavesDamage() {
		return lines
	}
	return append(lines, oneLine("Damage may remain in: "+strings.Join(r.damagedTables(), ", ")+"."))
}

func (r *Result) damagedTables() (tables []string) {
	for _, skip := range r.Skips {
		tables = append(tables, skip.Table)
	}
	for _, damage := range r.Remaining {
		tables = append(tables, damage.Table)
	}
	slices.Sort(tables)
	return slices.Compact(tables)
}

func oneLineEach(texts []string) (lines []string) {
	for _, text := range texts {
		lines = append(lines, oneLine(text))
	}
	return lines
}

// oneLine escapes line breaks and other control characters, so that a value cannot pose as a line of the output.
func oneLine(text string) string {
	var line strings.Builder
	for _, c := range text {
		if unicode.IsControl(c) {
			fmt.Fprintf(&line, `\u%04x`, c)
		} else {
			line.WriteRune(c)
		}
	}
	return line.String()
}
