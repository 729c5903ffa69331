// Package gitfake is a Git server in memory with one repository. It answers the requests that the
// operator sends, as an http.RoundTripper. It is not safe for concurrent use.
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

// Server has a repository whose base branch is main, and the team approvers.
type Server struct {
	Repository, Token string
	// Down refuses all connections.
	Down     bool
	Branches map[string]*Commit
	Pulls    []*Pull
	// Counted is the number of answers that were not 304.
	Counted int
	// DiffLimit is the number of changed files that GitLab lists, or 0 for all.
	DiffLimit int

	commits map[string]*Commit
	mux     *http.ServeMux
}

// Commit has all files by path.
type Commit struct {
	SHA, Message string
	Files        map[string]string
	// base is the commit of main that its branch has last seen.
	base   *Commit
	parent *Commit
}

// Pull is a pull request, whose state is open, closed or merged.
type Pull struct {
	Number                        int64
	State, Branch, Body, MergedBy string
	Head                          *Commit
	// Checking is true while the server has not found out whether it can be merged.
	Checking bool
	endedAt  *time.Time
	reviews  []review
	// target and merge are what main had before and after the merge.
	target, merge *Commit
	// recorded is the head that Gitea has noticed, if it is not Head. recordedBase is the same for the merge base.
	recorded, recordedBase *Commit
}

type review struct{ user, event, commit string }

// New returns a server whose repository has a README.
func New(repository, token string) *Server {
	s := &Server{Repository: repository, Token: token, Branches: map[string]*Commit{}, commits: map[string]*Commit{}, mux: http.NewServeMux()}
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

// commit adds a commit. An empty file is deleted.
func (s *Server) commit(parent *Commit, message string, changes map[string]string) *Commit {
	c := &Commit{SHA: hash(len(s.commits)), Message: message, Files: map[string]string{}, base: parent, parent: parent}
	maps.Copy(c.Files, parent.Files)
	maps.Copy(c.Files, changes)
	maps.DeleteFunc(c.Files, func(_, content string) bool { return content == "" })
	s.commits[c.SHA] = c
	return c
}

// Changes returns the files that differ from the base, with "" for a deleted one.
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

// find returns the last pull request of a branch, or nil.
func (s *Server) find(branch string) *Pull {
	for _, p := range slices.Backward(s.Pulls) {
		if p.Branch == branch {
			return p
		}
	}
	return nil
}

// open returns a new pull request, or nil if the branch is missing or has an open one.
func (s *Server) open(branch, body string) *Pull {
	if p := s.find(branch); s.Branches[branch] == nil || p != nil && p.State == "open" {
		return nil
	}
	s.Pulls = append(s.Pulls, &Pull{Number: int64(len(s.Pulls) + 1), State: "open", Branch: branch, Body: body, Head: s.Branches[branch]})
	return s.find(branch)
}

// Push adds a commit to a branch.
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

// Rebase puts the changes of a pull request on top of main.
func (s *Server) Rebase(p *Pull) {
	s.move(p.Branch, s.commit(s.Branches["main"], p.Head.Message, p.Head.Changes()))
}

// Prepend force-pushes a commit in front of the changes of a pull request.
func (s *Server) Prepend(p *Pull, files map[string]string) {
	c := s.commit(s.commit(p.Head.base, "Push", files), p.Head.Message, p.Head.Changes())
	c.base = p.Head.base
	s.move(p.Branch, c)
}

// Review reviews the last commit of a pull request. The event is APPROVED, REQUEST_CHANGES or COMMENT.
func (s *Server) Review(_ context.Context, user, _ string, number int64, event string) error {
	p := s.Pulls[number-1]
	p.reviews = append(p.reviews, review{user, event, p.Head.SHA})
	return nil
}

// Merge squashes a pull request into main. In a conflict, its files win.
func (s *Server) Merge(_ context.Context, user, _ string, number int64) error {
	if number > int64(len(s.Pulls)) || s.Pulls[number-1].State != "open" {
		return errors.New("no such open pull request")
	}
	p := s.Pulls[number-1]
	s.mergeAs(p, user, s.commit(s.Branches["main"], p.Body, p.Head.Changes()))
	return nil
}

// MergeResolved squashes a pull request into main, with other content for the files that both have changed.
func (s *Server) MergeResolved(p *Pull, resolved map[string]string) {
	changes := p.Head.Changes()
	maps.Copy(changes, resolved)
	s.mergeAs(p, "administrator", s.commit(s.Branches["main"], p.Body, changes))
}

// conflicts reports whether main and an open pull request have changed the same file in different ways.
func (s *Server) conflicts(p *Pull) bool {
	onMain := s.Branches["main"].changesSince(p.Head.base)
	for name, content := range p.Head.Changes() {
		if other, changed := onMain[name]; changed && other != content {
			return p.State == "open"
		}
	}
	return false
}

// FastForward merges a pull request by moving main to its head.
func (s *Server) FastForward(p *Pull) { s.mergeAs(p, "administrator", p.Head) }

func (s *Server) mergeAs(p *Pull, user string, merge *Commit) {
	p.target = s.Branches["main"]
	s.Branches["main"] = merge
	p.State, p.MergedBy, p.endedAt, p.merge = "merged", user, new(time.Now()), merge
}

// Close closes a pull request that is open.
func (p *Pull) Close() {
	if p.State == "open" {
		p.State, p.endedAt = "closed", new(time.Now())
	}
}

// Reopen opens a closed pull request again, and restores its branch.
func (s *Server) Reopen(p *Pull) {
	if p.State == "closed" {
		p.State, p.endedAt, s.Branches[p.Branch] = "open", nil, p.Head
	}
}

// replaced reports whether the author of a review has given another verdict since.
func (p *Pull) replaced(i int) bool {
	return slices.ContainsFunc(p.reviews[i+1:], func(r review) bool { return r.user == p.reviews[i].user && r.event != "COMMENT" })
}
