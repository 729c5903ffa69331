// Package gitea implements gitprovider.Repository for Gitea.
package gitea

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

type repository struct{ gitprovider.Config }

// New returns a client for a Gitea repository.
func New(config gitprovider.Config) (gitprovider.Repository, error) { return repository{config}, nil }

// call sends a request to a path below the repository's API URL. It encodes the `in` parameter as the JSON request
// body, and decodes the response into `out`. Either may be nil.
func (r repository) call(ctx context.Context, method, path string, in, out any) error {
	body := &bytes.Buffer{}
	if in != nil {
		if err := json.NewEncoder(body).Encode(in); err != nil {
			return err
		}
	}
	address := strings.TrimSuffix(r.URL, "/") + "/api/v1/repos/" + escape(r.Repository) + "/" + path
	request, err := http.NewRequestWithContext(ctx, method, address, body)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "token "+r.Token)
	request.Header.Set("Content-Type", "application/json")
	response, err := r.HTTP.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if out == nil {
		return nil
	}
	if err = json.NewDecoder(response.Body).Decode(out); err != nil {
		return fmt.Errorf("decode %s of repository %s: %w", path, r.Repository, err)
	}
	return nil
}

// escape URL-escapes a path, but keeps its slashes.
func escape(path string) string { return (&url.URL{Path: path}).EscapedPath() }

// list reads all pages of a pull request's files or reviews. It continues until it receives an empty page, because
// Gitea may return fewer items than requested even if more pages follow.
func list[T any](ctx context.Context, r repository, number int64, what string) (all []T, err error) {
	for page := 1; ; page++ {
		var items []T
		path := fmt.Sprintf("pulls/%d/%s?limit=50&page=%d", number, what, page)
		if err = r.call(ctx, http.MethodGet, path, nil, &items); err != nil || len(items) == 0 {
			return all, err
		}
		all = append(all, items...)
		if err = gitprovider.CheckLength(len(all)); err != nil {
			return nil, err
		}
	}
}

func (r repository) File(ctx context.Context, ref, path string) (gitprovider.File, error) {
	var file struct {
		SHA, Encoding string
		Content       []byte
	}
	err := r.call(ctx, http.MethodGet, "contents/"+escape(path)+"?ref="+url.QueryEscape(ref), nil, &file)
	if err == nil && file.Encoding != "base64" {
		err = fmt.Errorf("%s is not a file, or is too large", path)
	}
	return gitprovider.File{Path: path, Content: string(file.Content), Version: file.SHA}, err
}

func (r repository) Branch(ctx context.Context, name string) (sha, message string, err error) {
	var branch struct{ Commit struct{ ID, Message string } }
	err = r.call(ctx, http.MethodGet, "branches/"+escape(name), nil, &branch)
	return branch.Commit.ID, branch.Commit.Message, err
}

func (r repository) Commit(ctx context.Context, commit gitprovider.Commit) (string, error) {
	type change struct {
		Operation string `json:"operation"`
		Path      string `json:"path"`
		Content   []byte `json:"content"`
		SHA       string `json:"sha,omitempty"`
	}
	request := struct {
		Base    string   `json:"branch"`
		Branch  string   `json:"new_branch"`
		Message string   `json:"message"`
		Files   []change `json:"files"`
	}{commit.Base, commit.Branch, commit.Message, nil}
	for _, file := range commit.Files {
		request.Files = append(request.Files, change{file.Action(), file.Path, []byte(file.Content), file.Version})
	}
	var response struct{ Commit struct{ SHA string } }
	err := r.call(ctx, http.MethodPost, "contents", request, &response)
	return response.Commit.SHA, err
}

func (r repository) DeleteBranch(ctx context.Context, name string) error {
	return r.call(ctx, http.MethodDelete, "branches/"+escape(name), nil, nil)
}

type pullRequest struct {
	Number      int64
	URL         string `json:"html_url"`
	State       gitprovider.State
	Head        struct{ SHA, Label string }
	Base        string `json:"merge_base"`
	Merged      bool
	Mergeable   bool
	Draft       bool
	MergeCommit string                 `json:"merge_commit_sha"`
	MergedBy    struct{ Login string } `json:"merged_by"`
	MergedAt    *time.Time             `json:"merged_at"`
	ClosedAt    *time.Time             `json:"closed_at"`
}

func (r repository) pull(ctx context.Context, method, path string, in any) (pull pullRequest, err error) {
	if err = r.call(ctx, method, path, in, &pull); err == nil && pull.Number == 0 {
		// Gitea responds with null if it fails to read its own data for the pull request.
		err = errors.New("the Git server's response does not contain a pull request")
	}
	return pull, err
}

func (r repository) Find(ctx context.Context, base, branch string) (int64, error) {
	pull, err := r.pull(ctx, http.MethodGet, "pulls/"+url.PathEscape(base)+"/"+escape(branch), nil)
	// A 404 means either that there is no pull request or that the account has no access. Read the base branch to tell
	// the two cases apart.
	if gitprovider.Status(err) == http.StatusNotFound {
		_, _, err = r.Branch(ctx, base)
	}
	return pull.Number, err
}

func (r repository) Open(ctx context.Context, p gitprovider.Proposal) (int64, error) {
	pull, err := r.pull(ctx, http.MethodPost, "pulls",
		map[string]string{"base": p.Base, "head": p.Branch, "title": p.Title, "body": p.Body})
	return pull.Number, err
}

func (r repository) RequestReview(ctx context.Context, number int64, group string) error {
	return r.call(ctx, http.MethodPost, fmt.Sprintf("pulls/%d/requested_reviewers", number),
		map[string][]string{"team_reviewers": {group}}, nil)
}

func (r repository) PullRequest(ctx context.Context, number int64) (gitprovider.PullRequest, error) {
	pull, err := r.pull(ctx, http.MethodGet, fmt.Sprint("pulls/", number), nil)
	if pull.Merged {
		pull.State = gitprovider.Merged
		// The head in Gitea's response keeps following the branch after the merge, so look up the commit that was the
		// head while the pull request was still open.
		pull.Head.SHA, err = r.recordedHead(ctx, number)
	}
	return gitprovider.PullRequest{
		Number: pull.Number, State: pull.State, URL: pull.URL, Branch: pull.Head.Label, Head: pull.Head.SHA, Base: pull.Base,
		MergeCommit: pull.MergeCommit, MergedBy: pull.MergedBy.Login, EndedAt: cmp.Or(pull.MergedAt, pull.ClosedAt),
		Unmergeable: pull.State == gitprovider.Open && !pull.Mergeable && !pull.Draft,
	}, err
}

// recordedHead returns the last head commit that Gitea recorded for a pull request while it was open.
func (r repository) recordedHead(ctx context.Context, number int64) (string, error) {
	var refs []struct{ Object struct{ SHA string } }
	if err := r.call(ctx, http.MethodGet, fmt.Sprintf("git/refs/pull/%d/head", number), nil, &refs); err != nil || len(refs) == 0 {
		return "", cmp.Or(err, errors.New("the Git server reports no head commit for the pull request"))
	}
	return refs[0].Object.SHA, nil
}

// ChangedPaths implements gitprovider.Repository. The result may be outdated, because Gitea records a push with a delay
// of a few seconds, and does not record it at all while the pull request is closed.
func (r repository) ChangedPaths(ctx context.Context, number int64) ([]string, error) {
	files, err := list[struct {
		Filename string
		Previous string `json:"previous_filename"`
	}](ctx, r, number, "files")
	if err == nil && len(files) == 0 {
		return r.mergedPaths(ctx, number)
	}
	var paths []string
	for _, file := range files {
		paths = append(paths, file.Filename, cmp.Or(file.Previous, file.Filename))
	}
	return slices.Compact(paths), err
}

// mergedPaths returns the files that a pull request's merge commit changed on the base branch. It returns no files if
// there is no merge commit.
//
// It is the fallback for a race in Gitea. If Gitea compares the branches again after it has merged them but before it
// has recorded the merge, it finds no differences, and lists no files for the pull request.
func (r repository) mergedPaths(ctx context.Context, number int64) ([]string, error) {
	pull, err := r.pull(ctx, http.MethodGet, fmt.Sprint("pulls/", number), nil)
	if err != nil {
		return nil, err
	}
	// There is no separate merge commit if the pull request is not merged, or was merged by fast-forward.
	if pull.MergeCommit == "" || pull.MergeCommit == pull.Base {
		return nil, nil
	}
	var commit struct{ Files []struct{ Filename string } }
	err = r.call(ctx, http.MethodGet, "git/commits/"+escape(pull.MergeCommit)+"?stat=false&verification=false", nil, &commit)
	var paths []string
	for _, file := range commit.Files {
		paths = append(paths, file.Filename)
	}
	return paths, err
}

func (repository) MergeBase(_ context.Context, pull gitprovider.PullRequest) (string, error) {
	return pull.Base, nil
}

func (r repository) Parents(ctx context.Context, sha string) (parents []string, err error) {
	var commit struct{ Parents []struct{ SHA string } }
	err = r.call(ctx, http.MethodGet, "git/commits/"+escape(sha)+"?stat=false&files=false&verification=false", nil, &commit)
	for _, parent := range commit.Parents {
		parents = append(parents, parent.SHA)
	}
	return parents, err
}

func (r repository) Approvals(ctx context.Context, number int64, commits ...string) (sets.Set[string], error) {
	reviews, err := list[struct {
		User                       struct{ Login string }
		State                      string
		Commit                     string `json:"commit_id"`
		Official, Stale, Dismissed bool
	}](ctx, r, number, "reviews")
	names := sets.New[string]()
	for _, review := range reviews {
		if review.State == "APPROVED" && review.Official && !review.Stale && !review.Dismissed && slices.Contains(commits, review.Commit) {
			names.Insert(review.User.Login)
		}
	}
	return names, err
}

func (r repository) Close(ctx context.Context, number int64) error {
	return r.call(ctx, http.MethodPatch, fmt.Sprint("pulls/", number), map[string]string{"state": "closed"}, nil)
}
