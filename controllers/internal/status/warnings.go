package status

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// normalAtFirst is the text of a warning with the code [warning.NormalAtFirst].
const normalAtFirst = "this is normal only at first"

// AtFirstRemark is added to the message of a wait that is expected while a resource starts. It only informs the reader:
// the type of the Event follows [Error.AtFirst] and [Writer.AtFirst].
const AtFirstRemark = "; " + normalAtFirst

// Warn is like [Writer.Note], but also records each new warning as an Event with the given reason.
//
// The Events are recorded immediately instead of after the status is saved. A write in this reconcile may remove the
// cause of a warning, in which case the next reconcile would not report it.
func (w *Writer) Warn(condition, reason string, warnings ...warning.Warning) {
	for _, shown := range w.Note(condition, warnings...) {
		if w.isNew(condition, shown.Text) {
			w.Warning(reason, "%s", shown.Text)
		}
	}
}

// Note adds warnings to a condition that this reconcile sets afterwards. They are stored in status.warnings, and
// appended to the condition's message. It returns the warnings as they will be shown.
func (w *Writer) Note(condition string, warnings ...warning.Warning) []warning.Warning {
	if w.warnings == nil {
		w.warnings = map[string][]warning.Warning{}
	}
	shown := warning.Shown(condition, warnings)
	for i := range shown {
		shown[i].Text = truncate(shown[i].Text, maxMessage)
	}
	w.warnings[condition] = append(w.warnings[condition], shown...)
	return shown
}

// AtFirst is the counterpart of [Error.Starting] for a condition that is not set from an error.
func (w *Writer) AtFirst(condition string, isStarting bool) {
	if isStarting {
		w.starting = append(w.starting, condition)
	}
}

// isNew reports whether a warning has not yet been reported in the condition for the object's current generation.
func (w *Writer) isNew(condition, text string) bool {
	conditions, _, _ := w.saved.StatusFields()
	c := meta.FindStatusCondition(*conditions, condition)
	return c == nil || c.ObservedGeneration != w.obj.GetGeneration() || !warning.IsReported(w.saved, c, text)
}

// storeWarnings replaces the entries of a condition in status.warnings. Call it before the condition's message changes,
// because the first call converts a status that an earlier operator version wrote.
func (w *Writer) storeWarnings(condition string, isStarting bool) {
	entries := slices.DeleteFunc(warning.Of(w.obj), func(e warning.Entry) bool { return e.Condition == condition })
	if isStarting {
		entries = append(entries, warning.Entry{Condition: condition, Code: warning.NormalAtFirst, Message: normalAtFirst})
	}
	for _, shown := range warning.Sort(w.warnings[condition]) {
		entries = append(entries, warning.Entry{Condition: condition, Code: shown.Code, Message: shown.Text})
	}
	slices.SortStableFunc(entries, func(a, b warning.Entry) int { return cmp.Compare(rank(a.Condition), rank(b.Condition)) })
	*w.obj.StatusWarnings() = entries
}

// pruneWarnings removes the entries of status.warnings whose condition has been removed.
func (w *Writer) pruneWarnings() {
	conditions, _, _ := w.obj.StatusFields()
	entries := w.obj.StatusWarnings()
	*entries = slices.DeleteFunc(*entries, func(e warning.Entry) bool {
		return meta.FindStatusCondition(*conditions, e.Condition) == nil
	})
}
