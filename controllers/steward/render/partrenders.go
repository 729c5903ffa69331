package render

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderMonitoringPart returns the alerts, the monitors, and the probe of the route, which has the address url.
func RenderMonitoringPart(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, url string) []child.Child {
	return slices.Concat(
		renderRules(app, snap, choice, running),
		renderServiceMonitor(app, snap, running),
		renderDatabaseMonitor(app, snap),
		renderProbe(app, snap, running, url),
	)
}
