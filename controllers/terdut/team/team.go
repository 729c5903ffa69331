// Package team reconciles TerdutTeams. It keeps a team on a terdut-server in sync with the spec, and manages the team's
// own API key.
//
// Start reading at [Reconciler.Reconcile]. Package remote decides when to create, adopt, rename or delete the team,
// using the operations in remote.go. [Keys] manages the API key and its Secret. The remaining files cover special
// cases: handing a team over to another TerdutTeam, regaining a team that was kept, a server that omits teams from its
// list, and a server that cannot delete service accounts.
//
// Several tenants share a server, so two rules must hold:
//
//   - A TerdutTeam only adopts an existing team with the permission of the server's owner, or from a deleted TerdutTeam
//     in its own namespace.
//   - When the server's owner withdraws access, the team's API key is revoked. A tenant cannot prevent this by pausing
//     the TerdutTeam or deleting the Secret.
package team

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams/status,verbs=update
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutteams/finalizers,verbs=update

// Reconciler reconciles TerdutTeams. All fields are required.
type Reconciler struct {
	// Access resolves a team's serverRef and checks that the TerdutServer admits the team's namespace.
	Access *access.Resolver
	// Keys manages the API key of each team.
	Keys Keys
	// Status creates the status writer for each reconcile.
	Status *status.Reporter
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	team := &v1alpha1.TerdutTeam{}
	if err := r.Access.Cache.Get(ctx, req.NamespacedName, team); err != nil {
		if apierrors.IsNotFound(err) {
			r.Keys.Forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(team)
	w.Requires(v1alpha1.ConditionReferencesResolved, v1alpha1.ConditionSynced)
	if err := record.Migrate(ctx, w, team); err != nil {
		return w.Finish(ctx, err)
	}
	if err := record.ResetDefaultedDeletion(ctx, w, team); err != nil {
		return w.Finish(ctx, err)
	}
	if w.Deleting() {
		cleanUp := func(at *access.Target) error { return r.cleanUp(ctx, w, team, at) }
		return w.Finish(ctx, lifecycle.Finalize(ctx, r.Access, w, team, cleanUp))
	}
	if err := r.withdrawKey(ctx, w, team); err != nil {
		return w.Finish(ctx, err)
	}
	down, err := paging.ReportOutage(ctx, r.Access, w, team)
	if err != nil {
		return w.Finish(ctx, err)
	}
	if w.Paused() {
		return w.Pause(ctx)
	}
	at, err := r.Access.Resolve(ctx, team)
	if err != nil {
		return w.Finish(ctx, err)
	}
	stopSharing := at.Share()
	defer stopSharing()
	conditions, err := r.sync(ctx, w, team, at)
	if down {
		return w.Finish(ctx, err, conditions...)
	}
	cannotPage := paging.Observe(ctx, w, team, at.Server)
	// The TerdutServer is reported as up, but a request still failed with an outage error, such as a rejected operator
	// key. Finish may skip the status update after such an error. Save the status here, so that the CannotPage
	// condition stops reporting that the server is down.
	if terdut.IsOutage(err) {
		err = errors.Join(err, w.Save(ctx))
	}
	return w.Finish(ctx, err, append(conditions, cannotPage...)...)
}

// sync brings the team on the server and its API key to the desired state. It returns the status conditions to set,
// even if it also returns an error.
func (r *Reconciler) sync(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target,
) ([]metav1.Condition, error) {
	resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved, "the TerdutServer admits this team")
	k := newKind(w, team, at)
	// Groups that somebody else has set are left alone. Those from a removed spec.oidc are cleared first.
	if team.Spec.OIDC != nil && record.Of(team) != nil {
		team.Status.ManagesGroups = true
	}
	err := k.reconcile(ctx)
	// The reconcile may have reloaded the resource since ResetDefaultedDeletion set this field in memory.
	team.Status.DeletionPolicyChecked = true
	if err == nil {
		err = k.forgetKept(ctx)
	}
	if err != nil {
		return []metav1.Condition{resolved}, err
	}
	team.Status.ManagesGroups = team.Spec.OIDC != nil
	synced := status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, "the team on the server matches the spec")
	keys, err := r.Keys.Ensure(ctx, w, team, at.Server, k.isNew)
	return append(keys, resolved, synced), err
}

// withdrawKey revokes a team's API key if the TerdutServer no longer admits the team's namespace, or if the server's
// credentials mode no longer allows team keys. It runs before the reconcile checks for a pause or syncs the team. A
// tenant therefore cannot delay the revocation by pausing the TerdutTeam or by writing a spec that the server rejects.
func (r *Reconciler) withdrawKey(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam) error {
	if record.Of(team) == nil || !r.Keys.MayHaveKey(ctx, team) {
		return nil
	}
	server, allowed, err := r.Access.Consent(ctx, team)
	if err != nil || server == nil {
		return err
	}
	mode := access.RequestedMode(server)
	if allowed && (mode == v1alpha1.CredentialsAuto || mode == v1alpha1.CredentialsScoped) {
		return nil
	}
	// If the namespace is no longer admitted, Resolve returns the error that explains this. Obtain that error here, so
	// that it is reported even for a paused TerdutTeam.
	var notAdmitted error
	if !allowed {
		_, notAdmitted = r.Access.Resolve(ctx, team)
	}
	at, err := r.Access.Servers.For(ctx, server)
	if err == nil {
		err = r.Keys.Revoke(ctx, w, team, at)
	}
	// The server cannot delete the service account, but the namespace is still admitted. Report the problem without
	// failing the reconcile, so that the team itself is kept in sync.
	if allowed && undeletable(err) != nil {
		return w.SaveConditions(ctx, asCondition(err))
	}
	if err = errors.Join(notAdmitted, status.On(err, v1alpha1.ConditionCredentialsReady)); err != nil {
		return err
	}
	return w.Save(ctx)
}
