package plan

import (
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// routeNow returns what the route has before the rollout, for the processes after it.
func (o *outcome) routeNow() *route.Decision {
	choice := rollout.Choose(o.app, o.end)
	return route.Decide(o.app, o.snap, choice, choice.RunningProcesses(o.app, o.end), &o.facts.Route)
}

// routeNotes returns what a change of the route means for its requests: which protection ends, and what waits.
func (c comparison) routeNotes() []string {
	after := c.after
	now := after.routeNow()
	notes := slices.Concat(route.ProtectionNotes(after.app, after.snap, &after.facts.Route), now.Notes, now.Warnings)
	isRelease := after.choice.Wanted.ID != c.before.choice.Wanted.ID || after.choice.Held != nil
	if note := route.PathNote(c.stored, after.app); note != "" && isRelease {
		notes = append(notes, note)
	}
	return notes
}
