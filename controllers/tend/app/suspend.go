package app

import (
	"context"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// warnings are the days before the expiry on which the owner is warned.
var warnings = []int32{1, 3, 14}

// decide finds out whether anything may run in the sandbox, and warns before it expires.
func (p *pass) decide(context.Context) {
	now := p.Status.Now()
	p.stop = whyStopped(p.app, overBudget(p.app.Status.CostStatus, p.class, now), now)
	if p.stop == v1alpha1.ReasonBudgetExceeded && p.app.Status.CostStatus != nil {
		p.app.Status.CostStatus.State = v1alpha1.CostSuspended
	}
	due := warningDue(p.app.Spec.Expiry, now)
	if due != 0 && (p.app.Status.ExpiryWarning == 0 || due < p.app.Status.ExpiryWarning) {
		p.tellOwner(v1alpha1.EventExpiresSoon, "the sandbox is suspended on %s: set a later spec.expiry to keep it", p.app.Spec.Expiry.UTC().Format(time.DateOnly))
	}
	p.app.Status.ExpiryWarning = due
}

// warningDue returns the last warning before the expiry that is due, in days, or 0.
func warningDue(expiry *metav1.Time, now time.Time) int32 {
	if expiry == nil || !now.Before(expiry.Time) {
		return 0
	}
	for _, days := range warnings {
		if expiry.Sub(now) <= time.Duration(days)*24*time.Hour {
			return days
		}
	}
	return 0
}

// whyStopped returns the reason why nothing may run in the sandbox, or "". After the budget was
// exceeded, a person has to resume the sandbox.
func whyStopped(app *v1alpha1.App, overBudget bool, now time.Time) string {
	value, resumed := app.Annotations[v1alpha1.AnnotationResume]
	until, err := parseDate(value)
	stopped := app.Status.Suspension
	switch {
	case app.Spec.Suspended:
		return v1alpha1.ReasonRequested
	case resumed && err == nil && now.Before(until):
		return ""
	case app.Spec.Expiry != nil && !now.Before(app.Spec.Expiry.Time):
		return v1alpha1.ReasonExpired
	case overBudget, stopped != nil && stopped.Reason == v1alpha1.ReasonBudgetExceeded && (!resumed || value != "" || isSpent(app.Status.CostStatus)):
		return v1alpha1.ReasonBudgetExceeded
	}
	return ""
}

// isSpent reports whether the budget is spent by what is known. While a sandbox is stopped, OpenCost
// knows no costs of today.
func isSpent(cost *v1alpha1.CostStatus) bool {
	return cost != nil && number(cost.Spent) >= number(cost.Limit)
}

// parseDate accepts a date or a time.
func parseDate(text string) (time.Time, error) {
	if at, err := time.Parse(time.DateOnly, text); err == nil {
		return at, nil
	}
	return time.Parse(time.RFC3339, text)
}

// workload is a kind that runs pods, with the field that stops it.
type workload struct {
	kind    schema.GroupVersionKind
	field   string
	stopped any
}

var workloads = []workload{
	// The first one stops the Deployments that belong to it, and its database.
	{schema.GroupVersionKind{Group: "platform.steward.sh", Version: "v1alpha1", Kind: "Application"}, "suspended", true},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "StatefulSet"}, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "CronJob"}, "suspend", true},
}

// workloads stops what runs in a suspended sandbox, and starts it again when the suspension ends.
func (p *pass) workloads(ctx context.Context) {
	if p.stop == "" {
		p.resume(ctx)
		return
	}
	p.w.RequeueAfter(reviewInterval)
	if err := p.suspend(ctx); err != nil {
		p.Add(err)
		return
	}
	if c := meta.FindStatusCondition(p.app.Status.Conditions, v1alpha1.ConditionRunning); c == nil || c.Reason != p.stop {
		p.tellOwner(v1alpha1.EventSuspended, "everything in the sandbox is stopped: %s", p.stop)
	}
	if p.stop == v1alpha1.ReasonRequested {
		const message = "the sandbox is suspended, because spec.suspended is true"
		p.Holds(status.False(v1alpha1.ConditionRunning, p.stop, message))
		p.w.Stopped(v1alpha1.ReasonSuspended, message)
		return
	}
	p.Add(status.Stalled(v1alpha1.ConditionRunning, p.stop, "%s", map[string]string{
		v1alpha1.ReasonExpired: "the sandbox has expired: set a later spec.expiry",
		v1alpha1.ReasonBudgetExceeded: "the budget of the month is spent: raise spec.resourceCaps.monthlyCost and set the annotation " +
			v1alpha1.AnnotationResume + "= (empty), or ask the platform team for a date until which the budget does not count",
	}[p.stop]))
}

// stopWithoutClass stops a sandbox that is suspended or has expired while its class cannot be read.
func (p *pass) stopWithoutClass(ctx context.Context) {
	p.stop = whyStopped(p.app, false, p.Status.Now())
	if p.stop == "" || !meta.IsStatusConditionTrue(p.app.Status.Conditions, v1alpha1.ConditionNamespaceReady) {
		return
	}
	if err := p.namespace(ctx); err != nil {
		p.Add(err)
		return
	}
	p.workloads(ctx)
}

// suspend stops all workloads. What still runs a minute later is deleted: pods of Jobs, of other
// operators, and of owners who found a way around. The quota admits no new ones.
func (p *pass) suspend(ctx context.Context) error {
	s := p.app.Status.Suspension
	if s == nil {
		s = &v1alpha1.Suspension{Reason: p.stop, Since: metav1.NewTime(p.Status.Now())}
		p.app.Status.Suspension = s
	}
	if p.stop == v1alpha1.ReasonBudgetExceeded { // it stays the reason until a person resumes the sandbox
		s.Reason = p.stop
	}
	// Recorded before anything is stopped: else nothing would start it again after a crash.
	if err := p.w.Save(ctx); err != nil {
		return err
	}
	if err := p.each(ctx, (*workload).stop); err != nil || p.Status.Now().Sub(s.Since.Time) < reviewInterval {
		return err
	}
	pods := &corev1.PodList{}
	if err := p.Live.List(ctx, pods, client.InNamespace(v1alpha1.NamespaceName(p.app.Name))); err != nil {
		return fmt.Errorf("list the pods of the sandbox: %w", err)
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		if pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue
		}
		if err := p.Client.Delete(ctx, pod); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete pod %s: %w", pod.Name, err)
		}
	}
	return nil
}

// resume starts what was stopped, and forgets the suspension.
func (p *pass) resume(ctx context.Context) {
	if p.app.Status.Suspension != nil {
		if err := p.each(ctx, (*workload).start); err != nil {
			p.Add(err)
			return
		}
		p.app.Status.Suspension = nil
		p.w.Event(v1alpha1.EventResumed, "what ran before was started again")
	}
	p.Holds(status.True(v1alpha1.ConditionRunning, v1alpha1.ReasonReady, "the sandbox is not suspended"))
}

// each changes the workloads of the sandbox, and writes those that are different then.
func (p *pass) each(ctx context.Context, change func(*workload, *unstructured.Unstructured)) error {
	for i := range workloads {
		w, list := &workloads[i], &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(w.kind.GroupVersion().WithKind(w.kind.Kind + "List"))
		if err := p.Live.List(ctx, list, client.InNamespace(v1alpha1.NamespaceName(p.app.Name))); apply.NotServed(err) {
			continue
		} else if err != nil {
			return fmt.Errorf("list %s: %w", w.kind.Kind, err)
		}
		for j := range list.Items {
			o := &list.Items[j]
			before := o.DeepCopy()
			if change(w, o); equality.Semantic.DeepEqual(before, o) {
				continue
			}
			if err := p.Client.Patch(ctx, o, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("change %s %s: %w", w.kind.Kind, o.GetName(), err)
			}
		}
	}
	return nil
}

// stop stops a workload, and notes how many pods it had when it was stopped for the first time.
func (w *workload) stop(o *unstructured.Unstructured) {
	if metav1.GetControllerOf(o) != nil || w.isStopped(o) { // an owner would start it again
		return
	}
	if o.GetAnnotations()[v1alpha1.AnnotationStopped] == "" {
		replicas, _, _ := unstructured.NestedInt64(o.Object, "spec", "replicas") // 0 for what has none
		_ = unstructured.SetNestedField(o.Object, fmt.Sprint(replicas), "metadata", "annotations", v1alpha1.AnnotationStopped)
	}
	_ = unstructured.SetNestedField(o.Object, w.stopped, "spec", w.field) // the API server has checked the types
}

// start starts a workload that was stopped. One that runs already was started by Git or by a
// person, and stays as it is.
func (w *workload) start(o *unstructured.Unstructured) {
	replicas, err := strconv.ParseInt(o.GetAnnotations()[v1alpha1.AnnotationStopped], 10, 32)
	if err != nil {
		return
	}
	unstructured.RemoveNestedField(o.Object, "metadata", "annotations", v1alpha1.AnnotationStopped)
	var before any = false
	if w.field == "replicas" {
		before = replicas
	}
	if w.isStopped(o) {
		_ = unstructured.SetNestedField(o.Object, before, "spec", w.field)
	}
}

func (w *workload) isStopped(o *unstructured.Unstructured) bool {
	value, _, err := unstructured.NestedFieldNoCopy(o.Object, "spec", w.field)
	return err == nil && value == w.stopped
}
