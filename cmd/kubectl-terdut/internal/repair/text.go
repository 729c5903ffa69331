package repair

import (
	"fmt"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

func countRows(count int64) string {
	if count == 1 {
		return "1 row"
	}
	return fmt.Sprintf("%d rows", count)
}

// Text returns the comparison for people.
func (c *Comparison) Text() string {
	var counts, keys [][]string
	lines := c.Notes
	for _, t := range c.Tables {
		row := []string{t.Table}
		for i, rows := range []Rows{t.Missing, t.Changed, t.New} {
			kind := []string{"missing", "changed", "new"}[i]
			row = append(row, fmt.Sprint(rows.Count))
			for _, key := range rows.Keys {
				keys = append(keys, []string{kind, key})
			}
			if more := rows.Count - int64(len(rows.Keys)); len(rows.Keys) > 0 && more > 0 {
				keys = append(keys, []string{kind, fmt.Sprintf("and %d more", more)})
			}
		}
		counts = append(counts, row)
	}
	if len(counts) == 0 {
		lines = append(lines, "No rows differ.")
	} else {
		lines = append(lines, "These counts include the service's own writes.")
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
	if request.Column != "" {
		header = []string{"TABLE", "UPDATE", "SKIP"}
	}
	var counts [][]string
	for _, t := range r.Tables {
		row := []string{t.Table, fmt.Sprint(t.Inserted), fmt.Sprint(t.Relinked), fmt.Sprint(t.Skipped)}
		if request.Column != "" {
			row = []string{t.Table, fmt.Sprint(t.Updated), fmt.Sprint(t.Skipped)}
		}
		counts = append(counts, row)
	}
	var lines []string
	for _, skip := range r.Skips {
		line := fmt.Sprintf("%s: skipping %s, because %s", skip.Table, countRows(skip.Count), skip.Reason)
		if skip.Example != "" {
			line += ", such as " + skip.Example
		}
		lines = append(lines, line+".")
	}
	lines = append(lines, r.Notes...)
	switch total := r.total(); {
	case total == Change{}:
		lines = append(lines, "There is nothing to write.")
	case !r.Applied:
		lines = append(lines, "Nothing was written. Repeat with --apply.")
	case request.Column != "":
		lines = append(lines, fmt.Sprintf("Updated %s in %s.", countRows(total.Updated), target))
	default:
		lines = append(lines,
			fmt.Sprintf("Inserted %s and relinked %d in %s.", countRows(total.Inserted), total.Relinked, target),
			"Compare again: tables without foreign keys were not followed, and the service's own counters were not updated.")
	}
	return fmt.Sprintf("The condition matches %s in the copy, of which %s lacks %d.\n", countRows(r.Matched), target, r.Missing) +
		terminal.Table(header, counts) + strings.Join(lines, "\n") + "\n"
}
