package gitfake

import (
	"cmp"
	"net/http"
	"strings"
)

func (s *Server) serveGitHub(root string) {
	prefix := root + "/repos/{owner}/{repository}/"
	s.servePulls(prefix, http.StatusUnprocessableEntity)
	s.serve(prefix, map[string]func(*request) any{
		"GET pulls/{number}": func(r *request) any {
			o := r.pull.pullRequest()
			// GitHub reports the tip of the base branch here, not the merge base.
			o["base"] = object{"sha": cmp.Or(r.pull.target, s.Branches["main"]).SHA}
			if r.pull.State == "open" && !r.pull.Checking {
				o["mergeable"] = !s.conflicts(r.pull)
			}
			return o
		},
		"GET compare/{commits}": func(r *request) any {
			_, head, _ := strings.Cut(r.PathValue("commits"), "...")
			return object{"merge_base_commit": object{"sha": s.commits[head].base.SHA}}
		},
		"GET pulls/{number}/files":          func(r *request) any { return r.files(r.pull.Head.Changes(), "filename") },
		"GET git/ref/heads/{branch...}":     func(r *request) any { return object{"object": object{"sha": r.branch.SHA}} },
		"DELETE git/refs/heads/{branch...}": s.deleteBranch,
		"GET git/commits/{sha}": func(r *request) any {
			c := s.commits[r.PathValue("sha")]
			// The fake stores each tree as a commit, so a commit's SHA also identifies its tree.
			return object{"sha": c.SHA, "message": c.Message, "parents": c.parents(), "tree": object{"sha": c.SHA}}
		},
		"POST git/trees": func(r *request) any {
			body, files := decode[struct {
				Base string `json:"base_tree"`
				Tree []struct{ Path, Content string }
			}](r), map[string]string{}
			for _, entry := range body.Tree {
				files[entry.Path] = entry.Content
			}
			return object{"sha": s.commit(s.commits[body.Base], "", files).SHA}
		},
		"POST git/commits": func(r *request) any {
			body := decode[struct {
				Message, Tree string
				Parents       []string
			}](r)
			return object{"sha": s.commit(s.commits[body.Parents[0]], body.Message, s.commits[body.Tree].Changes()).SHA}
		},
		"POST git/refs": func(r *request) any {
			body := decode[struct{ Ref, SHA string }](r)
			name, ok := strings.CutPrefix(body.Ref, "refs/heads/")
			if !ok || s.Branches[name] != nil {
				return http.StatusUnprocessableEntity
			}
			s.Branches[name] = s.commits[body.SHA]
			return object{"object": object{"sha": body.SHA}}
		},
		"GET pulls": func(r *request) any {
			_, name, _ := strings.Cut(r.FormValue("head"), r.PathValue("owner")+":")
			if p := s.find(name); p != nil && (p.State == "open" || r.FormValue("state") == "all") {
				return []object{p.pullRequest()}
			}
			return []object{}
		},
		"GET pulls/{number}/reviews": func(r *request) any {
			states := map[string]string{"APPROVED": "APPROVED", "COMMENT": "COMMENTED", "REQUEST_CHANGES": "CHANGES_REQUESTED"}
			reviews := []object{}
			for _, v := range r.pull.reviews {
				reviews = append(reviews, object{"user": object{"login": v.user}, "state": states[v.event], "commit_id": v.commit})
			}
			return r.page(reviews)
		},
	})
}
