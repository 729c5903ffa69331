package faults

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
)

// newApplicationScenario returns a scenario that creates an Application with the given spec fields, and then runs the
// additional steps.
func newApplicationScenario(name, spec string, then ...step) *scenario {
	return &scenario{
		name:   name,
		before: steps{apply(namespacesYAML)},
		steps:  steps{applyApplication("shop", spec)}.and(then...),
	}
}

// TestNewApplicationIsNotReadLive checks that the operator skips the uncached read of a new Application, because the
// patch that adds the finalizer already returns the current object. The read is still required before a database is
// created, because a stale status could hide that an earlier database was lost.
func TestNewApplicationIsNotReadLive(t *testing.T) {
	g := NewWithT(t)
	stateless := referenceRun(t, newApplicationScenario("new-stateless", webSpec, expectReady(shopApplication)))
	g.Expect(stateless.reads).To(ConsistOf("K8S get " + shopDeployment + " #1"))
	withData := referenceRun(t,
		newApplicationScenario("new-with-data", webSpec+", tier: development, database: {deletionPolicy: Delete}",
			expectReady(shopApplication)))
	g.Expect(withData.reads).To(ContainElement("K8S get " + shopApplication + " #1"))
}

// TestNoChildOutlivesANewApplication deletes a new Application just before each of the operator's writes in turn.
func TestNoChildOutlivesANewApplication(t *testing.T) {
	s := newApplicationScenario("new-and-deleted", webSpec+", tier: development, database: {deletionPolicy: Delete}, cache: {}")
	deletion := &faultMode{name: "deleted", class: classAroundWrite,
		inject: func(ctx context.Context, p *operatorProcess, e apiRequest) error {
			if err := remove(shopApplication).do(p.run); err != nil {
				panic(err)
			}
			return e.send(ctx)
		}}
	writes := referenceRun(t, s).writes
	NewWithT(t).Expect(writes).To(ContainElement(ContainSubstring(databaseCluster)))
	for _, write := range writes {
		f := &fault{deletion, write}
		t.Run(f.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := s.execute(t, f)
				var left []string
				for _, o := range r.world.Objects() {
					if o.GetNamespace() == "platform" && strings.HasPrefix(o.GetName(), "shop") {
						left = append(left, o.GetKind()+" "+o.GetName())
					}
				}
				// The Secret for user-provided values has no owner reference, so it is not deleted with the
				// Application.
				left = slices.DeleteFunc(left, func(object string) bool { return object == "Secret shop" })
				NewWithT(t).Expect(left).To(BeEmpty())
			})
		})
	}
}
