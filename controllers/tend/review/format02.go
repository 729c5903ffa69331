package review

import (
	"cmp"
	"context"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// convertLegacyRequest fills in the fields of status.promotion that operator version 0.2 did not record: the answers
// (purpose and data scopes), the folder's path and its digest. It reads them from the proposed commit. If the request
// has no pull request yet, it only sets the answers, and takes them from the spec.
func (r *pullRequest) convertLegacyRequest(ctx context.Context) error {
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
