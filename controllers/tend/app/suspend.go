package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// decide finds out whether anything may run in the sandbox, and warns before it expires.
func (p *pass) decide() {
	now := p.Status.Now()
	cost := p.app.Status.CostStatus
	p.stop = sandbox.WhyStopped(p.app, cost != nil && cost.State == v1alpha1.CostSuspended, now)
	due := sandbox.WarningDue(p.app.Spec.Expiry, now)
	if due != 0 && (p.app.Status.ExpiryWarning == 0 || due < p.app.Status.ExpiryWarning) {
		tellOwner(p.Status, p.app, v1alpha1.EventExpiresSoon, "the sandbox is suspended on %s: set a later spec.expiry to keep it", p.app.Spec.Expiry.UTC().Format(time.DateOnly))
	}
	p.app.Status.ExpiryWarning = due
	if expiry := p.app.Spec.Expiry; expiry != nil && now.Before(expiry.Time) {
		p.w.RequeueAfter(expiry.Sub(now))
	}
}

// workloads stops what runs in a suspended sandbox, and starts it again when the suspension ends.
func (p *pass) workloads(ctx context.Context) {
	if p.stop == "" {
		p.resume(ctx)
		return
	}
	p.w.RequeueAfter(sandbox.PodGrace)
	if err := p.suspend(ctx); err != nil {
		p.Add(err)
		return
	}
	p.Add(p.verifyPause(ctx))
	if c := meta.FindStatusCondition(p.app.Status.Conditions, v1alpha1.ConditionRunning); c == nil || c.Reason != p.stop {
		tellOwner(p.Status, p.app, v1alpha1.EventSuspended, "everything in the sandbox is stopped: %s", p.stop)
	}
	if p.stop == v1alpha1.ReasonRequested {
		const message = "the sandbox is suspended, because spec.suspended is true"
		p.Holds(status.False(v1alpha1.ConditionRunning, p.stop, message))
		p.w.Stopped(v1alpha1.ReasonSuspended, message)
		return
	}
	p.Add(status.Stalled(v1alpha1.ConditionRunning, p.stop, "%s%s", sandbox.ResumeProblem(p.app), map[string]string{
		v1alpha1.ReasonExpired: "the sandbox has expired: set a later spec.expiry",
		v1alpha1.ReasonBudgetExceeded: "the budget of the month is spent: raise spec.resourceCaps.monthlyCost if the AppClass allows more, and set the annotation " +
			v1alpha1.AnnotationResume + "= (empty), or ask the platform team for a date until which the budget does not count",
	}[p.stop]))
}

// enforceWithoutClass revokes rights and stops the sandbox while its class cannot be read. Quota and
// project keep the values that they have.
func (p *pass) enforceWithoutClass(ctx context.Context) {
	if namespace, err := p.readNamespace(ctx); namespace == nil {
		p.Add(err)
		return
	}
	p.Add(p.revoke(ctx))
	if p.decide(); p.stop == "" {
		return
	}
	quota := &corev1.ResourceQuota{}
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.box().Name(), Name: sandbox.QuotaName}, quota)
	if client.IgnoreNotFound(err) == nil {
		err = p.apply(ctx, v1alpha1.ConditionCapsEnforced, p.box().Quota(quota.Spec.Hard))
	}
	p.Add(err)
	projects, err := p.projects(ctx, p.Live)
	p.Add(err)
	for _, project := range projects {
		argo := &v1alpha1.ArgoCD{Namespace: project.GetNamespace(), SourceRepos: specOf[sandbox.ProjectSpec](project).SourceRepos}
		p.Add(p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Project(argo)))
	}
	p.workloads(ctx)
}

// suspend records the suspension, and carries it out.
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
	return p.stopAll(ctx, p.Status.Now().Sub(s.Since.Time))
}

// stopAll stops all workloads, and deletes the pods that remain after the grace period: those of other
// operators, and of owners who found a way around. One that cannot be stopped protects no other.
func (p *pass) stopAll(ctx context.Context, age time.Duration) error {
	pods, inSandbox := &corev1.PodList{}, client.InNamespace(p.box().Name())
	jobs, err := list(ctx, p.Live, sandbox.JobKind, inSandbox)
	if err = errors.Join(err, p.Live.List(ctx, pods, inSandbox)); err != nil {
		return fmt.Errorf("find what runs in the sandbox: %w", err)
	}
	exempt := sandbox.Exempt(jobs, pods.Items, age)
	err = p.each(ctx, func(w *sandbox.Workload, o *unstructured.Unstructured) {
		if !exempt.Has(o.GetUID()) {
			w.Stop(o)
		}
	})
	for i := range pods.Items {
		if pod := &pods.Items[i]; age >= sandbox.PodGrace && sandbox.IsLive(pod) && !exempt.Has(pod.UID) {
			err = errors.Join(err, client.IgnoreNotFound(p.Client.Delete(ctx, pod)))
		}
	}
	return err
}

// resume starts what was stopped, and forgets the suspension.
func (p *pass) resume(ctx context.Context) {
	if p.app.Status.Suspension != nil {
		if err := p.each(ctx, (*sandbox.Workload).Start); err != nil {
			p.Add(err)
			return
		}
		p.app.Status.Suspension = nil
		p.w.Event(v1alpha1.EventResumed, "what ran before was started again")
	}
	p.Holds(status.True(v1alpha1.ConditionRunning, v1alpha1.ReasonReady, "the sandbox is not suspended"))
}

// each changes the workloads of the sandbox, and writes those that are different then.
func (p *pass) each(ctx context.Context, change func(*sandbox.Workload, *unstructured.Unstructured)) (errs error) {
	for _, w := range sandbox.Workloads {
		objects, err := list(ctx, p.Live, w.Kind, client.InNamespace(p.box().Name()))
		errs = errors.Join(errs, err)
		for _, before := range objects {
			o := before.DeepCopy()
			if change(&w, o); equality.Semantic.DeepEqual(&before, o) {
				continue
			}
			if err = p.Client.Patch(ctx, o, client.MergeFrom(&before)); client.IgnoreNotFound(err) != nil {
				errs = errors.Join(errs, fmt.Errorf("change %s %s: %w", w.Kind.Kind, o.GetName(), err))
			}
		}
	}
	return errs
}
