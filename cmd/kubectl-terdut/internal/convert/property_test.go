package convert_test

import (
	"encoding/json"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// expectation says which note must name a difference in the model, unless the difference is a listed equivalence. In the
// note, $1 and $2 stand for the groups of the path.
type expectation struct {
	path, note   string
	isEquivalent func(f preview.Field) bool
}

func wasUnset(f preview.Field) bool { return f.Before == nil }

func grows(limit float64) func(preview.Field) bool {
	return func(f preview.Field) bool {
		before, _ := f.Before.(float64)
		after, _ := f.After.(float64)
		return after >= before && after < before+limit
	}
}

var expectations = []expectation{
	{`Deployment.minReadySeconds`, `ready for 10 seconds`, grows(11)},
	{`Deployment.progressDeadlineSeconds`, `counts as failed`,
		func(f preview.Field) bool { return wasUnset(f) || grows(1e6)(f) }},
	{`Pod.serviceAccount`, `Give ServiceAccount shop`, wasUnset},
	{`Pod.affinity.podAntiAffinity|Pod.topologySpreadConstraints`, `spread`, wasUnset},
	{`Pod.affinity.nodeAffinity`, `node affinity`, nil},
	{`Pod.enableServiceLinks`, `REDIS_SERVICE_HOST`, nil},
	{`Pod.securityContext.(\w+)`, `securityContext.$1`, nil},
	{`Readiness.*?(/\w+)`, `[Rr]eadiness.* $1 `, nil},
	{`Readiness.tcp`, `[Rr]eadiness.* a connection`, nil},
	{`Readiness.exec`, `[Rr]eadiness.* a command`, nil},
	{`Containers.(\w+).Variables.(\w+)`, `$1 .*variable $2`, nil},
	{`Containers.(\w+).Mounts.(.*)`, `$1 .*$2`, nil},
	{`Containers.(\w+).resources`, `$1 now has`, nil},
	{`Containers.(\w+).imagePullPolicy`, `imagePullPolicy of container $1`, nil},
	{`Containers.(\w+).lifecycle.preStop`, `$1 loses its preStop`, nil},
	{`Containers.(\w+).lifecycle.postStart`, `$1: lifecycle.postStart`, nil},
	{`Containers.(\w+).securityContext.seccompProfile`, `seccomp`, nil},
	{`Containers.(\w+).securityContext.runAs(User|Group)`, `$1 runs as`, nil},
	{`Containers.(\w+).securityContext.capabilities`, `$1 .*capabilit`, nil},
	{`Containers.(\w+).securityContext.(\w+)`, `$1.* (securityContext.)?$2`, nil},
	{`Containers.(\w+).(Liveness|Timeout)`, `$1 (loses its liveness|is now restarted|is restarted after)`, nil},
	{`Containers.(\w+).SecondsToFail`, `$1 (loses its liveness|is now restarted|is restarted after)`, grows(60)},
	{`Containers.(\w+).Startup`, `$1 (loses its (startup|liveness)|is now restarted)`, nil},
	{`Containers.(\w+).SecondsToStart`, `$1 (loses its (startup|liveness)|has \d+ seconds to start)`, grows(1e6)},
	{`Containers.(\w+).SecondsToStop`, `$1 has \d+ seconds to stop`, nil},
	{`Containers.(\w+).(\w+)`, `$1: $2`, nil},
	{`(?:Pod|Deployment).(\w+)`, `$1`, nil},
}

// TestEveryDifferenceIsNamed converts generated Deployments, renders each result, and compares the two with a model of its
// own. Each difference must be a listed equivalence, or be named in a note.
func TestEveryDifferenceIsNamed(t *testing.T) {
	seeds := uint64(1000)
	if testing.Short() {
		seeds = 300
	}
	intact := 0
	for seed := range seeds {
		g := NewWithT(t)
		original := generate(g, rand.New(rand.NewPCG(seed, 0)))
		text := asJSON(g, original)
		c := convertOne(t, text, service)
		notes := strings.Join(slices.Concat(c.Lost, c.Steps, c.Changed), "\n")
		rendered := renderDeployment(t, c)
		before, after := behaviorOf(original), behaviorOf(rendered)
		main := strings.TrimSuffix(rendered.Spec.Template.Spec.Containers[0].Image, ":1")
		for _, f := range preview.Diff("", asValue(g, before), asValue(g, after)) {
			// A sidecar stops after the main container, within the same grace period.
			if strings.HasSuffix(f.Field, ".SecondsToStop") && f.Field != "Containers."+main+".SecondsToStop" {
				continue
			}
			g.Expect(isExplained(f, notes)).To(BeTrue(), "seed %d: %+v is not named.\n%s\n%s\n%s", seed, f, text, c.YAML,
				notes)
		}
		for name, was := range before.Containers {
			if is := after.Containers[name]; is.Liveness != "" {
				g.Expect(is.SecondsToFail).To(BeNumerically(">=", was.SecondsToFail), "seed %d restarts sooner", seed)
				g.Expect(is.SecondsToStart).To(BeNumerically(">=", was.SecondsToStart), "seed %d restarts sooner", seed)
			}
		}
		if len(c.Lost) == 0 {
			intact++
		}
	}
	NewWithT(t).Expect(intact).To(BeNumerically(">", seeds/10),
		"the notes would be trivially complete if nothing were converted")
}

func isExplained(f preview.Field, notes string) bool {
	for _, e := range expectations {
		path := regexp.MustCompile("^(?:" + e.path + ")")
		if match := path.FindStringSubmatchIndex(f.Field); match != nil {
			note := path.ExpandString(nil, strings.NewReplacer("$1", "${1}", "$2", "${2}").Replace(e.note), f.Field, match)
			return (e.isEquivalent != nil && e.isEquivalent(f)) || regexp.MustCompile(string(note)).MatchString(notes)
		}
	}
	return false
}

func asJSON(g *WithT, value any) string {
	raw, err := json.Marshal(value)
	g.Expect(err).NotTo(HaveOccurred())
	return string(raw)
}

func asValue(g *WithT, b behavior) (value any) {
	g.Expect(json.Unmarshal([]byte(asJSON(g, b)), &value)).To(Succeed())
	return value
}
