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

// wakeAnnotation is an annotation that tests change to trigger a reconcile. The operator does not interpret its value.
const wakeAnnotation = "example.com/woken"

// Reconcile requests a reconcile of each object by setting its `reconcile` annotation, and waits until the object's
// status acknowledges the request. When it returns, all earlier reconciles of these objects have finished.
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

// Wake triggers a reconcile of an object, so that a test does not have to wait for one of the operator's timers. It
// does not wait for the reconcile. Unlike [Install.Reconcile], it does not make the operator retry operations that have
// failed.
func (x *Install) Wake(o client.Object) {
	x.t.Helper()
	err := x.env.Admin.Patch(x.t.Context(), o.DeepCopyObject().(client.Object), WakePatch())
	x.Expect(client.IgnoreNotFound(err)).To(gomega.Succeed())
}

// WhileWaking triggers reconciles of an object repeatedly while the wait function runs. Use it only to skip operator
// timers of a minute or more. Do not use it for shorter waits, because the extra reconciles would hide a missing watch
// or poll.
func (x *Install) WhileWaking(o client.Object, wait func()) {
	x.t.Helper()
	x.WhileAnnotating(o, wakeAnnotation, wait)
}

// WhileAnnotating repeatedly sets an annotation of an object to a new value while the wait function runs. The interval
// doubles each time, because each write forces a reconcile that is in progress to start over.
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

// WakePatch returns a patch that triggers a reconcile by changing an annotation, like [Install.Wake].
func WakePatch() client.Patch { return newValue(wakeAnnotation) }

func newValue(annotation string) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, annotation, rand.Text()))
}

// Writes reconciles each terdut resource of this Install three times, and returns the writes that the operator made
// meanwhile. Tests use it to verify that the operator is idle once everything is in sync.
//
// The result contains writes to terdut-server and to the Install's namespaces, including Events. It excludes the status
// updates that only acknowledge the reconcile requests. No resource may be paused.
func (x *Install) Writes() []string {
	x.t.Helper()
	const rounds = 3
	resources := x.resources()
	// Let the operator settle first, because it may still be processing the test's last change.
	x.Reconcile(resources...)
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

// WithoutConfirmations removes up to the given number of status updates from a list of writes. The operator
// acknowledges each requested reconcile with one status update, so pass the number of requested reconciles.
func WithoutConfirmations(writes []string, confirmations int) []string {
	return slices.DeleteFunc(writes, func(write string) bool {
		if !strings.HasSuffix(write, "/status") {
			return false
		}
		confirmations--
		return confirmations >= 0
	})
}

// WritesInResyncs returns the writes that the operator makes during three periodic resyncs, to terdut-server and to the
// Install's namespaces. The operator must be running with a short resync interval.
func (x *Install) WritesInResyncs() []string {
	x.t.Helper()
	x.Reconcile(x.resources()...)
	// Give the operator's cache time to observe the status updates that acknowledged the reconcile requests.
	x.awaitResyncs(2)
	return x.writesDuring(func() { x.awaitResyncs(3) })
}

// awaitResyncs waits for n more resyncs. It detects a resync by the operator's request to list the teams on the server.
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

// resources returns all custom resources of the terdut module in the platform and tenant namespaces.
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

// statuses returns the status of each resource as it was last read. It clears the field that acknowledges reconcile
// requests, so that statuses can be compared across requests.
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
