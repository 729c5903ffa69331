package testenv

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// wakeAnnotation means nothing to the operator.
const wakeAnnotation = "example.com/woken"

// Reconcile asks for a reconcile of objects, and waits until the status of each confirms it. Their earlier reconciles
// have ended then.
func (x *Install) Reconcile(objects ...client.Object) {
	x.t.Helper()
	token := rand.Text()
	for _, o := range objects {
		kind, err := x.env.Admin.GroupVersionKindFor(o)
		x.Expect(err).NotTo(gomega.HaveOccurred())
		x.Annotate(o, kind.Group+"/reconcile", token)
		x.Eventually(func() (string, error) {
			readErr := x.Read(o)
			_, _, reconciled := o.(withStatus).StatusFields()
			return *reconciled, readErr
		}).Should(gomega.Equal(token), func() string { return describe(o) })
	}
}

// Wake starts a reconcile in place of a timer of the operator, and does not wait. Unlike Reconcile, it retries nothing
// that has failed.
func (x *Install) Wake(o client.Object) {
	x.t.Helper()
	err := x.env.Admin.Patch(x.t.Context(), o.DeepCopyObject().(client.Object), WakePatch())
	x.Expect(client.IgnoreNotFound(err)).To(gomega.Succeed())
}

// WhileWaking wakes an object repeatedly while a test waits. It replaces a timer of the operator that takes a minute or
// more. Because it would also hide a missing watch or poll, do not use it for shorter waits.
func (x *Install) WhileWaking(o client.Object, wait func()) {
	x.t.Helper()
	x.WhileAnnotating(o, wakeAnnotation, wait)
}

// WhileAnnotating gives an annotation new values while a test waits. The pauses grow, because each write makes a running
// reconcile start over.
func (x *Install) WhileAnnotating(o client.Object, annotation string, wait func()) {
	x.t.Helper()
	target := o.DeepCopyObject().(client.Object)
	done := make(chan struct{})
	var annotating sync.WaitGroup
	defer annotating.Wait()
	defer close(done)
	annotating.Go(func() {
		for pause := time.Second; ; pause *= 2 {
			if err := x.env.Admin.Patch(x.t.Context(), target, newValue(annotation)); client.IgnoreNotFound(err) != nil {
				x.t.Error(err)
			}
			select {
			case <-done:
				return
			case <-time.After(pause):
			}
		}
	})
	wait()
}

// WakePatch returns a patch that starts a reconcile, as Wake does.
func WakePatch() client.Patch { return newValue(wakeAnnotation) }

func newValue(annotation string) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, annotation, rand.Text()))
}

// Writes returns the writes to the server and into its namespaces, Events included, during three requested reconciles of
// each resource, so none may be paused. A status that only confirms a request does not count.
func (x *Install) Writes() []string {
	x.t.Helper()
	const rounds = 3
	resources := x.resources()
	x.Reconcile(resources...) // the last change may be under way
	x.Reconcile(resources...)
	before := x.statuses(resources)
	writes := x.writesDuring(func() {
		for range rounds {
			x.Reconcile(resources...)
			x.Expect(x.statuses(resources)).To(gomega.Equal(before))
		}
	})
	return WithoutConfirmations(writes, rounds*len(resources))
}

// WithoutConfirmations removes one write of a status for each requested reconcile.
func WithoutConfirmations(writes []string, confirmations int) []string {
	return slices.DeleteFunc(writes, func(write string) bool {
		if !strings.HasSuffix(write, "/status") {
			return false
		}
		confirmations--
		return confirmations >= 0
	})
}

// WritesInResyncs is Writes for three resyncs. The operator must have a short one.
func (x *Install) WritesInResyncs() []string {
	x.t.Helper()
	x.Reconcile(x.resources()...)
	x.awaitResyncs(2) // the cache gets the confirmations
	return x.writesDuring(func() { x.awaitResyncs(3) })
}

// awaitResyncs waits until the operator has listed the server's teams n more times.
func (x *Install) awaitResyncs(n int) {
	x.t.Helper()
	lists := func() int { return strings.Count(strings.Join(x.Peer.Calls("GET"), ";")+";", "GET /api/teams;") }
	before := lists()
	x.Eventually(lists).Should(gomega.BeNumerically(">=", before+n))
}

func (x *Install) writesDuring(f func()) []string {
	x.Peer.ResetRequests()
	before := len(x.env.Requests.writesAndEvents(x.Platform, x.Tenant))
	f()
	return append(x.Peer.Writes(), x.env.Requests.writesAndEvents(x.Platform, x.Tenant)[before:]...)
}

// resources returns the resources of module terdut in both namespaces.
func (x *Install) resources() (all []client.Object) {
	x.t.Helper()
	for _, list := range []client.ObjectList{
		&v1alpha1.TerdutTeamList{}, &v1alpha1.TerdutEscalationRuleList{}, &v1alpha1.TerdutDeadmanSwitchList{},
		&v1alpha1.TerdutAlertSourceList{}, &v1alpha1.TerdutServerList{},
	} {
		for _, namespace := range []string{x.Platform, x.Tenant} {
			x.Expect(x.env.Admin.List(x.t.Context(), list, client.InNamespace(namespace))).To(gomega.Succeed())
			items, err := meta.ExtractList(list)
			x.Expect(err).NotTo(gomega.HaveOccurred())
			for _, item := range items {
				all = append(all, item.DeepCopyObject().(client.Object))
			}
		}
	}
	return all
}

// statuses returns the status of each resource as it was read last, without the confirmation of a request.
func (x *Install) statuses(resources []client.Object) (all []any) {
	for _, resource := range resources {
		o := resource.DeepCopyObject()
		_, _, reconciled := o.(withStatus).StatusFields()
		*reconciled = ""
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
		x.Expect(err).NotTo(gomega.HaveOccurred())
		all = append(all, content["status"])
	}
	return all
}
