package plan

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// settle renders an Application as it will be once all steps that need no user action have finished. It assumes that
// the generated credentials, keys and Services exist, and that the migration has succeeded. Secrets and ConfigMaps
// whose content is unknown are assumed to contain all required entries.
//
// It returns the snapshot of that final state, the rendered children, and the set of children that have to wait for the
// migration.
func settle(
	app *v1alpha1.Application, snap *live.Snapshot, facts *application.Facts, unknown func(kinds.Ref) bool,
) (end *live.Snapshot, children []child.Child, held sets.Set[kinds.Ref]) {
	end = new(*snap)
	end.Settled = true
	end.UnusableClaims = maps.Clone(end.UnusableClaims)
	maps.DeleteFunc(end.UnusableClaims, func(name string, _ live.UnusableClaim) bool { return unknown(kinds.Claim.Named(name)) })
	assumeKeys(app, end, facts, unknown)
	end.Processes = maps.Clone(end.Processes)
	for _, p := range spec.Processes(app) {
		existing := end.PodsOf(app, p.Ref)
		existing.Service = cmp.Or(existing.Service, &corev1.Service{})
		end.SetPods(app, p.Ref, existing)
	}
	choice := rollout.Choose(app, end)
	during := application.Render(app, end, choice, facts)
	if choice.RollbackTo == 0 {
		end.Migration = endedMigration(app, end, batchv1.JobComplete)
	}
	children = application.Render(app, end, rollout.Choose(app, end), facts)
	held = sets.New[kinds.Ref]()
	for i := range children {
		c := &children[i]
		switch j := slices.IndexFunc(during, func(other child.Child) bool { return other.Ref == c.Ref }); {
		case c.Ref == spec.MigrationJob(app):
			*c = during[j]
		case j < 0 || !reflect.DeepEqual(*c, during[j]):
			held.Insert(c.Ref)
		}
		if c.SkipApply != nil && c.SkipApply.Reason == v1alpha1.ReasonProgressing {
			c.SkipApply = nil
		}
	}
	assumeRecords(app, end)
	return end, children, held
}

// assumeKeys adds to the snapshot the Secret and ConfigMap entries that the plan assumes to exist. These are the
// entries of objects whose content is unknown, and of Secrets that this operator or a data service's operator will
// create.
func assumeKeys(app *v1alpha1.Application, end *live.Snapshot, facts *application.Facts, unknown func(kinds.Ref) bool) {
	uses := append(spec.CacheUses(app), rollout.HeldUses(app, end)...)
	for _, p := range spec.Processes(app) {
		uses = append(uses, p.Uses()...)
	}
	existing := end.Keys
	end.Keys = maps.Clone(existing)
	for _, use := range uses {
		if unknown(use.Ref) || (use.Generated && existing[use.Ref] == nil) {
			end.Keys[use.Ref] = end.Keys[use.Ref].Union(sets.New(use.Key))
		}
	}
	for _, c := range application.Render(app, end, rollout.Choose(app, end), facts) {
		if secret, ok := c.Object.(*corev1ac.SecretApplyConfiguration); ok && c.SkipApply == nil && end.Keys[c.Ref] == nil {
			end.Keys[c.Ref] = sets.KeySet(secret.StringData)
		}
	}
}

// assumeRecords adds to the snapshot's revision history the ControllerRevisions that the operator will create.
func assumeRecords(app *v1alpha1.Application, end *live.Snapshot) {
	all := slices.Clone(end.Revisions.History)
	for _, record := range history.Pending(app, end, rollout.Choose(app, end)) {
		if record.Content != nil {
			all = append(all, record.Record)
		}
	}
	end.Revisions.History = revision.NewHistory(all)
}

// endedMigration returns the migration state that the operator would read if the Job for the spec's migration had ended
// with the given condition.
func endedMigration(app *v1alpha1.Application, snap *live.Snapshot, condition batchv1.JobConditionType) live.Migration {
	if app.Spec.Migration == nil {
		return live.Migration{}
	}
	job := &batchv1.Job{}
	job.Status.Conditions = []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}
	job.Annotations = map[string]string{
		v1alpha1.AnnotationMigration: rollout.MigrationID(app, snap),
		live.AnnotationInherited:     rollout.InheritedDigest(app),
	}
	return live.Migration{Job: job}
}
