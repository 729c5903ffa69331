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

// Watches wakes teams and their members when something changes that they read. The exported fields are required.
type Watches struct {
	Cache client.Reader
	Scope scope.Namespaces

	// queues has the work queue of each running controller, by an empty resource of its kind.
	queues sync.Map
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// ForTeams begins the controller of TerdutTeams. A team is woken by its server, its namespace, its rules and its sources.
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
	b := w.begin(mgr, teams).
		Watches(&v1alpha1.TerdutServer{}, handler.EnqueueRequestsFromMapFunc(ofServer), onChange(serverState)).
		Watches(&v1alpha1.TerdutEscalationRule{}, handler.EnqueueRequestsFromMapFunc(ofMember), onChange(ruleState)).
		Watches(&v1alpha1.TerdutAlertSource{}, handler.EnqueueRequestsFromMapFunc(ofMember), onChange(sourceState))
	if len(w.Scope) > 0 { // Namespaces cannot be watched, so the loss of a label is noticed at the next resync
		return b
	}
	labelsChanged := builder.WithPredicates(predicate.LabelChangedPredicate{})
	return b.WatchesMetadata(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(inNamespace), labelsChanged)
}

// ForMembers begins the controller of rules, switches or sources. A member is woken by its team, and by the team's server.
func (w *Watches) ForMembers(mgr ctrl.Manager, kind record.Resource) *builder.Builder {
	ofTeam := func(ctx context.Context, team client.Object) []reconcile.Request {
		return w.find(ctx, kind, record.InTeam(client.ObjectKeyFromObject(team)))
	}
	ofServer := func(ctx context.Context, server client.Object) (members []reconcile.Request) {
		for _, team := range w.find(ctx, &v1alpha1.TerdutTeam{}, record.OnServer(client.ObjectKeyFromObject(server))) {
			members = append(members, w.find(ctx, kind, record.InTeam(team.NamespacedName))...)
		}
		return members
	}
	return w.begin(mgr, kind).
		Watches(&v1alpha1.TerdutTeam{}, handler.EnqueueRequestsFromMapFunc(ofTeam), OnTeamChange()).
		Watches(&v1alpha1.TerdutServer{}, handler.EnqueueRequestsFromMapFunc(ofServer), onChange(serverState))
}

// begin begins the controller of a kind. When a resource gives up its object, the resources that may wait for it are woken.
func (w *Watches) begin(mgr ctrl.Manager, kind record.Resource) *builder.Builder {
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

// Requeue wakes a TerdutTeam and all its members.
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

// find returns a request for each cached resource that the options select. If that fails, the resync makes up for it.
func (w *Watches) find(ctx context.Context, kind record.Resource, options ...client.ListOption) (requests []reconcile.Request) {
	resources, err := record.List(ctx, w.Cache, kind, options...)
	if err != nil {
		logf.FromContext(ctx).Error(err, "find the resources that a change concerns")
	}
	for _, resource := range resources {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(resource)})
	}
	return requests
}

// OnTeamChange passes the changes of a TerdutTeam that concern other resources.
func OnTeamChange() builder.Predicates { return onChange(teamState) }

// onChange passes creations, deletions, and the updates that change the state of an object.
func onChange[T client.Object](state func(T) string) builder.Predicates {
	return builder.WithPredicates(predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool { return state(e.ObjectOld.(T)) != state(e.ObjectNew.(T)) },
	})
}

// holderState is what resources that want the same object read of each other.
func holderState(holder record.Resource) string {
	return fmt.Sprint(record.Key(holder), holder.GetDeletionTimestamp().IsZero())
}

// ruleState is what a TerdutTeam reads of a rule.
func ruleState(rule *v1alpha1.TerdutEscalationRule) string {
	ready := record.Ready(rule)
	return fmt.Sprint(rule.Spec.TeamRef.Name, ready.Reason, ready.ObservedGeneration, rule.Status.ObservedGeneration, identity(rule))
}

// sourceState is what a TerdutTeam reads of a source.
func sourceState(alerts *v1alpha1.TerdutAlertSource) string { return alerts.Spec.TeamRef.Name }

// serverState is what teams and their members read of a TerdutServer.
func serverState(server *v1alpha1.TerdutServer) string {
	bootstrapped := ptr.Deref(meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped), metav1.Condition{})
	return fmt.Sprint(
		server.Generation, server.DeletionTimestamp.IsZero(), v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan),
		meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionAvailable), paging.DownSince(server).IsZero(),
		bootstrapped.Status == metav1.ConditionTrue, bootstrapped.Reason == v1alpha1.ReasonKeyRejected)
}

// teamState is what members and the TerdutServer read of a TerdutTeam.
func teamState(team *v1alpha1.TerdutTeam) string {
	cannotPage := ptr.Deref(paging.Current(team), metav1.Condition{})
	return fmt.Sprint(
		identity(team), record.IsUnnamed(team), record.Ready(team).Reason,
		team.DeletionTimestamp.IsZero(), record.IsCleaningUp(team), cannotPage.Message)
}

// identity is the object that a resource has recorded, with its creation time.
func identity(resource record.Resource) string {
	createdAt := ptr.Deref(record.Of(resource), v1alpha1.RemoteIdentity{}).CreatedAt
	return fmt.Sprint(record.Key(resource), "@", record.Time(createdAt).Unix())
}
