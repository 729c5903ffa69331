// Package access decides whether a resource may use a server and a team. It follows the references, asks for the consent of
// the server's owner, and only then returns a client. No Secret is read and no call is made without that consent.
package access

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/scope"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutservers;terdutteams,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// Resolver follows references. All fields are required.
type Resolver struct {
	// Cache reads from the cache, and Live from the API server.
	Cache, Live client.Reader
	Servers     *terdut.Clients
	Scope       scope.Namespaces
	Unreadable  scope.Unreadable
}

// Target is a team on a server, with the client for that server.
type Target struct {
	*terdut.Server
	// TeamID is the team that the object belongs to. It is 0 if the object is a team.
	TeamID int64
	// Team is the record of that team, or nil if the object is a team or is being cleaned up.
	Team *v1alpha1.RemoteIdentity
	// Unreadable are the namespaces whose resources may hold objects on the server unseen. It is not set for a clean-up.
	Unreadable scope.Unreadable
}

// Place returns the target as a status records it.
func (t *Target) Place() record.Place {
	return record.Place{Server: client.ObjectKeyFromObject(t.Object).String(), TeamID: t.TeamID}
}

// Resolve returns where the object of a resource belongs: the server of a team, or the team of a rule, a switch or a source.
func (r *Resolver) Resolve(ctx context.Context, resource record.Resource) (*Target, error) {
	team, isTeam := resource.(*v1alpha1.TerdutTeam)
	if !isTeam {
		return r.resolveTeam(ctx, resource)
	}
	at, err := r.resolveServer(ctx, team)
	// An operator that is limited to some namespaces cannot watch their labels. Only the team is polled, because a
	// change of its status triggers a reconcile of its members.
	if len(r.Scope) > 0 && status.HasReason(err, v1alpha1.ReasonRefNotPermitted) {
		err = status.RetryAfter(err, status.PollInterval)
	}
	return at, err
}

// resolveServer returns the server of a team if it exists and admits the team's namespace.
func (r *Resolver) resolveServer(ctx context.Context, team *v1alpha1.TerdutTeam) (*Target, error) {
	key := record.ServerOf(team)
	server, allowed, err := r.Consent(ctx, team)
	switch {
	case err != nil:
		return nil, err
	case slices.Contains(r.Unreadable, key.Namespace):
		return nil, waiting(v1alpha1.ReasonWaitingForServer,
			"TerdutServer %s cannot be used, because %s", key, scope.Unreadable{key.Namespace}.Advice())
	case !allowed && key.Namespace != team.Namespace: // one message for both, so that a tenant cannot find out what exists elsewhere
		return nil, status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonRefNotPermitted,
			"TerdutServer %s does not exist or does not admit namespace %q: ask its owner to add the namespace to spec.allowedTeams",
			key, team.Namespace)
	case server == nil && record.Of(team) != nil: // serverRef cannot change any more
		return nil, waiting(v1alpha1.ReasonWaitingForServer, "TerdutServer %q does not exist in this namespace: create it again", key.Name)
	case server == nil:
		return nil, waiting(v1alpha1.ReasonWaitingForServer,
			"TerdutServer %q does not exist in this namespace: create it, or correct serverRef", key.Name)
	case !server.DeletionTimestamp.IsZero():
		return nil, waiting(v1alpha1.ReasonWaitingForServer, "TerdutServer %s is being deleted", key)
	}
	at, err := r.Servers.For(ctx, server)
	return &Target{Server: at, Unreadable: r.Unreadable}, err
}

// resolveTeam returns the team that the TerdutTeam of a member has recorded, if its server still has it.
func (r *Resolver) resolveTeam(ctx context.Context, member record.Resource) (*Target, error) {
	key, team := record.TeamOf(member), &v1alpha1.TerdutTeam{}
	switch err := r.Cache.Get(ctx, key, team); {
	case apierrors.IsNotFound(err):
		return nil, waiting(v1alpha1.ReasonWaitingForTeam,
			"TerdutTeam %q does not exist in this namespace: create it, or correct teamRef", key.Name)
	case err != nil:
		return nil, fmt.Errorf("read TerdutTeam %s: %w", key, err)
	case !team.DeletionTimestamp.IsZero():
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "TerdutTeam %q is being deleted", key.Name)
	}
	at, err := r.resolveServer(ctx, team)
	if err != nil {
		return nil, err
	}
	recorded := record.Of(team)
	// A new team is deleted again if its name is taken, so nothing moves there before it has the name.
	if recorded == nil || record.IsUnnamed(team) && !record.IsIn(member, team) {
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "TerdutTeam %q has no team on the server yet", key.Name)
	}
	at.TeamID, at.Team = recorded.ID, recorded
	for _, fresh := range []bool{false, true} { // the shared list may be older than the record
		teams, listErr := at.Teams(ctx, fresh)
		if listErr != nil || record.IsListed(recorded, teams) {
			return at, listErr
		}
	}
	return nil, terdut.TeamMissing(recorded.ID)
}

func waiting(reason, format string, args ...any) error {
	return status.Waiting(v1alpha1.ConditionReferencesResolved, reason, format, args...)
}

// Server returns the TerdutServer of a team from the cache, or nil if it does not exist or is not watched. It does not ask for
// consent.
func (r *Resolver) Server(ctx context.Context, team *v1alpha1.TerdutTeam) (*v1alpha1.TerdutServer, error) {
	key := record.ServerOf(team)
	if !r.Scope.Contains(key.Namespace) {
		return nil, nil
	}
	server := &v1alpha1.TerdutServer{}
	switch err := r.Cache.Get(ctx, key, server); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read TerdutServer %s: %w", key, err)
	}
	return server, nil
}

// Consent returns the TerdutServer of a team, or nil, and whether it admits the team's namespace.
func (r *Resolver) Consent(ctx context.Context, team *v1alpha1.TerdutTeam) (server *v1alpha1.TerdutServer, allowed bool, err error) {
	server, err = r.Server(ctx, team)
	if server == nil {
		return nil, false, err
	}
	allowed, err = r.Admits(ctx, server, team.Namespace, false)
	return server, allowed, err
}

// ConfirmConsent returns an error unless live reads show that the server has the cached spec and admits the team. A stale cache
// must not grant again what was just revoked.
func (r *Resolver) ConfirmConsent(ctx context.Context, team *v1alpha1.TerdutTeam, cached *v1alpha1.TerdutServer) error {
	server := &v1alpha1.TerdutServer{}
	if err := r.Live.Get(ctx, record.ServerOf(team), server); err != nil {
		return fmt.Errorf("read TerdutServer %s: %w", record.ServerOf(team), err)
	}
	allowed, err := r.Admits(ctx, server, team.Namespace, true)
	if err == nil && (!allowed || server.Generation != cached.Generation) {
		return status.Later(time.Second)
	}
	return err
}

// Admits reports whether a server admits the teams of a namespace. If that depends on labels and live is true, it reads the
// Namespace from the API server.
func (r *Resolver) Admits(ctx context.Context, server *v1alpha1.TerdutServer, namespace string, live bool) (bool, error) {
	if !needsLabels(namespace, server) {
		return isAllowed(namespace, server, nil), nil
	}
	metadata, err := r.Namespace(ctx, namespace, live)
	return err == nil && isAllowed(namespace, server, metadata.GetLabels()), err
}

// Namespace returns the metadata of a Namespace. It reads live if asked to, and if the operator may not watch Namespaces.
func (r *Resolver) Namespace(ctx context.Context, name string, live bool) (metav1.Object, error) {
	from := r.Cache
	if live || len(r.Scope) > 0 {
		from = r.Live
	}
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if err := from.Get(ctx, client.ObjectKey{Name: name}, namespace); err != nil {
		return nil, fmt.Errorf("read Namespace %q: %w", name, err)
	}
	return namespace, nil
}
