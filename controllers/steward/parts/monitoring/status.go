package monitoring

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
)

func Status(app *v1alpha1.Application, rep *report.Report) (string, error) {
	if rules := rep.Results.Find(kinds.PrometheusRule.Named(app.Name)); rules != nil {
		return rules.String() + " and the monitors exist; Prometheus must select them", nil
	}
	return "", nil
}
