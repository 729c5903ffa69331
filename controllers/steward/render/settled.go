package render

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// Settled is Render after all that happens by itself: credentials, keys and Services exist, and the migration has
// succeeded. end are the inputs then, and held are the children that wait for the migration. Unknown [Sources] count as complete.
func Settled(app *v1alpha1.Application, in Inputs, unknown func(Ref) bool) (end Inputs, children []Child, held sets.Set[Ref]) {
	in.settled = true
	in.Keys = settledKeys(app, in, unknown)
	in.Processes = maps.Clone(in.Processes)
	for _, p := range Processes(app) {
		existing := in.PodsOf(app, p.Ref)
		existing.Service = cmp.Or(existing.Service, &corev1.Service{})
		in.SetPods(app, p.Ref, existing)
	}
	during := Render(app, in)
	if Choose(app, in).RollbackTo == 0 {
		in.Migration = Ended(app, in, batchv1.JobComplete)
	}
	children, held = Render(app, in), sets.New[Ref]()
	for i := range children {
		rendered := &children[i]
		switch j := slices.IndexFunc(during, func(c Child) bool { return c.Ref == rendered.Ref }); {
		case rendered.Ref == Migration(app):
			*rendered = during[j]
		case j < 0 || !reflect.DeepEqual(*rendered, during[j]):
			held.Insert(rendered.Ref)
		}
		if rendered.SkipApply != nil && rendered.SkipApply.Reason == v1alpha1.ReasonProgressing {
			rendered.SkipApply = nil
		}
	}
	return in, children, held
}

// hasSettled reports whether a problem counts as over, because [Settled] assumes that it ends by itself.
// No volume is restored during a suspension.
func (r *renderer) hasSettled(problem *status.Error) bool {
	isInterrupted := r.app.Spec.Suspended && r.restoresVolume()
	return r.in.settled && problem.Reason == v1alpha1.ReasonProgressing && !isInterrupted
}

// WithRecords returns the inputs after the missing records were written.
func WithRecords(in Inputs, records []Record) Inputs {
	all := slices.Clone(in.Revisions.History)
	for i := range records {
		if records[i].Content != nil {
			all = append(all, records[i].Record)
		}
	}
	in.Revisions.History = revision.NewHistory(all)
	return in
}

// Ended returns the facts after the migration of the spec has ended with a condition.
func Ended(app *v1alpha1.Application, in Inputs, condition batchv1.JobConditionType) LiveMigration {
	if app.Spec.Migration == nil {
		return LiveMigration{}
	}
	job := &batchv1.Job{Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}}}
	job.Annotations = map[string]string{v1alpha1.AnnotationMigration: (&renderer{app: app, in: in}).migrationID()}
	return LiveMigration{Job: job}
}

// settledKeys adds the keys of the sources that are unknown, or that we or another operator will create.
func settledKeys(app *v1alpha1.Application, in Inputs, unknown func(Ref) bool) map[Ref]sets.Set[string] {
	existing, uses := in.Keys, append(CacheUses(app), EarlierUses(app, in)...)
	for _, p := range Processes(app) {
		uses = append(uses, p.Uses()...)
	}
	in.Keys = maps.Clone(existing)
	for _, use := range uses {
		if unknown(use.Ref) || use.generated && existing[use.Ref] == nil {
			in.Keys[use.Ref] = in.Keys[use.Ref].Union(sets.New(use.Key))
		}
	}
	for _, c := range Render(app, in) {
		if secret, ok := c.Object.(*corev1ac.SecretApplyConfiguration); ok && c.SkipApply == nil && in.Keys[c.Ref] == nil {
			in.Keys[c.Ref] = sets.KeySet(secret.StringData)
		}
	}
	return in.Keys
}
