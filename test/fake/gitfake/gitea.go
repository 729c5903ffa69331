package gitfake

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
)

func (s *Server) serveGitea() {
	const prefix = "/api/v1/repos/{owner}/{repository}/"
	s.servePulls(prefix, http.StatusConflict)
	s.serve(prefix, map[string]func(*request) any{
		"GET pulls/{number}": func(r *request) any {
			o, p := r.pull.pullRequest(), r.pull
			o["head"] = object{"sha": cmp.Or(s.Branches[p.Branch], p.Head).SHA, "label": p.Branch}
			o["merge_base"] = cmp.Or(p.recordedBase, p.Head.base).SHA
			o["mergeable"] = !p.Checking && !s.conflicts(p)
			return o
		},
		"GET pulls/{number}/files": func(r *request) any {
			head := cmp.Or(r.pull.recorded, r.pull.Head)
			return r.files(head.changesSince(cmp.Or(r.pull.recordedBase, head.base)), "filename")
		},
		"GET git/refs/pull/{number}/head": func(r *request) any {
			return []object{{"object": object{"sha": cmp.Or(r.pull.recorded, r.pull.Head).SHA}}}
		},
		"GET git/commits/{sha}":       func(r *request) any { return object{"parents": s.commits[r.PathValue("sha")].parents()} },
		"GET branches/{branch...}":    branch,
		"DELETE branches/{branch...}": s.deleteBranch,
		"POST contents": func(r *request) any {
			body, files := decode[struct {
				Branch, Message string
				New             string `json:"new_branch"`
				Files           []struct {
					Path    string
					Content []byte
				}
			}](r), map[string]string{}
			if s.Branches[body.New] != nil {
				return http.StatusUnprocessableEntity
			}
			for _, file := range body.Files {
				files[file.Path] = string(file.Content)
			}
			s.Branches[body.New] = s.commit(s.Branches[body.Branch], body.Message, files)
			return object{"commit": object{"sha": s.Branches[body.New].SHA}}
		},
		"GET pulls/{base}/{head...}": func(r *request) any {
			if p := s.find(r.PathValue("head")); p != nil {
				return p.pullRequest()
			}
			return http.StatusNotFound
		},
		"GET pulls/{number}/reviews": func(r *request) any {
			var reviews []object
			for i, v := range r.pull.reviews {
				reviews = append(reviews, object{
					"user": object{"login": v.user}, "state": v.event, "commit_id": v.commit,
					"official": !r.pull.replaced(i),
				})
			}
			return r.page(reviews)
		},
	})
}

// Lag simulates a delay in Gitea's background job that updates the merge base and the head commit of a pull request.
// The fake keeps reporting the current merge base after later changes. If head is true, it also keeps reporting the
// current head commit. In real Gitea, values that are stale when the pull request is merged are never updated.
func (p *Pull) Lag(head bool) {
	p.recordedBase = p.Head.base
	if head {
		p.recorded = p.Head
	}
}

// RecordMergeAsBase makes the fake report the merge commit as both the head and the merge base of a pull request. Real
// Gitea does this if its background check runs after a fast-forward merge, but before it has marked the pull request as
// merged.
func (p *Pull) RecordMergeAsBase() { p.recordedBase, p.recorded = p.merge, p.merge }

// servePulls registers the routes that are the same in Gitea and GitHub. The duplicate parameter is the HTTP status for
// an attempt to open a second pull request for a branch.
func (s *Server) servePulls(prefix string, duplicate int) {
	s.serve(prefix, map[string]func(*request) any{
		"GET contents/{file...}": func(r *request) any {
			return object{"type": "file", "encoding": "base64", "content": []byte(r.file), "sha": hash(r.file)}
		},
		"POST pulls": func(r *request) any {
			body := decode[struct{ Head, Body string }](r)
			if p := s.open(body.Head, body.Body); p != nil {
				return p.pullRequest()
			}
			return duplicate
		},
		"PATCH pulls/{number}": func(r *request) any {
			if decode[struct{ State string }](r).State == "closed" {
				r.pull.Close()
			}
			return r.pull.pullRequest()
		},
		"POST pulls/{number}/requested_reviewers": func(r *request) any {
			if !slices.Contains(decode[map[string][]string](r)["team_reviewers"], "approvers") {
				return http.StatusUnprocessableEntity
			}
			return r.pull.pullRequest()
		},
	})
}

func (p *Pull) pullRequest() object {
	o := object{
		"number": p.Number, "html_url": p.url(), "state": p.State, "closed_at": p.endedAt,
		"head": object{"sha": p.Head.SHA, "ref": p.Branch, "label": p.Branch},
	}
	if p.State == "merged" {
		maps.Copy(o, object{"state": "closed", "merged": true, "merged_at": p.endedAt, "merged_by": object{"login": p.MergedBy}})
		o["merge_commit_sha"] = p.merge.SHA
	}
	return o
}

func (c *Commit) parents() []object {
	if c.parent.SHA == "" {
		return nil
	}
	return []object{{"sha": c.parent.SHA}}
}
