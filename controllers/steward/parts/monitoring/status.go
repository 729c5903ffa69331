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
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// alertSourceStatus contains the fields that this package reads from the status of a TerdutAlertSource.
type alertSourceStatus struct {
	Conditions []metav1.Condition `json:"conditions"`
	Warnings   []warning.Entry    `json:"warnings"`
}

// Status returns the message for the MonitoringReady condition. It returns "" if the Application has no built-in
// alerts.
func Status(app *steward.Application, rep *report.Report) (string, error) {
	if rules := rep.Results.Find(kinds.PrometheusRule.Named(app.Name)); rules != nil {
		return rules.String() + " and the monitors exist; Prometheus must be configured to select them", nil
	}
	return "", nil
}

// OnCallStatus returns the message for the OnCallReady condition, or an error that explains why the condition is not
// true. It returns "" if spec.onCall is not set.
func OnCallStatus(app *steward.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	if app.Spec.OnCall == nil {
		return "", nil
	}
	if rules := rep.Results.Find(kinds.PrometheusRule.Named(app.Name)); rules == nil || !rules.Ours {
		return "", status.Waiting("", steward.ReasonNotReady,
			"there are no alerts to send, because the Application has no PrometheusRule of its own. See the %s "+
				"condition", steward.ConditionMonitoringReady)
	}
	if !hasTeam(app) {
		return "urgent alerts have the severity critical; the cluster's Alertmanager must be configured to route " +
			"them, which the operator cannot verify", nil
	}
	ref := kinds.AlertSource.Named(app.Name)
	var source *kinds.Object[struct{}, alertSourceStatus]
	if err := live.Decode(snap.Owned(ref), &source); err != nil || source == nil {
		return "", cmp.Or(err, report.NotReady(app, ref, "it was just created"))
	}
	ready := meta.FindStatusCondition(source.Status.Conditions, steward.ConditionReady)
	// Ignore a Ready condition from an older generation, because it may refer to a different team.
	if ready != nil && ready.ObservedGeneration < source.Generation {
		ready = nil
	}
	if _, err := report.FromCondition(app, snap, ref, ready, ""); err != nil {
		return "", err
	}
	cannotPage := meta.FindStatusCondition(source.Status.Conditions, v1alpha1.ConditionCannotPage)
	if cannotPage != nil && (cannotPage.Status == metav1.ConditionTrue || cannotPage.Reason == v1alpha1.ReasonOperatorKeyRejected) {
		problem := status.Waiting("", cannotPage.Reason, "%s", cannotPage.Message)
		warnings := warning.InStatus(source.Status.Conditions, source.Status.Warnings)
		problem.Starting = warnings.Has(cannotPage.Type, warning.NormalAtFirst)
		return "", problem
	}
	message := fmt.Sprintf("TerdutTeam %q accepts alerts; Alertmanager must be configured to select "+
		"AlertmanagerConfig %s",
		app.Spec.OnCall.TeamRef.Name, app.Name)
	// Any other CannotPage condition causes only a warning. It means that the team's escalation rule names an unknown
	// user, and that the previous escalation policy remains in effect.
	if cannotPage != nil {
		rep.Warn(steward.ConditionOnCallReady, warning.Mistake("%s", cannotPage.Message))
	}
	return message, nil
}
