package plan

import (
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// leftovers returns the changes for existing children that the desired Application no longer needs. It describes what
// has happened to them by the end of the rollout, and marks the changes that wait for the migration.
func (c comparison) leftovers(ctx context.Context, existing sets.Set[kinds.Ref]) (changes []preview.Change) {
	steps := c.after.finalSteps(existing)
	keptForMigration := c.after.keptDuringMigration(existing)
	for _, step := range steps {
		if change := c.leftover(&step); change != nil {
			change.AfterMigration = keptForMigration.Has(step.Ref) ||
				(keptForMigration != nil && c.staysWithHiddenProcess(ctx, step.Ref))
			changes = append(changes, *change)
		}
	}
	return changes
}

// staysWithHiddenProcess reports whether a child belongs to a removed worker or job that the user may not read, and
// therefore stays for as long as that process does. This needs a separate check, because the plan cannot render an
// unreadable process from its earlier revision. It returns false for the process's autoscaler, which is deleted
// immediately.
func (c comparison) staysWithHiddenProcess(ctx context.Context, ref kinds.Ref) bool {
	processes := slices.Concat(
		c.before.results.Of(v1alpha1.ConditionWorkersReady, kinds.Deployment),
		c.before.results.Of(v1alpha1.ConditionJobsReady, kinds.CronJob))
	return ref.Kind != kinds.Autoscaler && slices.ContainsFunc(processes, func(process kinds.Ref) bool {
		return process.Name == ref.Name && c.after.results.Find(process) == nil && c.hidden(ctx, process)
	})
}

// finalSteps returns the cleanup steps that the operator takes once the rollout is complete. The steps that prune
// children come first, followed by the steps that destroy or retain data.
func (o *outcome) finalSteps(existing sets.Set[kinds.Ref]) []decide.Step {
	app := o.app
	facts := o.facts.Leftovers
	end := new(*o.end)
	end.Existing = existing
	children := make([]child.Child, len(o.results))
	for i := range children {
		children[i] = o.results[i].Child
	}
	// Decide about the data first, because the children that depend on it are pruned only after it has been destroyed.
	choice := rollout.Choose(app, end)
	facts.KeepsFormerRoute = false
	facts.InUse = nil
	facts.Data = maps.Clone(facts.Data)
	data := decide.DataSteps(app, end, choice, facts)
	for i := range data {
		if data[i].Verb == decide.Destroy {
			delete(facts.Data, data[i].Ref)
		}
	}
	steps := decide.Steps(app, end, choice, facts, children)
	pruned := slices.DeleteFunc(steps, func(step decide.Step) bool { return step.Verb != decide.Prune })
	return slices.Concat(pruned, data)
}

// keptDuringMigration returns the children that are not removed while the migration is pending. It returns nil if no
// migration is pending.
func (o *outcome) keptDuringMigration(existing sets.Set[kinds.Ref]) sets.Set[kinds.Ref] {
	app := o.app
	if rollout.Choose(app, o.snap).Migrated(app, o.snap) {
		return nil
	}
	during := new(*o.snap)
	during.Existing = existing
	choice := rollout.Choose(app, during)
	children := application.Render(app, during, choice, o.facts)
	kept := sets.New[kinds.Ref]()
	for _, step := range decide.Steps(app, during, choice, o.facts.Leftovers, children) {
		// An old route waits only for its replacement to become ready, not for the migration.
		isRoute := slices.Contains(kinds.Routes, step.Kind)
		if step.Verb != decide.Prune && step.Verb != decide.Destroy && step.Verb != decide.Retain && !isRoute {
			kept.Insert(step.Ref)
		}
	}
	return kept
}

// leftover converts the step for a child that is no longer rendered into a change. It returns nil if the step changes
// nothing, or if the child is an implementation detail that the plan does not show.
func (c comparison) leftover(step *decide.Step) *preview.Change {
	change := &preview.Change{Kind: step.Kind.Kind, Name: step.Name, Action: preview.Deleted}
	switch {
	case slices.Contains(kinds.Routes, step.Kind) && c.after.routeNow().Former == route.FormerIsOpen:
		change.Notes = []string{"it is deleted immediately because it lacks the new route's protection. Requests " +
			"fail until the new route is serving"}
	case slices.Contains(kinds.Routes, step.Kind) && c.after.app.Spec.Route != nil:
		change.Notes = []string{
			"it keeps serving until the new route is ready. If the new route has a different address, DNS must point " +
				"there by then",
		}
	case step.Kind == kinds.Deployment && slices.Contains(traffic.Backends(c.after.app, c.after.snap), step.Name):
		change.Notes = []string{"it keeps serving until the route no longer sends requests to it"}
	case step.Kind == kinds.LogicalDatabase:
		change.Notes = []string{"only the Kubernetes object is deleted, and no data or extension is dropped"}
	case isBackup(c.after.app, step.Ref):
		return nil
	case step.Verb == decide.Prune && step.Kind != kinds.Revision && !database.IsCheck(c.after.app, step.Ref):
		return change
	case step.Verb == decide.Destroy:
		change.Destroys = true
	case step.Verb == decide.Retain && !retention.IsRetained(c.after.facts.Leftovers.Data[step.Ref]):
		change.Action = preview.Kept
		if len(step.Users) > 0 {
			change.Notes = []string{"Application " + strings.Join(step.Users, ", ") + " uses it"}
		}
	default:
		return nil
	}
	return change
}

// retainedMonitoring returns the changes to the PodMonitor and PrometheusRule of a retained database, which is a
// database that the operator keeps after its removal from the spec. Both objects are created when the database is
// retained, and deleted when it is added to the spec again.
func (c comparison) retainedMonitoring(others []preview.Change) (changes []preview.Change) {
	actions := map[preview.Action]preview.Action{preview.Kept: preview.Created, preview.TakenBack: preview.Deleted}
	i := slices.IndexFunc(others, func(o preview.Change) bool { return o.Kind == kinds.Cluster.Kind && actions[o.Action] != "" })
	for _, ref := range monitoring.RetainedRefs(c.after.app) {
		if i >= 0 && c.reader.Watches.Has(ref.Kind) {
			changes = append(changes, preview.Change{
				Kind:           ref.Kind.Kind,
				Name:           ref.Name,
				Action:         actions[others[i].Action],
				AfterMigration: others[i].AfterMigration,
			})
		}
	}
	return changes
}

// policiesOfDestroyedData returns the NetworkPolicies of the databases and queues that will be destroyed. The operator
// renders these policies only until the database or queue has been deleted.
func (o *outcome) policiesOfDestroyedData() sets.Set[kinds.Ref] {
	policies := sets.New[kinds.Ref]()
	facts := o.facts.Leftovers
	facts.InUse = nil
	steps := decide.DataSteps(o.app, o.end, rollout.Choose(o.app, o.end), facts)
	for i := range steps {
		if step := &steps[i]; step.Verb == decide.Destroy && step.Kind != kinds.Claim {
			policies.Insert(spec.NetworkPolicyOf(o.app, step.Service))
		}
	}
	return policies
}
