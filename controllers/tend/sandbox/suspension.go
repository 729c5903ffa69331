package sandbox

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
)

// warnings are the days before the expiry on which the owner is warned.
var warnings = []int32{1, 3, 14}

// WarningDue returns the last warning before the expiry that is due, in days, or 0.
func WarningDue(expiry *metav1.Time, now time.Time) int32 {
	if expiry == nil || !now.Before(expiry.Time) {
		return 0
	}
	for _, days := range warnings {
		if expiry.Sub(now) <= time.Duration(days)*24*time.Hour {
			return days
		}
	}
	return 0
}

// Expiry returns when the sandbox expires, or nil: spec.expiry, or a later date in the annotation resume.
func Expiry(app *v1alpha1.App) *metav1.Time {
	if app.Spec.Expiry == nil {
		return nil
	}
	if until, isWaived := WaivedUntil(app.Spec.Expiry.Time, app.Annotations); isWaived {
		return new(metav1.NewTime(until))
	}
	return app.Spec.Expiry
}

// WaivedUntil returns the date in the annotation resume, and whether it postpones an expiry.
func WaivedUntil(expiry time.Time, annotations map[string]string) (time.Time, bool) {
	until, err := ParseDate(annotations[v1alpha1.AnnotationResume])
	return until, err == nil && until.After(expiry)
}

// WhyStopped returns the reason why nothing may run in the sandbox, or "".
func WhyStopped(app *v1alpha1.App, overBudget bool, now time.Time) string {
	switch {
	case app.Spec.Suspended, app.Annotations[v1alpha1.AnnotationHold] != "":
		return v1alpha1.ReasonRequested
	case app.Spec.Expiry != nil && !now.Before(app.Spec.Expiry.Time) && !isExtended(app, now):
		return v1alpha1.ReasonExpired
	case StopsForCost(app, overBudget, now):
		return v1alpha1.ReasonBudgetExceeded
	}
	return ""
}

// StopsForCost reports whether the budget stops the sandbox. Once it has, a person must resume it.
func StopsForCost(app *v1alpha1.App, overBudget bool, now time.Time) bool {
	value, annotated := app.Annotations[v1alpha1.AnnotationResume]
	resumed := annotated && value == "" && !budget.IsSpent(app.Status.CostStatus)
	stopped := app.Status.Suspension != nil && app.Status.Suspension.Reason == v1alpha1.ReasonBudgetExceeded
	return !isExtended(app, now) && (overBudget || stopped && !resumed)
}

// isExtended reports whether the annotation resume has a date until which neither budget nor expiry count.
func isExtended(app *v1alpha1.App, now time.Time) bool {
	until, err := ParseDate(app.Annotations[v1alpha1.AnnotationResume])
	return err == nil && now.Before(until)
}

// ParseDate accepts a date or a time.
func ParseDate(text string) (time.Time, error) {
	if at, err := time.Parse(time.DateOnly, text); err == nil {
		return at, nil
	}
	return time.Parse(time.RFC3339, text)
}

// StopMessage returns why the sandbox is stopped, and how to resume it.
func (s Sandbox) StopMessage() string {
	switch s.Stop {
	case v1alpha1.ReasonExpired:
		return resumeProblem(s.App) + "the sandbox has expired: set a later spec.expiry"
	case v1alpha1.ReasonBudgetExceeded:
		if !budget.IsSpent(s.App.Status.CostStatus) {
			return resumeProblem(s.App) + "the sandbox was suspended for its costs, and is within its budget again: " +
				"to resume it, set the annotation " + v1alpha1.AnnotationResume + "= (empty)"
		}
		return resumeProblem(s.App) + "the budget of the month is spent: raise spec.resourceCaps.monthlyCost if the AppClass allows more, and set the annotation " +
			v1alpha1.AnnotationResume + "= (empty), or ask the platform team for a date until which the budget does not count"
	}
	if why := s.App.Annotations[v1alpha1.AnnotationHold]; why != "" {
		return fmt.Sprintf("the platform team holds the sandbox (%.200q): ask it to remove the annotation %s", why, v1alpha1.AnnotationHold)
	}
	return "the sandbox is suspended, because spec.suspended is true"
}

// resumeProblem returns the beginning of a message if the annotation resume cannot be read, or "".
func resumeProblem(app *v1alpha1.App) string {
	value := app.Annotations[v1alpha1.AnnotationResume]
	if _, err := ParseDate(value); err == nil || value == "" {
		return ""
	}
	return fmt.Sprintf("the annotation %s is ignored, because %.40q is not a date such as 2027-01-15; ", v1alpha1.AnnotationResume, value)
}
