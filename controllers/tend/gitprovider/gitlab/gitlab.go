// Package gitlab implements gitprovider.Repository for GitLab.
package gitlab

import (
	"cmp"
	"context"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"

	gitlab "gitlab.com/gitlab-org/api/client-go/v3"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

var fullPages = gitlab.ListOptions{PerPage: 100}

type repository struct {
	api     *gitlab.Client
	project string
}

// New returns a client for a GitLab project.
func New(config gitprovider.Config) (gitprovider.Repository, error) {
	api, err := gitlab.NewClient(config.Token, gitlab.WithBaseURL(config.URL), gitlab.WithHTTPClient(config.HTTP), gitlab.WithoutRetries())
	return repository{api, config.Repository}, err
}

func (r repository) File(ctx context.Context, ref, path string) (gitprovider.File, error) {
	file, _, err := r.api.RepositoryFiles.GetFile(r.project, path, &gitlab.GetFileOptions{Ref: &ref}, gitlab.WithContext(ctx))
	if err != nil {
		return gitprovider.File{}, err
	}
	content, err := base64.StdEncoding.DecodeString(file.Content)
	return gitprovider.File{Path: path, Content: string(content), Version: file.LastCommitID}, err
}

func (r repository) Branch(ctx context.Context, name string) (sha, message string, err error) {
	branch, _, err := r.api.Branches.GetBranch(r.project, name, gitlab.WithContext(ctx))
	if err != nil || branch.Commit == nil {
		return "", "", err
	}
	return branch.Commit.ID, branch.Commit.Message, nil
}

func (r repository) Commit(ctx context.Context, commit gitprovider.Commit) (string, error) {
	options := &gitlab.CreateCommitOptions{StartBranch: &commit.Base, Branch: &commit.Branch, CommitMessage: &commit.Message}
	for _, file := range commit.Files {
		action := &gitlab.CommitActionOptions{
			Action: new(gitlab.FileActionValue(file.Action())), FilePath: &file.Path, Content: &file.Content,
		}
		if file.Version != "" {
			action.LastCommitID = &file.Version
		}
		options.Actions = append(options.Actions, action)
	}
	created, _, err := r.api.Commits.CreateCommit(r.project, options, gitlab.WithContext(ctx))
	if err != nil {
		return "", err
	}
	return created.ID, nil
}

func (r repository) DeleteBranch(ctx context.Context, name string) error {
	_, err := r.api.Branches.DeleteBranch(r.project, name, gitlab.WithContext(ctx))
	return err
}

func (r repository) Find(ctx context.Context, base, branch string) (int64, error) {
	options := &gitlab.ListProjectMergeRequestsOptions{
		ListOptions: fullPages, State: new("all"), SourceBranch: &branch, TargetBranch: &base,
	}
	requests, _, err := r.api.MergeRequests.ListProjectMergeRequests(r.project, options, gitlab.WithContext(ctx))
	for _, request := range requests {
		// Skip merge requests from forks, which may have a branch with the same name.
		if request.SourceProjectID == request.TargetProjectID {
			return request.IID, nil
		}
	}
	return 0, err
}

func (r repository) Open(ctx context.Context, p gitprovider.Proposal) (int64, error) {
	options := &gitlab.CreateMergeRequestOptions{TargetBranch: &p.Base, SourceBranch: &p.Branch, Title: &p.Title, Description: &p.Body}
	request, _, err := r.api.MergeRequests.CreateMergeRequest(r.project, options, gitlab.WithContext(ctx))
	if err != nil {
		return 0, err
	}
	return request.IID, nil
}

// RequestReview implements gitprovider.Repository. GitLab only accepts users as reviewers, so it assigns the first 100
// direct members of the group. GitLab's free tier keeps only the first of them.
func (r repository) RequestReview(ctx context.Context, number int64, group string) error {
	members, _, err := r.api.Groups.ListGroupMembers(group,
		&gitlab.ListGroupMembersOptions{ListOptions: fullPages}, gitlab.WithContext(ctx))
	if err != nil {
		return err
	}
	ids := []int64{}
	for _, member := range members {
		ids = append(ids, member.ID)
	}
	request, _, err := r.api.MergeRequests.UpdateMergeRequest(r.project, number,
		&gitlab.UpdateMergeRequestOptions{ReviewerIDs: &ids}, gitlab.WithContext(ctx))
	if err == nil && len(request.Reviewers) == 0 {
		return &gitprovider.Rejected{Status: http.StatusUnprocessableEntity, Message: "none of the group's direct " +
			"members has permission to review the merge request"}
	}
	return err
}

func (r repository) PullRequest(ctx context.Context, number int64) (gitprovider.PullRequest, error) {
	request, _, err := r.api.MergeRequests.GetMergeRequest(r.project, number, nil, gitlab.WithContext(ctx))
	if err != nil {
		return gitprovider.PullRequest{}, err
	}
	pull := gitprovider.PullRequest{
		Number: number, State: gitprovider.Open, URL: request.WebURL, Branch: request.SourceBranch,
		Head: request.SHA, Base: request.DiffRefs.BaseSha, Unmergeable: request.HasConflicts,
		// GitLab appends "+" to the number of changes if the merge request exceeds its diff limits.
		Truncated: strings.HasSuffix(request.ChangesCount, "+"),
	}
	// The state "locked" is treated as open, because it means that a merge is in progress and may still fail.
	switch request.State {
	case "merged":
		pull.State, pull.EndedAt, pull.MergedBy = gitprovider.Merged, request.MergedAt, username(request.MergeUser)
		// A fast-forward merge does not create a merge commit, so fall back to the squash commit or the head.
		pull.MergeCommit = cmp.Or(request.MergeCommitSHA, request.SquashCommitSHA, request.SHA)
	case "closed":
		pull.State, pull.EndedAt = gitprovider.Closed, request.ClosedAt
	}
	return pull, nil
}

func username(user *gitlab.BasicUser) string { return ptr.Deref(user, gitlab.BasicUser{}).Username }

func (r repository) ChangedPaths(ctx context.Context, number int64) ([]string, error) {
	diffs := gitlab.Scan2(func(page gitlab.PaginationOptionFunc) ([]*gitlab.MergeRequestDiff, *gitlab.Response, error) {
		return r.api.MergeRequests.ListMergeRequestDiffs(r.project, number, nil, page, gitlab.WithContext(ctx))
	})
	var paths []string
	for diff, err := range gitprovider.Limited(diffs) {
		if err != nil {
			return nil, err
		}
		paths = append(paths, diff.NewPath, diff.OldPath)
	}
	return slices.Compact(paths), nil
}

func (repository) MergeBase(_ context.Context, pull gitprovider.PullRequest) (string, error) {
	return pull.Base, nil
}

func (r repository) Parents(ctx context.Context, sha string) ([]string, error) {
	commit, _, err := r.api.Commits.GetCommit(r.project, sha, nil, gitlab.WithContext(ctx))
	if err != nil {
		return nil, err
	}
	return commit.ParentIDs, nil
}

func (r repository) Approvals(ctx context.Context, number int64, _ ...string) (sets.Set[string], error) {
	approvals, _, err := r.api.MergeRequestApprovals.GetConfiguration(r.project, number, gitlab.WithContext(ctx))
	if err != nil {
		return nil, err
	}
	names := sets.New[string]()
	for _, approval := range approvals.ApprovedBy {
		names.Insert(username(approval.User))
	}
	return names, nil
}

func (r repository) Close(ctx context.Context, number int64) error {
	_, _, err := r.api.MergeRequests.UpdateMergeRequest(r.project, number,
		&gitlab.UpdateMergeRequestOptions{StateEvent: new("close")}, gitlab.WithContext(ctx))
	return err
}
