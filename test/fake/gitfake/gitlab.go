package gitfake

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
)

func (s *Server) serveGitLab() {
	s.serve("/api/v4/", map[string]func(*request) any{"GET groups/approvers/members": func(*request) any { return []object{{"id": 7}} }})
	s.serve("/api/v4/projects/{repository}/", map[string]func(*request) any{
		"GET repository/files/{file}": func(r *request) any {
			return object{"content": []byte(r.file), "last_commit_id": hash(r.file)}
		},
		"GET repository/branches/{branch}":    branch,
		"DELETE repository/branches/{branch}": s.deleteBranch,
		"POST repository/commits":             s.commitActions,
		"GET repository/commits/{sha}": func(r *request) any {
			return object{"parent_ids": []string{s.commits[r.PathValue("sha")].parent.SHA}}
		},
		"GET merge_requests/{number}": func(r *request) any {
			o := r.pull.mergeRequest()
			o["has_conflicts"] = !r.pull.Checking && s.conflicts(r.pull)
			listed := len(s.listedByGitLab(r.pull))
			o["changes_count"] = fmt.Sprint(listed)
			if listed < len(r.pull.Head.Changes()) {
				o["changes_count"] = fmt.Sprint(listed, "+")
			}
			if merge := r.pull.merge; merge != nil && merge != r.pull.Head {
				o["squash_commit_sha"] = merge.SHA
			}
			return o
		},
		"GET merge_requests/{number}/diffs": func(r *request) any { return r.files(s.listedByGitLab(r.pull), "old_path", "new_path") },
		"GET merge_requests": func(r *request) any {
			// Always include a merge request from a fork, which the client must ignore.
			requests := []object{{"iid": 99, "source_project_id": 2, "target_project_id": 1}}
			if p := s.find(r.FormValue("source_branch")); p != nil {
				requests = append(requests, p.mergeRequest())
			}
			return requests
		},
		"POST merge_requests": func(r *request) any {
			body := decode[map[string]string](r)
			if p := s.open(body["source_branch"], body["description"]); p != nil {
				return p.mergeRequest()
			}
			return http.StatusConflict
		},
		"PUT merge_requests/{number}": func(r *request) any {
			body := decode[object](r)
			if body["state_event"] == "close" {
				r.pull.Close()
			}
			response := r.pull.mergeRequest()
			if ids, _ := body["reviewer_ids"].([]any); len(ids) > 0 {
				response["reviewers"] = []object{{"id": ids[0]}}
			}
			return response
		},
		"GET merge_requests/{number}/approvals": func(r *request) any {
			var approvals []object
			for i, v := range r.pull.reviews {
				// Count only approvals of the latest commit, as in a GitLab project that resets approvals on each push.
				if v.event == "APPROVED" && !r.pull.replaced(i) && v.commit == r.pull.Head.SHA {
					approvals = append(approvals, object{"user": object{"username": v.user}})
				}
			}
			return object{"approved_by": approvals}
		},
	})
}

// listedByGitLab returns the changed files of a pull request that the GitLab API lists, which are at most DiffLimit
// files.
func (s *Server) listedByGitLab(p *Pull) map[string]string {
	changes := p.Head.Changes()
	for i, name := range slices.Sorted(maps.Keys(changes)) {
		if s.DiffLimit > 0 && i >= s.DiffLimit {
			delete(changes, name)
		}
	}
	return changes
}

func (s *Server) commitActions(r *request) any {
	body, files := decode[struct {
		Branch  string
		Base    string `json:"start_branch"`
		Message string `json:"commit_message"`
		Actions []map[string]string
	}](r), map[string]string{}
	for _, a := range body.Actions {
		if _, exists := s.Branches[body.Base].Files[a["file_path"]]; exists == (a["action"] == "create") || s.Branches[body.Branch] != nil {
			return http.StatusBadRequest
		}
		files[a["file_path"]] = a["content"]
	}
	s.Branches[body.Branch] = s.commit(s.Branches[body.Base], body.Message, files)
	return object{"id": s.Branches[body.Branch].SHA}
}

func (p *Pull) mergeRequest() object {
	return object{
		"iid": p.Number, "web_url": p.url(), "state": strings.Replace(p.State, "open", "opened", 1),
		"sha": p.Head.SHA, "source_branch": p.Branch,
		"source_project_id": 1, "target_project_id": 1, "merge_user": object{"username": p.MergedBy}, p.State + "_at": p.endedAt,
		"diff_refs": object{"base_sha": p.Head.base.SHA},
	}
}
