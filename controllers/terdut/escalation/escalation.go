// Package escalation reconciles TerdutEscalationRules: the escalation policy of a team is
// read, compared and replaced as a whole.
package escalation

import (
	"context"
	"fmt"
	"slices"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutescalationrules,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutescalationrules/status,verbs=update

// Reconciler reconciles TerdutEscalationRules. All fields are required.
type Reconciler struct {
	Client client.Client
	Access *access.Resolver
	Status *status.Reporter
}

// SetupWithManager adds the controller to the manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	return r.Access.Controller(mgr, &v1alpha1.TerdutEscalationRule{}, &v1alpha1.TerdutEscalationRuleList{}).Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	rule := &v1alpha1.TerdutEscalationRule{}
	if err := r.Client.Get(ctx, req.NamespacedName, rule); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(rule)
	w.Requires(v1alpha1.ConditionReferencesResolved, v1alpha1.ConditionSynced)
	if err := r.Access.Migrate(ctx, w, rule); err != nil {
		return w.Finish(ctx, err)
	}
	references := func(ctx context.Context) (*access.Target, error) {
		return r.Access.OfTeam(ctx, rule.Namespace, rule.Spec.TeamRef.Name)
	}
	clearFormer := func(ctx context.Context, at *access.Target, _ remote.Record) error {
		return r.clearFormer(ctx, w, rule, at)
	}
	switch {
	case w.Deleting():
		if err := r.Access.FinalizeFormer(ctx, w, rule, clearFormer); err != nil {
			return w.Finish(ctx, err)
		}
		return w.Finish(ctx, r.Access.Finalize(ctx, w, rule, references, func(ctx context.Context, at *access.Target) error {
			if access.Recorded(rule) == nil || rule.Spec.DeletionPolicy == v1alpha1.DeletionOrphan {
				return nil
			}
			return r.clear(ctx, w, rule, at)
		}))
	case w.Paused():
		return w.Pause(ctx)
	}
	at, err := references(ctx)
	if err != nil {
		return w.Finish(ctx, err)
	}
	if err = r.sync(ctx, w, rule, at); err != nil {
		return w.Finish(ctx, err)
	}
	r.Access.ExpireFormer(ctx, w, rule, 0, clearFormer)
	return w.Finish(ctx, nil,
		status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved, "the team and all users are on the server"),
		status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync, "the escalation policy on the server is as the spec asks"))
}

// sync replaces the policy on the server if it differs.
func (r *Reconciler) sync(ctx context.Context, w *status.Writer, rule *v1alpha1.TerdutEscalationRule, at *access.Target) error {
	if err := r.Access.Move(ctx, w, rule, at, r.record(rule, at)); err != nil {
		return err
	}
	if err := r.first(ctx, rule, at); err != nil {
		return err
	}
	differs, _, err := r.compare(ctx, w, rule, at, w.Forced())
	if record := access.Recorded(rule); err != nil || !differs && record != nil && at.Is(record.Server, record.TeamID) {
		return err
	}
	w.OutOfSync()
	if err = w.RefreshSameSpec(ctx); err != nil {
		return err
	}
	differs, desired, err := r.compare(ctx, w, rule, at, true)
	if err != nil {
		return err
	}
	if err = w.AddFinalizer(ctx); err != nil {
		return err
	}
	r.record(rule, at).Store(remote.State{Current: &remote.Record{ID: at.TeamID}})
	if err = w.Save(ctx); err != nil || !differs { // before the write: the clean-up follows the record
		return err
	}
	return set(ctx, w, at, desired)
}

func (r *Reconciler) record(rule *v1alpha1.TerdutEscalationRule, at *access.Target) *access.Record {
	return &access.Record{Resource: rule, At: at, Cache: r.Client, Kind: &v1alpha1.TerdutEscalationRuleList{}}
}

// set replaces the policy on the server.
func set(ctx context.Context, w *status.Writer, at *access.Target, desired terdutapi.EscalationPolicy) error {
	if err := at.SetPolicy(ctx, at.TeamID, desired); err != nil {
		return err
	}
	if w.IsApplied() {
		w.Warning(v1alpha1.EventDriftCorrected, "the escalation policy was changed on the server: restored it")
	} else {
		w.Event(v1alpha1.EventUpdated, "set the escalation policy of team %d", at.TeamID)
	}
	return nil
}

// first returns an error unless the rule is the first of its team: the one that has
// recorded the policy, else the oldest.
func (r *Reconciler) first(ctx context.Context, rule *v1alpha1.TerdutEscalationRule, at *access.Target) error {
	others, err := r.Access.OthersOfTeam(ctx, rule, &v1alpha1.TerdutEscalationRuleList{}, rule.Spec.TeamRef.Name)
	if err != nil {
		return err
	}
	for _, other := range others {
		holds, mine := access.Recorded(other) != nil, access.Recorded(rule) != nil
		if !other.GetDeletionTimestamp().IsZero() && !holds {
			continue
		}
		if holds && !mine || holds == mine && remote.Older(other, rule) {
			return status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonWaitingForRule,
				"TerdutEscalationRule %q has the policy of team %q: delete one of the two", other.GetName(), rule.Spec.TeamRef.Name)
		}
	}
	return nil
}

// compare returns the desired policy and whether the server has another one.
func (r *Reconciler) compare(
	ctx context.Context, w *status.Writer, rule *v1alpha1.TerdutEscalationRule, at *access.Target, fresh bool,
) (differs bool, desired terdutapi.EscalationPolicy, err error) {
	if err = w.Refusal(v1alpha1.ConditionSynced, v1alpha1.ReasonInvalid); err != nil {
		return false, desired, err
	}
	if desired, err = policy(ctx, rule, at, fresh); err != nil {
		return false, desired, err
	}
	now, err := at.Policy(ctx, at.TeamID, fresh)
	if err != nil {
		return false, desired, err
	}
	return len(terdut.PolicyDiff(&desired, now)) > 0, desired, nil
}

// policy returns what the spec asks for, with user IDs for usernames. An unknown user
// leaves the policy on the server as it is.
func policy(ctx context.Context, rule *v1alpha1.TerdutEscalationRule, at *access.Target, fresh bool) (terdutapi.EscalationPolicy, error) {
	out := terdutapi.EscalationPolicy{
		RepeatCount: int(rule.Spec.RepeatCount), FallbackTopic: rule.Spec.FallbackTopic, Levels: []terdutapi.EscalationLevel{},
	}
	for i, level := range rule.Spec.Levels {
		next := terdutapi.EscalationLevel{Timeout: string(level.Timeout), Targets: []terdutapi.EscalationTarget{}}
		for j, target := range level.Targets {
			one := terdutapi.EscalationTarget{Kind: terdutapi.TargetKind(target.Kind)}
			if target.Kind == v1alpha1.TargetUser {
				id, err := userID(ctx, at, target.Username, fresh, fmt.Sprintf("spec.levels[%d].targets[%d].username", i, j))
				if err != nil {
					return out, err
				}
				one.UserID = &id
			}
			next.Targets = append(next.Targets, one)
		}
		out.Levels = append(out.Levels, next)
	}
	return out, nil
}

// userID returns the ID of a user. One that the list does not show is asked for again.
func userID(ctx context.Context, at *access.Target, name string, fresh bool, path string) (int64, error) {
	for {
		users, err := at.Users(ctx, fresh)
		if err != nil {
			return 0, err
		}
		for i := range users {
			if users[i].Username == name {
				return users[i].ID, nil
			}
		}
		if fresh {
			return 0, userNotFound(at, users, name, path)
		}
		fresh = true
	}
}

// userNotFound names a user whose name is nearly the same, so that nobody creates a second account.
func userNotFound(at *access.Target, users []terdutapi.User, name, path string) error {
	advice := "the rule is not applied until you remove that target, the user signs in once, " +
		"or an administrator creates the account; for a new server see spec.bootstrap.firstUser of TerdutServer " + at.Object.Name
	if i := slices.IndexFunc(users, func(u terdutapi.User) bool { return remote.SameName(u.Username, name) }); i >= 0 {
		advice = fmt.Sprintf("write %q if you mean that user", users[i].Username)
	}
	e := status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonUserNotFound, "%s: the server has no user %q: %s", path, name, advice)
	e.After = time.Minute
	return e
}

// clearFormer clears the policy of a team that the rule has left, if that still belongs to its namespace.
func (r *Reconciler) clearFormer(ctx context.Context, w *status.Writer, rule *v1alpha1.TerdutEscalationRule, at *access.Target) error {
	teams, err := r.Access.TeamsAt(ctx, rule.Namespace, client.ObjectKeyFromObject(at.Object).String(), at.TeamID)
	if err != nil || len(teams) == 0 {
		return err
	}
	if exists, listErr := at.Has(ctx, &teams[0]); !exists {
		return listErr
	}
	return r.clear(ctx, w, rule, at)
}

// isWanted reports whether another rule that stays refers to the team at. While its TerdutTeam is being renamed,
// a team has two names.
func (r *Reconciler) isWanted(ctx context.Context, rule *v1alpha1.TerdutEscalationRule, at *access.Target) (bool, error) {
	teams, err := r.Access.TeamsAt(ctx, rule.Namespace, client.ObjectKeyFromObject(at.Object).String(), at.TeamID)
	if err != nil {
		return false, err
	}
	var names []string
	for i := range teams {
		names = append(names, teams[i].Name)
	}
	if len(names) == 0 {
		names = []string{rule.Spec.TeamRef.Name}
	}
	for _, name := range names {
		others, listErr := r.Access.OthersOfTeam(ctx, rule, &v1alpha1.TerdutEscalationRuleList{}, name)
		if listErr != nil {
			return false, listErr
		}
		if slices.ContainsFunc(others, func(other access.Resource) bool { return other.GetDeletionTimestamp().IsZero() }) {
			return true, nil
		}
	}
	return false, nil
}

// clear removes the policy, unless another rule waits for the team: that one replaces it.
func (r *Reconciler) clear(ctx context.Context, w *status.Writer, rule *v1alpha1.TerdutEscalationRule, at *access.Target) error {
	wanted, err := r.isWanted(ctx, rule, at)
	if err != nil || wanted {
		return err
	}
	if err = at.SetPolicy(ctx, at.TeamID, terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{}}); err != nil {
		return err
	}
	w.Event(v1alpha1.EventDeleted, "cleared the escalation policy of team %d", at.TeamID)
	return nil
}
