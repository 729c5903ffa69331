// Package app reconciles Apps: governed sandboxes with a budget and a reviewed way to
// production. It reads, asks the packages sandbox, budget and promotion, and writes.
package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// +kubebuilder:rbac:groups=tendtech.io,resources=apps,verbs=get;list;watch;patch;administer
// +kubebuilder:rbac:groups=tendtech.io,resources=apps/status,verbs=update
// +kubebuilder:rbac:groups=tendtech.io,resources=appclasses,verbs=list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=apps.tendtech.io,verbs=get
// +kubebuilder:rbac:groups="",resources=namespaces;resourcequotas;limitranges;configmaps,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=namespaces;configmaps;secrets,verbs=delete
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=serviceaccounts,verbs=get;patch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=cilium.io,resources=ciliumnetworkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=rbac.authorization.k8s.io,resources=rolebindings,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups=rbac.authorization.k8s.io,resources=clusterroles,resourceNames=tend-sandbox-owner,verbs=bind;get
// +kubebuilder:rbac:groups=argoproj.io,resources=appprojects,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=argoproj.io,resources=applications,verbs=list
// +kubebuilder:rbac:groups=tekton.dev,resources=pipelineruns,verbs=list;watch
// +kubebuilder:rbac:groups=apps,resources=deployments;statefulsets,verbs=list;patch
// +kubebuilder:rbac:groups=batch,resources=cronjobs;jobs,verbs=list;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;patch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=list
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// pollInterval is the time between two looks at what is not watched.
const pollInterval = 15 * time.Second

// Reconciler reconciles Apps. All exported fields are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Applier *apply.Applier
	Status  *status.Reporter
	Git     *gitprovider.Clients
	// Polls has the time of the next request to the Git server, for each App.
	Polls *utilcache.Expiring

	optional optionalWatches
}

// pass is one reconcile of one App.
type pass struct {
	*Reconciler
	status.Findings
	w     *status.Writer
	app   *v1alpha1.App
	class *v1alpha1.AppClass
	// stop is the reason why nothing may run in the sandbox, or "".
	stop string
	// blocked is true if nobody may get new rights in the sandbox.
	blocked bool
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.App{}
	// Live, because what follows may stop or delete what runs. There are few Apps.
	if err := r.Live.Get(ctx, req.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	p := &pass{Reconciler: r, w: r.Status.For(app), app: app, class: &v1alpha1.AppClass{}}
	switch {
	case p.w.Deleting():
		return p.w.Finish(ctx, p.finalize(ctx))
	case p.w.Paused():
		return p.w.Pause(ctx)
	}
	for _, patch := range []func(context.Context) (bool, error){p.convertScopes, p.annotate} {
		changed, err := patch(ctx)
		if changed {
			return ctrl.Result{}, nil // which is an event
		}
		p.Add(err) // and nothing is held back: else an owner could fill the annotations
	}
	if err := p.w.AddFinalizer(ctx); err != nil {
		return p.w.Finish(ctx, err)
	}
	if err := p.readClass(ctx); err != nil {
		p.Add(err)
		p.enforceWithoutClass(ctx)
		return p.w.Finish(ctx, p.Err, p.Good...)
	}
	if err := p.claimNamespace(ctx); err != nil { // nothing is touched in a namespace that is not ours
		p.Add(err)
		return p.w.Finish(ctx, p.Err)
	}
	p.Add(r.optional.ensureFor(p.class))
	p.decide()
	p.provision(ctx)
	p.workloads(ctx)
	if err := p.build(ctx); err != nil { // a new request would get an older build
		p.Add(err)
	} else {
		p.promote(ctx)
	}
	return p.w.Finish(ctx, p.Err, p.Good...)
}

// Add records an error. One without a condition gets Ready, which would else keep its old message.
func (p *pass) Add(err error) {
	var known *status.Error
	if err != nil && !errors.As(err, &known) && !errors.Is(err, status.ErrStale) && !apierrors.IsConflict(err) {
		err = status.Unknown(v1alpha1.ConditionReady, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
	}
	p.Findings.Add(err)
}

func (p *pass) readClass(ctx context.Context) error {
	name := p.app.Spec.ClassRef.Name
	err := p.Client.Get(ctx, client.ObjectKey{Name: name}, p.class)
	if apierrors.IsNotFound(err) {
		return status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonClassNotFound, "AppClass %q does not exist: create it, or create the App with another class", name)
	}
	if err != nil {
		return fmt.Errorf("read AppClass %s: %w", name, err)
	}
	return nil
}

func (p *pass) box() sandbox.Sandbox {
	return sandbox.Sandbox{App: p.app, Class: p.class, Stop: p.stop}
}

// apply makes objects as rendered, in this order, and skips those that are nil.
func (p *pass) apply(ctx context.Context, condition string, objects ...runtime.ApplyConfiguration) error {
	for _, object := range objects {
		if object == nil {
			continue
		}
		change, err := p.Applier.Apply(ctx, p.app, object)
		if errors.Is(err, apply.ErrNotOwned) {
			return status.Stalled(condition, v1alpha1.ReasonNameConflict, "%s: delete that object", status.Shorten(err.Error()))
		} else if err != nil {
			return status.Refused(err, condition, "an object of the sandbox")
		}
		if change != nil {
			change.Tell(p.w)
		}
	}
	return nil
}

// report sets a condition that does not count for Ready.
func (p *pass) report(conditionType string, good bool, reason, format string, args ...any) {
	c := status.True(conditionType, reason, fmt.Sprintf(format, args...))
	if !good {
		c.Status = metav1.ConditionFalse
	}
	p.Holds(c)
}

// drop removes conditions of something that the App or its class does not have.
func (p *pass) drop(conditions ...string) {
	for _, t := range conditions {
		meta.RemoveStatusCondition(&p.app.Status.Conditions, t)
	}
}

// missing is the error for an API that is not installed.
func missing(condition, what string) *status.Error {
	e := status.Waiting(condition, v1alpha1.ReasonDependencyNotInstalled, "the AppClass needs %s, which is not installed: ask the platform team", what)
	e.After = pollInterval
	return e
}

// tellOwner records a warning for the platform team, and one in the sandbox, where the owner looks.
func tellOwner(r *status.Reporter, app *v1alpha1.App, reason, format string, args ...any) {
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: v1alpha1.NamespaceName(app.Name), Name: sandbox.QuotaName}}
	for _, o := range []runtime.Object{app, quota} {
		status.Emit(r.Recorder, o, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
	}
}

// list returns the objects of a kind, and none if it is not installed.
func list(ctx context.Context, from client.Reader, kind schema.GroupVersionKind, options ...client.ListOption) ([]unstructured.Unstructured, error) {
	objects := &unstructured.UnstructuredList{}
	objects.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := from.List(ctx, objects, options...); err != nil && !apply.NotServed(err) {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	return objects.Items, nil
}
