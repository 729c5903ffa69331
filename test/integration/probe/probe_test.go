//go:build integration

// Package probe_test tests an operator that has no resync to rely on: what happens on a server is found by its probe.
package probe_test

import (
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

var (
	env *testenv.Env
	// ahead is how far the operator's clock is ahead, in nanoseconds.
	ahead atomic.Int64
)

func now() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }

func TestMain(m *testing.M) {
	testenv.Main(m, func(e *testenv.Env) error {
		env = e
		_, err := e.StartOperator(controllers.Options{Resync: 24 * time.Hour, Now: now})
		return err
	})
}

// settled returns a server with a team and everything on it.
func settled(t *testing.T) (*testenv.Install, *testenv.TeamResources) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Eventually(func() (int32, error) { err := x.Read(x.Server); return x.Server.Status.AttachedTeams, err }).Should(BeEquivalentTo(1))
	return x, f
}

// whole waits until the server has a team with everything on it.
func whole(x *testenv.Install, f *testenv.TeamResources) {
	x.Eventually(func(g Gomega) {
		g.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("Name", "Payments")))
		team := x.Peer.Teams()[0].ID
		g.Expect(x.Peer.Switches(team)).To(HaveLen(1))
		g.Expect(x.Peer.Integrations(team)).To(HaveLen(1))
		g.Expect(x.Peer.Escalation(team).Levels).NotTo(BeEmpty())
	}).Should(Succeed())
	x.Ready(f.Objects()...)
}

func TestMissingTeam(t *testing.T) {
	x, f := settled(t)
	x.Expect(x.Peer.Admin().DeleteTeam(t.Context(), f.Team.Status.TeamID)).To(Succeed())
	// The work queue keeps real time. An edit has the next probe scheduled again, by the operator's clock.
	ahead.Add(int64(terdut.ProbeInterval - 5*time.Second))
	x.Annotate(x.Server, "example.com/note", "edited")
	whole(x, f)
	x.Event(f.Team, "Warning DriftCorrected", "was missing")
	x.Event(f.Source, "Warning Rotated")
}

// The list of teams does not show that a switch is missing.
func TestEverythingIsReadAgain(t *testing.T) {
	for name, cause := range map[string]func(*testenv.Install){
		"annotation": func(x *testenv.Install) { x.Annotate(x.Server, v1alpha1.AnnotationReconcile, "1") },
		"new pod": func(x *testenv.Install) {
			x.Change(x.Server, func() { x.Server.Spec.Replicas = new(int32(0)) })
			x.AwaitCondition(x.Server, "Available", "False ScaledToZero")
			x.Change(x.Server, func() { x.Server.Spec.Replicas = nil })
		},
		"emptied": func(x *testenv.Install) {
			x.Expect(x.Peer.Restore([]byte("{}"))).To(Succeed())
			x.Annotate(x.Server, v1alpha1.AnnotationReconcile, "1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			x, f := settled(t)
			x.Expect(x.Peer.Admin().DeleteDeadmanSwitch(t.Context(), f.Team.Status.TeamID, f.Switch.Status.SwitchID)).To(Succeed())
			cause(x)
			whole(x, f)
		})
	}
}
