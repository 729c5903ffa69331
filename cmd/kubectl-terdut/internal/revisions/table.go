package revisions

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/util/duration"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

const (
	imageColumn = 1
	// maxShownChanges is the maximum number of changed fields that a table row lists, which limits the width of the
	// table. The JSON output lists all changes.
	maxShownChanges = 5
)

var headings = []string{"REVISION", "IMAGE", "CREATED", "MIGRATION", "FIRST SERVED", "STATE"}

// Table formats the revision history as a human-readable table for a terminal of the given width. If width is 0, every
// row is printed on a single line and no value is shortened.
func Table(rows []Row, now time.Time, width int) string {
	if table := wideTable(rows, now); terminal.Fits(table, width) {
		return table
	}
	return narrowTable(rows, now, width)
}

func wideTable(rows []Row, now time.Time) string {
	hasDatabases := slices.ContainsFunc(rows, func(row Row) bool { return row.Database != "" })
	complete := func(cells []string, database, changes string) []string {
		if hasDatabases {
			cells = slices.Insert(cells, imageColumn+1, printable(cmp.Or(database, "-")))
		}
		return append(cells, changes)
	}
	var cells [][]string
	for _, row := range rows {
		cells = append(cells, complete(row.cells(now), row.Database, row.changeSummary()))
	}
	return terminal.Table(complete(slices.Clone(headings), "DATABASE", "CHANGES"), cells)
}

// narrowTable formats the revision history for a narrow terminal. It prints the image repository only once if all rows
// share it, shortens the images, and moves the database and the changes to separate lines below each row.
func narrowTable(rows []Row, now time.Time, width int) string {
	var out strings.Builder
	repository := sharedRepository(rows)
	var cells [][]string
	for _, row := range rows {
		if repository != "" {
			row.Image = row.Image[len(repository+":"):]
		}
		cells = append(cells, row.cells(now))
	}
	if repository != "" {
		out.WriteString("Repository: " + printable(repository) + "\n\n")
	}
	lines := strings.SplitAfter(terminal.ImageTable(headings, cells, imageColumn, width), "\n")
	indent := strings.Repeat(" ", strings.Index(lines[0], headings[imageColumn]))
	writeDetail := func(label, text string) {
		out.WriteString(indent + label + terminal.Wrap(text, len(indent+label), width) + "\n")
	}
	out.WriteString(lines[0])
	for i, row := range rows {
		out.WriteString(lines[i+1])
		if row.Database != "" {
			writeDetail("database: ", printable(row.Database))
		}
		if len(row.Changes) > 0 {
			writeDetail("changes: ", row.changeSummary())
		}
	}
	return out.String()
}

// sharedRepository returns the image repository if all rows use the same one, so that their images differ only in tag
// or digest. Otherwise it returns "".
func sharedRepository(rows []Row) (repository string) {
	for i := range rows {
		ref, _ := reference.Parse(rows[i].Image)
		named, ok := ref.(reference.Named)
		if !ok || reference.IsNameOnly(named) || (i > 0 && named.Name() != repository) {
			return ""
		}
		repository = named.Name()
	}
	return repository
}

// printable escapes the control characters in a table cell. This must happen before the width of the cell is measured.
func printable(text string) string { return terminal.New(io.Discard).Printable(text) }

// cells returns the table cells of the row, in the same order as the column headings.
func (r *Row) cells(now time.Time) []string {
	ago := func(t *time.Time, otherwise string) string {
		if t == nil {
			return otherwise
		}
		return duration.HumanDuration(now.Sub(*t)) + " ago"
	}
	never := "never"
	if r.rolledOut || r.Running {
		never = "never fully"
	}
	return []string{
		strconv.FormatInt(r.Number, 10), printable(r.Image), ago(r.Created, "not recorded"),
		cmp.Or(r.Migration, "-"), ago(r.Served, never), r.state(),
	}
}

func (r *Row) state() string {
	var words []string
	if r.Running {
		words = append(words, "running")
	}
	if r.Wanted {
		words = append(words, "wanted")
	}
	if r.Failed {
		words = append(words, "failed")
	}
	return cmp.Or(strings.Join(words, ", "), "-")
}

func (r *Row) changeSummary() string {
	shown := r.Changes[:min(len(r.Changes), maxShownChanges)]
	summary := printable(strings.Join(shown, ", "))
	if hidden := len(r.Changes) - len(shown); hidden > 0 {
		return fmt.Sprintf("%s and %d more", summary, hidden)
	}
	return cmp.Or(summary, "-")
}
