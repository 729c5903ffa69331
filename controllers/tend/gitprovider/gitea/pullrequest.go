package gitea

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"
)

// PullRequest is what became of a proposal. State is open or closed, and closed for a merged one too. Head is the commit
// of the branch. URL is the page for people.
type PullRequest struct {
	Number   int64
	URL      string `json:"html_url"`
	State    string
	Head     string `json:"-"`
	Merged   bool
	MergedBy string     `json:"-"`
	MergedAt *time.Time `json:"merged_at"`
	ClosedAt *time.Time `json:"closed_at"`
}

// Proposal is a pull request that is to be opened. Reviewers are names of teams.
type Proposal struct {
	Base, Branch, Title, Body string
	Reviewers                 []string
}

func (c *Client) pullRequest(ctx context.Context, method, repository, path string, in any) (*PullRequest, error) {
	var answer struct {
		PullRequest
		Head     struct{ SHA string }
		MergedBy struct{ Login string } `json:"merged_by"`
	}
	if err := c.call(ctx, method, repository, path, in, &answer); err != nil {
		return nil, err
	}
	if answer.Number == 0 {
		return nil, errors.New("the answer has no pull request") // null: Gitea could not read its own data
	}
	answer.PullRequest.Head, answer.PullRequest.MergedBy = answer.Head.SHA, answer.MergedBy.Login
	return &answer.PullRequest, nil
}

// PullRequest returns the pull request from branch to base in any state, or nil if there is none. Use a branch for one
// pull request only: Gitea returns any one of several.
func (c *Client) PullRequest(ctx context.Context, repository, base, branch string) (*PullRequest, error) {
	found, err := c.pullRequest(ctx, http.MethodGet, repository, "pulls/"+url.PathEscape(base)+"/"+escape(branch), nil)
	if status(err) == http.StatusNotFound {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("find pull request for branch %s of repository %s: %w", branch, repository, err)
	}
	return found, nil
}

// Open returns the pull request of the branch, and makes it if there is none. Where Gitea does not know a reviewer, it is
// made without reviewers.
func (c *Client) Open(ctx context.Context, repository string, p Proposal) (*PullRequest, error) {
	found, err := c.PullRequest(ctx, repository, p.Base, p.Branch)
	if found != nil || err != nil {
		return found, err
	}
	made, err := c.pullRequest(ctx, http.MethodPost, repository, "pulls", map[string]any{
		"base": p.Base, "head": p.Branch, "title": p.Title, "body": p.Body, "team_reviewers": p.Reviewers,
	})
	switch {
	case status(err) == http.StatusNotFound && len(p.Reviewers) > 0:
		p.Reviewers = nil
		return c.Open(ctx, repository, p)
	case status(err) == http.StatusConflict: // made since we looked
		found, findErr := c.PullRequest(ctx, repository, p.Base, p.Branch)
		if found != nil || findErr != nil {
			return found, findErr
		}
	}
	if err != nil {
		return nil, fmt.Errorf("open pull request for branch %s of repository %s: %w", p.Branch, repository, err)
	}
	return made, nil
}

// Close closes a pull request. One that is closed or merged already is no error.
func (c *Client) Close(ctx context.Context, repository string, number int64) error {
	path := fmt.Sprintf("pulls/%d", number)
	_, err := c.pullRequest(ctx, http.MethodPatch, repository, path, map[string]string{"state": "closed"})
	if status(err) == http.StatusPreconditionFailed {
		if now, readErr := c.pullRequest(ctx, http.MethodGet, repository, path, nil); readErr == nil && now.State == "closed" {
			return nil
		}
	}
	if err != nil {
		return fmt.Errorf("close pull request %d of repository %s: %w", number, repository, err)
	}
	return nil
}

// Approvals returns the sorted names of those who approved the commit and whose approval counts for Gitea: it is official,
// not stale and not dismissed.
func (c *Client) Approvals(ctx context.Context, repository string, number int64, commit string) ([]string, error) {
	var names []string
	for page := 1; ; page++ {
		var reviews []struct {
			User                       struct{ Login string }
			State                      string
			Commit                     string `json:"commit_id"`
			Official, Stale, Dismissed bool
		}
		path := fmt.Sprintf("pulls/%d/reviews?limit=50&page=%d", number, page)
		if err := c.call(ctx, http.MethodGet, repository, path, nil, &reviews); err != nil {
			return nil, fmt.Errorf("read reviews of pull request %d of repository %s: %w", number, repository, err)
		}
		if len(reviews) == 0 { // Gitea may send fewer than asked for
			slices.Sort(names)
			return slices.Compact(names), nil
		}
		for _, r := range reviews {
			if r.State == "APPROVED" && r.Official && !r.Stale && !r.Dismissed && r.Commit == commit {
				names = append(names, r.User.Login)
			}
		}
	}
}
