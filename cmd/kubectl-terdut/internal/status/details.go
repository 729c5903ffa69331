package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// labeledFact is a line between the heading of a resource and its parts. One without a value is left out.
type labeledFact struct {
	label string
	value fact
}

func (r *Report) facts() []labeledFact {
	return []labeledFact{
		{"State", field("state")},
		{"Revision", revision},
		{"Rollback refused", field("revision", "rollback", "refusal")},
		{"Image", field("image")},
		{"Address", field("url")},
		{"Expires", expiry},
		{"Spent", spending},
		{"Database", r.usedDatabase},
		{"Last backup", r.lastDatabaseBackup},
		{"Last volume backup", last(steward.ConditionVolumeBackupReady, "volume", "lastSuccessfulBackup")},
		{"Last drill", last(steward.ConditionRestoreVerified, "drill", "last", "startTime")},
		{"Degraded", message(v1alpha1.ConditionDegraded)},
		{"Cannot page", message(v1alpha1.ConditionCannotPage)},
	}
}

// isAdvisory reports whether a condition never counts for Ready.
func isAdvisory(c metav1.Condition) bool {
	return steward.IsAdvisory(c.Type) || tend.IsAdvisory(c.Type)
}

// countsForReady reports whether a condition that is not True keeps its resource from being Ready.
func countsForReady(r *resource.Resource, c metav1.Condition) bool {
	if r.Is(resource.Application) {
		return steward.CountsForReady(c.Type, c.Reason)
	}
	return !isAdvisory(c)
}

// summaries are the conditions that are about the whole resource. For most of them, True is bad news.
var summaries = []string{
	v1alpha1.ConditionReady, v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled,
	v1alpha1.ConditionPaused, v1alpha1.ConditionDegraded, v1alpha1.ConditionCannotPage,
}

// details returns the sections about the one resource of a report.
func (r *Report) details(style Style) []string {
	o := r.Roots[0]
	var rows [][]string
	for _, f := range r.facts() {
		if value := f.value(o, style); value != "" {
			rows = append(rows, []string{f.label + ":", oneLine(value)})
		}
	}
	return []string{
		heading(o, style) + r.databaseAlarm(style),
		terminal.WrappedTable(nil, rows, style.Width),
		partTable(append(partRows(o), r.referencedRows()...), style),
		processes(o.Name, r.pods, style),
	}
}

// heading says whether a resource is ready, with the message unless a part has it.
func heading(r *resource.Resource, style Style) string {
	ready := r.Ready()
	if ready.Reason == v1alpha1.ReasonReady {
		return r.Key() + " is ready" + remarks(r) + "\n"
	}
	line := r.Key() + " is ready: " + ready.Reason + remarks(r)
	if !r.IsReady() {
		line = style.Red(r.Key() + " is not ready: " + ready.Reason + remarks(r))
	}
	if slices.ContainsFunc(parts(r), func(c metav1.Condition) bool { return c.Message == ready.Message }) {
		return line + "\n"
	}
	return line + "\n" + style.paragraph(ready.Message)
}

// parts returns the conditions of the parts, first those that count for Ready.
func parts(r *resource.Resource) []metav1.Condition {
	var counting, others []metav1.Condition
	for _, c := range r.Conditions {
		switch {
		case slices.Contains(summaries, c.Type):
		case isAdvisory(c):
			others = append(others, c)
		default:
			counting = append(counting, c)
		}
	}
	return append(counting, others...)
}

// partTable returns the table of the parts, with the first line of each False part in red.
func partTable(rows [][]string, style Style) string {
	lines := strings.Split(terminal.WrappedTable([]string{"PART", "READY", "MESSAGE"}, rows, style.Width), "\n")
	remaining := rows
	for i := 1; i < len(lines) && len(remaining) > 0; i++ {
		if strings.HasPrefix(lines[i], " ") { // it continues a message
			continue
		}
		if remaining[0][1] == string(metav1.ConditionFalse) {
			lines[i] = style.Red(lines[i])
		}
		remaining = remaining[1:]
	}
	return strings.Join(lines, "\n")
}

func partRows(r *resource.Resource) [][]string {
	var rows [][]string
	for _, c := range parts(r) {
		text := cmp.Or(oneLine(c.Message), c.Reason)
		if c.Status != metav1.ConditionTrue && !countsForReady(r, c) {
			text += " (does not affect Ready)"
		}
		rows = append(rows, []string{strings.TrimSuffix(c.Type, "Ready"), string(c.Status), text})
	}
	return rows
}

// referencedRows returns the rows of the database behind a secretRef, and of its backups.
func (r *Report) referencedRows() (rows [][]string) {
	for _, c := range r.database.Conditions() {
		part := strings.TrimSuffix(c.Type, "Ready") + " (secretRef)"
		text := cmp.Or(oneLine(c.Message), c.Reason)
		if c.Status != metav1.ConditionTrue {
			text += " (does not affect Ready)"
		}
		rows = append(rows, []string{part, string(c.Status), text})
	}
	return rows
}

// databaseAlarm returns a line if the Application is ready and the database behind its secretRef is not, or "".
func (r *Report) databaseAlarm(style Style) string {
	if !r.Roots[0].IsReady() || !meta.IsStatusConditionFalse(r.database.Conditions(), steward.ConditionDatabaseReady) {
		return ""
	}
	return style.Red("The database of its secretRef is not ready") + "\n"
}

// usedDatabase names the database, unless it is the Application's own.
func (r *Report) usedDatabase(*resource.Resource, Style) string {
	if r.database.Retained != nil {
		return r.database.String() + " (retained: it has no Application and no urgent alerts)"
	}
	return r.database.String()
}

// fact returns a value of a resource, or "".
type fact func(*resource.Resource, Style) string

// field is a string in the status.
func field(path ...string) fact {
	return func(r *resource.Resource, _ Style) string {
		return resource.Text(r.Object, slices.Concat([]string{"status"}, path)...)
	}
}

// last is a time in the status. Without one, it is "never" if the resource has the condition.
func last(condition string, path ...string) fact {
	return func(r *resource.Resource, style Style) string {
		if t, err := time.Parse(time.RFC3339, field(path...)(r, style)); err == nil {
			return style.age(t, " ago")
		}
		if meta.FindStatusCondition(r.Conditions, condition) != nil {
			return "never"
		}
		return ""
	}
}

// lastDatabaseBackup is the last backup of the database in the spec. With a secretRef, only its owner knows that.
func (r *Report) lastDatabaseBackup(app *resource.Resource, style Style) string {
	owner := r.database.Owner
	switch {
	case resource.At(app.Object, "spec", "database", "secretRef") == nil:
		return last(steward.ConditionBackupReady, "database", "lastSuccessfulBackup")(app, style)
	case owner == nil:
		return ""
	case owner.Status.Database == nil, owner.Status.Database.LastSuccessfulBackup == nil:
		return "never, by Application " + owner.Name
	}
	return style.age(owner.Status.Database.LastSuccessfulBackup.Time, " ago") + ", by Application " + owner.Name
}

// message is that of a condition, while it is True.
func message(condition string) fact {
	return func(r *resource.Resource, _ Style) string {
		if c := r.TrueCondition(condition); c != nil {
			return oneLine(c.Message)
		}
		return ""
	}
}

// revision compares what an Application runs with what is wanted.
func revision(r *resource.Resource, _ Style) string {
	wanted := resource.Number(r.Object, "status", "revision", "wanted")
	running := resource.Number(r.Object, "status", "revision", "running")
	image := resource.Text(r.Object, "status", "revision", "image")
	switch {
	case wanted == 0:
		return ""
	case running == 0:
		return fmt.Sprintf("none runs; %d is wanted", wanted)
	case running == wanted:
		return fmt.Sprintf("%d, %s", running, image)
	}
	return fmt.Sprintf("%d, %s; %d is wanted", running, image, wanted)
}
