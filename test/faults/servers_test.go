package faults

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
)

const (
	gitHost   = "git.example.com"
	costsHost = "costs.example.com"
)

// call carries out a request of the operator to a terdut-server, Gitea or OpenCost.
func (r *run) call(req *http.Request) (resp *http.Response, err error) {
	done, keys := req.Method+" "+route(req), []string{}
	switch host := strings.SplitN(req.URL.Hostname()+"..", ".", 3); req.URL.Hostname() {
	case gitHost:
		if r.git.down {
			return nil, errRefused
		}
		resp = respond(req, r.git.answer)
	case costsHost:
		resp = respond(req, r.costs)
	default:
		server, pods := r.servers[host[1]+"/"+host[0]], get[appsv1.Deployment](r, host[1]+"/"+host[0])
		if server == nil || pods == nil || pods.Status.AvailableReplicas == 0 {
			return nil, errRefused
		}
		if req.Method != http.MethodGet && done != "DELETE /api/teams/{id}" { // a team goes with its keys
			keys = r.workingKeys()
		}
		if resp, err = server.Transport().RoundTrip(req); err != nil {
			return nil, err
		}
	}
	if req.Method == http.MethodGet || resp.StatusCode >= http.StatusMultipleChoices {
		return resp, nil
	}
	r.changes++
	r.counts[done]++
	for _, key := range keys {
		r.ended[key] = r.opens(key) == opensNothing
	}
	if done == "DELETE /api/teams/{id}/deadman-switches/{id}" {
		r.wrong = append(r.wrong, r.unguarded()...)
	}
	if kind := creates[done]; kind != "" && !r.finalized(kind) {
		r.wrong = append(r.wrong, done+" was sent while no "+kind+" had a finalizer")
	}
	return resp, nil
}

// unguarded returns the TerdutDeadmanSwitches whose team has no switch.
func (r *run) unguarded() (out []string) {
	for _, o := range r.world.Objects() {
		if o.GetKind() != "TerdutDeadmanSwitch" || o.GetDeletionTimestamp() != nil {
			continue
		}
		if is := recorded(o); is.server != "" && len(r.servers[is.server].Switches(is.team)) == 0 {
			out = append(out, "the team of TerdutDeadmanSwitch "+o.GetName()+" has no switch")
		}
	}
	return out
}

// creates are requests that create something, and the kinds for which they do.
var creates = map[string]string{
	"POST /api/teams": "TerdutTeam", "POST /api/teams/{id}/deadman-switches": "TerdutDeadmanSwitch", "POST /api/teams/{id}/integrations": "TerdutAlertSource",
}

var anID = regexp.MustCompile(`/\d+\b`)

// route returns the path of a request with {id} in place of each number.
func route(req *http.Request) string { return anID.ReplaceAllString(req.URL.Path, "/{id}") }

func respond(req *http.Request, answer func(*http.Request) (code int, content any)) *http.Response {
	code, content := answer(req)
	body, err := json.Marshal(content)
	must(err)
	return &http.Response{
		StatusCode: code, Header: http.Header{"Content-Type": {"application/json"}, "Retry-After": {"1"}}, Body: io.NopCloser(bytes.NewReader(body)), Request: req,
	}
}

// costs is an OpenCost that knows the same cost of each sandbox for each day.
func (r *run) costs(*http.Request) (code int, content any) {
	costs := map[string]any{"kube-system": map[string]any{"totalCost": 1}}
	for _, o := range r.world.Objects() {
		if o.GetKind() == "Namespace" {
			costs[o.GetName()] = map[string]any{"totalCost": r.dailyCost}
		}
	}
	return http.StatusOK, map[string]any{"code": http.StatusOK, "data": []any{costs}}
}

// gitea is a Gitea with one repository, whose base branch has no files. It knows the calls that the operator makes.
type gitea struct {
	// down refuses all connections.
	down     bool
	branches map[string]*commit
	pulls    []*pull
}

// commit is the last one of a branch.
type commit struct {
	SHA     string `json:"sha"`
	ID      string `json:"id"`
	Message string `json:"message"`
	files   string
}

type pull struct {
	Number   int64             `json:"number"`
	URL      string            `json:"html_url"`
	State    string            `json:"state"`
	Head     *commit           `json:"head"`
	Merged   bool              `json:"merged"`
	MergedBy map[string]string `json:"merged_by"`
	MergedAt *time.Time        `json:"merged_at"`
	ClosedAt *time.Time        `json:"closed_at"`
	branch   string
}

func (g *gitea) answer(req *http.Request) (code int, content any) {
	what, name, _ := strings.Cut(strings.TrimPrefix(req.URL.Path, "/api/v1/repos/platform/production/"), "/")
	name = strings.TrimPrefix(name, "main/")
	i := slices.IndexFunc(g.pulls, func(p *pull) bool { return fmt.Sprint(p.Number) == name || p.branch == name })
	switch {
	case req.Method == http.MethodPatch && g.pulls[i].Merged:
		return http.StatusPreconditionFailed, map[string]string{"message": "it is merged"}
	case req.Method == http.MethodPatch:
		g.pulls[i].end(false)
		return http.StatusCreated, g.pulls[i]
	case req.Method == http.MethodPost:
		return g.create(req, what)
	case what == "branches" && g.branches[name] != nil:
		return http.StatusOK, map[string]any{"commit": g.branches[name]}
	case strings.HasSuffix(name, "/reviews"):
		return http.StatusOK, []any{}
	case what == "pulls" && i >= 0:
		return http.StatusOK, g.pulls[i]
	}
	return http.StatusNotFound, map[string]string{"message": "not found"}
}

// create makes a branch with a commit, or a pull request.
func (g *gitea) create(req *http.Request, what string) (code int, content any) {
	var asked struct {
		Head, Message string
		Branch        string `json:"new_branch"`
		Files         []struct{ Content []byte }
	}
	must(json.NewDecoder(req.Body).Decode(&asked))
	if what == "pulls" {
		if slices.ContainsFunc(g.pulls, func(p *pull) bool { return p.branch == asked.Head }) {
			return http.StatusConflict, map[string]string{"message": "pull request already exists for these targets"}
		}
		p := &pull{Number: int64(len(g.pulls) + 1), URL: "https://" + gitHost, State: "open", Head: g.branches[asked.Head], branch: asked.Head}
		g.pulls = append(g.pulls, p)
		return http.StatusCreated, p
	}
	if g.branches[asked.Branch] != nil {
		return http.StatusUnprocessableEntity, map[string]string{"message": "branch already exists"}
	}
	c := &commit{SHA: "sha-of-" + asked.Branch, ID: "sha-of-" + asked.Branch, Message: asked.Message}
	for _, file := range asked.Files {
		c.files += string(file.Content)
	}
	g.branches[asked.Branch] = c
	return http.StatusCreated, map[string]any{"commit": c}
}

func (p *pull) end(merged bool) {
	now := time.Now().UTC()
	p.State, p.Merged, p.ClosedAt = "closed", merged, &now
	if merged {
		p.MergedAt, p.MergedBy = &now, map[string]string{"login": "bob"}
	}
}

// merge is what an approver does with the last pull request.
func (g *gitea) merge() error {
	if len(g.pulls) == 0 || g.pulls[len(g.pulls)-1].State != "open" {
		return errors.New("no pull request is open")
	}
	g.pulls[len(g.pulls)-1].end(true)
	return nil
}

// contents describes the repository.
func (g *gitea) contents() (out []string) {
	for _, name := range slices.Sorted(maps.Keys(g.branches)) {
		out = append(out, fmt.Sprintf("branch %s has %s", name, plain(g.branches[name].files)))
	}
	for _, p := range g.pulls {
		out = append(out, fmt.Sprintf("pull request for %s: %s, merged %t", p.branch, p.State, p.Merged))
	}
	return out
}
