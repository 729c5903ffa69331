package server

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// attachedTeams returns the TerdutTeams that refer to the given server and whose status records a team on it. The
// results may point into the cache, so the caller must not modify them.
func (r *Reconciler) attachedTeams(ctx context.Context, server *v1alpha1.TerdutServer, live bool) ([]*v1alpha1.TerdutTeam, error) {
	key := client.ObjectKeyFromObject(server)
	from, options := client.Reader(r.Client), []client.ListOption{record.OnServer(key), client.UnsafeDisableDeepCopy}
	if live {
		from, options = r.Access.Scope.Reader(r.Live), nil
	}
	teams, err := record.List(ctx, from, &v1alpha1.TerdutTeam{}, options...)
	isDetached := func(team *v1alpha1.TerdutTeam) bool { return record.ServerOf(team) != key || record.Of(team) == nil }
	return slices.DeleteFunc(teams, isDetached), err
}

// requeueLostTeams requeues each TerdutTeam that is Ready even though its team was missing from the server's list at
// the last probe. The team's rules, switches and alert sources are requeued with it. If all is true, every TerdutTeam
// that has a team on the server is requeued. The result is the number of TerdutTeams that have a team on the server.
func (r *Reconciler) requeueLostTeams(ctx context.Context, at *terdut.Server, all bool) (attached int, err error) {
	teams, err := r.attachedTeams(ctx, at.Object, false)
	if err != nil {
		return 0, err
	}
	listed, err := at.Teams(ctx, false)
	if err != nil {
		return 0, err
	}
	for _, team := range teams {
		recorded := record.Of(team)
		isLost := !record.IsListed(recorded, listed) && record.Ready(team).Reason == v1alpha1.ReasonReady
		if all || isLost {
			at.ForgetTeam(recorded.ID)
			r.Teams.Requeue(ctx, client.ObjectKeyFromObject(team))
		}
	}
	return len(teams), nil
}

// hasPendingTeams reports whether any TerdutTeam of the server was created or deleted after the given time and has not
// been reconciled since.
func (r *Reconciler) hasPendingTeams(ctx context.Context, server *v1alpha1.TerdutServer, after time.Time) bool {
	ofServer := record.OnServer(client.ObjectKeyFromObject(server))
	teams, err := record.List(ctx, r.Client, &v1alpha1.TerdutTeam{}, ofServer, client.UnsafeDisableDeepCopy)
	return err == nil && slices.ContainsFunc(teams, func(team *v1alpha1.TerdutTeam) bool { return isPending(team, after) })
}

func isPending(team *v1alpha1.TerdutTeam, after time.Time) bool {
	reason := record.Ready(team).Reason
	created := reason == "" && team.CreationTimestamp.After(after)
	deleted := reason == v1alpha1.ReasonReady && record.IsCleaningUp(team) && team.DeletionTimestamp.After(after)
	return created || deleted
}

// blockingTeams returns the names of the TerdutTeams that block the deletion of a TerdutServer. If the server's
// namespace is terminating, only the TerdutTeams that are themselves being finalized block it.
func (r *Reconciler) blockingTeams(ctx context.Context, server *v1alpha1.TerdutServer, terminating bool) ([]string, error) {
	teams, err := r.attachedTeams(ctx, server, true)
	var names []string
	for _, team := range teams {
		if !terminating || record.IsCleaningUp(team) {
			names = append(names, client.ObjectKeyFromObject(team).String())
		}
	}
	return names, err
}

// hasMembersCleaningUp reports whether an escalation rule, a dead man's switch or an alert source is being deleted and
// still needs the server to run its finalizer. These resources are checked separately because they can outlive their
// TerdutTeam.
func (r *Reconciler) hasMembersCleaningUp(ctx context.Context, server *v1alpha1.TerdutServer) (bool, error) {
	needsServer := func(member record.Resource) bool {
		return record.IsCleaningUp(member) && record.PlaceOf(member).ServerKey() == client.ObjectKeyFromObject(server)
	}
	for _, kind := range record.MemberKinds() {
		members, err := record.List(ctx, r.Access.Scope.Reader(r.Live), kind)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(members, needsServer) {
			return true, nil
		}
	}
	return false, nil
}

// mirrorNamespaces returns the namespaces that should receive a copy of the operator's API key if the credentials mode
// is Mirrored. These are the namespaces, other than the server's own, that spec.allowedTeams admits and that have a
// team on the server.
//
// Callers must set live to bypass the cache before they act on the result. Removing a namespace triggers a key
// rotation, which a stale cache must not cause.
func (r *Reconciler) mirrorNamespaces(ctx context.Context, server *v1alpha1.TerdutServer, live bool) ([]string, error) {
	if live {
		server = server.DeepCopy()
		if err := r.Live.Get(ctx, client.ObjectKeyFromObject(server), server); err != nil {
			return nil, fmt.Errorf("read the TerdutServer: %w", err)
		}
	}
	if access.RequestedMode(server) != v1alpha1.CredentialsMirrored {
		return nil, nil
	}
	teams, err := r.attachedTeams(ctx, server, live)
	if err != nil {
		return nil, err
	}
	candidates := map[string]bool{}
	for _, team := range teams {
		if team.Namespace != server.Namespace && team.DeletionTimestamp == nil {
			candidates[team.Namespace] = true
		}
	}
	var namespaces []string
	for _, namespace := range slices.Sorted(maps.Keys(candidates)) {
		admitted, admitErr := r.Access.Admits(ctx, server, namespace, live)
		if admitErr != nil {
			return nil, admitErr
		}
		if admitted {
			namespaces = append(namespaces, namespace)
		}
	}
	return namespaces, nil
}
