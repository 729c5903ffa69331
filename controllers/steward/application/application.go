// Package application reconciles Applications: a workload with its data services,
// credentials, scaling and alerts. No part holds back another; each has its own condition.
package application

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/monitoring"
)

// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/status,verbs=update
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services;serviceaccounts;configmaps,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters;scheduledbackups,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=rabbitmq.com,resources=rabbitmqclusters,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=servicemonitors;podmonitors;prometheusrules;alertmanagerconfigs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// lookAgain is the time between two looks at what is not watched: an operator that is not
// installed, and a database that is not ready.
const lookAgain = 15 * time.Second

// Site are the settings of a cluster.
type Site struct {
	// Gateway is "namespace/name" of the Gateway for routes that name none.
	Gateway string
	// ImageCatalog is the ClusterImageCatalog for PostgreSQL; empty: the images of
	// CloudNativePG.
	ImageCatalog string
	// BackupStore is the ObjectStore of the barman-cloud plugin, which must exist in each
	// namespace with a database; empty: no backups.
	BackupStore string
	// StorageClass of databases and queues; empty: that of the cluster.
	StorageClass string
	Monitoring   monitoring.Site
}

// Reconciler reconciles Applications. All fields but Site are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Applier *apply.Applier
	Status  *status.Reporter
	Site    Site
}

// pass is one reconcile of one Application.
type pass struct {
	*Reconciler
	status.Findings
	w   *status.Writer
	app *v1alpha1.Application
	// rendered are the children that stay: all others are pruned, unless incomplete is true.
	rendered   []runtime.ApplyConfiguration
	incomplete bool
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.Application{}
	if err := r.Client.Get(ctx, req.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	p := &pass{Reconciler: r, w: r.Status.For(app), app: app}
	switch {
	case p.w.Deleting():
		app.Status.Phase = "Deleting"
		return p.w.Finish(ctx, p.finalize(ctx))
	case p.w.Paused():
		return p.w.Pause(ctx)
	}
	if err := p.w.AddFinalizer(ctx); err != nil {
		return p.w.Finish(ctx, err)
	}
	app.Status.Effective = effective(&app.Spec)
	p.dataServices(ctx)
	p.cache(ctx)
	p.workload(ctx)
	p.route(ctx)
	p.monitoring(ctx)
	p.onCall(ctx)
	if !p.incomplete {
		p.prune(ctx)
	}
	p.phase()
	return p.w.Finish(ctx, p.Err, p.Good...)
}

// phase sums up the conditions for people.
func (p *pass) phase() {
	var problem *status.Error
	switch {
	case p.app.Spec.Suspended:
		p.app.Status.Phase = "Suspended"
	case p.Err == nil:
		p.app.Status.Phase = "Ready"
	case errors.As(p.Err, &problem) && problem.Stalled:
		p.app.Status.Phase = "Failed"
	default:
		p.app.Status.Phase = "Provisioning"
	}
}

// apply makes children as rendered. It returns the first refusal as an error in the
// condition, and goes on with the others.
func (p *pass) apply(ctx context.Context, condition string, children ...runtime.ApplyConfiguration) error {
	p.rendered = append(p.rendered, children...)
	var all error
	for _, child := range children {
		change, err := p.Applier.Apply(ctx, p.app, child)
		if err != nil {
			all = errors.Join(all, explain(err, condition))
			continue
		}
		p.tell(change, condition)
	}
	return all
}

// tell records what was done to a child, if anything. One that is created for a generation
// that was applied before had been deleted, unless it could not exist until now.
func (p *pass) tell(change *apply.Change, condition string) {
	if change == nil {
		return
	}
	c := meta.FindStatusCondition(p.app.Status.Conditions, condition)
	lacked := c != nil && (c.Reason == v1alpha1.ReasonDependencyNotInstalled || c.Reason == v1alpha1.ReasonNoBackupStore)
	if change.Action == apply.Created && p.w.IsApplied() && !lacked {
		p.w.Warning(v1alpha1.EventDriftCorrected, "%s, which had been deleted", change.Message())
		return
	}
	change.Tell(p.w)
}

// reader returns where to read a child from. The cache may not show yet what was applied for
// the current generation.
func (p *pass) reader() client.Reader {
	if p.w.IsApplied() {
		return p.Client
	}
	return p.Live
}

// explain turns what the API server refuses, and objects of others, into a condition.
func explain(err error, condition string) error {
	if errors.Is(err, apply.ErrNotOwned) {
		return status.Stalled(condition, v1alpha1.ReasonNameConflict, "%s: delete or rename that object, or choose another name for this Application", status.Shorten(err.Error()))
	}
	return status.Refused(err, condition, "an object of the application")
}

// missing is the error for a block that needs an operator or API which is not installed.
func missing(condition, block, needs string) *status.Error {
	e := status.Waiting(condition, v1alpha1.ReasonDependencyNotInstalled, "spec.%s needs %s, which is not installed: install it, or remove the block", block, needs)
	e.After = lookAgain
	return e
}

// notReady returns the reason for what is not ready. An ordinary start is no warning.
func (p *pass) notReady() string {
	if p.w.IsApplied() {
		return v1alpha1.ReasonNotReady
	}
	return v1alpha1.ReasonProgressing
}

// prune deletes the children that are not rendered any more. Data is not among them.
func (p *pass) prune(ctx context.Context) {
	lists := []client.ObjectList{
		&appsv1.DeploymentList{}, &corev1.ServiceList{}, &corev1.ServiceAccountList{}, &corev1.ConfigMapList{},
		&autoscalingv2.HorizontalPodAutoscalerList{}, &policyv1.PodDisruptionBudgetList{}, &networkingv1.NetworkPolicyList{},
	}
	for _, kind := range []schema.GroupVersionKind{route.Kind, monitoring.MonitorKind, monitoring.PodMonitorKind, monitoring.RuleKind, sourceKind, receiverKind, scheduledBackupKind} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		lists = append(lists, list)
	}
	pruned, err := p.Applier.Prune(ctx, p.app, p.rendered, lists...)
	for i := range pruned {
		pruned[i].Tell(p.w)
	}
	if err != nil {
		p.Add(fmt.Errorf("delete what is not wanted any more: %w", err))
	}
}

// finalize lets go of the data. Everything else is left to the garbage collector.
func (p *pass) finalize(ctx context.Context) error {
	if !p.w.HasFinalizer() {
		return nil
	}
	if err := p.w.Refresh(ctx); err != nil {
		return err
	}
	var waits error
	for _, s := range services {
		waits = errors.Join(waits, p.letGo(ctx, s))
	}
	if waits != nil {
		return status.On(waits, v1alpha1.ConditionReady)
	}
	return p.w.RemoveFinalizer(ctx)
}

func (p *pass) labels() map[string]string {
	return map[string]string{
		"app.kubernetes.io/name": p.app.Name, "app.kubernetes.io/instance": p.app.Name, "app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelApplication: p.app.Name, v1alpha1.LabelTeam: apply.LabelValue(p.app.Spec.Team),
		v1alpha1.LabelOwner: apply.LabelValue(p.app.Spec.Owner), v1alpha1.LabelTier: string(p.app.Spec.Tier),
	}
}

// drop removes the condition of a block that the spec does not have.
func (p *pass) drop(conditions ...string) {
	for _, t := range conditions {
		meta.RemoveStatusCondition(&p.app.Status.Conditions, t)
	}
}
