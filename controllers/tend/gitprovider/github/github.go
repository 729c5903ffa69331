// Package github implements gitprovider.Repository for GitHub and GitHub Enterprise.
package github

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/google/go-github/v93/github"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

const pageSize = 100

type repository struct {
	api         *github.Client
	owner, name string
}

// New returns a client for a GitHub repository. The URL in config may be the address of either the web interface or the
// API.
func New(config gitprovider.Config) (gitprovider.Repository, error) {
	server, err := url.Parse(config.URL)
	if err != nil {
		return nil, err
	}
	if server.Host == "github.com" || strings.HasSuffix(server.Host, ".ghe.com") {
		server.Host = "api." + strings.TrimPrefix(server.Host, "api.")
	}
	owner, name, _ := strings.Cut(config.Repository, "/")
	api, err := github.NewClient(github.WithTransport(config.HTTP.Transport), github.WithAuthToken(config.Token),
		github.WithEnterpriseURLs(server.String(), server.String()), github.WithDisableRateLimitCheck())
	return repository{api, owner, name}, err
}

func (r repository) File(ctx context.Context, ref, path string) (gitprovider.File, error) {
	file, _, _, err := r.api.Repositories.GetContents(ctx, r.owner, r.name, path, &github.RepositoryContentGetOptions{Ref: ref})
	if file == nil {
		return gitprovider.File{}, cmp.Or(err, fmt.Errorf("%s is not a file", path))
	}
	content, err := file.GetContent()
	return gitprovider.File{Path: path, Content: content, Version: file.GetSHA()}, err
}

func (r repository) head(ctx context.Context, branch string) (*github.Commit, error) {
	ref, _, err := r.api.Git.GetRef(ctx, r.owner, r.name, "heads/"+branch)
	if err != nil {
		return nil, err
	}
	commit, _, err := r.api.Git.GetCommit(ctx, r.owner, r.name, ref.GetObject().GetSHA())
	return commit, err
}

func (r repository) Branch(ctx context.Context, name string) (sha, message string, err error) {
	commit, err := r.head(ctx, name)
	return commit.GetSHA(), commit.GetMessage(), err
}

func (r repository) Commit(ctx context.Context, commit gitprovider.Commit) (string, error) {
	parent, err := r.head(ctx, commit.Base)
	if err != nil {
		return "", err
	}
	var entries []*github.TreeEntry
	for _, file := range commit.Files {
		entry := &github.TreeEntry{Path: &file.Path, Mode: new("100644"), Type: new("blob")}
		// A tree entry without content deletes the file.
		if file.Content != "" {
			entry.Content = &file.Content
		}
		entries = append(entries, entry)
	}
	tree, _, err := r.api.Git.CreateTree(ctx, r.owner, r.name, parent.GetTree().GetSHA(), entries)
	if err != nil {
		return "", err
	}
	created, _, err := r.api.Git.CreateCommit(ctx, r.owner, r.name,
		github.Commit{Message: &commit.Message, Tree: tree, Parents: []*github.Commit{parent}}, nil)
	if err != nil {
		return "", err
	}
	ref, _, err := r.api.Git.CreateRef(ctx, r.owner, r.name, github.CreateRef{Ref: "refs/heads/" + commit.Branch, SHA: created.GetSHA()})
	return ref.GetObject().GetSHA(), err
}

func (r repository) DeleteBranch(ctx context.Context, name string) error {
	_, err := r.api.Git.DeleteRef(ctx, r.owner, r.name, "heads/"+name)
	return err
}

func (r repository) Find(ctx context.Context, base, branch string) (int64, error) {
	pulls, _, err := r.api.PullRequests.List(ctx, r.owner, r.name,
		&github.PullRequestListOptions{State: "all", Base: base, Head: r.owner + ":" + branch})
	for _, pull := range pulls {
		if pull.GetHead().GetRef() == branch {
			return int64(pull.GetNumber()), nil
		}
	}
	return 0, err
}

func (r repository) Open(ctx context.Context, p gitprovider.Proposal) (int64, error) {
	pull, _, err := r.api.PullRequests.Create(ctx, r.owner, r.name,
		github.CreatePullRequest{Base: p.Base, Head: p.Branch, Title: &p.Title, Body: &p.Body})
	return int64(pull.GetNumber()), err
}

func (r repository) RequestReview(ctx context.Context, number int64, group string) error {
	_, _, err := r.api.PullRequests.RequestReviewers(ctx, r.owner, r.name, int(number),
		github.ReviewersRequest{TeamReviewers: []string{group}})
	return err
}

func (r repository) PullRequest(ctx context.Context, number int64) (gitprovider.PullRequest, error) {
	pull, _, err := r.api.PullRequests.Get(ctx, r.owner, r.name, int(number))
	if pull == nil {
		return gitprovider.PullRequest{}, err
	}
	state := gitprovider.State(pull.GetState())
	var mergeCommit string
	// Only use the merge commit after the merge. Before that, GitHub reports the SHA of a test merge in this field.
	if pull.GetMerged() {
		state = gitprovider.Merged
		mergeCommit = pull.GetMergeCommitSHA()
	}
	return gitprovider.PullRequest{
		Number: number, State: state, URL: pull.GetHTMLURL(),
		Branch: pull.GetHead().GetRef(), Head: pull.GetHead().GetSHA(), Base: pull.GetBase().GetSHA(),
		MergedBy: pull.GetMergedBy().GetLogin(), EndedAt: cmp.Or(pull.MergedAt, pull.ClosedAt).GetTime(),
		MergeCommit: mergeCommit, Unmergeable: pull.Mergeable != nil && !*pull.Mergeable,
	}, nil
}

func (r repository) ChangedPaths(ctx context.Context, number int64) ([]string, error) {
	var paths []string
	files := r.api.PullRequests.ListFilesIter(ctx, r.owner, r.name, int(number), &github.ListOptions{PerPage: pageSize})
	for file, err := range gitprovider.Limited(files) {
		if err != nil {
			return nil, err
		}
		paths = append(paths, file.GetFilename(), cmp.Or(file.GetPreviousFilename(), file.GetFilename()))
	}
	return slices.Compact(paths), nil
}

// MergeBase implements gitprovider.Repository. It compares the base and head commits through the API, because the base
// that GitHub reports for a pull request is a tip of the base branch rather than the merge base.
func (r repository) MergeBase(ctx context.Context, pull gitprovider.PullRequest) (string, error) {
	comparison, _, err := r.api.Repositories.CompareCommits(ctx, r.owner, r.name, pull.Base, pull.Head, &github.ListOptions{PerPage: 1})
	return comparison.GetMergeBaseCommit().GetSHA(), err
}

func (r repository) Parents(ctx context.Context, sha string) (parents []string, err error) {
	commit, _, err := r.api.Git.GetCommit(ctx, r.owner, r.name, sha)
	if err != nil {
		return nil, err
	}
	for _, parent := range commit.Parents {
		parents = append(parents, parent.GetSHA())
	}
	return parents, nil
}

// Approvals implements gitprovider.Repository. A reviewer's approval is canceled by a later review of theirs that
// requests changes or was dismissed. This relies on GitHub returning reviews in chronological order.
func (r repository) Approvals(ctx context.Context, number int64, commits ...string) (sets.Set[string], error) {
	names := sets.New[string]()
	reviews := r.api.PullRequests.ListReviewsIter(ctx, r.owner, r.name, int(number), &github.ListOptions{PerPage: pageSize})
	for review, err := range gitprovider.Limited(reviews) {
		switch state := review.GetState(); {
		case err != nil:
			return nil, err
		case state == "APPROVED" && slices.Contains(commits, review.GetCommitID()):
			names.Insert(review.GetUser().GetLogin())
		case state == "CHANGES_REQUESTED", state == "DISMISSED":
			names.Delete(review.GetUser().GetLogin())
		}
	}
	return names, nil
}

func (r repository) Close(ctx context.Context, number int64) error {
	_, _, err := r.api.PullRequests.Edit(ctx, r.owner, r.name, int(number), &github.PullRequest{State: new("closed")})
	return err
}
