package team

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// kind implements remote.Kind for one TerdutTeam.
type kind struct {
	record.Recorder
	at   *access.Target
	w    *status.Writer
	team *v1alpha1.TerdutTeam
	// isNew is true if this reconcile creates a team for a TerdutTeam that had none before. It is false if the
	// reconcile recreates a team that the server has lost.
	isNew bool
	// created is the ID of the team that this reconcile has created, or 0 if it has created none. The ID is kept
	// because the new team may be missing from the server's list of teams.
	created int64
}

func newKind(w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target) *kind {
	server := record.Place{Server: at.Place().Server}
	return &kind{Recorder: record.Recorder{Resource: team, Place: server, Cache: w.Client}, at: at, w: w, team: team}
}

func (k *kind) Desired() remote.Desired {
	return remote.Desired{
		Noun: "team", Name: k.team.Spec.DisplayName, Provisional: k.Provisional(),
		Keep: k.team.Spec.DeletionPolicy != v1alpha1.DeletionDelete,
	}
}

func (k *kind) Store(s remote.State) {
	k.keepLostRecord(s.Current)
	k.Recorder.Store(s)
	k.team.Status.TeamID = 0
	if s.Current != nil {
		k.team.Status.TeamID = s.Current.ID
	}
}

// List returns the teams on the server that are relevant to this TerdutTeam: those with the ID in its status, with its
// displayName, or with the temporary name under which it creates a team. A fresh list also updates the status if the
// server has changed its database.
func (k *kind) List(ctx context.Context, fresh bool) ([]remote.Object, error) {
	id, name, provisional := k.team.Status.TeamID, k.team.Spec.DisplayName, k.Provisional()
	earlierID := ptr.Deref(record.Earlier(k.team), v1alpha1.FormerObject{}).ID
	isRelevant := func(t *terdutapi.Team) bool {
		return t.ID == id || t.ID == earlierID || t.Name == name || t.Name == provisional
	}
	fresh = fresh || k.IsEarlierOutdated(ctx, k.at.Object)
	// The finalizer is added before any write is sent to the server. Without the finalizer, there can be no team from
	// an earlier request whose response was lost. A very recent list is then good enough, which saves one list request
	// per team when many TerdutTeams are created together.
	if !k.w.HasFinalizer() && k.at.RecentlyHadNoTeam(isRelevant) {
		fresh = false
	}
	teams, err := k.at.Teams(ctx, fresh)
	if err == nil {
		// Adopt sets this field again if there is still a team that needs the server owner's permission to be adopted.
		k.team.Status.Adoptable = nil
	}
	var out []remote.Object
	// Keep this loop cheap: a server may have 10,000 teams, and the loop runs in the reconcile of each one.
	for i := range teams {
		if isRelevant(&teams[i]) {
			out = append(out, k.object(&teams[i]))
		}
	}
	if err != nil || !fresh {
		return out, err
	}
	returned, err := k.Follow(ctx, k.w, k.at.Object, k, out)
	if returned {
		// The cached lists for this ID may belong to a team in the other database.
		k.at.ForgetTeam(k.team.Status.TeamID)
	}
	return out, err
}

func (k *kind) Create(ctx context.Context, name string) (remote.Object, error) {
	if rejection := k.w.Rejection(v1alpha1.ConditionSynced); status.HasReason(rejection, v1alpha1.ReasonNameConflict) {
		return remote.Object{}, rejection
	}
	// Any existing CannotPage condition describes the team that the server has lost, not the one that is about to be
	// created.
	meta.RemoveStatusCondition(&k.team.Status.Conditions, v1alpha1.ConditionCannotPage)
	k.isNew = record.Of(k.team) == nil
	made, err := k.objectFromResponse(k.at.CreateTeam(ctx, name))
	k.created = made.ID
	return made, err
}

func (k *kind) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	if len(o.Differs) > 0 {
		now, err := k.objectFromResponse(k.at.SetTeamGroups(ctx, o.ID, k.groups()))
		if status.HasReason(err, v1alpha1.ReasonUnexpectedAnswer, v1alpha1.ReasonInvalid) && !remote.SameName(o.Name, name) {
			// The server may handle OIDC groups differently than the operator assumes. Rename the team even though its
			// groups could not be set.
			renamed, renameErr := k.objectFromResponse(k.at.RenameTeam(ctx, o.ID, name))
			return renamed, cmp.Or(renameErr, err)
		}
		if err != nil || now.Name == name {
			return now, err
		}
	}
	return k.objectFromResponse(k.at.RenameTeam(ctx, o.ID, name))
}

func (k *kind) Delete(ctx context.Context, o remote.Object) error { return k.at.DeleteTeam(ctx, o.ID) }

// Adopt checks whether this TerdutTeam may take over an existing team on the server, and returns an error if it may
// not. Without this check, any tenant could take over a team by knowing its name. Unless spec.adoptionPolicy is Never,
// adoption is allowed from these namespaces:
//
//   - the namespace of the TerdutServer
//   - the namespaces that the TerdutServer lists in spec.allowedTeams.adopt
//   - the namespace of a deleted TerdutTeam that is handing the team over, or that left the team on the server
//
// Except during a handover, the adoption waits while any watched namespace is unreadable, because a TerdutTeam there
// might own the team.
func (k *kind) Adopt(ctx context.Context, o remote.Object) error {
	server, name := k.at.Object, k.team.Spec.DisplayName
	if k.team.Spec.AdoptionPolicy == v1alpha1.AdoptionNever {
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
			"a team named %q already exists on the server. Choose another name, or set spec.adoptionPolicy to Auto "+
				"to adopt that team", name)
	}
	if inherits, err := k.inherits(ctx, o); err != nil || inherits {
		return err
	}
	if len(k.at.Unreadable) > 0 {
		return status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
			"a team named %q already exists on the server and may belong to another TerdutTeam. It cannot be adopted "+
				"yet because %s",
			name, k.at.Unreadable.Advice())
	}
	if regains, err := k.regains(ctx, o); err != nil || regains || access.MayAdopt(k.team.Namespace, server, name) {
		return err
	}
	k.team.Status.Adoptable = &v1alpha1.AdoptableTeam{ID: o.ID, Name: name}
	grant := fmt.Sprintf("{namespace: %s, names: [%q]}", k.team.Namespace, name)
	synced := meta.FindStatusCondition(k.team.Status.Conditions, v1alpha1.ConditionSynced)
	if synced == nil || synced.Reason != v1alpha1.ReasonNameConflict {
		status.Emit(k.w.Recorder, server, corev1.EventTypeNormal, v1alpha1.EventAdoptionRequested,
			fmt.Sprintf("TerdutTeam %s/%s requests to adopt the existing team %q. To allow this, add %s to "+
				"spec.allowedTeams.adopt",
				k.team.Namespace, k.team.Name, name, grant))
	}
	return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
		"a team named %q already exists on the server. Choose another name or, to adopt that team, ask the owner of "+
			"TerdutServer %s/%s to add %s to spec.allowedTeams.adopt",
		name, server.Namespace, server.Name, grant)
}

// objectFromResponse converts the result of an API call that returns a team into a remote.Object.
func (k *kind) objectFromResponse(team *terdutapi.Team, err error) (remote.Object, error) {
	if err != nil {
		return remote.Object{}, err
	}
	return k.object(team), nil
}

// object converts a team from the server into a remote.Object, which lists the OIDC groups that differ from the spec.
func (k *kind) object(team *terdutapi.Team) remote.Object {
	o := remote.Object{ID: team.ID, Name: team.Name, CreatedAt: record.Created(team.CreatedAt)}
	if k.team.Spec.OIDC == nil && !k.team.Status.ManagesGroups {
		return o
	}
	desired := k.groups()
	if team.MemberGroup != desired.MemberGroup {
		o.Differs = append(o.Differs, "oidc.memberGroup")
	}
	if team.OwnerGroup != desired.OwnerGroup {
		o.Differs = append(o.Differs, "oidc.ownerGroup")
	}
	return o
}

func (k *kind) groups() terdutapi.OIDCGroups {
	if k.team.Spec.OIDC == nil {
		return terdutapi.OIDCGroups{}
	}
	return terdutapi.OIDCGroups{MemberGroup: k.team.Spec.OIDC.MemberGroup, OwnerGroup: k.team.Spec.OIDC.OwnerGroup}
}
