package budget

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// ValidDays returns a copy of the stored daily costs without the days whose amount is negative or implausibly large.
// Operator versions up to 0.3 could record negative amounts.
func ValidDays(days []v1alpha1.Day) []v1alpha1.Day {
	return slices.DeleteFunc(slices.Clone(days), func(day v1alpha1.Day) bool { return !isCost(Number(day.Amount)) })
}
