package faults

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
)

// newApplication creates an Application with the given fields in a settled cluster.
func newApplication(name, spec string, then ...step) *scenario {
	return &scenario{name: name, before: steps{apply(namespaces)}, steps: steps{application("shop", spec)}.and(then...)}
}

// TestNewApplicationIsNotReadLive checks that the patch that adds the finalizer replaces the live read of the Application.
// Data is still created only after a live read, because an outdated status could hide that the data was lost.
func TestNewApplicationIsNotReadLive(t *testing.T) {
	g := NewWithT(t)
	stateless := referenceOf(t, newApplication("new-stateless", web, ready(theShop)))
	g.Expect(stateless.reads).To(ConsistOf("K8S get " + thePods + " #1"))
	withData := referenceOf(t, newApplication("new-with-data", web+", tier: development, database: {}", ready(theShop)))
	g.Expect(withData.reads).To(ContainElement("K8S get " + theShop + " #1"))
}

// TestNoChildOutlivesANewApplication deletes a new Application just before each of the operator's writes in turn.
func TestNoChildOutlivesANewApplication(t *testing.T) {
	s := newApplication("new-and-deleted", web+", tier: development, database: {}, cache: {}")
	deletion := &mode{name: "deleted", class: aroundWrites, inject: func(ctx context.Context, p *process, e exchange) error {
		if err := remove(theShop).do(p.run); err != nil {
			panic(err)
		}
		return e.send(ctx)
	}}
	writes := referenceOf(t, s).writes
	NewWithT(t).Expect(writes).To(ContainElement(ContainSubstring(theDatabase)))
	for _, write := range writes {
		f := &fault{deletion, write}
		t.Run(f.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := s.play(t, f)
				var left []string
				for _, o := range r.world.Objects() {
					if o.GetNamespace() == "platform" && strings.HasPrefix(o.GetName(), "shop") {
						left = append(left, o.GetKind()+" "+o.GetName())
					}
				}
				// The Secret that users fill has no owner, and always stays.
				left = slices.DeleteFunc(left, func(object string) bool { return object == "Secret shop" })
				NewWithT(t).Expect(left).To(BeEmpty())
			})
		})
	}
}
