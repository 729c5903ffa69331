package plan

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"

	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// wording holds the words with which an action is printed in a plan.
type wording struct {
	action preview.Action
	// verb is the first column of a row with this action, such as "create". The counted field is the label for the
	// number of such rows in the summary line, such as "to create".
	verb, counted string
	// object is an optional phrase at the start of the row's details column, such as "with its data".
	object string
}

// wordings lists all actions, in the order in which the summary line of a plan counts them.
var wordings = []wording{
	{preview.Created, "create", "to create", ""},
	{preview.Changed, "change", "to change", ""},
	{preview.Run, "run", "to run", ""},
	{preview.Restarted, "restart", "to restart", ""},
	{preview.Stopped, "stop", "to stop", ""},
	{preview.Started, "start", "to start", ""},
	{preview.Replaced, "replace", "to replace", ""},
	{preview.Deleted, "delete", "to delete", ""},
	{preview.Kept, "keep", "to keep", "with its data"},
	{preview.TakenBack, "take back", "to take back", "with its data"},
	{preview.Waiting, "wait", "waiting", ""},
	{preview.Stalled, "stall", "stalled", ""},
	{preview.Unchanged, "warn", "with a warning", ""},
	{skipped, "skip", "skipped", ""},
}

// Text formats a plan as human-readable text that ends with a summary line. The red function highlights the loss of
// data. The complete function is applied to each table, and adds the user's cluster flags to the kubectl commands in
// it.
func Text(changes []Change, red, complete func(string) string) string {
	if len(changes) == 0 {
		return "nothing changes\n"
	}
	var out strings.Builder
	counts := map[preview.Action]int{}
	unseen := sets.New[string]()
	hasGuess := false
	for i := range changes {
		c := &changes[i]
		out.WriteString(c.Resource + "\n")
		for _, f := range c.Fields {
			fmt.Fprintf(&out, "  %s: %s\n", f.Field, transition(f.Before, f.After))
		}
		rows := slices.Concat([]preview.Change{c.own}, c.Children)
		out.WriteString(complete(table(rows, red)) + "\n")
		for _, row := range rows {
			counts[row.Action]++
			hasGuess = hasGuess || len(row.Assumes) > 0
		}
		unseen.Insert(relevantUnseen(c)...)
	}
	// Do not list the operator's flags here, because each row that depends on them states its own assumption.
	unseen.Delete(OperatorFlags)
	if hasGuess {
		out.WriteString("Could not read the operator's site settings. Ask the platform team whether the assumptions " +
			"above are correct.\n")
	}
	if len(unseen) > 0 {
		fmt.Fprintf(&out, "Could not read the following objects, so the plan assumes that they match the spec: %s\n",
			strings.Join(sets.List(unseen), ", "))
	}
	out.WriteString("Plan: " + totals(counts) + ".")
	if Destroys(changes) {
		out.WriteString(" " + red("DATA IS DESTROYED."))
	}
	return out.String() + "\n"
}

// relevantUnseen returns the inputs of a plan that could not be read and are worth mentioning. HTTPRoutes and Ingresses
// are mentioned only if the plan affects one, because few teams have permission to read them.
func relevantUnseen(c *Change) []string {
	isRoute := func(kind string) bool { return kind == "HTTPRoute" || kind == "Ingress" }
	if slices.ContainsFunc(c.Children, func(row preview.Change) bool { return isRoute(row.Kind) }) {
		return c.Unseen
	}
	return slices.DeleteFunc(slices.Clone(c.Unseen), isRoute)
}

// Destroys reports whether any of the changes deletes data.
func Destroys(changes []Change) bool {
	return slices.ContainsFunc(changes, func(c Change) bool { return c.Destroys })
}

func totals(counts map[preview.Action]int) string {
	var parts []string
	for _, w := range wordings {
		if counts[w.action] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", counts[w.action], w.counted))
		}
	}
	return strings.Join(parts, ", ")
}

var trailingSpace = regexp.MustCompile(`(?m) +$`)

// table formats changes as a table with the columns action, kind, name and details.
func table(rows []preview.Change, red func(string) string) string {
	var out strings.Builder
	w := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	for i := range rows {
		row := &rows[i]
		words := wordingOf(row.Action)
		parts := []string{words.object}
		if runsMigration(row) {
			parts = append(parts, "the migration")
		}
		if row.AfterMigration {
			parts = append(parts, "after the migration")
		}
		if row.Destroys {
			parts = append(parts, red("its data is destroyed"))
		}
		parts = append(parts, waitsFor.ReplaceAllString(strings.Join(strings.Fields(details(row)), " "), "for "))
		if len(row.Assumes) > 0 {
			parts = append(parts, "assumes that "+strings.Join(row.Assumes, ", and that "))
		}
		parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
		// Writing to a strings.Builder cannot fail.
		_, _ = fmt.Fprintf(w, "  %s\t%s\t%s\t%s\n", words.verb, row.Kind, row.Name, strings.Join(parts, "; "))
	}
	_ = w.Flush()
	return trailingSpace.ReplaceAllString(out.String(), "")
}

// waitsFor matches the prefix of a note about a waiting object. The prefix is removed, because the row already shows
// the action and the name of the object.
var waitsFor = regexp.MustCompile(`^Progressing: (waiting|\S+ \S+ is waiting) for `)

func wordingOf(action preview.Action) wording {
	if i := slices.IndexFunc(wordings, func(w wording) bool { return w.action == action }); i >= 0 {
		return wordings[i]
	}
	return wording{verb: string(action)}
}

// transition formats the change of a value as "before -> after". Long values are shortened to the part where they start
// to differ.
func transition(before, after any) string {
	const width, context = 60, 20
	// Use Go syntax if the values differ only in type, such as 16 and "16".
	if format(before) == format(after) && reflect.TypeOf(before) != reflect.TypeOf(after) {
		return fmt.Sprintf("%#v -> %#v", before, after)
	}
	was, is, common := []rune(format(before)), []rune(format(after)), 0
	for common < min(len(was), len(is)) && was[common] == is[common] {
		common++
	}
	shorten := func(value []rune) string {
		if max(len(was), len(is)) > width && common > 2*context {
			value = append([]rune("…"), value[common-context:]...)
		}
		if len(value) > width {
			return string(value[:width-1]) + "…"
		}
		return string(value)
	}
	return shorten(was) + " -> " + shorten(is)
}

func format(value any) string {
	if value == nil {
		return "(none)"
	}
	if line, ok := value.(string); ok && line != "" && !strings.Contains(line, "\n") {
		return line
	}
	// The value was decoded from JSON, so marshaling cannot fail.
	raw, _ := json.Marshal(value)
	return string(raw)
}
