// Package app contains the controllers for Apps. An App is a sandbox: a namespace with the quotas, network policies,
// budget and access rules that its AppClass prescribes. This package reads and writes the cluster, and leaves rendering
// and most decisions to the packages sandbox, budget and promotion.
//
// Three controllers reconcile each App, so that enforcing a sandbox's rules never waits for an external system:
//   - [Reconciler] provisions, suspends, resumes and deletes the sandbox. Start reading at [Reconciler.Reconcile].
//   - [CostReconciler] reads the sandbox's costs from OpenCost, and records in the status whether they require a
//     suspension.
//   - The reconciler in package review manages the pull request that promotes the App to production. [SetupReviews]
//     registers it.
//
// A sandbox's "perimeter" is the set of network policies that isolate it, and its "caps" are its resource limits and
// budget.
//
// Changes must preserve two invariants. First, the owner and Argo CD only gain access after the quotas and network
// policies are in place. Second, an unrelated failure must not prevent a suspension. Most steps therefore collect their
// errors in a status.Findings, and the reconcile continues.
package app

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// +kubebuilder:rbac:groups=tendtech.io,resources=apps,verbs=get;list;watch;patch;administer
// +kubebuilder:rbac:groups=tendtech.io,resources=apps/status,verbs=update
// +kubebuilder:rbac:groups=tendtech.io,resources=appclasses,verbs=list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=apps.tendtech.io,verbs=get
// +kubebuilder:rbac:groups="",resources=namespaces;resourcequotas;limitranges;configmaps,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=namespaces;configmaps;resourcequotas;secrets,verbs=delete
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=serviceaccounts,verbs=get;patch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=cilium.io,resources=ciliumnetworkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=rbac.authorization.k8s.io,resources=rolebindings,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups=rbac.authorization.k8s.io,resources=rolebindings,resourceNames=tend-owner,verbs=delete
// +kubebuilder:rbac:groups=scheduling.k8s.io,resources=priorityclasses,verbs=list;watch
// +kubebuilder:rbac:groups=rbac.authorization.k8s.io,resources=clusterroles,resourceNames=tend-sandbox-owner,verbs=bind;get
// +kubebuilder:rbac:groups=argoproj.io,resources=appprojects,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=argoproj.io,resources=applications,verbs=list
// +kubebuilder:rbac:groups=tekton.dev,resources=pipelineruns,verbs=list;watch
// +kubebuilder:rbac:groups=apps,resources=deployments;statefulsets,verbs=list;patch
// +kubebuilder:rbac:groups=batch,resources=cronjobs;jobs,verbs=list;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;patch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=list
// +kubebuilder:rbac:groups=networking.k8s.io,resources=ingresses,verbs=list
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Reconciler provisions, suspends, resumes and deletes the sandbox of each App. All exported fields are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Applier *apply.Applier
	Status  *status.Reporter

	watches *optional.Watches[schema.GroupVersionKind]
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.App{}
	// Read the App from the API server instead of the cache, because acting on a stale App could wrongly stop or delete
	// workloads.
	if err := r.Live.Get(ctx, req.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(app)
	w.Requires(v1alpha1.ConditionNamespaceReady, v1alpha1.ConditionCapsEnforced, v1alpha1.ConditionPerimeterReady,
		v1alpha1.ConditionAccessReady, v1alpha1.ConditionRunning)
	switch {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, app))
	// Use PauseRequested instead of Paused. Paused is also true for an App with an undecodable value, and such an App
	// must still be suspended when that is due.
	case w.PauseRequested():
		return w.Pause(ctx)
	// An App without a class was created by Tend, the predecessor of this module. It cannot be reconciled, because it
	// fails the CRD's validation and the API server would reject the patch that adds the finalizer.
	case app.Spec.ClassRef.Name == "" && decode.Check(app) == nil:
		return w.Finish(ctx, status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonClassNotFound,
			"the App was created by Tend, the predecessor of this operator, and has no AppClass. Set spec.classRef, "+
				"and in the same update rewrite each item of spec.dataScopes as {name: ...}. See "+
				"docs/start/differences.md#tend"))
	}
	// Continue if the annotations cannot be updated, for example because they exceed the size limit. That failure must
	// not prevent a suspension.
	patched, patchErr := r.annotate(ctx, app)
	if patched {
		return ctrl.Result{}, nil // the patch triggers the next reconcile
	}
	if err := w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	found := r.reconcileSandbox(ctx, w, app)
	return w.Finish(ctx, errors.Join(patchErr, found.Err), found.Conditions...)
}

// reconcileSandbox provisions the sandbox, stops or starts its workloads, and records its latest build.
func (r *Reconciler) reconcileSandbox(ctx context.Context, w *status.Writer, app *v1alpha1.App) (found status.Findings) {
	box, err := r.read(ctx, app)
	if err != nil {
		found.Add(err)
		found.Merge(r.enforceWithoutClass(ctx, w, box))
		return found
	}
	found.SetCondition(ready(v1alpha1.ConditionClassReady, "AppClass "+box.Class.Name+" applies"))
	ours, err := r.claimNamespace(ctx, w, &box)
	found.Add(err)
	if !ours {
		return found
	}
	found.SetCondition(ready(v1alpha1.ConditionNamespaceReady, "Namespace "+box.Name()+" exists"))
	found.Add(r.watches.EnsureAll(ctx, optionalKindsOf(box.Class)...))
	warnOfExpiry(w, app)
	found.Merge(r.provision(ctx, w, box, err != nil))
	found.Merge(r.suspendOrResume(ctx, w, box))
	found.Add(r.recordBuild(ctx, w, box))
	// Only initialize the state here. Package review maintains it afterwards, and this way does not have to update Apps
	// that have no promotion.
	if app.Status.State == "" {
		app.Status.State = v1alpha1.StateSandbox
	}
	return found
}

// read returns the Sandbox for an App, which includes its AppClass and the reason for a suspension, if any. If it
// returns an error, the Sandbox is still usable, but its AppClass is empty.
func (r *Reconciler) read(ctx context.Context, app *v1alpha1.App) (sandbox.Sandbox, error) {
	name, cost := app.Spec.ClassRef.Name, app.Status.CostStatus
	box := sandbox.Sandbox{
		App: app, Class: &v1alpha1.AppClass{},
		Stop: sandbox.WhyStopped(app, cost != nil && cost.State == v1alpha1.CostSuspended, r.Status.Now()),
	}
	if err := status.Unreadable(app, "changes are not applied"); err != nil {
		return box, err
	}
	class := &v1alpha1.AppClass{}
	switch err := r.Client.Get(ctx, client.ObjectKey{Name: name}, class); {
	case apierrors.IsNotFound(err):
		return box, status.Waiting(v1alpha1.ConditionClassReady, v1alpha1.ReasonClassNotFound,
			"AppClass %q does not exist. Ask the platform team to create it, or to move the App to another AppClass", name)
	case err != nil:
		return box, fmt.Errorf("read AppClass %s: %w", name, err)
	}
	if err := decode.Check(class); err != nil {
		// Report the problem on the AppClass as an Event, because an AppClass has no status.
		status.Emit(r.Status.Recorder, class, corev1.EventTypeWarning, "Invalid", err.Error())
		return box, status.Stalled(v1alpha1.ConditionClassReady, "Invalid",
			"the platform team has to change AppClass %s, because %v", name, err)
	}
	box.Class = class
	return box, nil
}
