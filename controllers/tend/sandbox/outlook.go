package sandbox

import (
	"fmt"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// RunningMessage returns the message of the Running condition for a sandbox that is not suspended. The message explains
// when the expiry or the budget will suspend the sandbox, and comes with a warning if that will happen soon.
func (s Sandbox) RunningMessage(now time.Time) (message string, warnings []warning.Warning) {
	message = "the sandbox is not suspended"
	expiry := Expiry(s.App)
	if expiry != nil {
		message += "; it expires on " + FormatTime(expiry.Time) + ", which stops its pods but keeps its volumes"
	}
	budgetOutlook, budgetWarning := s.describeBudget(now)
	message += budgetOutlook
	if days := WarningDue(expiry, now); days != 0 {
		warnings = append(warnings, warning.Hint(
			"the sandbox expires within %s. To keep it running, set a later spec.expiry",
			plural.Count(days, "day", "days")))
	}
	return message, append(warnings, budgetWarning)
}

// describeBudget returns a clause for the Running condition's message that explains what happens when the sandbox
// exceeds its budget. It also returns a warning if the budget can suspend the sandbox and at least 90% of it has been
// spent.
func (s Sandbox) describeBudget(now time.Time) (outlook string, near warning.Warning) {
	limit := Caps(s.App, s.Class).MonthlyCost
	switch {
	case s.Class.Spec.Cost == nil, limit == "":
		return "", near
	case s.Class.Spec.Cost.OnExceeded != v1alpha1.Suspend:
		return "; it is not suspended if it exceeds its budget", near
	case isExtended(s.App, now):
		return "; its budget is waived until " + s.App.Annotations[v1alpha1.AnnotationResume], near
	}
	outlook = fmt.Sprintf("; it will be suspended if its costs reach %s in a month", limit)
	cost := s.App.Status.CostStatus
	if cost != nil && (cost.State == v1alpha1.CostWarning90 || cost.State == v1alpha1.CostExceeded) {
		near = warning.Hint("the sandbox has spent 90%% or more of its budget. Reduce its resource usage, or ask the " +
			"platform team for a higher budget")
	}
	return outlook, near
}

// FormatTime formats a time for use in messages, such as "2027-03-31 00:00 UTC".
func FormatTime(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 MST") }
