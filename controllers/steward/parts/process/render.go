package process

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderWorkload returns what all processes share, and then the workload.
func RenderWorkload(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts) []child.Child {
	return slices.Concat(
		renderConfiguration(app, snap, facts),
		renderFiles(app, snap, choice, running),
		renderKeys(app, snap),
		renderWorkload(app, snap, choice, running),
	)
}

// runningChild returns the child of a Deployment or CronJob, with the revision that is chosen.
func runningChild(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, object runtime.ApplyConfiguration) child.Child {
	var c child.Child
	if choice.Held != nil {
		c = heldChild(app, snap, choice, p, object)
	} else {
		c = Child(app, snap, p, object)
	}
	if p.Workload != nil {
		c.Warnings = Warnings(app, snap, p)
	}
	return c
}

// Child returns the child that runs a process of the spec, with all that new pods need.
func Child(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, object runtime.ApplyConfiguration) child.Child {
	c := child.Child{Ref: p.Ref, Object: object, SkipApply: guard.CannotStart(app, snap, p), After: []kinds.Ref{kinds.ServiceAccount.Named(app.Name), kinds.ConfigMap.Named(app.Name)}}
	if p.HasFiles() {
		c.After = append(c.After, filesRef(app, snap, p))
	}
	for _, s := range append(spec.InjectedServices(app), spec.Volume(app)) {
		if s.Managed {
			c.Needs = append(c.Needs, s.Ref)
		}
		if s.Managed && s.Condition == v1alpha1.ConditionCacheReady { // the credentials name its Service
			c.Needs = append(c.Needs, kinds.Service.Named(s.Name))
		}
	}
	return c
}

// heldChild returns the child of a process while the wanted revision is held. One without an earlier version waits.
func heldChild(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, object runtime.ApplyConfiguration) child.Child {
	c := child.Child{Ref: p.Ref, Object: object}
	if p.Workload != nil && choice.RollbackTo == 0 && choice.Migrated(app, snap) {
		c.NotReady = guard.CannotStart(app, snap, p)
	}
	switch {
	case p.Earlier == nil:
		c.SkipApply = cmp.Or(c.NotReady, choice.Held)
	case choice.AwaitsMigrationOfNewData(app, snap): // neither new credentials nor the end of a stop may start pods
		c.SkipApply = cmp.Or(guard.MissingData(app, snap), choice.Held)
	case p.Kind == kinds.Deployment || !p.Earlier.IsLive:
		if problem := cmp.Or(guard.MissingData(app, snap), guard.CheckUses(app, snap, p.Earlier.Uses)); problem != nil {
			c.SkipApply = cmp.Or(c.NotReady, problem)
		}
	}
	return c
}
