package app

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// convert02 adds the answers and the digest to a request that 0.2 has accepted. They come from its commit,
// or from the spec if it has no pull request yet.
func (r *review) convert02(ctx context.Context) error {
	accepted := r.accepted()
	if accepted.Answers != nil {
		return nil
	}
	if r.number == 0 {
		accepted.Answers = new(promotion.AnswersOf(r.app))
		return nil
	}
	proposed, err := readFolder(ctx, r.repository, cmp.Or(accepted.SnapshotRef, r.pull.Head), promotion.Path(r.app, r.class.Spec.Git))
	if evidence := proposed.Evidence(); err == nil && evidence.UID == r.app.UID {
		accepted.Answers, accepted.Path, accepted.Digest = &evidence.Answers, proposed.path, proposed.Digest()
	}
	return err
}

// convertScopes rewrites data scopes that were stored as a list of names, with read-only access. It
// reports whether it has changed the App.
func (p *pass) convertScopes(ctx context.Context) (bool, error) {
	if !slices.ContainsFunc(p.app.Spec.DataScopes, func(s v1alpha1.DataScope) bool { return s.Access == "" }) {
		return false, nil
	}
	converted, names := p.app.DeepCopy(), sets.New[string]()
	converted.Spec.DataScopes = nil
	for _, scope := range p.app.Spec.DataScopes {
		if !names.Has(scope.Name) {
			converted.Spec.DataScopes = append(converted.Spec.DataScopes, v1alpha1.DataScope{Name: scope.Name, Access: cmp.Or(scope.Access, v1alpha1.ReadOnly)})
		}
		names.Insert(scope.Name)
	}
	if err := p.Client.Patch(ctx, converted, client.MergeFromWithOptions(p.app, client.MergeFromWithOptimisticLock{})); err != nil {
		return false, status.Refused(err, v1alpha1.ConditionReady, "the converted spec.dataScopes")
	}
	p.w.Event(v1alpha1.EventScopesConverted, "spec.dataScopes was a list of names: each now has the access ReadOnly")
	return true, nil
}
