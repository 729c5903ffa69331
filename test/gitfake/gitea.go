package gitfake

import (
	"maps"
	"net/http"
	"slices"
)

func (s *Server) serveGitea() {
	const prefix = "/api/v1/repos/{owner}/{repository}/"
	s.servePulls(prefix, http.StatusConflict)
	s.serve(prefix, map[string]func(*request) any{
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
				reviews = append(reviews, object{"user": object{"login": v.user}, "state": v.event, "commit_id": v.commit, "official": !r.pull.replaced(i)})
			}
			return r.page(reviews)
		},
	})
}

// servePulls adds the routes that Gitea has in common with GitHub. duplicate is the status for a second pull request.
func (s *Server) servePulls(prefix string, duplicate int) {
	s.serve(prefix, map[string]func(*request) any{
		"GET contents/{file...}": func(r *request) any {
			return object{"type": "file", "encoding": "base64", "content": []byte(r.file), "sha": hash(r.file)}
		},
		"GET pulls/{number}":       func(r *request) any { return r.pull.pullRequest() },
		"GET pulls/{number}/files": changedFiles("filename"),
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
	o := object{"number": p.Number, "html_url": p.url(), "state": p.State, "closed_at": p.endedAt, "head": object{"sha": p.Head.SHA, "ref": p.Branch, "label": p.Branch}}
	o["merge_base"], o["base"] = p.Head.base.SHA, object{"sha": p.Head.base.SHA} // of Gitea, and of GitHub
	if p.State == "merged" {
		maps.Copy(o, object{"state": "closed", "merged": true, "merged_at": p.endedAt, "merged_by": object{"login": p.MergedBy}})
	}
	return o
}
