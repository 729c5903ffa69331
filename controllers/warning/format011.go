package warning

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Operator versions up to 0.11 stored warnings only in the messages of conditions. The texts in this file are those of
// these versions, and must not follow a change of today's wording.
const (
	legacySeparator = "; warning: "
	legacyAtFirst   = "this is normal only at first"
)

// legacySummaries are the conditions that only repeat the warnings of another condition.
var legacySummaries = []string{"Ready", "Reconciling", "Stalled", "Degraded"}

func fromLegacyMessages(conditions []metav1.Condition) Stored {
	entries := Stored{}
	for _, c := range conditions {
		if strings.Contains(c.Message, legacyAtFirst) {
			entries = append(entries, Entry{Condition: c.Type, Code: NormalAtFirst, Message: legacyAtFirst})
		}
		if slices.Contains(legacySummaries, c.Type) {
			continue
		}
		// The limit keeps the list within its schema, even if a message quotes the separator many times.
		for _, text := range strings.SplitN(c.Message, legacySeparator, maxShown+2)[1:] {
			entries = append(entries, legacyEntry(c.Type, text))
		}
	}
	return entries
}

func legacyEntry(condition, text string) Entry {
	entry := Entry{Condition: condition, Message: text}
	switch {
	case strings.HasPrefix(text, "PostgreSQL was killed for lack of memory"):
		entry.Code = DatabaseOutOfMemory
	case strings.Contains(text, "keeps what was added with kubectl"),
		strings.Contains(text, "is paused, so it rolls nothing out"),
		strings.Contains(text, "has edits that are not corrected yet"):
		entry.Code = ManualEdit
	}
	return entry
}

// legacyMessageReports reports whether a message may have contained a warning. Versions up to 0.7 truncated a message
// together with its warnings, so the warning may have been in the lost part.
func legacyMessageReports(message, text string) bool {
	wasCut := strings.Contains(message, legacySeparator) && strings.HasSuffix(message, "…")
	return wasCut || strings.Contains(message, text)
}
