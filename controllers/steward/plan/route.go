package plan

import (
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// routeNow returns the state of the route immediately after the change is applied. It combines the cluster as it is
// before the rollout with the processes that will run after the rollout.
func (o *outcome) routeNow() *route.Decision {
	choice := rollout.Choose(o.app, o.end)
	return route.Decide(o.app, o.snap, choice, choice.RunningProcesses(o.app, o.end), &o.facts.Route)
}

// routeWarnings returns warnings about how a change to the route affects requests. They describe which protective
// filters and annotations are removed, and which parts of the change are delayed.
func (c comparison) routeWarnings() []warning.Warning {
	after := c.after
	now := after.routeNow()
	warnings := append(route.ProtectionWarnings(after.app, after.snap, &after.facts.Route), now.Warnings...)
	for _, note := range now.Notes {
		warnings = append(warnings, warning.Hint("%s", note))
	}
	isRelease := after.choice.Wanted.ID != c.before.choice.Wanted.ID || after.choice.Held != nil
	if note := route.PathNote(c.stored, after.app); note != "" && isRelease {
		warnings = append(warnings, warning.Hint("%s", note))
	}
	return append(warnings, now.EarlyEnd)
}
