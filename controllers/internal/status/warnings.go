package status

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Warn appends warnings to the message of a condition, and records each new warning as an Event with the given reason.
//
// The Events are recorded immediately instead of after the status is saved. A write in this reconcile may remove the
// cause of a warning, in which case the next reconcile would not report it.
func (w *Writer) Warn(condition, reason string, warnings ...warning.Warning) {
	if w.warnings == nil {
		w.warnings = map[string][]warning.Warning{}
	}
	shown := warning.Shown(condition, warnings)
	for i := range shown {
		shown[i].Text = truncate(shown[i].Text, maxMessage)
		if w.isNew(condition, shown[i].Text) {
			w.Warning(reason, "%s", shown[i].Text)
		}
	}
	w.warnings[condition] = append(w.warnings[condition], shown...)
}

// isNew reports whether a warning has not yet been reported in the condition for the object's current generation.
func (w *Writer) isNew(condition, text string) bool {
	conditions, _, _ := w.saved.StatusFields()
	c := meta.FindStatusCondition(*conditions, condition)
	if c == nil || c.ObservedGeneration != w.obj.GetGeneration() {
		return true
	}
	// Operator versions up to 0.7 truncated a message together with its warnings. The warning may have been in the lost
	// part, so it does not count as new.
	_, hasWarnings := warning.Cut(c.Message)
	wasCut := hasWarnings && strings.HasSuffix(c.Message, phrase.Truncated)
	return !wasCut && !strings.Contains(c.Message, text)
}
