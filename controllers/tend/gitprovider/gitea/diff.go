package gitea

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

// maxCommits limits the search for the commit that a pull request was opened with.
const maxCommits = 50

// Diffs compares the commits in Git, because Gitea's record of a pull request may differ from what it merges:
// it merges the branch as it is, but updates the head, the files and the merge base later, and not at all for
// a push while the pull request is closed. The record is added only where Git does not show the base.
func (r repository) Diffs(ctx context.Context, pull gitprovider.PullRequest, proposed gitprovider.Proposed) ([]gitprovider.Diff, error) {
	to := cmp.Or(pull.MergeCommit, pull.Head)
	from, err := r.lastBefore(ctx, to, pull.Base, proposed.Markers)
	if err != nil {
		return nil, err
	}
	inGit, err := r.diff(ctx, from, to)
	if err != nil {
		return nil, err
	}
	complete, err := r.isBaseOfMerge(ctx, pull, from)
	if err != nil || complete {
		return []gitprovider.Diff{inGit}, err
	}
	var widest gitprovider.Diff
	if pull.Base == pull.Head { // Gitea has computed the merge base after a fast-forward, so its record is empty
		widest, err = r.diffSince(ctx, proposed.SHA, to)
	} else {
		widest, err = r.recordedDiff(ctx, pull)
	}
	return []gitprovider.Diff{inGit, widest}, err
}

func (r repository) diff(ctx context.Context, from, to string) (gitprovider.Diff, error) {
	paths, err := r.compareTrees(ctx, "", from, to)
	return gitprovider.Diff{From: from, To: to, Paths: paths}, err
}

// diffSince returns the diff from the parent of the proposed commit. It includes later changes of the base branch.
func (r repository) diffSince(ctx context.Context, proposed, to string) (gitprovider.Diff, error) {
	parents, err := r.parents(ctx, proposed)
	if len(parents) == 0 {
		return gitprovider.Diff{}, cmp.Or(err, errors.New("the proposed commit has no parent"))
	}
	return r.diff(ctx, parents[0], to)
}

// lastBefore returns the nearest ancestor of a commit in which the markers differ, or else the merge base.
// It searches beyond the merge base, which Gitea may have moved to the result of a fast-forward.
func (r repository) lastBefore(ctx context.Context, commit, mergeBase string, markers []string) (string, error) {
	marked, err := r.versions(ctx, commit, markers)
	for i := 0; err == nil && i < maxCommits; i++ {
		var parents []string
		if parents, err = r.parents(ctx, commit); len(parents) == 0 {
			break
		}
		for _, parent := range parents {
			if versions, readErr := r.versions(ctx, parent, markers); readErr != nil || !slices.Equal(versions, marked) {
				return parent, readErr
			}
		}
		commit = parents[0]
	}
	return mergeBase, err
}

// isBaseOfMerge reports whether the merge has put a single new commit on top of from, which then is what
// the base branch had. Otherwise, from may be a commit that somebody has put in front of the proposed one.
func (r repository) isBaseOfMerge(ctx context.Context, pull gitprovider.PullRequest, from string) (bool, error) {
	if pull.MergeCommit == "" || pull.MergeCommit == pull.Head { // not merged, or by fast-forward
		return false, nil
	}
	parents, err := r.parents(ctx, pull.MergeCommit)
	if onTop := slices.Index(parents, from) == 0; !onTop || len(parents) > 1 {
		return onTop, err
	}
	// A squash looks like the last commit of a rebase, unless its parent is also that of the head.
	parents, err = r.parents(ctx, pull.Head)
	return slices.Contains(parents, from), err
}

// recordedDiff returns the diff that Gitea shows for a pull request.
func (r repository) recordedDiff(ctx context.Context, pull gitprovider.PullRequest) (gitprovider.Diff, error) {
	files, err := list[struct {
		Filename string
		Previous string `json:"previous_filename"`
	}](ctx, r, pull.Number, "files")
	var paths []string
	for _, file := range files {
		paths = append(paths, file.Filename, cmp.Or(file.Previous, file.Filename))
	}
	return gitprovider.Diff{From: pull.Base, To: pull.Head, Paths: slices.Compact(paths)}, err
}

func (r repository) parents(ctx context.Context, sha string) (parents []string, err error) {
	var commit struct{ Parents []struct{ SHA string } }
	err = r.call(ctx, http.MethodGet, "git/commits/"+escape(sha)+"?stat=false&files=false&verification=false", nil, &commit)
	for _, parent := range commit.Parents {
		parents = append(parents, parent.SHA)
	}
	return parents, err
}

// versions returns the version of each file at a commit, or "" for a missing one.
func (r repository) versions(ctx context.Context, commit string, paths []string) (versions []string, err error) {
	for _, name := range paths {
		file, err := r.File(ctx, commit, name)
		if gitprovider.IgnoreNotFound(err) != nil {
			return nil, err
		}
		versions = append(versions, file.Version)
	}
	return versions, nil
}
