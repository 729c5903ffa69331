package histories

import (
	"fmt"
	"math/rand/v2"
	"slices"
)

// copySecret has the credentials of the database of another Application.
const copySecret = "copy-db-app"

// databases are the blocks between which a history switches. The last two name Secrets of the team's own.
var databases = []string{
	"database: {secretRef: null}",
	"database: {restore: null, secretRef: {name: " + copySecret + "}}",
	"database: {restore: null, secretRef: {name: own}}",
	"database: {restore: null, secretRef: {name: other}}",
}

// pastedRestore returns the Application to a database of its own, with a backup of the copy.
const pastedRestore = "database: {secretRef: null, restore: {archive: copy}}"

// switchBlocks are what the Application of such a history may have.
var switchBlocks = []string{
	"migration: {args: [migrate]}", "workers: [{name: mail}]", "jobs: [{name: tidy, schedule: '@daily'}]",
	"rollout: {timeout: 2m, onFailure: Rollback}",
}

// stops are edits that stop writers, each with the edit that starts them again.
var stops = [][2]string{
	{"workload.replicas: 0", "workload.replicas: null"},
	{"workers: [{name: mail, replicas: 0}]", "workers: [{name: mail}]"},
	{"suspended: true", "suspended: false"},
}

// generateSwitch returns a history in which the Application moves to another database, while people and jobs use the old one.
func generateSwitch(seed uint64) history {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 2)), images: 1}
	from := pick(g, 0, 0, 0, 1, 2)
	create := step{verb: "create", args: []string{databases[from]}, pause: settled}
	for _, block := range switchBlocks {
		if g.IntN(3) > 0 {
			create.args = append(create.args, block)
		}
	}
	g.has = slices.Clone(create.args)
	h := history{do("secret", copySecret), create}
	add := func(s step) {
		s.pause = pick(g, pauses...)
		h = append(h, s)
	}

	var starts []string
	for _, stop := range stops {
		if g.IntN(4) == 0 {
			add(do("edit", stop[0]))
			starts = append(starts, stop[1])
		}
	}
	for range g.IntN(3) {
		h = append(h, g.sideJob())
	}

	change := do("edit", pick(g, slices.Delete(slices.Clone(databases), from, from+1)...))
	if g.IntN(2) == 0 {
		change.args = append(change.args, g.image())
	}
	if len(starts) > 0 && g.IntN(2) == 0 {
		add(change)
		change = do("edit")
	}
	change.args = append(change.args, starts...)
	add(change)
	for range g.IntN(5) {
		add(g.afterSwitch())
	}
	if g.IntN(2) == 0 {
		for _, s := range g.wayBack() {
			add(s)
		}
	}
	return h
}

// wayBack returns steps that paste a restore, whether or not the old database is gone, and whether or not the writers run.
func (g *generator) wayBack() (steps []step) {
	paste := do("edit", pastedRestore)
	if g.IntN(4) == 0 {
		steps = append(steps, do("delete", "Cluster shop-db"))
	}
	if g.IntN(2) == 0 {
		stop := pick(g, stops...)
		steps = append(steps, do("edit", stop[0]))
		if g.IntN(2) == 0 {
			paste.args = append(paste.args, stop[1])
		}
	}
	steps = append(steps, paste)
	for range g.IntN(4) {
		steps = append(steps, pick(g, g.afterSwitch(), g.afterSwitch(),
			do("delete", "Cluster shop-db"), do("delete", "Deployment shop"), do("revert", "1")))
	}
	return steps
}

// sideJob returns a step that starts a pod beside the Deployments.
func (g *generator) sideJob() step {
	s := pick(g, do("console", "run"), do("console", "psql"), do("manual"), do("cron"), do("overrun"))
	s.pause = pick(g, pauses[:4]...)
	return s
}

func (g *generator) afterSwitch() step {
	switch n := g.IntN(16); {
	case n < 4:
		return g.sideJob()
	case n < 8:
		return do("rollback", pick(g, "1", "1", "2", "cancel"))
	case n < 10:
		return do("edit", pick(g, databases...))
	case n < 11:
		return do("edit", g.image())
	case n < 12:
		return do("edit", pick(g, stops...)[g.IntN(2)])
	case n < 13:
		return do("crash", fmt.Sprint(1+g.IntN(8)))
	}
	return g.step()
}
