package status

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Warn adds warnings with which the message of a condition ends, and records the new ones as Events with a reason.
// The Events do not wait for the status to be saved, because the cause of a warning may end with a write of this reconcile.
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

// isNew reports whether a condition has not had a warning for this spec yet.
func (w *Writer) isNew(condition, text string) bool {
	conditions, _, _ := w.saved.StatusFields()
	c := meta.FindStatusCondition(*conditions, condition)
	if c == nil || c.ObservedGeneration != w.obj.GetGeneration() {
		return true
	}
	// Up to release 0.7, a message was cut together with its warnings.
	_, hasWarnings := warning.Cut(c.Message)
	wasCut := hasWarnings && strings.HasSuffix(c.Message, phrase.Truncated)
	return !wasCut && !strings.Contains(c.Message, text)
}
