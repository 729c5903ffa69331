package histories

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
)

// history is a sequence of user actions and faults that is applied to the Application shop.
type history []step

// step is one action, followed by a pause. Its text form looks like "edit tier: critical; cache: null @5s".
type step struct {
	// verb selects the action from the actions map.
	verb  string
	args  []string
	pause time.Duration
}

// blocks are optional parts of the spec, which can be included in a new Application or added by an edit.
var blocks = []string{
	"database: {}", "database: {version: '17'}", "cache: {}", "queue: {}", "migration: {args: [migrate]}",
	"volume: {storage: 1Gi, paths: {media: /media}}", "workers: [{name: mail}]", withJob,
	"workload.generate: [{name: SECRET_KEY}]", "workload.files: {/etc/shop: '1'}", "tier: development",
	withConfig,
}

// removals are edits that remove a part of the spec or reset it to its default.
var removals = []string{
	"database: null", "cache: null", "queue: null", "migration: null", "volume: null", "workers: null", "jobs: null",
	"scaling: null", "route: null", "workload.files: null", "workload.envFrom: null", "workload.strategy: null",
	"workload.replicas: null", "workload.sidecars: null", "suspended: false",
	"route.ingressClass: null",
	"database.backup: null",
}

// These edits configure a scheduled job named tidy.
const (
	withJob          = "jobs: [{name: tidy, schedule: '@daily'}]"
	withSuspendedJob = "jobs: [{name: tidy, schedule: '@daily', suspend: true}]"
)

// variations are spec edits with values that are chosen to exercise particular invariants. They supplement fieldEdits,
// which has only one example value for each field.
var variations = []string{
	"workload.envFrom: [{secretRef: {name: late}}]", "cache: {secretRef: {name: late}}", "database: {secretRef: {name: own}}",
	"database.deletionPolicy: Delete", "database.version: '18'", "database.restore: {archive: old}", "tier: critical",
	"volume.storage: 5Gi", "volume.storage: " + tooLarge, "workload.replicas: 3", "workload.files: {/etc/other: '2'}",
	"volume.restore: {repository: old}", "volume.restore: {repository: " + missingRepository + "}", "volume.shared: true",
	"volume: {storage: 1Gi, paths: {media: /media}, restore: {repository: old}}",
	"workers: [{name: mail, replicas: 2}]", "scaling: {minReplicas: 2, maxReplicas: 4}", "workload.strategy: Recreate",
	"workers: [{name: mail, scaling: {minReplicas: 2, maxReplicas: 4}}]",
	"workload.sidecars: [{name: proxy, image: 'proxy:1', secretFiles: {/tls: late}, files: {/etc/proxy: '1'}}]",
	"database.backup.drill: {}", withSuspendedJob,
	"rollout: {onFailure: Rollback}", "rollout: {timeout: 2m, onFailure: Rollback}",
}

// fieldEdits contains one edit for each field of the Application spec. It omits the fields that describe existing data,
// because a history has neither a Cluster to import nor an archive with other names. test/sim/faults covers them.
var fieldEdits = func() (edits []string) {
	for _, c := range fields.Changes() {
		if slices.Contains([]string{"database.name", "database.user", "database.importFrom"}, c.Path) {
			continue
		}
		path, _, _ := strings.Cut(c.Path, "[]")
		edits = append(edits, path+": "+c.Value)
	}
	return edits
}()

var children = []string{
	"Job shop-migration", "Job shop-migration", "Deployment shop", "Deployment shop-mail", "Deployment shop-cache", "Service shop",
	"ConfigMap shop", "Cluster shop-db", "Cluster shop-db", "PersistentVolumeClaim shop-data", "Pod", "ControllerRevision",
	"Job shop.restore", "CronJob shop.backup",
	"Cluster " + drillCopy,
}

// pauses are the possible delays after a step. They are chosen so that the next step happens in the middle of a change,
// after it has finished, or after a rollout or migration has timed out.
var pauses = []time.Duration{
	0, time.Second, 2 * time.Second, 4 * time.Second, 7 * time.Second, 12 * time.Second,
	settleTime, settleTime, settleTime, settleTime, settleTime, 15 * time.Minute, 15 * time.Minute, 2 * time.Hour,
}

// settleTime is long enough for any change to finish if no fault interferes.
const settleTime = 3 * time.Minute

// generator generates the random steps of one history.
type generator struct {
	*rand.Rand
	// images is the number in the tag of the most recently generated image.
	images int
	// pastEdits lists the edits generated so far. New edits prefer the same top-level spec fields, because setting a
	// nested field whose parent is missing usually fails validation.
	pastEdits []string
}

// generate returns the history for a seed. Every fourth seed produces a database cutover history, because cutovers are
// rare in the other histories.
func generate(seed uint64) history {
	if seed%4 == 1 {
		return generateCutover(seed)
	}
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), images: 1}
	var h history
	for g.IntN(3) == 0 {
		h = append(h, g.environmentStep())
	}
	h = append(h, g.create())
	for range 4 + g.IntN(7) {
		s := g.step()
		s.pause = pick(g, pauses...)
		h = append(h, s)
	}
	// Some histories delete the Application immediately. In the others, it is deleted after it has converged.
	if g.IntN(8) == 0 {
		h = append(h, newStep("uninstall", pick(g, "Background", "Foreground")))
	}
	return h
}

func pick[T any](g *generator, among ...T) T { return among[g.IntN(len(among))] }

func newStep(verb string, args ...string) step { return step{verb: verb, args: args} }

func (g *generator) create() step {
	s := step{verb: "create", pause: pick(g, settleTime, settleTime, settleTime, pick(g, pauses...))}
	for _, block := range blocks {
		if g.IntN(5) < 2 {
			s.args = append(s.args, block)
		}
	}
	if g.IntN(2) == 0 {
		s.args = append(s.args, pick(g, variations...))
	}
	if g.IntN(5) < 2 {
		s.args = append(s.args, withRoute)
		for _, block := range []string{withAPI, "network: {}", "route.ingressClass: traefik"} {
			if g.IntN(5) < 2 {
				s.args = append(s.args, block)
			}
		}
	}
	g.pastEdits = slices.Clone(s.args)
	return s
}

// environmentStep returns a step that changes the environment instead of the Application, so it can also run before the
// Application exists.
func (g *generator) environmentStep() step {
	switch g.IntN(4) {
	case 0:
		return newStep("foreign", pick(g, "Deployment shop", "Service shop", "Deployment shop-mail"))
	case 1:
		return g.secret()
	}
	return newStep("begin", pick(g, fullQuota, sidecars, jobTTL, slowStorage))
}

func (g *generator) secret() step {
	s := newStep("secret", pick(g, "shop", "late"), "TOKEN="+pick(g, "a", "b"))
	if g.IntN(2) == 0 {
		s.args = append(s.args, "SECRET_KEY=mine")
	}
	return s
}

func (g *generator) step() step {
	if slices.Contains(g.pastEdits, withRoute) && g.IntN(3) == 0 {
		return g.trafficEdit()
	}
	switch n := g.IntN(106); {
	case n < 46:
		return g.edit()
	case n < 55:
		return newStep("revert", pick(g, "1", "1", "1", "2", "3"))
	case n < 60:
		return newStep("rollback", pick(g, "1", "1", "2", "cancel"))
	case n < 66:
		return g.secret()
	case n < 71:
		return newStep("delete", "Secret "+pick(g, "shop", "shop", "late", "own", "shop.secret-key", "shop-cache"))
	case n < 79:
		return newStep("delete", pick(g, children...))
	case n < 84:
		return g.environmentStep()
	case n < 86:
		return newStep("end", pick(g, fullQuota, slowStorage))
	case n < 90:
		return g.restore()
	case n < 96:
		return newStep("crash", fmt.Sprint(1+g.IntN(8)))
	case n < 98:
		return newStep("reconcile")
	case n < 101:
		return g.config()
	case n < 104:
		return newStep("strip", pick(g, annotated...))
	}
	return newStep("cron")
}

func (g *generator) config() step { return newStep("config", fmt.Sprint(g.IntN(100))) }

func (g *generator) restore() step {
	order := pick(g, veleroOrder, applicationLast, fmt.Sprint(g.IntN(100)), fmt.Sprint(g.IntN(100)))
	return newStep("restore", order, pick(g, "here", "elsewhere"), pick(g, "with-managers", "with-managers", "without-managers"))
}

// image returns an edit that sets a new image. The tag may have a suffix that makes its pods or its migration
// misbehave.
func (g *generator) image() string {
	g.images++
	flaw := pick(g, "", "", "", "", neverReady, neverReady, unpullable, migrationFails, migrationHangs, migrationIsSlow, workerDies)
	return fmt.Sprintf("workload.image: %s%d%s", repository, g.images, flaw)
}

// edit returns a step that changes one to three fields of the spec.
func (g *generator) edit() step {
	s := newStep("edit")
	for range 1 + g.IntN(3) {
		switch n := g.IntN(100); {
		case n < 28:
			s.args = append(s.args, g.image())
		case n < 48:
			s.args = append(s.args, g.related(removals))
		case n < 58:
			s.args = append(s.args, pick(g, blocks...))
		case n < 76:
			s.args = append(s.args, g.related(variations))
		default:
			s.args = append(s.args, g.related(fieldEdits))
		}
	}
	g.pastEdits = append(g.pastEdits, s.args...)
	return s
}

// related picks a random edit, preferring edits to the top-level spec fields that the history has already used. If the
// first pick targets an unused field, it picks a second time.
func (g *generator) related(edits []string) string {
	blockOf := func(edit string) string { return edit[:strings.IndexAny(edit, ".:")] }
	edit := pick(g, edits...)
	if blockOf(edit) == "workload" || slices.ContainsFunc(g.pastEdits, func(e string) bool { return blockOf(e) == blockOf(edit) }) {
		return edit
	}
	return pick(g, edits...)
}
