package access

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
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
)

// Indices of the cache.
const (
	// byServer finds TerdutTeams by "namespace/name" of their TerdutServer.
	byServer = "server"
	// byTeam finds rules, switches and sources by the name of their TerdutTeam.
	byTeam = "team"
	// byRemote finds resources by the object that they have recorded.
	byRemote = "remote"
	// byReason finds resources by the reason of Ready.
	byReason = "reason"
	// byWanted finds the TerdutTeams without a team by their server and the name that they want.
	byWanted = "wanted"
)

// Index adds the indices. It is called once, before the manager starts.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	add := func(o client.Object, field string, value func(client.Object) string) error {
		err := indexer.IndexField(ctx, o, field, func(o client.Object) []string {
			if v := value(o); v != "" {
				return []string{v}
			}
			return nil
		})
		if err != nil {
			return fmt.Errorf("index %T by %s: %w", o, field, err)
		}
		return nil
	}
	if err := add(&v1alpha1.TerdutTeam{}, byServer, func(o client.Object) string { return ServerOf(o.(*v1alpha1.TerdutTeam)).String() }); err != nil { //nolint:forcetypeassert // indexed by type
		return err
	}
	if err := add(&v1alpha1.TerdutTeam{}, byWanted, wantedKey); err != nil {
		return err
	}
	for _, o := range []client.Object{&v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutDeadmanSwitch{}, &v1alpha1.TerdutAlertSource{}} {
		if err := add(o, byTeam, teamOf); err != nil {
			return err
		}
	}
	for _, o := range []client.Object{&v1alpha1.TerdutTeam{}, &v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutDeadmanSwitch{}, &v1alpha1.TerdutAlertSource{}} {
		if err := add(o, byRemote, recordedKey); err != nil {
			return err
		}
		if err := add(o, byReason, reasonOf); err != nil {
			return err
		}
	}
	return nil
}

func teamOf(o client.Object) string {
	switch o := o.(type) {
	case *v1alpha1.TerdutEscalationRule:
		return o.Spec.TeamRef.Name
	case *v1alpha1.TerdutDeadmanSwitch:
		return o.Spec.TeamRef.Name
	case *v1alpha1.TerdutAlertSource:
		return o.Spec.TeamRef.Name
	}
	return ""
}

func recordedKey(o client.Object) string {
	resource, ok := o.(Resource)
	if !ok {
		return ""
	}
	record := Recorded(resource)
	if record == nil {
		return ""
	}
	return remoteKey(record.Server, record.TeamID, record.ID)
}

func reasonOf(o client.Object) string {
	resource, ok := o.(Resource)
	if !ok {
		return ""
	}
	ready := meta.FindStatusCondition(resource.RemoteStatus().Conditions, v1alpha1.ConditionReady)
	if ready == nil {
		return ""
	}
	return ready.Reason
}

// Controller begins the controller of TerdutTeams, or of a kind that belongs to a team. It
// is woken by everything that Team and OfTeam read, and when another resource of the kind
// gives up an object that it may be waiting for.
func (r *Resolver) Controller(mgr ctrl.Manager, kind client.Object, list client.ObjectList) *builder.Builder {
	b := fairqueue.For(mgr, kind, controller.Options{}).
		WatchesRawSource(source.Func(func(_ context.Context, q queue) error {
			r.queues.Store(list, q)
			return nil
		})).
		Watches(kind, r.enqueue(func(ctx context.Context, o client.Object) []reconcile.Request {
			return append(r.Find(ctx, list, client.MatchingFields{byReason: v1alpha1.ReasonNameConflict}),
				r.Find(ctx, list, client.InNamespace(o.GetNamespace()), client.MatchingFields{byReason: v1alpha1.ReasonWaitingForRule})...)
		}), builder.WithPredicates(changed(holderState)))
	if _, isTeam := kind.(*v1alpha1.TerdutTeam); isTeam {
		b.Watches(&v1alpha1.TerdutServer{}, r.enqueue(r.teamsOf), builder.WithPredicates(changed(serverState)))
		for _, member := range []client.Object{&v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutAlertSource{}} {
			b.Watches(member, r.enqueue(referredTeam), builder.WithPredicates(changed(memberState)))
		}
		if len(r.Scope) == 0 { // else Namespaces cannot be watched: the resync finds it
			b.WatchesMetadata(&corev1.Namespace{}, r.enqueue(func(ctx context.Context, o client.Object) []reconcile.Request {
				return r.Find(ctx, list, client.InNamespace(o.GetName()))
			}), builder.WithPredicates(predicate.LabelChangedPredicate{}))
		}
		return b
	}
	ofTeam := func(ctx context.Context, namespace, name string) []reconcile.Request {
		return r.Find(ctx, list, client.InNamespace(namespace), client.MatchingFields{byTeam: name})
	}
	return b.
		Watches(&v1alpha1.TerdutTeam{}, r.enqueue(func(ctx context.Context, o client.Object) []reconcile.Request {
			return ofTeam(ctx, o.GetNamespace(), o.GetName())
		}), builder.WithPredicates(TeamChanged())).
		Watches(&v1alpha1.TerdutServer{}, r.enqueue(func(ctx context.Context, o client.Object) []reconcile.Request {
			var out []reconcile.Request
			for _, team := range r.teamsOf(ctx, o) {
				out = append(out, ofTeam(ctx, team.Namespace, team.Name)...)
			}
			return out
		}), builder.WithPredicates(changed(serverState)))
}

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// requeue has a TerdutTeam and everything on it reconciled.
func (r *Resolver) requeue(ctx context.Context, team *v1alpha1.TerdutTeam) {
	for list, q := range r.queues.Range {
		requests := []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(team)}}
		if _, isTeam := list.(*v1alpha1.TerdutTeamList); !isTeam {
			requests = r.Find(ctx, list.(client.ObjectList), client.InNamespace(team.Namespace), client.MatchingFields{byTeam: team.Name})
		}
		for _, request := range requests {
			q.(queue).Add(request)
		}
	}
}

func (r *Resolver) enqueue(find handler.MapFunc) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(find)
}

func (r *Resolver) teamsOf(ctx context.Context, server client.Object) []reconcile.Request {
	return r.Find(ctx, &v1alpha1.TerdutTeamList{}, client.MatchingFields{byServer: client.ObjectKeyFromObject(server).String()})
}

// Find returns the objects of a cached list. If that fails, the resync finds them.
func (r *Resolver) Find(ctx context.Context, of client.ObjectList, opts ...client.ListOption) []reconcile.Request {
	list, ok := of.DeepCopyObject().(client.ObjectList)
	if !ok {
		return nil
	}
	if err := r.Client.List(ctx, list, opts...); err != nil {
		logf.FromContext(ctx).Error(err, "find the resources that a change concerns")
		return nil
	}
	var out []reconcile.Request
	_ = meta.EachListItem(list, func(o runtime.Object) error { // never fails
		if object, ok := o.(client.Object); ok {
			out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(object)})
		}
		return nil
	})
	return out
}

// changed passes the updates that change a value of an object.
func changed(value func(client.Object) string) predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return value(e.ObjectOld) != value(e.ObjectNew) }}
}

// holderState is what resources that want the same object read of each other.
func holderState(o client.Object) string {
	return fmt.Sprint(recordedKey(o), o.GetDeletionTimestamp().IsZero())
}

// memberState is what a TerdutTeam reads of its rules and sources.
func memberState(o client.Object) string {
	if rule, ok := o.(*v1alpha1.TerdutEscalationRule); ok {
		return fmt.Sprint(teamOf(o), IsStuck(o), rule.Status.ObservedGeneration)
	}
	return teamOf(o)
}

// IsStuck reports whether the server does not get the spec of a rule until somebody acts.
func IsStuck(rule client.Object) bool {
	stuck := []string{v1alpha1.ReasonUserNotFound, v1alpha1.ReasonInvalid, v1alpha1.ReasonWaitingForRule, v1alpha1.ReasonPaused}
	return slices.Contains(stuck, reasonOf(rule))
}

func referredTeam(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace(), Name: teamOf(o)}}}
}

// serverState is what teams and everything on them read of a TerdutServer.
func serverState(o client.Object) string {
	server, ok := o.(*v1alpha1.TerdutServer)
	if !ok {
		return ""
	}
	return fmt.Sprint(server.Generation, server.DeletionTimestamp.IsZero(), v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan),
		meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionAvailable), downSince(server).IsZero(),
		meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionBootstrapped))
}

// teamState is what rules, switches and sources read of a TerdutTeam.
func teamState(o client.Object) string {
	record := ptr.Deref(Recorded(o.(Resource)), v1alpha1.RemoteIdentity{})
	return fmt.Sprint(recordedKey(o), Time(record.CreatedAt).Unix(), reasonOf(o), o.GetDeletionTimestamp().IsZero(), CleaningUp(o),
		ptr.Deref(CannotPage(o.(Resource)), metav1.Condition{}).Message)
}

// TeamChanged passes the changes of a TerdutTeam that concern other resources.
func TeamChanged() predicate.Predicate { return changed(teamState) }
