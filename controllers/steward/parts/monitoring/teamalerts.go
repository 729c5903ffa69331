package monitoring

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/teamalert"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

const alertsField = "spec.observability.alerts"

// teamRulesRef names the PrometheusRule with the team's alerts. The Prometheus operator skips a whole object for one rule that it
// refuses, so our alerts are in another.
func teamRulesRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.PrometheusRule.Named(app.Name + ".alerts")
}

// renderTeamRules returns the PrometheusRule with the team's alerts, if any of them applies, and the warnings about them.
func renderTeamRules(
	app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process, facts *Facts,
) ([]child.Child, []warning.Warning) {
	wanted := app.Spec.Observability.GetAlerts()
	if len(wanted) == 0 {
		return nil, nil
	}
	checked, warnings := checkAlerts(wanted, facts.TeamRules, app.Namespace)
	isUrgent := func(alert v1alpha1.Alert) bool { return alert.Urgent }
	// Both are hints, because the manifest of production must also pass --strict=all as a copy elsewhere.
	switch {
	case snap.Network.Sandbox:
		warnings = append(warnings, warning.Hint("%s has no effect in a sandbox: it takes effect after a promotion", alertsField))
	case slices.ContainsFunc(wanted, isUrgent) && !alerts.Pages(app):
		warnings = append(warnings, warning.Hint(
			"%s: an urgent alert is only a warning here, and pages nobody: add spec.onCall to be paged", alertsField))
	}
	if len(checked) == 0 || !getsTeamRules(app, snap) {
		return nil, warnings
	}
	warnings = append(warnings, silentAlertHints(checked, scrapeTargets(app, running))...)
	file := alerts.File{Groups: []alerts.Group{alerts.ForTeam(app, checked)}}
	return []child.Child{child.Custom(app, teamRulesRef(app), objectMeta(app, snap), file)}, warnings
}

// getsTeamRules reports whether an Application is neither in a sandbox nor suspended. As in its status, replicas: 0 is a
// suspension if there is no other process.
func getsTeamRules(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasProcesses := spec.Effective(app).Replicas > 0 || len(app.Spec.GetWorkers())+len(app.Spec.GetJobs()) > 0
	return hasProcesses && !app.Spec.Suspended && !snap.Network.Sandbox
}

// checkAlerts returns the alerts as Prometheus gets them. An alert with a mistake keeps its existing rule, or is left out.
func checkAlerts(
	wanted []v1alpha1.Alert, existing []alerts.Rule, namespace string,
) (checked []v1alpha1.Alert, warnings []warning.Warning) {
	for _, alert := range wanted {
		confined, err := checkAlert(alert, namespace)
		if err == nil {
			checked = append(checked, confined)
			continue
		}
		outcome := "is left out"
		if previous, found := previousAlert(alert, existing, namespace); found {
			checked = append(checked, previous)
			outcome = "keeps its previous rule"
		}
		warnings = append(warnings, warning.Mistake("%s: %s has a mistake, and %s: %v", alertsField, alert.Name, outcome, err))
	}
	return checked, warnings
}

// previousAlert returns an alert with the texts and the duration of its existing rule. The rule is checked too: it may have been
// edited, or restored from another namespace.
func previousAlert(alert v1alpha1.Alert, existing []alerts.Rule, namespace string) (previous v1alpha1.Alert, found bool) {
	i := slices.IndexFunc(existing, func(r alerts.Rule) bool { return r.Alert == alert.Name })
	if i < 0 {
		return v1alpha1.Alert{}, false
	}
	alert.Expr = existing[i].Expr
	alert.For = existing[i].For
	alert.Summary = existing[i].Annotations["summary"]
	alert.Description = existing[i].Annotations["description"]
	previous, err := checkAlert(alert, namespace)
	return previous, err == nil
}

// checkAlert returns an alert that is confined to a namespace, or its mistake.
func checkAlert(alert v1alpha1.Alert, namespace string) (v1alpha1.Alert, error) {
	texts := teamalert.Alert{Name: alert.Name, Expr: alert.Expr, Summary: alert.Summary, Description: alert.Description}
	expr, err := teamalert.Check(texts, namespace)
	if err != nil {
		return alert, err
	}
	texts = teamalert.FillNamespace(texts, namespace)
	alert.Expr = expr
	alert.Summary = texts.Summary
	alert.Description = texts.Description
	return alert, nil
}
