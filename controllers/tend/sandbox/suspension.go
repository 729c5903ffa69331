package sandbox

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
)

// warningDays lists how many days before a sandbox's expiry its owner is warned, in ascending order.
var warningDays = []int32{1, 3, 14}

// WarningDue returns the most recent expiry warning that has become due, as its number of days before the expiry (14, 3
// or 1). It returns 0 if no warning is due yet, if there is no expiry, or if the expiry has passed.
func WarningDue(expiry *metav1.Time, now time.Time) int32 {
	if expiry == nil || !now.Before(expiry.Time) {
		return 0
	}
	for _, days := range warningDays {
		if expiry.Sub(now) <= time.Duration(days)*24*time.Hour {
			return days
		}
	}
	return 0
}

// Expiry returns the time at which the sandbox expires. That is spec.expiry, unless the `resume` annotation contains a
// later date. It returns nil if spec.expiry is not set.
func Expiry(app *v1alpha1.App) *metav1.Time {
	if app.Spec.Expiry == nil {
		return nil
	}
	if until, isWaived := WaivedUntil(app.Spec.Expiry.Time, app.Annotations); isWaived {
		return new(metav1.NewTime(until))
	}
	return app.Spec.Expiry
}

// WaivedUntil returns the date in the `resume` annotation. The boolean result is true if that date is valid and later
// than the given expiry, so that it postpones the expiry.
func WaivedUntil(expiry time.Time, annotations map[string]string) (time.Time, bool) {
	until, err := ParseDate(annotations[v1alpha1.AnnotationResume])
	return until, err == nil && until.After(expiry)
}

// WhyStopped returns the reason why the sandbox must be suspended: Requested, Expired or BudgetExceeded. It returns an
// empty string if the sandbox may run.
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

// StopsForCost reports whether the sandbox must be suspended because of its budget.
//
// Such a suspension does not end by itself, even if the sandbox is within its budget again. A user must set the
// `resume` annotation. An empty value ends the suspension if the budget is no longer used up, and a future date ends it
// regardless of the costs.
func StopsForCost(app *v1alpha1.App, overBudget bool, now time.Time) bool {
	value, annotated := app.Annotations[v1alpha1.AnnotationResume]
	resumed := annotated && value == "" && !budget.IsSpent(app.Status.CostStatus)
	stopped := app.Status.Suspension != nil && app.Status.Suspension.Reason == v1alpha1.ReasonBudgetExceeded
	return !isExtended(app, now) && (overBudget || (stopped && !resumed))
}

// isExtended reports whether the `resume` annotation contains a date in the future. Until that date, neither the budget
// nor the expiry suspends the sandbox.
func isExtended(app *v1alpha1.App, now time.Time) bool {
	until, err := ParseDate(app.Annotations[v1alpha1.AnnotationResume])
	return err == nil && now.Before(until)
}

// ParseDate parses either a date, such as 2027-01-15, or an RFC 3339 timestamp.
func ParseDate(text string) (time.Time, error) {
	if at, err := time.Parse(time.DateOnly, text); err == nil {
		return at, nil
	}
	return time.Parse(time.RFC3339, text)
}

// StopMessage returns a condition message that explains why the sandbox is suspended and how to resume it.
func (s Sandbox) StopMessage() string {
	switch s.Stop {
	case v1alpha1.ReasonExpired:
		return resumeProblem(s.App) + "the sandbox has expired. To resume it, set a later spec.expiry"
	case v1alpha1.ReasonBudgetExceeded:
		if !budget.IsSpent(s.App.Status.CostStatus) {
			return resumeProblem(s.App) + "the sandbox was suspended for exceeding its budget, and is now within its " +
				"budget again. To resume it, set the annotation " + v1alpha1.AnnotationResume + "= (empty)"
		}
		return resumeProblem(s.App) +
			"the sandbox is suspended because its monthly budget is spent. To resume it, raise " +
			"spec.resourceCaps.monthlyCost if the AppClass allows more, and set the annotation " +
			v1alpha1.AnnotationResume + "= (empty). Alternatively, ask the platform team to waive the budget by " +
			"setting that annotation to a future date"
	}
	if why := s.App.Annotations[v1alpha1.AnnotationHold]; why != "" {
		return fmt.Sprintf("the platform team has suspended the sandbox (%.200q). To resume it, ask the platform "+
			"team to remove the %s annotation", why, v1alpha1.AnnotationHold)
	}
	return "the sandbox is suspended, because spec.suspended is true"
}

// resumeProblem returns a prefix for the suspension message that points out an invalid date in the `resume` annotation.
// It returns an empty string if the annotation is missing, empty or valid.
func resumeProblem(app *v1alpha1.App) string {
	value := app.Annotations[v1alpha1.AnnotationResume]
	if _, err := ParseDate(value); err == nil || value == "" {
		return ""
	}
	return fmt.Sprintf("the %s annotation is ignored, because %.40q is not a date such as 2027-01-15; ",
		v1alpha1.AnnotationResume, value)
}
