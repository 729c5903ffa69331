package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// warnOfExpiry records a warning Event for the owner when the sandbox's expiry approaches, once for each warning
// threshold. It also schedules a reconcile for the time of the expiry.
func warnOfExpiry(w *status.Writer, app *v1alpha1.App) {
	now, expiry := w.Now(), sandbox.Expiry(app)
	due := sandbox.WarningDue(expiry, now)
	if due != 0 && (app.Status.ExpiryWarning == 0 || due < app.Status.ExpiryWarning) {
		warnOwner(w.Reporter, app, v1alpha1.EventExpiresSoon,
			"the sandbox expires on %s and will then be suspended. To keep it running, set a later spec.expiry",
			expiry.UTC().Format(time.DateOnly))
	}
	app.Status.ExpiryWarning = due
	if expiry != nil && now.Before(expiry.Time) {
		w.RequeueAfter(expiry.Sub(now))
	}
}

// suspendOrResume stops the workloads of a sandbox that must be suspended, and restarts them when the suspension ends.
// It reports the result in the Running condition.
func (r *Reconciler) suspendOrResume(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (found status.Findings) {
	if box.Stop == "" {
		found.Report(r.resume(ctx, w, box), running(w, box))
		return found
	}
	w.RequeueAfter(sandbox.PodGrace)
	overdue, err := r.suspend(ctx, w, box)
	if err != nil {
		return status.Findings{Err: err}
	}
	found.Add(r.verifyPause(ctx, box))
	if c := meta.FindStatusCondition(box.App.Status.Conditions, v1alpha1.ConditionRunning); c == nil || c.Reason != box.Stop {
		warnOwner(r.Status, box.App, v1alpha1.EventSuspended, "suspended the sandbox, which stops all of its "+
			"workloads (reason: %s)", box.Stop)
	}
	message := box.StopMessage()
	if len(overdue) > 0 {
		message += "; these pods were deleted, but their nodes have not stopped them yet: " + status.Shorten(strings.Join(overdue, ", "))
	}
	if box.Stop == v1alpha1.ReasonRequested {
		found.SetCondition(status.False(v1alpha1.ConditionRunning, box.Stop, message))
		w.Stopped(v1alpha1.ReasonSuspended, message)
	} else {
		found.Add(status.Stalled(v1alpha1.ConditionRunning, box.Stop, "%s", message))
	}
	return found
}

// running returns the Running condition of a sandbox that is not suspended, and notes its warnings.
func running(w *status.Writer, box sandbox.Sandbox) metav1.Condition {
	message, warnings := box.RunningMessage(w.Now())
	w.Note(v1alpha1.ConditionRunning, warnings...)
	return ready(v1alpha1.ConditionRunning, message)
}

// enforceWithoutClass removes former owners and carries out a suspension when the sandbox cannot be rendered, for
// example because its AppClass is missing.
//
// Failures are reported in the Running condition. Every reconcile sets that condition again, so an old failure does not
// remain in the status.
func (r *Reconciler) enforceWithoutClass(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (found status.Findings) {
	if namespace, err := r.readNamespace(ctx, box); namespace == nil {
		return status.Findings{Err: err}
	}
	found.Merge(r.revoke(ctx, w, box))
	warnOfExpiry(w, box.App)
	if box.Stop == "" {
		// Refresh the message of the Running condition. It may still describe a budget, which is not enforced without
		// the AppClass.
		if meta.IsStatusConditionTrue(box.App.Status.Conditions, v1alpha1.ConditionRunning) {
			found.SetCondition(running(w, box))
		}
		return found
	}
	found.Merge(r.blockNewPods(ctx, w, box))
	found.Merge(r.suspendOrResume(ctx, w, box))
	return found
}

// blockNewPods makes the ResourceQuota of a suspended sandbox reject pods, and its AppProject block syncs. It keeps their
// other values, so it needs no AppClass.
func (r *Reconciler) blockNewPods(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (found status.Findings) {
	quota := &corev1.ResourceQuota{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: sandbox.QuotaName}, quota)
	if client.IgnoreNotFound(err) == nil {
		err = r.apply(ctx, w, box.App, v1alpha1.ConditionRunning, box.Quota(quota.Spec.Hard))
	}
	found.Add(err)
	projects, err := listProjects(ctx, r.Live, box)
	found.Add(err)
	for _, project := range projects {
		argo := &v1alpha1.ArgoCD{Namespace: project.GetNamespace(), SourceRepos: specOf[sandbox.ProjectSpec](project).SourceRepos}
		found.Add(r.apply(ctx, w, box.App, v1alpha1.ConditionRunning, box.Project(argo)))
	}
	return found
}

// suspend records the suspension in the App's status, and then stops the sandbox's workloads. It returns the names of
// the pods that should have terminated by now but have not.
func (r *Reconciler) suspend(ctx context.Context, w *status.Writer, box sandbox.Sandbox) ([]string, error) {
	s := box.App.Status.Suspension
	if s == nil {
		s = &v1alpha1.Suspension{Reason: box.Stop, Since: metav1.NewTime(r.Status.Now())}
		box.App.Status.Suspension = s
	}
	// An exceeded budget replaces any earlier reason. It then remains the recorded reason until a user resumes the
	// sandbox.
	if box.Stop == v1alpha1.ReasonBudgetExceeded {
		s.Reason = box.Stop
	}
	// Save the suspension before stopping anything. Workloads are only restarted if the status records a suspension, so
	// a crash between the two steps could otherwise leave them stopped.
	if err := w.Save(ctx); err != nil {
		return nil, err
	}
	return r.stopAll(ctx, box, r.Status.Now().Sub(s.Since.Time))
}

// stopAll stops all workloads in the sandbox, except for running migrations. The age parameter is the time since the
// suspension began. If one workload cannot be stopped, the others are still processed.
//
// After sandbox.PodGrace, stopAll also deletes the remaining pods. These can belong to third-party operators, to
// StatefulSets that cannot be scaled down without losing their claims, or to an owner who is evading the suspension.
func (r *Reconciler) stopAll(ctx context.Context, box sandbox.Sandbox, age time.Duration) (overdue []string, err error) {
	pods, inSandbox := &corev1.PodList{}, client.InNamespace(box.Name())
	jobs, err := list(ctx, r.Live, sandbox.JobKind, inSandbox)
	if err = errors.Join(err, r.Live.List(ctx, pods, inSandbox)); err != nil {
		return nil, fmt.Errorf("list the Jobs and pods in the sandbox: %w", err)
	}
	exempt := sandbox.Exempt(jobs, pods.Items, age)
	stopping := slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return exempt.Has(pod.UID) })
	overdue = sandbox.Overdue(stopping, age)
	// Delete pods with a long termination grace period before their workloads are stopped, so that the period can be
	// capped. If their controllers deleted them first, the kubelet would keep using the long grace period of that first
	// deletion.
	err = r.deletePods(ctx, stopping, func(pod *corev1.Pod) bool {
		return sandbox.HasLongGrace(pod) && (age >= sandbox.PodGrace || !sandbox.IsDatabase(pod))
	})
	err = errors.Join(err, r.patchWorkloads(ctx, box, func(w *sandbox.Workload, o *unstructured.Unstructured) {
		sandbox.RescueClaims(o)
		if !exempt.Has(o.GetUID()) && !sandbox.WouldLoseClaims(o, age) {
			w.Stop(o)
		}
	}))
	err = errors.Join(err, r.deletePods(ctx, stopping, func(pod *corev1.Pod) bool {
		return age >= sandbox.PodGrace && sandbox.IsLive(pod) && !sandbox.HasLongGrace(pod)
	}))
	return overdue, err
}

// deletePods deletes the pods for which isDue returns true. It caps their termination grace period at
// sandbox.MaxGraceSeconds.
func (r *Reconciler) deletePods(ctx context.Context, pods []corev1.Pod, isDue func(*corev1.Pod) bool) (errs error) {
	for i := range pods {
		pod := &pods[i]
		if !isDue(pod) {
			continue
		}
		var options []client.DeleteOption
		if sandbox.HasLongGrace(pod) {
			options = append(options, client.GracePeriodSeconds(sandbox.MaxGraceSeconds))
		}
		errs = errors.Join(errs, apply.Delete(ctx, r.Client, pod, options...))
	}
	return errs
}

// resume restarts the workloads that a suspension stopped, and then removes the suspension from the App's status. An App
// that has not run yet may have been assigned a stopped sandbox, such as that of a deleted App, and restarts it too.
func (r *Reconciler) resume(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	isSuspended := box.App.Status.Suspension != nil
	hasRun := meta.IsStatusConditionTrue(box.App.Status.Conditions, v1alpha1.ConditionRunning)
	if !isSuspended && (hasRun || box.IsNew) {
		return nil
	}
	if err := r.patchWorkloads(ctx, box, (*sandbox.Workload).Start); err != nil || !isSuspended {
		return err
	}
	box.App.Status.Suspension = nil
	w.Event(v1alpha1.EventResumed, "resumed the sandbox and restarted the workloads that the suspension had stopped")
	return nil
}

// patchWorkloads calls change for each workload in the sandbox, and patches the workloads that were modified. It then
// gives up the operator's ownership of the patched spec fields, so that users can still apply their manifests without a
// conflict.
func (r *Reconciler) patchWorkloads(
	ctx context.Context, box sandbox.Sandbox, change func(*sandbox.Workload, *unstructured.Unstructured),
) (errs error) {
	for _, w := range sandbox.Workloads {
		objects, err := list(ctx, r.Live, w.Kind, client.InNamespace(box.Name()))
		errs = errors.Join(errs, err)
		for _, before := range objects {
			o := before.DeepCopy()
			change(&w, o)
			if err = r.patchWorkload(ctx, &w, &before, o); client.IgnoreNotFound(err) != nil {
				errs = errors.Join(errs, fmt.Errorf("change %s %s: %w", w.Kind.Kind, o.GetName(), err))
			}
		}
	}
	return errs
}

func (r *Reconciler) patchWorkload(ctx context.Context, w *sandbox.Workload, before, after *unstructured.Unstructured) error {
	if !equality.Semantic.DeepEqual(before, after) {
		//nolint:forbidigo // with a lock, a tenant who keeps changing a workload could prevent its stop
		if err := r.Client.Patch(ctx, after, client.MergeFrom(before)); err != nil {
			return err
		}
	}
	// Only give up fields of the objects that a suspension can stop. The other objects include the Deployments of an
	// Application, which the steward module patches under the same field manager. Their fields must remain owned.
	if !w.CanStop(after) {
		return nil
	}
	if err := apply.ReleaseField(ctx, r.Client, after, "spec", w.Field); err != nil {
		return err
	}
	return apply.ReleaseField(ctx, r.Client, after, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
}
