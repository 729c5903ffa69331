package monitoring

import (
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/teamalert"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// silentAlertHints returns a hint for each custom alert that almost certainly cannot fire. The alert still takes
// effect, because the operator cannot see which series exist and its analysis may be wrong.
func silentAlertHints(checked []v1alpha1.Alert, targets []teamalert.Target) (hints []warning.Warning) {
	for _, alert := range checked {
		if hint := teamalert.Hint(alert.Expr, targets); hint != "" {
			hints = append(hints, warning.Hint("%s: %s %s", alertsField, alert.Name, hint))
		}
	}
	return hints
}

// scrapeTargets describes how the operator's ServiceMonitors scrape each process, or why a process is not scraped.
func scrapeTargets(app *v1alpha1.Application, running []spec.Process) (targets []teamalert.Target) {
	for _, p := range running {
		endpoint := ScrapeEndpoint(app, p)
		if endpoint == nil {
			targets = append(targets, teamalert.Target{Job: p.Name, NotScraped: whyNotScraped(app, p)})
			continue
		}
		// Parsing cannot fail, because the interval is a constant that the tier selects.
		interval, _ := time.ParseDuration(endpoint.Interval)
		targets = append(targets, teamalert.Target{Job: p.Name, Port: endpoint.Port, Interval: interval})
	}
	return targets
}

// whyNotScraped explains why [ScrapeEndpoint] returns nil for a process.
func whyNotScraped(app *v1alpha1.Application, p spec.Process) string {
	o := app.Spec.Observability
	switch {
	case p.Kind != kinds.Deployment:
		return "scheduled jobs are not scraped"
	case o != nil && o.Metrics != nil && o.Metrics.Enabled != nil && !*o.Metrics.Enabled:
		return "spec.observability.metrics.enabled is false"
	case p.IsWorkload():
		return "the workload is scraped only if it has a port"
	default:
		return "a worker is scraped only if it has a port named " + metricsPort
	}
}
