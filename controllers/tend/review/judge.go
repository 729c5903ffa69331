package review

import (
	"cmp"
	"context"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
)

// judge checks whether the pull request still contains exactly the changes that the operator proposed. It only reads
// the changed files if the pull request was merged, or if it is open and its branch no longer points to the operator's
// commit.
func (r *pullRequest) judge(ctx context.Context) (verdict promotion.Verdict, err error) {
	// An empty head counts as unchanged, because GitLab fills in the head of a new merge request with a delay.
	unmoved := r.pull.Head == r.accepted().SnapshotRef || r.pull.Head == ""
	if r.pull.State == gitprovider.Closed || (r.pull.State == gitprovider.Open && unmoved) {
		return promotion.Verdict{Intact: unmoved}, nil
	}
	paths, err := r.repository.ChangedPaths(ctx, r.number)
	if err != nil {
		return verdict, err
	}
	inFolder, outside := promotion.OtherFiles(r.accepted(), paths)
	if len(inFolder) > 0 {
		return verdict, nil
	}
	switch {
	case r.pull.State == gitprovider.Merged:
		verdict.OtherFiles = outside
		verdict.Intact, err = r.isProposed(ctx, cmp.Or(r.pull.MergeCommit, r.pull.Head), r.basesOfMerge)
	case len(outside) == 0 && !r.pull.Truncated:
		verdict.Intact, err = r.isProposed(ctx, r.pull.Head, r.basesOfBranch)
	}
	return verdict, err
}

// isProposed reports whether the App's folder at the given commit contains exactly the proposed change. The folder must
// either equal the proposed one, or be the result of applying the proposal to another version of the base branch. The
// bases function returns the versions to try.
func (r *pullRequest) isProposed(ctx context.Context, commit string, bases func(context.Context) ([]string, error)) (bool, error) {
	accepted := r.accepted()
	result, err := readFolder(ctx, r.repository, commit, accepted.Path)
	if err != nil || result.Digest() == accepted.Digest {
		return err == nil, err
	}
	proposed, err := readFolder(ctx, r.repository, accepted.SnapshotRef, accepted.Path)
	if err != nil {
		return false, err
	}
	refs, err := bases(ctx)
	if err != nil {
		return false, err
	}
	for _, ref := range slices.Compact(refs) {
		base, err := readFolder(ctx, r.repository, ref, accepted.Path)
		if err != nil || promotion.IsRebased(accepted, proposed.Folder, base.Folder, result.Folder) {
			return err == nil, err
		}
	}
	return false, nil
}

// mergeBase returns a list that contains the pull request's merge base. The list is empty while the Git server is still
// computing it.
func (r *pullRequest) mergeBase(ctx context.Context) ([]string, error) {
	base, err := r.repository.MergeBase(ctx, r.pull)
	if err != nil || base == "" {
		return nil, err
	}
	return []string{base}, nil
}

// basesOfBranch returns the versions of the base branch that an open pull request may be based on: its merge base and
// the current base branch. The latter is needed because the server reports an outdated merge base for a while after the
// pull request's branch is updated.
func (r *pullRequest) basesOfBranch(ctx context.Context) ([]string, error) {
	bases, err := r.mergeBase(ctx)
	return append(bases, r.class.Spec.Git.BaseBranch), err
}

// basesOfMerge returns the versions of the base branch that a merged pull request may have been applied to: its merge
// base and, if they can be trusted, the parents of the merge commit.
//
// After a rebase or a fast-forward merge, the parent can be an extra commit that a user added to the pull request's
// branch. Treating that commit as the base would hide its changes. In those cases, the parents are only included if the
// Git server's own comparison of the pull request shows no extra change.
func (r *pullRequest) basesOfMerge(ctx context.Context) ([]string, error) {
	bases, err := r.mergeBase(ctx)
	if err != nil {
		return nil, err
	}
	parents, err := r.repository.Parents(ctx, cmp.Or(r.pull.MergeCommit, r.pull.Head))
	if err != nil {
		return nil, err
	}
	trusted, err := r.isSingleCommit(ctx, parents)
	if err == nil && !trusted {
		// If Gitea compares the branches again after a fast-forward merge, it reports the head as the merge base. Its
		// comparison is then empty and cannot show an extra change.
		trusted = slices.Contains(bases, r.pull.Head)
	}
	if err == nil && !trusted {
		trusted, err = r.isProposed(ctx, r.pull.Head, r.mergeBase)
	}
	if trusted {
		bases = append(parents, bases...)
	}
	return bases, err
}

// isSingleCommit reports whether the pull request was merged as a single commit on top of the base branch, which is the
// case for a merge commit or a squash. The parents parameter lists the parents of the resulting commit.
func (r *pullRequest) isSingleCommit(ctx context.Context, parents []string) (bool, error) {
	if r.pull.MergeCommit == "" || r.pull.MergeCommit == r.pull.Head || len(parents) == 0 {
		return false, nil
	}
	if len(parents) > 1 {
		return true, nil
	}
	// A commit with one parent can be either a squash or the last of several rebased commits. Only treat it as a squash
	// if its parent is also a parent of the pull request's head.
	ofHead, err := r.repository.Parents(ctx, r.pull.Head)
	return slices.Contains(ofHead, parents[0]), err
}

// hasConflict reports whether an open pull request cannot be merged because the App's folder has changed on the base
// branch. It compares the folders in addition to checking the server's flag, because Gitea also reports a pull request
// as unmergeable while it is still checking for conflicts.
func (r *pullRequest) hasConflict(ctx context.Context) (bool, error) {
	if r.pull.State != gitprovider.Open || !r.pull.Unmergeable {
		return false, nil
	}
	bases, err := r.mergeBase(ctx)
	if len(bases) == 0 {
		return false, err
	}
	then, err := readFolder(ctx, r.repository, bases[0], r.accepted().Path)
	if err != nil {
		return false, err
	}
	now, err := readFolder(ctx, r.repository, r.class.Spec.Git.BaseBranch, r.accepted().Path)
	return err == nil && now.Digest() != then.Digest(), err
}
