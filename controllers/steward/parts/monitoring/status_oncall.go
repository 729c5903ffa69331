package monitoring

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
)

func OnCallStatus(app *steward.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	if app.Spec.OnCall == nil {
		return "", nil
	}
	if rules := rep.Results.Find(kinds.PrometheusRule.Named(app.Name)); rules == nil || !rules.Ours {
		return "", status.Waiting("", steward.ReasonNotReady,
			"there are no alerts to send: see the condition %s", steward.ConditionMonitoringReady)
	}
	ref := kinds.AlertSource.Named(app.Name)
	var existing *kinds.Object[struct{}, alertSourceStatus]
	if err := live.Decode(snap.Owned(ref), &existing); err != nil || existing == nil {
		return "", cmp.Or(err, report.NotReady(app, ref, "it is new"))
	}
	c := meta.FindStatusCondition(existing.Status.Conditions, steward.ConditionReady)
	if c != nil && c.ObservedGeneration < existing.Generation { // it may be about another team
		c = nil
	}
	if _, err := report.FromCondition(app, snap, ref, c, ""); err != nil {
		return "", err
	}
	if c = meta.FindStatusCondition(existing.Status.Conditions, v1alpha1.ConditionCannotPage); c != nil && c.Status == metav1.ConditionTrue {
		return "", status.Waiting("", c.Reason, "%s", c.Message)
	}
	return fmt.Sprintf("TerdutTeam %q accepts alerts; Alertmanager must select AlertmanagerConfig %s",
		app.Spec.OnCall.TeamRef.Name, app.Name), nil
}

// CannotPage reports whether a problem is that of the team's pager. The Application serves all the same, and an outage
// of a shared server must not fail everybody's deployments.
func CannotPage(problem *status.Error) bool {
	return problem.Reason == v1alpha1.ReasonServerDown || problem.Reason == v1alpha1.ReasonNobodyToPage
}

// alertSourceStatus is what is read from the status of a TerdutAlertSource.
type alertSourceStatus struct {
	Conditions []metav1.Condition `json:"conditions"`
}
