package render

import (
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

// runningChild returns the child of a Deployment or CronJob, with the revision that is chosen.
func runningChild(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, object runtime.ApplyConfiguration) child.Child {
	var c child.Child
	if choice.Held != nil {
		c = heldChild(app, snap, choice, p, object)
	} else {
		c = processChild(app, snap, p, object)
	}
	if p.Workload != nil {
		c.Warnings = processWarnings(app, snap, p)
	}
	return c
}

// processChild returns the child that runs a process of the spec, with all that new pods need.
func processChild(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, object runtime.ApplyConfiguration) child.Child {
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

// processWarnings returns the settings of a process that probably do not work as intended.
func processWarnings(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []string {
	var warnings []string
	for _, c := range p.Containers() {
		warnings = slices.Concat(warnings, missingCredentialWarnings(app, snap, c), referenceWarnings(app, snap, c), resourceWarnings(c), probeWarnings(c))
	}
	return slices.Concat(warnings, sidecarWarnings(p), scratchWarnings(p), placementWarnings(app, p), kedaWarnings(snap.PodsOf(app, p.Ref)))
}
