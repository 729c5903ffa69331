package access

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
)

// attached returns the TerdutTeams that have recorded a team on a server. They are read only.
func (r *Resolver) attached(ctx context.Context, server *v1alpha1.TerdutServer, live bool) ([]v1alpha1.TerdutTeam, error) {
	key, teams := client.ObjectKeyFromObject(server), &v1alpha1.TerdutTeamList{}
	var err error
	if live {
		err = r.Scope.Reader(r.Live).List(ctx, teams)
	} else {
		err = r.Client.List(ctx, teams, client.MatchingFields{byServer: key.String()}, client.UnsafeDisableDeepCopy)
	}
	if err != nil && !apply.NotServed(err) { // without the CRD there are none
		return nil, fmt.Errorf("list TerdutTeams: %w", err)
	}
	return slices.DeleteFunc(teams.Items, func(team v1alpha1.TerdutTeam) bool { return ServerOf(&team) != key || Recorded(&team) == nil }), nil
}

// Verify compares the TerdutTeams of a server with the teams that its last probe has listed, and
// returns their number. One that is Ready without its team is reconciled at once, with everything
// on it. If all is true, each one is.
func (r *Resolver) Verify(ctx context.Context, at *terdut.Server, all bool) (int, error) {
	attached, err := r.attached(ctx, at.Object, false)
	if err != nil {
		return 0, err
	}
	listed, err := at.Teams(ctx, false)
	if err != nil {
		return 0, err
	}
	for i := range attached {
		team := &attached[i]
		if record := Recorded(team); all || !isListed(record, listed) && reasonOf(team) == v1alpha1.ReasonReady {
			at.ForgetTeam(record.ID)
			r.requeue(ctx, team)
		}
	}
	return len(attached), nil
}

// TeamsPending reports whether a TerdutTeam of the server was created or deleted after a time, and
// still waits for its reconcile.
func (r *Resolver) TeamsPending(ctx context.Context, server *v1alpha1.TerdutServer, after time.Time) bool {
	teams := &v1alpha1.TerdutTeamList{}
	err := r.Client.List(ctx, teams, client.MatchingFields{byServer: client.ObjectKeyFromObject(server).String()}, client.UnsafeDisableDeepCopy)
	for i := 0; i < len(teams.Items) && err == nil; i++ {
		team := &teams.Items[i]
		created := reasonOf(team) == "" && team.CreationTimestamp.After(after)
		deleted := reasonOf(team) == v1alpha1.ReasonReady && CleaningUp(team) && team.DeletionTimestamp.After(after)
		if created || deleted {
			return true
		}
	}
	return false
}

// Attached returns the names of the TerdutTeams that keep a server from being deleted: they
// have recorded a team on it. If the server's namespace is being deleted as well, only
// those count that are being cleaned up right now.
func (r *Resolver) Attached(ctx context.Context, server *v1alpha1.TerdutServer, terminating bool) ([]string, error) {
	teams, err := r.attached(ctx, server, true)
	var names []string
	for i := range teams {
		if !terminating || CleaningUp(&teams[i]) {
			names = append(names, client.ObjectKeyFromObject(&teams[i]).String())
		}
	}
	return names, err
}

// CleaningUp reports whether a rule, a switch or a source still needs the server for its
// clean-up. They may outlast their TerdutTeam.
func (r *Resolver) CleaningUp(ctx context.Context, server *v1alpha1.TerdutServer) (bool, error) {
	for _, kind := range []client.ObjectList{&v1alpha1.TerdutEscalationRuleList{}, &v1alpha1.TerdutDeadmanSwitchList{}, &v1alpha1.TerdutAlertSourceList{}} {
		all, err := others(ctx, r.Scope.Reader(r.Live), server, kind)
		if err != nil {
			return false, err
		}
		for _, o := range all {
			if record := Recorded(o); record != nil && record.Server == client.ObjectKeyFromObject(server).String() && CleaningUp(o) {
				return true, nil
			}
		}
	}
	return false, nil
}

// CleaningUp reports whether an object is being deleted and still has our finalizer.
func CleaningUp(o client.Object) bool {
	return o.GetDeletionTimestamp() != nil && controllerutil.ContainsFinalizer(o, v1alpha1.Finalizer)
}

// Mirrored returns the other namespaces that get a copy of the operator's key: those with a
// permitted TerdutTeam that has a team on the server. Before a change it has to read live,
// because a key is rotated when it leaves a namespace.
func (r *Resolver) Mirrored(ctx context.Context, server *v1alpha1.TerdutServer, live bool) ([]string, error) {
	namespaces := r.namespaces()
	if live {
		namespaces, server = r.Live, server.DeepCopy()
		if err := r.Live.Get(ctx, client.ObjectKeyFromObject(server), server); err != nil {
			return nil, fmt.Errorf("read the TerdutServer: %w", err)
		}
	}
	if c := server.Spec.Credentials; c == nil || c.Mode != v1alpha1.CredentialsMirrored {
		return nil, nil
	}
	teams, err := r.attached(ctx, server, live)
	allowed := map[string]bool{server.Namespace: false}
	for i := 0; i < len(teams) && err == nil; i++ {
		if _, known := allowed[teams[i].Namespace]; !known && teams[i].DeletionTimestamp == nil {
			allowed[teams[i].Namespace], err = r.allowed(ctx, namespaces, teams[i].Namespace, server)
		}
	}
	maps.DeleteFunc(allowed, func(_ string, ok bool) bool { return !ok })
	return slices.Sorted(maps.Keys(allowed)), err
}
