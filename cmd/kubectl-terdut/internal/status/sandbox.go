package status

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/duration"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// expiry describes when the sandbox of an App expires, including a waiver that postpones the date. It does not describe
// the consequences of the expiry, because the Running condition does.
func expiry(r *resource.Resource, style Style) string {
	at, err := sandbox.ParseDate(resource.Text(r.Object, "spec", "expiry"))
	if err != nil {
		return ""
	}
	text := sandbox.FormatTime(at)
	if until, isWaived := sandbox.WaivedUntil(at, r.Object.GetAnnotations()); isWaived {
		text += ", waived until " + sandbox.FormatTime(until)
		at = until
	}
	switch {
	case style.Now.IsZero():
		return text
	case at.After(style.Now):
		return text + " (in " + duration.HumanDuration(at.Sub(style.Now)) + ")"
	}
	return text + " (" + style.age(at, " ago") + ")"
}

// spending describes the App's cost in the current month, compared with its budget.
func spending(r *resource.Resource, _ Style) string {
	cost := func(name string) string { return resource.Text(r.Object, "status", "costStatus", name) }
	if cost("spent") == "" {
		return ""
	}
	text := fmt.Sprintf("%s of %s in %s", cost("spent"), cost("limit"), cost("month"))
	if tend.CostState(cost("state")) == tend.CostUnknown {
		return "at least " + text
	}
	return text
}
