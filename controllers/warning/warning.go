// Package warning defines the warnings that appear in conditions, Events and the plugin's output, and orders them by
// severity. The status stores them twice: in the messages of conditions for people, and in status.warnings for programs.
// Read them with [Of].
package warning

import (
	"cmp"
	"fmt"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/api/shared"
)

// Severity ranks warnings by the harm that they describe. Warnings with a higher severity are shown first.
type Severity int

// The severities, from lowest to highest. Every severity except SeverityHint fails the plugin's --strict=all check.
const (
	SeverityHint Severity = iota
	SeverityMistake
	SeverityData
)

// maxShown limits the number of warnings that are shown for one condition. Each warning becomes an Event, and a single
// spec can cause thousands of warnings.
const maxShown = 10

// separator precedes each warning that is appended to the message of a condition.
const separator = "; warning: "

// Warning describes a result that may differ from what the author of a spec expects. The zero value means that there is
// no warning.
type Warning struct {
	Severity Severity
	Text     string
	// Pending is true if the harm has not happened yet, and will begin the next time that the affected object is
	// applied.
	Pending bool
	// Code is set only if a decision depends on the warning.
	Code shared.WarningCode
}

// WithCode returns the warning with a code, by which programs can find it in status.warnings.
func (w Warning) WithCode(code shared.WarningCode) Warning {
	w.Code = code
	return w
}

// String returns the text of the warning.
func (w Warning) String() string { return w.Text }

// Data returns a warning that data or a security protection has been lost or is at risk.
func Data(format string, args ...any) Warning {
	return Warning{Severity: SeverityData, Text: fmt.Sprintf(format, args...)}
}

// Pending returns a [Data] warning about harm that will begin the next time that a child object is applied. Except
// during a rollback, the plan command treats such a warning as new, even if the stored spec already contains its cause.
func Pending(format string, args ...any) Warning {
	return Warning{Severity: SeverityData, Text: fmt.Sprintf(format, args...), Pending: true}
}

// Mistake returns a warning about a setting that does not have the effect that its author intended.
func Mistake(format string, args ...any) Warning {
	return Warning{Severity: SeverityMistake, Text: fmt.Sprintf(format, args...)}
}

// Hint returns a warning about something that may be intentional, or that cannot be corrected in a manifest.
func Hint(format string, args ...any) Warning {
	return Warning{Severity: SeverityHint, Text: fmt.Sprintf(format, args...)}
}

// Sort returns the warnings in order of decreasing severity, without duplicates and empty warnings.
func Sort(warnings []Warning) (sorted []Warning) {
	seen := map[Warning]bool{}
	for _, w := range warnings {
		if w.Text != "" && !seen[w] {
			seen[w] = true
			sorted = append(sorted, w)
		}
	}
	slices.SortStableFunc(sorted, func(a, b Warning) int { return cmp.Compare(b.Severity, a.Severity) })
	return sorted
}

// Shown returns the warnings to display for a condition, most severe first. If there are more than maxShown warnings,
// the rest are replaced by one hint that reports the total.
func Shown(condition string, warnings []Warning) []Warning {
	sorted := Sort(warnings)
	if len(sorted) <= maxShown {
		return sorted
	}
	return append(sorted[:maxShown], Hint("the %s condition has %d warnings. Correct the first %d to see the others",
		condition, len(sorted), maxShown))
}

// Append adds warnings to the end of a condition's message, most severe first. Controllers leave this to package
// status, which also stores the warnings.
func Append(message string, warnings ...Warning) string {
	for _, w := range Sort(warnings) {
		message += separator + w.Text
	}
	return message
}
