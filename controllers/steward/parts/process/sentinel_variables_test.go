package process_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestSentinelVariables(t *testing.T) {
	const (
		values       = "{..env[*].value}"
		withFailover = "cache: {highAvailability: true}\n"
	)
	for manifest, want := range map[string]string{
		stewardtest.Web + withFailover:                                              "rfs-shop-cache 26379 mymaster",
		stewardtest.Web + "cache: {}":                                               "",
		withFailover + "workload: {injectCredentials: false}":                       "",
		withFailover + "workload: {env: [{name: REDIS_SENTINEL_MASTER, value: a}]}": "rfs-shop-cache 26379 a",
	} {
		f := stewardtest.New(t, manifest)
		f.Expect(f.Field(stewardtest.Workload, values)).To(Equal(want), manifest)
	}

	f := stewardtest.New(t, stewardtest.Web+withFailover)
	old := process.PodTemplate(f.App, f.Snap, spec.WorkloadOf(f.App), defaults.RestrictedPods)
	f.Exists(child.Deployment(f.App, "shop", "shop", false, child.WithHash(old, f.Snap.Workload.Hash), nil))
	f.App.Status.ObservedGeneration = f.App.Generation
	for range 2 {
		f.Expect(f.Field(stewardtest.Workload, values)).To(BeEmpty(), "an upgrade restarts no pod")
		f.Expect(rollout.Choose(f.App, f.Snap).Wanted.Number).To(BeEquivalentTo(1))
		f.Applied()
	}
	f.App.Spec.Workload.Image = "example.com/shop:2"
	f.Expect(f.Field(stewardtest.Workload, values)).To(Equal("rfs-shop-cache 26379 mymaster"))
}
