// Package team reconciles TerdutTeams: each is a team on its server.
package team

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams/status,verbs=update
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams/finalizers,verbs=update

// Reconciler reconciles TerdutTeams. All fields are required.
type Reconciler struct {
	Client client.Client
	Access *access.Resolver
	Keys   Keys
	Status *status.Reporter
}

// SetupWithManager adds the controller to the manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	return r.Access.Controller(mgr, &v1alpha1.TerdutTeam{}, &v1alpha1.TerdutTeamList{}).Owns(&corev1.Secret{}).Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	team := &v1alpha1.TerdutTeam{}
	if err := r.Client.Get(ctx, req.NamespacedName, team); err != nil {
		if apierrors.IsNotFound(err) {
			r.Keys.Forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(team)
	w.Requires(v1alpha1.ConditionReferencesResolved, v1alpha1.ConditionSynced)
	if err := r.Access.Migrate(ctx, w, team); err != nil {
		return w.Finish(ctx, err)
	}
	references := func(ctx context.Context) (*access.Target, error) { return r.Access.Team(ctx, team) }
	if w.Deleting() {
		return w.Finish(ctx, r.Access.Finalize(ctx, w, team, references, func(ctx context.Context, at *access.Target) error {
			return r.cleanUp(ctx, w, team, at)
		}))
	}
	if err := r.withdrawKey(ctx, w, team); err != nil {
		return w.Finish(ctx, err)
	}
	down, err := r.reportOutage(ctx, w, team)
	if err != nil {
		return w.Finish(ctx, err)
	}
	if !down {
		endOutage(team)
	}
	if w.Paused() {
		return w.Pause(ctx)
	}
	at, err := references(ctx)
	if err != nil {
		return w.Finish(ctx, err)
	}
	defer at.Share()()
	found, err := r.sync(ctx, w, team, at)
	if !down && access.Recorded(team) != nil {
		found = append(found, r.observePaging(ctx, w, team, at)...)
	}
	if !down && terdut.IsOutage(err) { // such as a rejected key: Finish would not write that the server is back
		err = errors.Join(err, w.Save(ctx))
	}
	return w.Finish(ctx, err, found...)
}

// sync makes the team and its key as the spec asks, and returns the conditions that hold.
func (r *Reconciler) sync(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target) ([]metav1.Condition, error) {
	resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved, "the TerdutServer admits this team")
	k := r.kind(w, team, at)
	if err := remote.Reconcile(ctx, w, team, k); err != nil {
		return []metav1.Condition{resolved}, err
	}
	synced := status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, "the team on the server is as the spec asks")
	keys, err := r.Keys.Ensure(ctx, w, team, at.Server, k.isNew)
	return append(keys, resolved, synced), err
}

// withdrawKey revokes the team's key if the owner of the server does not grant it any more.
// Nothing that a tenant controls holds this back, neither a pause nor a spec that is refused.
func (r *Reconciler) withdrawKey(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam) error {
	if access.Recorded(team) == nil || !r.Keys.MayHaveKey(ctx, team) {
		return nil
	}
	server, allowed, err := r.Access.Consent(ctx, team)
	if err != nil || server == nil {
		return err
	}
	if mode := access.RequestedMode(server); allowed && (mode == v1alpha1.CredentialsAuto || mode == v1alpha1.CredentialsScoped) {
		return nil
	}
	var refusal error // a paused team reports it, too
	if !allowed {
		_, refusal = r.Access.Team(ctx, team)
	}
	at, err := r.Access.Servers.For(ctx, server)
	if err == nil {
		err = r.Keys.Revoke(ctx, w, team, at)
	}
	if err = errors.Join(refusal, status.On(err, v1alpha1.ConditionCredentialsReady)); err != nil {
		return err
	}
	return w.Save(ctx)
}

// kind implements remote.Kind for one TerdutTeam.
type kind struct {
	access.Record
	w    *status.Writer
	team *v1alpha1.TerdutTeam
	// isNew is true if this reconcile creates the first team of the resource on the server.
	isNew bool
}

func (r *Reconciler) kind(w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target) *kind {
	at.TeamID = 0
	return &kind{w: w, team: team, Record: access.Record{Resource: team, At: at, Cache: r.Client, Kind: &v1alpha1.TerdutTeamList{}}}
}

func (k *kind) Desired() remote.Desired {
	return remote.Desired{
		Noun: "team", Name: k.team.Spec.DisplayName, Provisional: k.Provisional(),
		Keep: k.team.Spec.DeletionPolicy == v1alpha1.DeletionOrphan,
	}
}

func (k *kind) Store(s remote.State) {
	k.Record.Store(s)
	k.team.Status.TeamID = 0
	if s.Current != nil {
		k.team.Status.TeamID = s.Current.ID
	}
}

func (k *kind) List(ctx context.Context, fresh bool) ([]remote.Object, error) {
	id, name, provisional := k.team.Status.TeamID, k.team.Spec.DisplayName, k.Provisional()
	concerns := func(t *terdutapi.Team) bool { return t.ID == id || t.Name == name || t.Name == provisional }
	// Nothing is sent before the finalizer is there, so no answer can be lost. A crowd of new teams needs no list for each.
	if !k.w.HasFinalizer() && k.At.HadNoTeamJustNow(concerns) {
		fresh = false
	}
	teams, err := k.At.Teams(ctx, fresh)
	if err == nil {
		k.team.Status.Adoptable = nil // until Adopt finds one
	}
	var out []remote.Object
	for i := range teams { // there may be 10,000, and as many reconciles
		if concerns(&teams[i]) {
			out = append(out, k.object(&teams[i]))
		}
	}
	return out, err
}

func (k *kind) Create(ctx context.Context, name string) (remote.Object, error) {
	meta.RemoveStatusCondition(&k.team.Status.Conditions, v1alpha1.ConditionCannotPage) // it was about the team that is lost
	k.isNew = access.Recorded(k.team) == nil
	return k.answer(k.At.CreateTeam(ctx, name))
}

func (k *kind) Update(ctx context.Context, o remote.Object, name string) (remote.Object, error) {
	if len(o.Differs) > 0 {
		now, err := k.answer(k.At.SetTeamGroups(ctx, o.ID, k.groups()))
		if status.HasReason(err, v1alpha1.ReasonUnexpectedAnswer) && !remote.SameName(o.Name, name) {
			// The server may handle groups differently than assumed. The team gets its name all the same.
			renamed, renameErr := k.answer(k.At.RenameTeam(ctx, o.ID, name))
			return renamed, cmp.Or(renameErr, err)
		}
		if err != nil || now.Name == name {
			return now, err
		}
	}
	return k.answer(k.At.RenameTeam(ctx, o.ID, name))
}

func (k *kind) Delete(ctx context.Context, o remote.Object) error { return k.At.DeleteTeam(ctx, o.ID) }

// Adopt permits the server's own namespace, those that its owner has named, and the one that has the team:
// any other tenant could take over a team by knowing its name.
func (k *kind) Adopt(ctx context.Context, o remote.Object) error {
	server, name := k.At.Object, k.team.Spec.DisplayName
	if k.team.Spec.AdoptionPolicy == v1alpha1.AdoptionNever {
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
			"the server has a team %q already: choose another name, or set spec.adoptionPolicy to Auto", name)
	}
	if inherits, err := k.inherits(ctx, o); err != nil || inherits || access.MayAdopt(k.team.Namespace, server, name) {
		return err
	}
	k.team.Status.Adoptable = &v1alpha1.AdoptableTeam{ID: o.ID, Name: name}
	grant := fmt.Sprintf("{namespace: %s, names: [%q]}", k.team.Namespace, name)
	if c := meta.FindStatusCondition(k.team.Status.Conditions, v1alpha1.ConditionSynced); c == nil || c.Reason != v1alpha1.ReasonNameConflict {
		status.Emit(k.w.Recorder, server, corev1.EventTypeNormal, v1alpha1.EventAdoptionRequested,
			fmt.Sprintf("TerdutTeam %s/%s wants the existing team %q: to permit it, add %s to spec.allowedTeams.adopt", k.team.Namespace, k.team.Name, name, grant))
	}
	return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
		"the server has a team %q already: choose another name, or ask the owner of TerdutServer %s/%s to add %s to spec.allowedTeams.adopt",
		name, server.Namespace, server.Name, grant)
}

func (k *kind) answer(team *terdutapi.Team, err error) (remote.Object, error) {
	if err != nil {
		return remote.Object{}, err
	}
	return k.object(team), nil
}

func (k *kind) object(team *terdutapi.Team) remote.Object {
	o := remote.Object{ID: team.ID, Name: team.Name, CreatedAt: access.Created(team.CreatedAt)}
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
