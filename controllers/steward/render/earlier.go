package render

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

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

// annotationHeldHash is on a held Deployment: the hash of the values that its pods read, at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// earlierTemplate returns the template of a held Deployment with the hash of today's values, and the annotations that go with it.
// The pods restart only if a value changes, and not because the hash covers other values than that of the spec did.
func earlierTemplate(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) (*child.PodTemplate, map[string]string) {
	existing, template := snap.PodsOf(app, p.Ref), p.Earlier.Deployment.Template
	if !p.Earlier.IsLive {
		return child.WithHash(template, existing.EarlierHash), nil
	}
	annotations := map[string]string{annotationHeldHash: existing.EarlierHash}
	if hash := existing.Deployment.Annotations[defaults.AnnotationTemplateHash]; hash != "" {
		annotations[defaults.AnnotationTemplateHash] = hash
	}
	if before, found := existing.Deployment.Annotations[annotationHeldHash]; found && before != existing.EarlierHash {
		child.WithHash(template, existing.EarlierHash)
	}
	return template, annotations
}
