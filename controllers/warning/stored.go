package warning

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/api/shared"
)

// Entry is a warning as it is stored in status.warnings.
type Entry = shared.Warning

// The codes of the warnings on which a decision depends.
const (
	NormalAtFirst       = shared.NormalAtFirst
	DatabaseOutOfMemory = shared.DatabaseOutOfMemory
	ManualEdit          = shared.ManualEdit
)

// Holder is a custom resource whose status has conditions and warnings.
type Holder interface {
	StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string)
	StatusWarnings() *[]Entry
}

// Stored contains the warnings in the status of one resource.
type Stored []Entry

// Of returns the warnings in the status of a resource.
func Of(resource Holder) Stored {
	conditions, _, _ := resource.StatusFields()
	return InStatus(*conditions, *resource.StatusWarnings())
}

// InStatus returns the warnings of a status with the given fields. The result is never nil. The operator stores an empty
// list if there are no warnings, so a status without the list was written by an earlier version, and is converted.
func InStatus(conditions []metav1.Condition, entries []Entry) Stored {
	if entries == nil {
		return fromLegacyMessages(conditions)
	}
	return entries
}

// Has reports whether a condition has a warning with the given code.
func (s Stored) Has(condition string, code shared.WarningCode) bool {
	return slices.ContainsFunc(s, func(e Entry) bool { return e.Condition == condition && e.Code == code })
}

// Texts returns the messages of the warnings, without duplicates. If codes are given, it returns only the warnings with
// one of them. It omits [NormalAtFirst], which has no meaning apart from its condition.
func (s Stored) Texts(codes ...shared.WarningCode) (texts []string) {
	for _, e := range s {
		isWanted := e.Code != NormalAtFirst && (len(codes) == 0 || slices.Contains(codes, e.Code))
		if isWanted && !slices.Contains(texts, e.Message) {
			texts = append(texts, e.Message)
		}
	}
	return texts
}

// TrimFrom returns the message of one of the resource's conditions without the warnings that [Append] added to it.
func (s Stored) TrimFrom(message string) string {
	for _, text := range s.Texts() {
		message, _, _ = strings.Cut(message, separator+text)
	}
	return message
}

// IsReported reports whether a condition of the resource has a warning with the given text.
func IsReported(resource Holder, c *metav1.Condition, text string) bool {
	entries := *resource.StatusWarnings()
	if entries == nil {
		return legacyMessageReports(c.Message, text)
	}
	return slices.ContainsFunc(entries, func(e Entry) bool { return e.Condition == c.Type && e.Message == text })
}
