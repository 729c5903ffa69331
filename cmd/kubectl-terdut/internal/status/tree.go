package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// Style controls how a report is formatted.
type Style struct {
	// Wide adds more columns, and lists each pod in its own row.
	Wide bool
	// Now is the reference time for computing ages. If it is zero, timestamps are printed instead of ages.
	Now time.Time
	// Red highlights text that describes a problem.
	Red func(string) string
	// Width is the line width to which messages are wrapped and image names are shortened. Zero means no limit.
	Width int
}

// paragraph indents and wraps a message for display below a heading.
func (s Style) paragraph(message string) string {
	const indent = "  "
	return indent + terminal.Wrap(message, len(indent), s.Width) + "\n"
}

// age returns the time elapsed since t, followed by suffix. If s.Now is zero, it returns t as a timestamp instead.
func (s Style) age(t time.Time, suffix string) string {
	if s.Now.IsZero() {
		return t.UTC().Format(time.RFC3339)
	}
	return duration.HumanDuration(max(s.Now.Sub(t), 0)) + suffix
}

// Text formats the report as human-readable sections, separated by empty lines. The problems of the listed resources
// come last, so that they remain visible on a terminal when the list is long.
func (r *Report) Text(style Style) string {
	var sections []string
	listed := r.Roots
	if r.detailed {
		sections = append(sections, r.details(style)...)
		listed = r.Roots[0].Children
	}
	sections = append(sections, tree(listed, style))
	all := resource.Flatten(listed)
	sections = append(sections, problems(all, "is not ready", unready, style)...)
	sections = append(sections, problems(all, "is degraded", degraded, style)...)
	sections = append(sections, problems(all, "cannot page", (*resource.Resource).CannotPage, style)...)
	sections = append(sections, problems(all, "may not page", (*resource.Resource).MayNotPage, style)...)
	return strings.Join(slices.DeleteFunc(sections, func(section string) bool { return section == "" }), "\n")
}

// Names returns one line for each selected resource, in the format of kubectl's -o name.
func (r *Report) Names() string {
	all := r.Roots
	if !r.detailed {
		all = resource.Flatten(r.Roots)
	}
	var out strings.Builder
	for _, o := range all {
		fmt.Fprintf(&out, "%s.%s/%s\n", strings.ToLower(o.Kind), o.Object.GroupVersionKind().Group, o.Name)
	}
	return out.String()
}

// oneLine replaces each run of whitespace in a message, including line breaks, with a single space.
func oneLine(message string) string { return strings.Join(strings.Fields(message), " ") }

func tree(roots []*resource.Resource, style Style) string {
	header := []string{"RESOURCE", "READY", "REASON"}
	if style.Wide {
		header = append(header, "IMAGE", "URL", "AGE")
	}
	return terminal.Table(header, treeRows(roots, "", style))
}

func treeRows(resources []*resource.Resource, indent string, style Style) [][]string {
	var rows [][]string
	for _, r := range resources {
		ready := r.Ready()
		row := []string{indent + r.Key(), string(ready.Status), ready.Reason + remarks(r)}
		if style.Wide {
			image := cmp.Or(resource.Text(r.Object, "status", "revision", "image"), resource.Text(r.Object, "status", "image"), "-")
			address := cmp.Or(resource.Text(r.Object, "status", "url"), "-")
			row = append(row, image, address, style.age(r.Object.GetCreationTimestamp().Time, ""))
		}
		rows = append(rows, row)
		rows = append(rows, treeRows(r.Children, indent+"  ", style)...)
	}
	return rows
}

// remarks returns a parenthesized list of states that the Ready condition does not show, such as "paused" or
// "degraded". It returns "" if there are none.
func remarks(r *resource.Resource) string {
	var words []string
	if r.Object.GetDeletionTimestamp() != nil {
		words = append(words, "being deleted")
	}
	if resource.IsPaused(r.Object) && r.Ready().Reason != v1alpha1.ReasonPaused {
		words = append(words, "paused")
	}
	if degraded(r) != nil {
		words = append(words, "degraded")
	}
	if r.CannotPage() != nil {
		words = append(words, "cannot page")
	}
	if r.MayNotPage() != nil {
		words = append(words, "may not page")
	}
	for _, request := range r.Pending {
		words = append(words, string(request)+" requested")
	}
	if len(words) == 0 {
		return ""
	}
	return " (" + strings.Join(words, ", ") + ")"
}

// unready returns the Ready condition of a resource that is not ready. It returns nil for a ready resource.
func unready(r *resource.Resource) *metav1.Condition {
	if r.IsReady() {
		return nil
	}
	return new(r.Ready())
}

// degraded returns the Degraded condition if the resource is degraded but still ready. Otherwise it returns nil.
func degraded(r *resource.Resource) *metav1.Condition {
	if !r.IsReady() {
		return nil
	}
	return r.TrueCondition(v1alpha1.ConditionDegraded)
}

// problems returns the sections of the output that describe one type of problem. The `find` function returns the
// condition that shows the problem for a resource, or nil. Resources with the same message share one section, which
// names the first resource and counts the others.
func problems(all []*resource.Resource, predicate string, find func(*resource.Resource) *metav1.Condition, style Style) []string {
	var firsts []*resource.Resource
	count := map[string]int{}
	for _, r := range all {
		if c := find(r); c != nil {
			if count[c.Message]++; count[c.Message] == 1 {
				firsts = append(firsts, r)
			}
		}
	}
	var sections []string
	for _, r := range firsts {
		c := find(r)
		heading := r.Key() + " " + predicate + ": " + c.Reason
		switch others := count[c.Message] - 1; {
		case others == 1:
			heading += " (and 1 other)"
		case others > 1:
			heading += fmt.Sprintf(" (and %d others)", others)
		}
		sections = append(sections, style.Red(heading)+"\n"+style.paragraph(c.Message))
	}
	return sections
}
