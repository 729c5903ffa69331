// Package gitfake is an in-memory fake of the Gitea, GitHub and GitLab APIs with a single repository. It implements
// http.RoundTripper, and supports only the requests that the operator sends. It is not safe for concurrent use.
package gitfake

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Server is a fake Git hosting service. It has one repository, whose base branch is "main", and one team named
// "approvers".
type Server struct {
	Repository, Token string
	// Down simulates an outage, in which every request fails with "connection refused".
	Down bool
	// Branches maps the name of each branch to its latest commit.
	Branches map[string]*Commit
	// Pulls lists all pull requests in the order of their numbers, starting at 1.
	Pulls []*Pull
	// UncachedResponses is the number of responses with a status other than 304 Not Modified.
	UncachedResponses int
	// DiffLimit is the maximum number of changed files that the GitLab API lists for a merge request. Zero means no
	// limit.
	DiffLimit int

	commits map[string]*Commit
	mux     *http.ServeMux
}

// Commit is a Git commit with a full copy of the repository's files.
type Commit struct {
	SHA, Message string
	// Files maps the path of each file to its content.
	Files map[string]string
	// base is the merge base: the latest commit of the main branch that this commit's branch contains.
	base   *Commit
	parent *Commit
}

// Pull is a pull request, or a merge request in GitLab. Its State is "open", "closed" or "merged".
type Pull struct {
	Number                        int64
	State, Branch, Body, MergedBy string
	// Head is the latest commit of the pull request.
	Head *Commit
	// Checking simulates the period in which the server has not yet determined whether the pull request can be merged.
	Checking bool
	endedAt  *time.Time
	reviews  []review
	// target is the tip of the main branch just before the pull request was merged, and merge is the tip just
	// afterwards.
	target, merge *Commit
	// recorded and recordedBase override the head commit and the merge base that the Gitea API reports, to simulate
	// stale values. If they are nil, the API reports the current values.
	recorded, recordedBase *Commit
}

type review struct{ user, event, commit string }

// New returns a server whose repository contains only a README.
func New(repository, token string) *Server {
	s := &Server{
		Repository: repository, Token: token,
		Branches: map[string]*Commit{}, commits: map[string]*Commit{}, mux: http.NewServeMux(),
	}
	s.Branches["main"] = s.commit(&Commit{}, "Begin", map[string]string{"README.md": "hello"})
	s.serveGitea()
	s.serveGitHub("api.github.com")
	s.serveGitHub("git.example.com/api/v3")
	s.serveGitLab()
	return s
}

func hash(values ...any) string {
	return fmt.Sprintf("%.20x", sha256.Sum256(fmt.Append(nil, values...)))
}

// commit creates a commit that applies the given file changes to its parent. A change with empty content deletes the
// file.
func (s *Server) commit(parent *Commit, message string, changes map[string]string) *Commit {
	c := &Commit{SHA: hash(len(s.commits)), Message: message, Files: map[string]string{}, base: parent, parent: parent}
	maps.Copy(c.Files, parent.Files)
	maps.Copy(c.Files, changes)
	maps.DeleteFunc(c.Files, func(_, content string) bool { return content == "" })
	s.commits[c.SHA] = c
	return c
}

// Changes returns the files in which the commit differs from its merge base with the main branch. A deleted file has
// empty content.
func (c *Commit) Changes() map[string]string { return c.changesSince(c.base) }

func (c *Commit) changesSince(base *Commit) map[string]string {
	changes := map[string]string{}
	for name := range sets.KeySet(c.Files).Union(sets.KeySet(base.Files)) {
		if c.Files[name] != base.Files[name] {
			changes[name] = c.Files[name]
		}
	}
	return changes
}

func (s *Server) move(branch string, to *Commit) {
	s.Branches[branch] = to
	if p := s.find(branch); p != nil && p.State != "merged" {
		p.Head = to
	}
}

// find returns the most recent pull request for a branch. It returns nil if there is none.
func (s *Server) find(branch string) *Pull {
	for _, p := range slices.Backward(s.Pulls) {
		if p.Branch == branch {
			return p
		}
	}
	return nil
}

// open creates a pull request for a branch. It returns nil if the branch does not exist or already has an open pull
// request.
func (s *Server) open(branch, body string) *Pull {
	if p := s.find(branch); s.Branches[branch] == nil || (p != nil && p.State == "open") {
		return nil
	}
	s.Pulls = append(s.Pulls, &Pull{Number: int64(len(s.Pulls) + 1), State: "open", Branch: branch, Body: body, Head: s.Branches[branch]})
	return s.find(branch)
}

// Push adds a commit with the given files to a branch, and returns the commit's SHA.
func (s *Server) Push(_ context.Context, _, branch string, files map[string]string) (string, error) {
	parent := s.Branches[branch]
	if parent == nil {
		return "", errors.New("no such branch")
	}
	c := s.commit(parent, "Push", files)
	c.base = parent.base
	s.move(branch, c)
	return c.SHA, nil
}

// Rebase reapplies the changes of a pull request on top of the main branch.
func (s *Server) Rebase(p *Pull) {
	s.move(p.Branch, s.commit(s.Branches["main"], p.Head.Message, p.Head.Changes()))
}

// Prepend simulates a force push that inserts a commit with the given files before the existing changes of a pull
// request.
func (s *Server) Prepend(p *Pull, files map[string]string) {
	c := s.commit(s.commit(p.Head.base, "Push", files), p.Head.Message, p.Head.Changes())
	c.base = p.Head.base
	s.move(p.Branch, c)
}

// Review adds a user's review of the latest commit of a pull request. The event parameter is APPROVED, REQUEST_CHANGES
// or COMMENT.
func (s *Server) Review(_ context.Context, user, _ string, number int64, event string) error {
	p := s.Pulls[number-1]
	p.reviews = append(p.reviews, review{user, event, p.Head.SHA})
	return nil
}

// Merge squash-merges a pull request into the main branch. If a file was changed on both sides, the version from the
// pull request wins.
func (s *Server) Merge(_ context.Context, user, _ string, number int64) error {
	if number > int64(len(s.Pulls)) || s.Pulls[number-1].State != "open" {
		return errors.New("no such open pull request")
	}
	p := s.Pulls[number-1]
	s.mergeAs(p, user, s.commit(s.Branches["main"], p.Body, p.Head.Changes()))
	return nil
}

// MergeResolved squash-merges a pull request into the main branch with manually resolved conflicts. The resolved
// parameter contains the final content of the conflicting files.
func (s *Server) MergeResolved(p *Pull, resolved map[string]string) {
	changes := p.Head.Changes()
	maps.Copy(changes, resolved)
	s.mergeAs(p, "administrator", s.commit(s.Branches["main"], p.Body, changes))
}

// conflicts reports whether an open pull request and the main branch have changed the same file in different ways.
func (s *Server) conflicts(p *Pull) bool {
	onMain := s.Branches["main"].changesSince(p.Head.base)
	for name, content := range p.Head.Changes() {
		if other, changed := onMain[name]; changed && other != content {
			return p.State == "open"
		}
	}
	return false
}

// FastForward merges a pull request by moving the main branch to the pull request's head commit.
func (s *Server) FastForward(p *Pull) { s.mergeAs(p, "administrator", p.Head) }

func (s *Server) mergeAs(p *Pull, user string, merge *Commit) {
	p.target = s.Branches["main"]
	s.Branches["main"] = merge
	p.State, p.MergedBy, p.endedAt, p.merge = "merged", user, new(time.Now()), merge
}

// Close closes a pull request without merging it. It does nothing if the pull request is not open.
func (p *Pull) Close() {
	if p.State == "open" {
		p.State, p.endedAt = "closed", new(time.Now())
	}
}

// Reopen reopens a closed pull request and restores its branch.
func (s *Server) Reopen(p *Pull) {
	if p.State == "closed" {
		p.State, p.endedAt, s.Branches[p.Branch] = "open", nil, p.Head
	}
}

// replaced reports whether the review at index i has been superseded, because the same user later approved the pull
// request or requested changes.
func (p *Pull) replaced(i int) bool {
	return slices.ContainsFunc(p.reviews[i+1:], func(r review) bool { return r.user == p.reviews[i].user && r.event != "COMMENT" })
}
