package review

import (
	"cmp"
	"context"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// convert02 adds the answers and the digest to a request that 0.2 has accepted. They come from its commit,
// or from the spec if it has no pull request yet.
func (r *pullRequest) convert02(ctx context.Context) error {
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
