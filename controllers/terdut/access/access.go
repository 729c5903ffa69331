// Package access decides whether a custom resource may use a terdut-server and a team on that server.
//
// [Resolver.Resolve] follows the resource's teamRef and serverRef, and returns a client for the server. Before it does
// so, it checks that the TerdutServer admits the resource's namespace in spec.allowedTeams. This permission is called
// the consent of the server's owner. Without consent, Resolve neither reads a Secret nor sends a request to the server.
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

// Resolver follows the references from a custom resource to its TerdutTeam and TerdutServer. Cache, Live and Servers
// are required.
type Resolver struct {
	// Cache reads from the informer cache, and Live reads directly from the Kubernetes API server.
	Cache, Live client.Reader
	// Servers provides the API client for each TerdutServer.
	Servers *terdut.Clients
	// Scope lists the namespaces that the operator watches. It is empty if the operator watches the whole cluster.
	Scope scope.Namespaces
	// Unreadable lists the namespaces that the operator should watch, but has no permission to read.
	Unreadable scope.Unreadable
}

// Target is the location of a custom resource's server-side object: a terdut-server and, unless the object is itself a
// team, a team on that server. It embeds the API client for the server.
type Target struct {
	*terdut.Server
	// TeamID is the ID of the team that contains the server-side object. It is 0 if the object is itself a team.
	TeamID int64
	// Team is the identity of the team, as recorded in the status of its TerdutTeam. It is nil if the server-side
	// object is itself a team, and during the cleanup of a recorded object.
	Team *v1alpha1.RemoteIdentity
	// Unreadable lists the namespaces that the operator has no permission to read. Custom resources in those namespaces
	// may own objects on the server without the operator seeing them. The field is not set during the cleanup of a
	// recorded object.
	Unreadable scope.Unreadable
}

// IsCleanUp reports whether the target of an escalation rule, a dead man's switch or an alert source was taken from the
// resource's status in order to delete an object, rather than resolved from its teamRef.
func (t *Target) IsCleanUp() bool { return t.Team == nil }

// Place returns the target's server and team ID in the form in which a resource's status stores them.
func (t *Target) Place() record.Place {
	return record.Place{Server: client.ObjectKeyFromObject(t.Object).String(), TeamID: t.TeamID}
}

// Resolve follows the references of a custom resource, and returns the location where its server-side object belongs.
// For a TerdutTeam, that is a server. For an escalation rule, a dead man's switch or an alert source, it is a team on a
// server.
func (r *Resolver) Resolve(ctx context.Context, resource record.Resource) (*Target, error) {
	team, isTeam := resource.(*v1alpha1.TerdutTeam)
	if !isTeam {
		return r.resolveTeam(ctx, resource)
	}
	at, err := r.resolveServer(ctx, team)
	// An operator that is limited to some namespaces cannot watch Namespace objects, so it receives no event when a new
	// label grants access to the server. Poll instead. Only the TerdutTeam needs to poll, because a change to its
	// status triggers a reconcile of the resources that refer to it.
	if len(r.Scope) > 0 && status.HasReason(err, v1alpha1.ReasonRefNotPermitted) {
		err = status.RetryAfter(err, status.PollInterval)
	}
	return at, err
}

// resolveServer returns the server that a TerdutTeam refers to. It returns an error if the TerdutServer does not exist,
// cannot be read, is being deleted, or does not admit the team's namespace.
func (r *Resolver) resolveServer(ctx context.Context, team *v1alpha1.TerdutTeam) (*Target, error) {
	key := record.ServerOf(team)
	server, allowed, err := r.Consent(ctx, team)
	switch {
	case err != nil:
		return nil, err
	case slices.Contains(r.Unreadable, key.Namespace):
		return nil, waiting(v1alpha1.ReasonWaitingForServer,
			"TerdutServer %s cannot be used, because %s", key, scope.Unreadable{key.Namespace}.Advice())
	// Use the same message whether the TerdutServer is missing or denies access, so that a tenant cannot discover which
	// servers exist in other namespaces.
	case !allowed && key.Namespace != team.Namespace:
		return nil, status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonRefNotPermitted,
			"TerdutServer %s does not exist or does not admit namespace %q. Ask the server's owner to add the "+
				"namespace to spec.allowedTeams",
			key, team.Namespace)
	// The team was already created on this server, so serverRef can no longer be changed. Do not suggest correcting it.
	case server == nil && record.Of(team) != nil:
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

// resolveTeam returns the server-side team for an escalation rule, a dead man's switch or an alert source. It takes the
// team's ID from the status of the referenced TerdutTeam, and returns an error if the server no longer lists that team.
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
	// A new team is created under a temporary name, and is deleted again if its final name turns out to be taken. Wait
	// for the rename before creating any object in the team. A resource whose object is already in the team does not
	// have to wait.
	if recorded == nil || (record.HasProvisionalName(team) && !record.IsIn(member, team)) {
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "the team of TerdutTeam %q has not been created on the "+
			"server yet", key.Name)
	}
	at.TeamID, at.Team = recorded.ID, recorded
	// The cached list of teams may predate the creation of this team. If the team is not in it, request the list again.
	for _, fresh := range []bool{false, true} {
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

// Server returns the TerdutServer that a TerdutTeam refers to, from the cache. It returns nil if the TerdutServer does
// not exist or is in a namespace that the operator does not watch. It does not check whether the server admits the
// team's namespace.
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

// Consent returns the TerdutServer that a TerdutTeam refers to, and reports whether that server admits the team's
// namespace. It returns nil and false if the TerdutServer is not found.
func (r *Resolver) Consent(ctx context.Context, team *v1alpha1.TerdutTeam) (server *v1alpha1.TerdutServer, allowed bool, err error) {
	server, err = r.Server(ctx, team)
	if server == nil {
		return nil, false, err
	}
	allowed, err = r.Admits(ctx, server, team.Namespace, false)
	return server, allowed, err
}

// ConfirmConsent checks, without using the cache, that a TerdutServer still admits a team's namespace. This prevents a
// stale cache from restoring access that the server's owner has just revoked. It returns an error that requeues the
// reconcile if the namespace is no longer admitted, or if the cached TerdutServer has an outdated spec.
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

// Admits reports whether a TerdutServer allows the TerdutTeams in a namespace to use it. The namespace's labels are
// only read if the server selects namespaces by label. If live is true, that read bypasses the cache.
func (r *Resolver) Admits(ctx context.Context, server *v1alpha1.TerdutServer, namespace string, live bool) (bool, error) {
	if !needsLabels(namespace, server) {
		return isAllowed(namespace, server, nil), nil
	}
	metadata, err := r.Namespace(ctx, namespace, live)
	return err == nil && isAllowed(namespace, server, metadata.GetLabels()), err
}

// Namespace returns the metadata of a Namespace. It bypasses the cache if live is true. It also bypasses the cache if
// the operator is limited to some namespaces, because the operator cannot watch Namespace objects in that mode.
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
