package application

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// stalledPhases are the phases of a Cluster that only a person ends.
var stalledPhases = sets.New(
	"Cluster is unrecoverable and needs manual intervention", "Cluster has incomplete or invalid image catalog", "Invalid cluster definition",
	"Cluster cannot proceed to reconciliation due to an unknown plugin being required",
)

func (o *observer) database(ctx context.Context) (string, error) {
	service := render.Database(o.app)
	if !service.Managed {
		return "", o.provider(ctx, render.Database)
	}
	live := cmp.Or(o.inputs.Database, &render.LiveData[render.ClusterSpec]{})
	phase := strings.TrimSuffix(live.Status.Phase+": "+live.Status.PhaseReason, ": ")
	switch cluster := o.own(service.Ref); {
	case o.app.Spec.Suspended && cluster != nil && !isStopped(cluster):
		return "", status.Stalled("", v1alpha1.ReasonSuspensionOverridden, "somebody has woken %s: set its annotation %s=on", service.Ref, render.AnnotationHibernation)
	case o.app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "%s is set to hibernate", service.Ref)
	case stalledPhases.Has(live.Status.Phase):
		return "", status.Stalled("", v1alpha1.ReasonNotReady, "%s is not ready: %s", service.Ref, status.Shorten(phase))
	case meta.IsStatusConditionTrue(live.Status.Conditions, render.AnnotationHibernation): // its condition Ready may be from before
		return "", o.notReady(service.Ref, "it is hibernated")
	}
	return o.ready(service.Ref, meta.FindStatusCondition(live.Status.Conditions, "Ready"), phase)
}

func (o *observer) queue(context.Context) (string, error) {
	service := render.Queue(o.app)
	if !service.Managed {
		return "", nil
	}
	conditions := cmp.Or(o.inputs.Queue, &render.LiveData[render.RabbitmqSpec]{}).Status.Conditions
	if c := meta.FindStatusCondition(conditions, "ReconcileSuccess"); c != nil && c.Status == metav1.ConditionFalse {
		return o.ready(service.Ref, c, "")
	}
	return o.ready(service.Ref, meta.FindStatusCondition(conditions, "AllReplicasReady"), "")
}

// ready observes a child of another operator by a condition, which may be nil. A phase replaces its message.
func (o *observer) ready(ref render.Ref, c *metav1.Condition, phase string) (string, error) {
	switch {
	case c == nil:
		return "", o.notReady(ref, cmp.Or(phase, "its operator has not reported a state yet"))
	case o.own(ref).GetDeletionTimestamp() != nil:
		return "", o.notReady(ref, "it is being deleted")
	case c.Status != metav1.ConditionTrue:
		return "", o.notReady(ref, cmp.Or(phase, c.Message, c.Reason))
	}
	return ref.String() + " is ready", nil
}

// notReady returns the problem of a child that is not ready. That is no warning while a spec is new.
func (o *observer) notReady(ref render.Ref, why string) error {
	reason := v1alpha1.ReasonProgressing
	if o.app.Status.ObservedGeneration == o.app.Generation {
		reason = v1alpha1.ReasonNotReady
	}
	return status.Waiting("", reason, "%s is not ready: %s", ref, status.Shorten(why))
}

// provider returns a problem if a secretRef leads to the service of a suspended Application.
func (o *observer) provider(ctx context.Context, serviceOf func(*v1alpha1.Application) render.DataService) error {
	service, other := serviceOf(o.app), &v1alpha1.Application{}
	if err := o.cached.Get(ctx, o.key(render.Provider(service.Secret)), other); err != nil {
		return client.IgnoreNotFound(err)
	}
	if theirs := serviceOf(other); other.Spec.Suspended && theirs.Managed && theirs.Secret == service.Secret && !o.app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonNotReady, "the %s belongs to Application %s, which is suspended: resume that, or suspend this one", service.Block, other.Name)
	}
	return nil
}

func (o *observer) backup(context.Context) (string, error) {
	switch store := o.inputs.Site.BackupStore; {
	case render.Effective(&o.app.Spec).BackupSchedule == "":
		return "", nil
	case store == "":
		return "", status.Waiting("", v1alpha1.ReasonNoBackupStore, "the database is not backed up, because the operator is installed without a backup store: ask the platform team")
	case !o.inputs.BackupStoreExists:
		return "", status.Waiting("", v1alpha1.ReasonNoBackupStore, "the database is not backed up, because the namespace has no ObjectStore %q: ask the platform team", store)
	case o.app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "there are no backups while the database hibernates")
	}
	return lastBackup(o.inputs.Database.Status.Conditions, meta.IsStatusConditionTrue(o.app.Status.Conditions, v1alpha1.ConditionBackupReady))
}

// lastBackup reads the conditions of a Cluster. While a backup runs, they do not say how the previous one has ended.
func lastBackup(conditions []metav1.Condition, succeededBefore bool) (string, error) {
	var pending error
	for _, name := range []string{"ContinuousArchiving", "LastBackupSucceeded"} {
		switch c := meta.FindStatusCondition(conditions, name); {
		case c == nil, c.Reason == "BackupStarted" && !succeededBefore:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")
		case c.Status != metav1.ConditionTrue && c.Reason != "BackupStarted":
			return "", status.Waiting("", v1alpha1.ReasonNotReady, "%s: %s", name, status.Shorten(c.Message))
		}
	}
	return "the last backup has succeeded, and WAL is archived", pending
}

func (o *observer) cache(ctx context.Context) (string, error) {
	if service := render.Cache(o.app); service.Managed {
		return o.pods(ctx, service.Ref, "")
	}
	return "", o.provider(ctx, render.Cache)
}

func (o *observer) workload(ctx context.Context) (string, error) {
	if o.app.Spec.Workload == nil {
		return "", nil
	}
	return o.pods(ctx, render.Deployment.Named(o.app.Name), o.inputs.Autoscaler)
}

// pods observes a Deployment, which an external autoscaler may scale.
func (o *observer) pods(ctx context.Context, ref render.Ref, autoscaler string) (string, error) {
	d := o.deployment(ref.Name)
	switch {
	case o.wantsStopped(ref):
		return "", stopping(d)
	case d == nil:
		return "", pods.Changed()
	case isStopped(d) && autoscaler != "":
		return "", status.Waiting("", v1alpha1.ReasonIdle, "there are no pods while %s needs none", render.Autoscaler.Named(autoscaler))
	case isStopped(d):
		return "", o.notReady(ref, "somebody keeps scaling it to 0: set spec.suspended to stop the pods")
	}
	problem, err := pods.Unavailable(ctx, o.live, d, "")
	if problem != nil {
		return "", problem
	}
	return fmt.Sprintf("%d pods are ready", d.Status.ReadyReplicas), err
}

// stopping observes a Deployment that should have no pods. It may be nil.
func stopping(d *appsv1.Deployment) error {
	switch {
	case d == nil:
	case !isStopped(d):
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden, "somebody keeps scaling up Deployment %s: pause or delete its autoscaler", d.Name)
	case d.Status.Replicas > 0 || d.Status.ObservedGeneration < d.Generation:
		return status.Waiting("", v1alpha1.ReasonProgressing, "the pods of Deployment %s are being stopped", d.Name)
	}
	return status.Waiting("", v1alpha1.ReasonSuspended, suspendedMessage)
}

func (o *observer) route(context.Context) (string, error) {
	if o.app.Spec.Route == nil {
		return "", nil
	}
	gateway := render.Gateway(o.app, o.inputs.Site)
	live, _ := o.own(render.HTTPRoute.Named(o.app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(live, &unstructured.Unstructured{})); problem != "" {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", gateway, problem)
	}
	return fmt.Sprintf("Gateway %s routes %s", gateway, strings.Join(o.app.Spec.Route.Hostnames, ", ")), nil
}

func (o *observer) monitoring(context.Context) (string, error) {
	if rules := o.results.find(render.PrometheusRule.Named(o.app.Name)); rules != nil {
		return rules.String() + " and the monitors exist; Prometheus must select them", nil
	}
	return "", nil
}

func (o *observer) onCall(context.Context) (string, error) {
	if o.app.Spec.OnCall == nil {
		return "", nil
	}
	if rules := o.results.find(render.PrometheusRule.Named(o.app.Name)); rules == nil || !rules.ours {
		return "", status.Waiting("", v1alpha1.ReasonNotReady, "there are no alerts to send: see the condition %s", v1alpha1.ConditionMonitoringReady)
	}
	ref := render.AlertSource.Named(o.app.Name)
	live, err := decode[render.LiveData[struct{}]](o.own(ref))
	if live == nil {
		return "", cmp.Or(err, o.notReady(ref, "it is new"))
	}
	c := meta.FindStatusCondition(live.Status.Conditions, v1alpha1.ConditionReady)
	if c != nil && c.ObservedGeneration < live.Generation { // it may be about another team
		c = nil
	}
	_, err = o.ready(ref, c, "")
	return fmt.Sprintf("TerdutTeam %q accepts alerts; Alertmanager must select AlertmanagerConfig %s", o.app.Spec.OnCall.TeamRef.Name, o.app.Name), err
}
