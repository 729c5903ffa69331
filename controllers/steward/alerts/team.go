package alerts

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// ForTeam returns the rule group for a team's custom alerts, which package teamalert must already have validated.
// Unlike in the built-in rules, placeholders such as $app are not expanded.
func ForTeam(app *v1alpha1.Application, checked []v1alpha1.Alert) Group {
	group := Group{Name: app.Name + ".alerts", Interval: "1m"}
	for _, alert := range checked {
		r := Rule{
			Alert: alert.Name,
			Expr:  alert.Expr,
			For:   alert.For,
			Labels: map[string]string{
				"namespace": app.Namespace, "application": app.Name, "team": apply.LabelValue(app.Spec.Team), "severity": warning,
			},
			Annotations: map[string]string{"summary": alert.Summary},
		}
		if alert.Urgent {
			r.Labels["severity"] = urgent(app)
		}
		if alert.Description != "" {
			r.Annotations["description"] = alert.Description
		}
		group.Rules = append(group.Rules, r)
	}
	return group
}

// Pages reports whether the urgent alerts of an Application have the severity critical, and can therefore page someone.
func Pages(app *v1alpha1.Application) bool { return urgent(app) == Critical }
