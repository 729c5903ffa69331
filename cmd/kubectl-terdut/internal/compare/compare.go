// Package compare describes how the workload that the operator renders for an Application differs from a workload that
// the Application replaces. The convert command checks its own result with it, and the plan command checks an adoption.
//
// Start reading at [WithRendered] and [Comparison.AddTo]. The comparison must never overlook a field. Each step lists the
// fields that it understands, and compares all others as JSON. A difference that has no explanation in this package
// therefore counts as a lost function. Notes must not quote variables, commands, annotations or files, because they can
// contain secrets.
package compare

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Notes lists the differences between two workloads as sentences, by their consequence.
type Notes struct {
	// Lost lists the functions that the Application does not provide.
	Lost []string `json:"lost,omitempty"`
	// Steps lists what a person must do before applying the Application.
	Steps []string `json:"steps,omitempty"`
	// Changed lists the differences in tuning and hardening.
	Changed []string `json:"changed,omitempty"`
}

// Lose notes a lost function.
func (n *Notes) Lose(format string, args ...any) { add(&n.Lost, format, args) }

// Require notes a manual step.
func (n *Notes) Require(format string, args ...any) { add(&n.Steps, format, args) }

// Change notes a difference in tuning or hardening.
func (n *Notes) Change(format string, args ...any) { add(&n.Changed, format, args) }

func add(list *[]string, format string, args []any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(*list, text) {
		*list = append(*list, text)
	}
}

// Comparison holds an original workload, and the one that the operator renders in its place.
type Comparison struct {
	Before, After *Workload
	// IsAdoption is true if the Application takes over the original Service, which then keeps its ports and its type.
	IsAdoption bool
	// configMap returns the data of a ConfigMap that either workload mounts, or nil if it is unknown. A file counts as
	// unchanged if its content is the same.
	configMap func(name string) map[string]string
}

// comparer holds the state of one comparison.
type comparer struct {
	Comparison
	*Notes
	// scratch maps each temporary directory of the original pod to the volume that replaces it.
	scratch map[string]string
}

// AddTo adds all differences to notes.
func (c Comparison) AddTo(notes *Notes) {
	run := &comparer{Comparison: c, Notes: notes, scratch: map[string]string{}}
	run.unknownFields()
	run.controller()
	run.metadata()
	run.pod()
	for _, p := range run.pairs() {
		run.container(p)
	}
	run.readiness()
	run.service()
}

// pair is a container of the original pod, and the container that replaces it.
type pair struct {
	before, after *corev1.Container
	// isMain is true if the replacement is the Application's main container, and not a sidecar.
	isMain bool
}

// pairs finds the replacement of each original container, and notes the containers that only one pod has. Names alone
// are not enough, because the operator names the main container after the Application.
func (c *comparer) pairs() (all []pair) {
	before, after := c.Before.Containers(), c.After.Containers()
	main := &c.After.Template.Spec.Containers[0]
	runsSame := func(a, b *corev1.Container) bool {
		return a.Image == b.Image && slices.Equal(a.Command, b.Command) && slices.Equal(a.Args, b.Args)
	}
	for _, matches := range []func(old, replacement *corev1.Container) bool{
		func(a, b *corev1.Container) bool { return b != main && a.Name == b.Name },
		runsSame,
		func(a, b *corev1.Container) bool { return a.Image == b.Image },
		func(a, b *corev1.Container) bool { return a.Name == b.Name },
		func(_, b *corev1.Container) bool { return b == main },
	} {
		after = slices.DeleteFunc(after, func(replacement *corev1.Container) bool {
			i := slices.IndexFunc(before, func(old *corev1.Container) bool {
				return c.Before.RunsOnce(old) == c.After.RunsOnce(replacement) && matches(old, replacement)
			})
			if i >= 0 {
				all = append(all, pair{before[i], replacement, replacement == main})
				before = slices.Delete(before, i, i+1)
			}
			return i >= 0
		})
	}
	for _, old := range before {
		c.Lose("Container %s no longer runs.", old.Name)
	}
	for _, added := range after {
		c.Change("The pods gain the container %s.", added.Name)
	}
	order := c.Before.Containers()
	slices.SortFunc(all, func(a, b pair) int { return slices.Index(order, a.before) - slices.Index(order, b.before) })
	c.checkOrder(all)
	return all
}

// checkOrder notes if the init containers no longer start in their original order.
func (c *comparer) checkOrder(all []pair) {
	order := c.After.Containers()
	inits := slices.DeleteFunc(slices.Clone(all), func(p pair) bool { return !c.Before.IsInit(p.before) })
	if !slices.IsSortedFunc(inits, func(a, b pair) int { return slices.Index(order, a.after) - slices.Index(order, b.after) }) {
		c.Lose("The init containers start in another order.")
	}
}
