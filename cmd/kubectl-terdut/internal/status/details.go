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

// labeledFact is a "label: value" line in the detailed view of a resource, between the heading and the table of
// conditions. The line is omitted if its value is empty.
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

// isAdvisory reports whether a condition is only informational, and so never affects the Ready condition.
func isAdvisory(c metav1.Condition) bool {
	return steward.IsAdvisory(c.Type) || tend.IsAdvisory(c.Type)
}

// countsForReady reports whether the condition c, which is not True, prevents the resource from being Ready.
func countsForReady(r *resource.Resource, c metav1.Condition) bool {
	if r.Is(resource.Application) {
		return steward.CountsForReady(c.Type, c.Reason)
	}
	return !isAdvisory(c)
}

// summaries are the condition types that describe the resource as a whole, rather than one part such as its database.
// For most of them, True indicates a problem.
var summaries = []string{
	v1alpha1.ConditionReady, v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled,
	v1alpha1.ConditionPaused, v1alpha1.ConditionDegraded, v1alpha1.ConditionCannotPage,
}

// details returns the sections of the detailed view, which is shown if the report is about a single resource.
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

// heading returns the first lines of the detailed view, which state whether the resource is ready. It omits the message
// of the Ready condition if the table of conditions already shows the same message.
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

// parts returns the conditions that describe individual parts of a resource, such as its database or route. Conditions
// that affect Ready come first.
func parts(r *resource.Resource) []metav1.Condition {
	var counting, others []metav1.Condition
	for _, c := range r.Conditions {
		if slices.Contains(summaries, c.Type) {
			continue
		}
		if isAdvisory(c) {
			others = append(others, c)
		} else {
			counting = append(counting, c)
		}
	}
	return append(counting, others...)
}

// partTable formats the table of conditions in the detailed view. The first line of each False condition is red.
func partTable(rows [][]string, style Style) string {
	lines := strings.Split(terminal.WrappedTable([]string{"PART", "READY", "MESSAGE"}, rows, style.Width), "\n")
	remaining := rows
	for i := 1; i < len(lines) && len(remaining) > 0; i++ {
		// An indented line continues the wrapped message of the previous row.
		if strings.HasPrefix(lines[i], " ") {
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

// referencedRows returns the table rows for a database that the Application uses through spec.database.secretRef: one
// for the database, and one for its backups.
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

// databaseAlarm returns a warning line if the Application is ready, but the database that it uses through
// spec.database.secretRef is not. Otherwise it returns "".
func (r *Report) databaseAlarm(style Style) string {
	if !r.Roots[0].IsReady() || !meta.IsStatusConditionFalse(r.database.Conditions(), steward.ConditionDatabaseReady) {
		return ""
	}
	return style.Red("The database that spec.database.secretRef refers to is not ready") + "\n"
}

// usedDatabase returns the name of the database that the Application uses. It returns "" if the Application uses only
// its own database, or none.
func (r *Report) usedDatabase(*resource.Resource, Style) string {
	if r.database.Retained != nil {
		return r.database.String() + " (retained: no Application manages it, and its urgent alerts are disabled)"
	}
	return r.database.String()
}

// fact extracts one value from a resource for the detailed view. It returns "" if the value does not apply.
type fact func(*resource.Resource, Style) string

// field returns a fact that shows the string at the given path in the status.
func field(path ...string) fact {
	return func(r *resource.Resource, _ Style) string {
		return resource.Text(r.Object, slices.Concat([]string{"status"}, path)...)
	}
}

// last returns a fact that shows the timestamp at the given path in the status. If there is no timestamp, the fact is
// "never" for a resource that has the given condition, and empty for other resources.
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

// lastDatabaseBackup describes when the database in the Application's spec was last backed up. If the spec refers to
// the database by secretRef, the time is read from the status of the Application that owns the database.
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

// message returns a fact that shows the message of the given condition while that condition is True.
func message(condition string) fact {
	return func(r *resource.Resource, _ Style) string {
		if c := r.TrueCondition(condition); c != nil {
			return oneLine(c.Message)
		}
		return ""
	}
}

// revision describes the revision that an Application is running. If the current spec describes a different revision,
// it names that one too.
func revision(r *resource.Resource, _ Style) string {
	wanted := resource.Number(r.Object, "status", "revision", "wanted")
	running := resource.Number(r.Object, "status", "revision", "running")
	image := resource.Text(r.Object, "status", "revision", "image")
	switch {
	case wanted == 0:
		return ""
	case running == 0:
		return fmt.Sprintf("none is running; the spec describes revision %d", wanted)
	case running == wanted:
		return fmt.Sprintf("%d, %s", running, image)
	}
	return fmt.Sprintf("%d, %s; the spec describes revision %d", running, image, wanted)
}
