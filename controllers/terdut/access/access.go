// Package access leads from a custom resource to the server that it lives on: references
// first, then consent, then the client. No Secret is read and no call is made before
// consent is given.
package access

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/scope"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutservers;terdutteams,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// Resolver follows references.
type Resolver struct {
	// Client reads from the cache, Live past it.
	Client client.Client
	Live   client.Reader
	// Servers has the clients.
	Servers *terdut.Clients
	Scope   scope.Namespaces

	// queues has the work queue of each kind that lives on a server, by its list.
	queues sync.Map
}

// Resource is a custom resource that has an object on a server.
type Resource interface {
	status.Object
	RemoteStatus() *v1alpha1.RemoteStatus
}

// Target is a place on a server.
type Target struct {
	*terdut.Server
	// TeamID is the team that the object belongs to; 0 for a team itself.
	TeamID int64
}

// ServerOf is the TerdutServer that a team refers to.
func ServerOf(team *v1alpha1.TerdutTeam) types.NamespacedName {
	key := types.NamespacedName{Namespace: team.Spec.ServerRef.Namespace, Name: team.Spec.ServerRef.Name}
	if key.Namespace == "" {
		key.Namespace = team.Namespace
	}
	return key
}

// Team resolves the server of a team.
func (r *Resolver) Team(ctx context.Context, team *v1alpha1.TerdutTeam) (*Target, error) {
	server, err := r.server(ctx, team)
	if err != nil {
		return nil, err
	}
	at, err := r.Servers.For(ctx, server)
	return &Target{Server: at}, err
}

// OfTeam resolves the team of a rule, a switch or a source.
func (r *Resolver) OfTeam(ctx context.Context, namespace, name string) (*Target, error) {
	team := &v1alpha1.TerdutTeam{}
	err := r.Client.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, team)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read TerdutTeam %s/%s: %w", namespace, name, err)
	}
	record := Recorded(team)
	switch {
	case err != nil:
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "TerdutTeam %q does not exist in this namespace: create it, or correct teamRef", name)
	case !team.DeletionTimestamp.IsZero():
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "TerdutTeam %q is being deleted", name)
	}
	at, err := r.Team(ctx, team)
	if err != nil {
		return nil, err
	}
	if record == nil {
		return nil, waiting(v1alpha1.ReasonWaitingForTeam, "TerdutTeam %q has no team on the server yet", name)
	}
	at.TeamID = record.ID
	for _, fresh := range []bool{false, true} { // the list may be older than the record
		teams, listErr := at.Teams(ctx, fresh)
		if listErr != nil || isListed(record, teams) {
			return at, listErr
		}
	}
	return nil, terdut.TeamMissing(record.ID)
}

// Has reports whether the target's server still has the team that a TerdutTeam has recorded.
func (t *Target) Has(ctx context.Context, team *v1alpha1.TerdutTeam) (bool, error) {
	teams, err := t.Teams(ctx, true)
	return err == nil && isListed(Recorded(team), teams), err
}

// isListed reports whether the server has the recorded team. After a restore, its ID may be
// that of another tenant's team.
func isListed(record *v1alpha1.RemoteIdentity, teams []terdutapi.Team) bool {
	team := terdut.FindTeam(teams, record.ID)
	return team != nil && remote.SameTime(Time(record.CreatedAt), Created(team.CreatedAt))
}

// Consent returns the server of a team, or nil, and whether it admits the team's namespace.
func (r *Resolver) Consent(ctx context.Context, team *v1alpha1.TerdutTeam) (server *v1alpha1.TerdutServer, allowed bool, err error) {
	if server, err = r.cached(ctx, ServerOf(team)); err == nil {
		allowed, err = r.allowed(ctx, r.namespaces(), team.Namespace, server)
	}
	return server, allowed, err
}

// ConfirmConsent returns an error unless live reads show what the cache has: the same spec of the
// server, which admits the team. A stale cache must not grant again what was just revoked.
func (r *Resolver) ConfirmConsent(ctx context.Context, team *v1alpha1.TerdutTeam, cached *v1alpha1.TerdutServer) error {
	server := &v1alpha1.TerdutServer{}
	if err := r.Live.Get(ctx, ServerOf(team), server); err != nil {
		return fmt.Errorf("read TerdutServer %s: %w", ServerOf(team), err)
	}
	allowed, err := r.allowed(ctx, r.Live, team.Namespace, server)
	if err == nil && (!allowed || server.Generation != cached.Generation) {
		return status.Later(time.Second)
	}
	return err
}

func waiting(reason, format string, args ...any) error {
	return status.Waiting(v1alpha1.ConditionReferencesResolved, reason, format, args...)
}

// Recorded returns the object that a resource has on a server, or nil. A record that was
// copied from another resource does not count.
func Recorded(o Resource) *v1alpha1.RemoteIdentity {
	if record := o.RemoteStatus().Remote; record != nil && record.OwnerUID == o.GetUID() {
		return record
	}
	return nil
}

// server returns the server of a team if it exists and admits the team's namespace.
func (r *Resolver) server(ctx context.Context, team *v1alpha1.TerdutTeam) (*v1alpha1.TerdutServer, error) {
	key := ServerOf(team)
	server, allowed, err := r.Consent(ctx, team)
	switch {
	case err != nil:
		return nil, err
	case !allowed && key.Namespace != team.Namespace: // one text for both: a tenant cannot find out what exists elsewhere
		return nil, status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonRefNotPermitted,
			"TerdutServer %s does not exist or does not admit namespace %q: ask its owner to add the namespace to spec.allowedTeams", key, team.Namespace)
	case server == nil:
		return nil, waiting(v1alpha1.ReasonWaitingForServer, "TerdutServer %q does not exist in this namespace: create it, or correct serverRef", key.Name)
	case !server.DeletionTimestamp.IsZero():
		return nil, waiting(v1alpha1.ReasonWaitingForServer, "TerdutServer %s is being deleted", key)
	}
	return server, nil
}

// cached returns a server from the cache, or nil if there is none or it is not watched.
func (r *Resolver) cached(ctx context.Context, key types.NamespacedName) (*v1alpha1.TerdutServer, error) {
	if !r.Scope.Contains(key.Namespace) {
		return nil, nil
	}
	server := &v1alpha1.TerdutServer{}
	err := r.Client.Get(ctx, key, server)
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read TerdutServer %s: %w", key, err)
	}
	return server, nil
}

func (r *Resolver) allowed(ctx context.Context, from client.Reader, name string, server *v1alpha1.TerdutServer) (bool, error) {
	if server == nil || !NeedsLabels(name, server) {
		return server != nil && Allowed(name, server, nil), nil
	}
	namespace, err := readNamespace(ctx, from, name)
	return err == nil && Allowed(name, server, namespace.GetLabels()), err
}

// Namespace returns the metadata of a Namespace.
func (r *Resolver) Namespace(ctx context.Context, name string) (metav1.Object, error) {
	return readNamespace(ctx, r.namespaces(), name)
}

func readNamespace(ctx context.Context, from client.Reader, name string) (metav1.Object, error) {
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if err := from.Get(ctx, client.ObjectKey{Name: name}, namespace); err != nil {
		return nil, fmt.Errorf("read Namespace %q: %w", name, err)
	}
	return namespace, nil
}

// namespaces returns where Namespaces are read from: live where no watch is permitted.
func (r *Resolver) namespaces() client.Reader {
	if len(r.Scope) > 0 {
		return r.Live
	}
	return r.Client
}
