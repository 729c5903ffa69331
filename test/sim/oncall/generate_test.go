package oncall

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/search"
)

// settleTime is long enough for any change to finish if no fault interferes.
const settleTime = 30 * time.Second

// pauses are the possible delays after a step. They are chosen so that the next step happens before, during or after
// the operator's reaction, after a resync, or after the grace period of a rotated key.
var pauses = []time.Duration{
	0, time.Second, 2 * time.Second, settleTime, settleTime, settleTime, settleTime, settleTime, afterResync, afterGrace,
}

// matchers lists different valid ways to write the matcher of a dead man's switch.
var matchers = []string{
	`alertname=Watchdog`, `alertname=Heartbeat,cluster=prod`, `cluster=prod,alertname=Heartbeat`, `alertname=Heartbeat, cluster=prod`,
	`alertname="Watchdog"`, `alertname="Heartbeat", cluster="prod"`, `alertname = Watchdog`, ` alertname = "Watchdog" `,
	`alertname=Watchdog ,cluster=prod `, `alertname="Always firing"`, `alertname=Watchdog,cluster=""`, `alertname=Watchdog,cluster=`,
}

var durations = []string{"5m", "300s", "5m0s", "0.25h", "90s", "1m30s", "120000ms"}

// generator generates the random steps of one history.
type generator struct{ *rand.Rand }

// generate returns the history for a seed. It consists of a few episodes, each of which is a single step or a
// multi-step procedure.
func generate(seed uint64) search.History {
	g := generator{rand.New(rand.NewPCG(seed, 0))}
	var h search.History
	if g.IntN(2) == 0 {
		h = append(h, newStep("edit", "server/terdut", "allowedTeams: {adopt: [{namespace: "+teamNamespace+"}]}"))
	}
	if g.IntN(2) == 0 {
		h = append(h, newStep("shuffle", g.number(3)))
	}
	if g.IntN(4) == 0 {
		// Schedule a backup or a fault for the time when the operator is creating the teams.
		h = append(h, newStep(pick(g, "backup", "backup", "crash", "lose"), g.number(14)))
	}
	h = append(h, search.Step{Verb: "wait", Pause: settleTime})
	if g.IntN(3) > 0 {
		h = append(h, newStep("backup"))
	}
	for range 3 + g.IntN(5) {
		if g.IntN(3) == 0 {
			// Schedule a backup or a fault to happen during the next group of steps.
			h = append(h, newStep(pick(g, "backup", "backup", "crash", "lose"), g.number(5)))
		}
		for _, s := range g.episode() {
			s.Pause = pick(g, pauses...)
			h = append(h, s)
		}
	}
	return h
}

func newStep(verb string, args ...string) search.Step { return search.Step{Verb: verb, Args: args} }

func steps(all ...search.Step) search.History { return all }

func pick[T any](g generator, among ...T) T { return among[g.IntN(len(among))] }

// number returns a random number from 1 to limit, as a string.
func (g generator) number(limit int) string { return fmt.Sprint(1 + g.IntN(limit)) }

// name returns a random name for a resource or for its object on the server.
func (g generator) name() string { return pick(g, "ops", "ops", "dev", "dev", "extra") }

// twoTeams returns the names of the two teams in random order.
func (g generator) twoTeams() (one, other string) {
	if g.IntN(2) == 0 {
		return "ops", "dev"
	}
	return "dev", "ops"
}

func (g generator) memberKind() string { return pick(g, "rule", "switch", "source") }

func teamRef(name string) string { return "teamRef: {name: " + name + "}" }

func (g generator) episode() search.History {
	return pick(g,
		g.edit, g.edit, g.edit, g.move, g.move, g.rename, g.rename, g.rotate, g.rotate, g.recreate, g.add, g.merge, g.handOver,
		g.adopt, g.manualChange, g.outage, g.restore, g.restore, g.undo, g.undo, g.undo, g.empty, g.rejectKey,
	)()
}

func (g generator) edit() search.History {
	name := g.name()
	return steps(pick(g,
		newStep("edit", "rule/"+name, g.levels()),
		newStep("edit", "rule/"+name, g.levels(), "repeatCount: "+g.number(3)),
		newStep("edit", "switch/"+name, "matcher: '"+pick(g, matchers...)+"'"),
		newStep("edit", "switch/"+name, "matcher: '"+pick(g, matchers...)+"'", "timeout: "+pick(g, durations...)),
		newStep("edit", "switch/"+name, "timeout: "+pick(g, durations...), "severity: "+pick(g, "critical", "Critical", "warning")),
		newStep("edit", "source/"+name, "webhookSecretName: "+pick(g, "null", "''", name+"-webhook", name+"-terdut-webhook")),
		newStep("edit", "source/"+name, "rotationGrace: "+pick(g, "0s", "10m", "null")),
		newStep("edit", "server/terdut", "credentials: {gracePeriod: 30m}"),
		newStep("edit", "team/"+name, "oidc: "+pick(g, "{memberGroup: staff}", "{}", "null")),
	))
}

// levels returns a random levels field for an escalation rule. It may refer to dave, who does not exist on the server.
func (g generator) levels() string {
	user := func(name string) string { return "{kind: user, username: " + name + "}" }
	one := user(pick(g, "alice", "bob", "carol", "carol", "dave"))
	targets := pick(g, one, one, "{kind: oncall}, "+one, user("bob")+", "+user("alice"))
	levels := fmt.Sprintf("{timeout: %s, targets: [%s]}", pick(g, durations...), targets)
	if g.IntN(4) == 0 {
		levels += ", {timeout: 15m, targets: [" + user("carol") + "]}"
	}
	return "levels: [" + levels + "]"
}

// move returns steps that move an escalation rule, dead man's switch or alert source to another team, and sometimes
// move it back.
func (g generator) move() search.History {
	from, to := g.twoTeams()
	member := g.memberKind() + "/" + from
	h := steps(newStep("edit", member, teamRef(pick(g, to, to, to, "extra"))))
	if g.IntN(3) == 0 {
		h = append(h, newStep("edit", member, teamRef(from)))
	}
	return h
}

// rename returns a step that changes the server-side name of a team, dead man's switch or alert source. The new name
// may already be in use.
func (g generator) rename() search.History {
	name := pick(g, "renamed", "renamed", "legacy", g.name())
	if g.IntN(3) == 0 {
		return steps(newStep("edit", "team/"+g.name(), "displayName: "+name))
	}
	return steps(newStep("edit", pick(g, "switch/", "source/")+g.name(), "name: "+name))
}

func (g generator) rotate() search.History {
	name := g.name()
	return steps(pick(g,
		newStep("rotate", "source/"+name), newStep("rotate", "source/"+name), newStep("rotate", "server/terdut"),
		newStep("delete", "secret/"+name+"-terdut-webhook"),
	))
}

// recreate deletes a resource, sometimes after changing its deletionPolicy, and usually creates the resource again.
func (g generator) recreate() (h search.History) {
	object := pick(g, "team", g.memberKind(), g.memberKind()) + "/" + g.name()
	if g.IntN(3) > 0 {
		h = append(h, newStep("edit", object, "deletionPolicy: "+pick(g, "Orphan", "Delete")))
	}
	h = append(h, newStep("delete", object))
	if g.IntN(4) > 0 {
		h = append(h, newStep("create", object))
	}
	return h
}

// add returns a step that creates an additional resource named extra. It may claim the same object on the server as an
// existing resource.
func (g generator) add() search.History {
	team, _ := g.twoTeams()
	return steps(pick(g,
		newStep("create", "team/extra", "displayName: "+pick(g, "extra", team), "adoptionPolicy: "+pick(g, "Auto", "Never")),
		newStep("create", "rule/extra", teamRef(team)),
		newStep("create", "switch/extra", teamRef(team), "name: "+pick(g, "extra", team), "matcher: '"+pick(g, matchers...)+"'"),
		newStep("create", "source/extra", teamRef(team), "name: "+pick(g, "extra", team)),
	))
}

// merge returns steps, in random order, that delete one team and move its escalation rule, dead man's switch and alert
// source to the other team.
func (g generator) merge() search.History {
	from, to := g.twoTeams()
	h := append(moveAll(from, to), newStep("delete", "team/"+from))
	g.Shuffle(len(h), func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

// handOver renames a TerdutTeam with the documented procedure: create the new resource, update the teamRefs, and delete
// the old resource.
func (g generator) handOver() search.History {
	from, _ := g.twoTeams()
	return slices.Concat(steps(newStep("create", "team/extra", "displayName: "+from)), moveAll(from, "extra"),
		steps(newStep("delete", "team/"+from)))
}

func moveAll(from, to string) (h search.History) {
	for _, kind := range []string{"rule", "switch", "source"} {
		h = append(h, newStep("edit", kind+"/"+from, teamRef(to)))
	}
	return h
}

// adopt creates objects directly on the server and then creates resources that adopt them. The integration key may be
// copied correctly or incorrectly.
func (g generator) adopt() search.History {
	team, _ := g.twoTeams()
	onServer := team
	h := steps(newStep("make", "integration", team, "legacy"))
	if g.IntN(3) == 0 {
		team, onServer = "extra", "legacy"
		h = steps(
			newStep("make", "team", "legacy"),
			newStep("create", "team/extra", "displayName: legacy"),
			newStep("create", pick(g, "rule/extra", "switch/extra"), teamRef(team)),
		)
	}
	h = append(h,
		newStep("copy", pick(g, "right", "with-newline", "wrong-key", "short-url"), onServer),
		newStep("create", "source/extra", teamRef(team), "name: legacy", "existingKeySecretRef: {name: key-of-"+onServer+"}"),
	)
	if g.IntN(3) == 0 {
		h = append(h, pick(g,
			newStep("copy", "right", onServer), newStep("delete", "source/extra"),
			newStep("edit", "source/extra", "existingKeySecretRef: null"),
		))
	}
	return h
}

// manualChange creates or deletes an object directly on the server.
func (g generator) manualChange() search.History {
	team, _ := g.twoTeams()
	return steps(pick(g,
		newStep("make", "team", pick(g, "legacy", team)),
		newStep("make", pick(g, "switch", "integration"), team, pick(g, "legacy", "renamed", team)),
		newStep("make", "key", "alice"),
		newStep("remove", pick(g, "team", "policy", "switches", "integrations"), team),
	))
}

// outage returns steps that take the server down, perform a random sequence of actions, and bring the server back up.
func (g generator) outage() search.History {
	return slices.Concat(steps(newStep("down", pick(g, refusing, badGateway, noPods))), g.episode(), steps(newStep("up")))
}

// restore returns steps that restore the server's database from a backup. Sometimes an administrator then changes the
// server before the operator reconnects, so that new objects reuse the IDs of objects that the restore removed.
func (g generator) restore() search.History {
	h := steps(pick(g, newStep("restore"), newStep("restore"), newStep("restore", g.number(2))))
	if g.IntN(4) == 0 {
		return slices.Concat(steps(newStep("down", refusing)), h, g.manualChange(), steps(newStep("up")))
	}
	return h
}

// undo returns steps that back up the server's database before or during a change, and restore that backup after the
// change.
func (g generator) undo() search.History {
	backup := pick(g, newStep("backup"), newStep("backup", g.number(4)))
	change := pick(g, g.edit, g.move, g.rename, g.rotate, g.rotate, g.recreate, g.adopt)()
	return slices.Concat(steps(backup), change, steps(newStep("wait"), newStep("restore")))
}

// empty erases the server's database. Usually the users are then created again, either before or after the operator has
// bootstrapped the server.
func (g generator) empty() search.History {
	return steps(newStep("empty"), newStep("users", pick(g, usernames...)), newStep("lend"))[:pick(g, 1, 2, 3, 3)]
}

// rejectKey invalidates the operator's API key, and usually provides an administrator's key afterwards.
func (g generator) rejectKey() search.History {
	h := pick(g, steps(newStep("revoke")), steps(newStep("rotate", "server/terdut"), newStep("rotate", "server/terdut"), newStep("restore")))
	if g.IntN(3) > 0 {
		h = append(h, newStep("lend"))
	}
	return h
}
