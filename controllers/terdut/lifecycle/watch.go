package lifecycle

import (
	"context"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/fairqueue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/scope"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// Watches sets up the watches for the controllers of TerdutTeams, escalation rules, dead man's switches and alert
// sources. A resource is reconciled whenever an object that it depends on changes in a relevant way.
type Watches struct {
	// Cache is used to find the resources that depend on a changed object. It is required.
	Cache client.Reader
	// Scope lists the namespaces that the operator watches. It is empty if the operator watches the whole cluster.
	Scope scope.Namespaces

	// queues contains the work queue of each running controller. The key is an empty resource of the controller's kind.
	queues sync.Map
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// ForTeams returns a builder for the TerdutTeam controller. A TerdutTeam is also reconciled when its TerdutServer, the
// labels of its namespace, its escalation rules or its alert sources change.
func (w *Watches) ForTeams(mgr ctrl.Manager) *builder.Builder {
	teams := &v1alpha1.TerdutTeam{}
	ofServer := func(ctx context.Context, server client.Object) []reconcile.Request {
		return w.find(ctx, teams, record.OnServer(client.ObjectKeyFromObject(server)))
	}
	ofMember := func(_ context.Context, member client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: record.TeamOf(member.(record.Resource))}}
	}
	inNamespace := func(ctx context.Context, namespace client.Object) []reconcile.Request {
		return w.find(ctx, teams, client.InNamespace(namespace.GetName()))
	}
	b := w.newBuilder(mgr, teams).
		Watches(&v1alpha1.TerdutServer{}, handler.EnqueueRequestsFromMapFunc(ofServer), onChange(serverState)).
		Watches(&v1alpha1.TerdutEscalationRule{}, handler.EnqueueRequestsFromMapFunc(ofMember), onChange(ruleState)).
		Watches(&v1alpha1.TerdutAlertSource{}, handler.EnqueueRequestsFromMapFunc(ofMember), onChange(sourceState))
	// An operator that is limited to some namespaces cannot watch Namespace objects. It only notices a removed
	// namespace label at the next resync.
	if len(w.Scope) > 0 {
		return b
	}
	labelsChanged := builder.WithPredicates(predicate.LabelChangedPredicate{})
	return b.WatchesMetadata(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(inNamespace), labelsChanged)
}

// ForMembers returns a builder for the controller of escalation rules, dead man's switches or alert sources. These
// resources are also reconciled when their TerdutTeam or that team's TerdutServer changes.
func (w *Watches) ForMembers(mgr ctrl.Manager, kind record.Resource) *builder.Builder {
	ofTeam := func(ctx context.Context, team client.Object) []reconcile.Request {
		return w.find(ctx, kind, record.InTeam(client.ObjectKeyFromObject(team)))
	}
	ofServer := func(ctx context.Context, server client.Object) (members []reconcile.Request) {
		for _, team := range w.find(ctx, &v1alpha1.TerdutTeam{}, record.OnServer(client.ObjectKeyFromObject(server))) {
			members = append(members, w.find(ctx, kind, record.InTeam(team.NamespacedName))...)
		}
		// A member whose TerdutTeam is already gone may still wait for the server, to finish its own deletion.
		return append(members, w.find(ctx, kind, record.WithReason(v1alpha1.ReasonWaitingForServer))...)
	}
	return w.newBuilder(mgr, kind).
		Watches(&v1alpha1.TerdutTeam{}, handler.EnqueueRequestsFromMapFunc(ofTeam), OnTeamChange()).
		Watches(&v1alpha1.TerdutServer{}, handler.EnqueueRequestsFromMapFunc(ofServer), onChange(serverState))
}

// newBuilder returns a controller builder with the watches that all kinds share. A resource can be blocked by another
// resource of the same kind, which uses its name or manages its team's escalation policy. The blocked resources are
// reconciled whenever a resource of that kind is created, is deleted, or records a different server-side object.
func (w *Watches) newBuilder(mgr ctrl.Manager, kind record.Resource) *builder.Builder {
	keepQueue := source.Func(func(_ context.Context, q queue) error {
		w.queues.Store(kind, q)
		return nil
	})
	waiting := func(ctx context.Context, holder client.Object) []reconcile.Request {
		forName := w.find(ctx, kind, record.WithReason(v1alpha1.ReasonNameConflict))
		forRule := w.find(ctx, kind, record.WithReason(v1alpha1.ReasonWaitingForRule), client.InNamespace(holder.GetNamespace()))
		return append(forName, forRule...)
	}
	return fairqueue.For(mgr, kind, controller.Options{}).
		WatchesRawSource(keepQueue).
		Watches(kind, handler.EnqueueRequestsFromMapFunc(waiting), onChange(holderState))
}

// Requeue triggers a reconcile of a TerdutTeam, and of all the escalation rules, dead man's switches and alert sources
// that refer to it.
func (w *Watches) Requeue(ctx context.Context, team types.NamespacedName) {
	for kind, q := range w.queues.Range {
		requests := []reconcile.Request{{NamespacedName: team}}
		if _, isTeam := kind.(*v1alpha1.TerdutTeam); !isTeam {
			requests = w.find(ctx, kind.(record.Resource), record.InTeam(team))
		}
		for _, request := range requests {
			q.(queue).Add(request)
		}
	}
}

// find returns a reconcile request for each cached resource that matches the list options. If the list fails, the error
// is only logged, because the resources are reconciled at the next resync anyway.
func (w *Watches) find(ctx context.Context, kind record.Resource, options ...client.ListOption) (requests []reconcile.Request) {
	resources, err := record.List(ctx, w.Cache, kind, options...)
	if err != nil {
		logf.FromContext(ctx).Error(err, "list the resources that are affected by a change")
	}
	for _, resource := range resources {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(resource)})
	}
	return requests
}

// OnTeamChange returns a watch predicate for TerdutTeams. It accepts creations and deletions, and those updates that
// change a field that other controllers read.
func OnTeamChange() builder.Predicates { return onChange(teamState) }

// onChange returns a watch predicate that accepts all creations and deletions. It accepts an update only if the state
// function returns different strings for the old and the new object.
func onChange[T client.Object](state func(T) string) builder.Predicates {
	return builder.WithPredicates(predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool { return state(e.ObjectOld.(T)) != state(e.ObjectNew.(T)) },
	})
}

// holderState summarizes the fields that determine which of several competing resources owns a server-side object. It
// is used to filter watch events.
func holderState(holder record.Resource) string {
	return fmt.Sprint(record.Key(holder), holder.GetDeletionTimestamp().IsZero())
}

// ruleState summarizes the fields of a TerdutEscalationRule that the TerdutTeam controller reads. It is used to filter
// watch events.
func ruleState(rule *v1alpha1.TerdutEscalationRule) string {
	ready := record.Ready(rule)
	return fmt.Sprint(rule.Spec.TeamRef.Name, ready.Reason, ready.ObservedGeneration, rule.Status.ObservedGeneration, identity(rule))
}

// sourceState summarizes the fields of a TerdutAlertSource that the TerdutTeam controller reads. It is used to filter
// watch events.
func sourceState(alerts *v1alpha1.TerdutAlertSource) string {
	return fmt.Sprint(alerts.Spec.TeamRef.Name, record.Ready(alerts).Reason == v1alpha1.ReasonKeyUnknown)
}

// serverState summarizes the fields of a TerdutServer that the controllers of teams, escalation rules, dead man's
// switches and alert sources read. It is used to filter watch events.
func serverState(server *v1alpha1.TerdutServer) string {
	bootstrapped := ptr.Deref(meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped), metav1.Condition{})
	return fmt.Sprint(
		server.Generation, server.DeletionTimestamp.IsZero(), v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan),
		meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionAvailable), paging.DownSince(server).IsZero(),
		bootstrapped.Status == metav1.ConditionTrue, bootstrapped.Reason == v1alpha1.ReasonKeyRejected)
}

// teamState summarizes the fields of a TerdutTeam that the controllers of servers, escalation rules, dead man's
// switches and alert sources read. It is used to filter watch events.
func teamState(team *v1alpha1.TerdutTeam) string {
	cannotPage := ptr.Deref(paging.Current(team), metav1.Condition{})
	return fmt.Sprint(
		identity(team), record.HasProvisionalName(team), record.Ready(team).Reason,
		team.DeletionTimestamp.IsZero(), record.IsCleaningUp(team), cannotPage.Message)
}

// identity returns a string that identifies the server-side object recorded in a resource's status, including the
// object's creation time.
func identity(resource record.Resource) string {
	createdAt := ptr.Deref(record.Of(resource), v1alpha1.RemoteIdentity{}).CreatedAt
	return fmt.Sprint(record.Key(resource), "@", record.Time(createdAt).Unix())
}
