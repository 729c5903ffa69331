package gitea

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

const (
	// Organization owns all repositories.
	Organization = "platform"
	// Team is the team of the organisation that has all users. It may write to all repositories, so its approvals count.
	Team = "approvers"
	// password is that of all users.
	password = "correct horse"
)

type object = map[string]any

// call sends one request as a user, or as the administrator where user is empty, and repeats it while Gitea says that it
// needs more time. out may be nil.
func (g *Gitea) call(ctx context.Context, user, method, path string, in, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return fmt.Errorf("%s %s: %w", method, path, err)
	}
	ticker := time.NewTicker(pollEvery)
	defer ticker.Stop()
	for {
		request, err := http.NewRequestWithContext(ctx, method, g.URL+"/api/v1/"+path, bytes.NewReader(body))
		if err != nil {
			return err
		}
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Authorization", "token "+g.Token)
		request.Header.Set("Sudo", user)
		if strings.HasSuffix(path, "/tokens") { // Gitea wants to see the password for these
			request.Header.Del("Sudo")
			request.SetBasicAuth(user, password)
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		answer, err := io.ReadAll(response.Body)
		_ = response.Body.Close()
		switch {
		case err != nil:
			return fmt.Errorf("%s %s: %w", method, path, err)
		case response.StatusCode == http.StatusMethodNotAllowed && bytes.Contains(answer, []byte("try again later")):
			<-ticker.C // it still checks if a pull request can be merged
		case response.StatusCode >= http.StatusMultipleChoices:
			return fmt.Errorf("%s %s: %s: %s", method, path, response.Status, answer)
		case out == nil:
			return nil
		default:
			return json.Unmarshal(answer, out)
		}
	}
}

// populate makes the organisation and its team.
func (g *Gitea) populate(ctx context.Context) error {
	if err := g.administrator(); err != nil {
		return err
	}
	if err := g.call(ctx, "", http.MethodPost, "orgs", object{"username": Organization}, nil); err != nil {
		return err
	}
	var team struct{ ID int64 }
	err := g.call(ctx, "", http.MethodPost, "orgs/"+Organization+"/teams", object{
		"name": Team, "permission": "write", "includes_all_repositories": true, "units": []string{"repo.code", "repo.pulls"},
	}, &team)
	g.team = team.ID
	return err
}

// User makes a member of the team and returns a token of theirs, with the rights that the operator needs.
func (g *Gitea) User(ctx context.Context, name string) (string, error) {
	err := g.call(ctx, "", http.MethodPost, "admin/users", object{
		"username": name, "email": name + "@example.com", "password": password, "must_change_password": false,
	}, nil)
	if err != nil {
		return "", err
	}
	if err = g.call(ctx, "", http.MethodPut, fmt.Sprintf("teams/%d/members/%s", g.team, name), nil, nil); err != nil {
		return "", err
	}
	var token struct{ SHA1 string }
	err = g.call(ctx, name, http.MethodPost, "users/"+name+"/tokens",
		object{"name": "test", "scopes": []string{"write:repository"}}, &token)
	return token.SHA1, err
}

// Repository makes a repository of the organisation whose branch main has the files, and returns its name with the owner.
func (g *Gitea) Repository(ctx context.Context, name string, files map[string]string) (string, error) {
	err := g.call(ctx, "", http.MethodPost, "orgs/"+Organization+"/repos", object{"name": name, "default_branch": "main"}, nil)
	if err != nil {
		return "", err
	}
	repository := Organization + "/" + name
	_, err = g.Push(ctx, repository, "main", files)
	return repository, err
}

// Push adds a commit with the files to a branch and returns its SHA.
func (g *Gitea) Push(ctx context.Context, repository, branch string, files map[string]string) (string, error) {
	var changes []object
	for path, content := range files {
		changes = append(changes, object{"operation": "upload", "path": path, "content": []byte(content)})
	}
	var answer struct{ Commit struct{ SHA string } }
	err := g.call(ctx, "", http.MethodPost, "repos/"+repository+"/contents", object{"branch": branch, "files": changes}, &answer)
	return answer.Commit.SHA, err
}

// CloneURL returns the address at which anybody can read a repository.
func (g *Gitea) CloneURL(repository string) string { return g.URL + "/" + repository + ".git" }

// Review reviews the last commit of a pull request as a user. The event is APPROVED, REQUEST_CHANGES or COMMENT.
func (g *Gitea) Review(ctx context.Context, user, repository string, number int64, event string) error {
	path := fmt.Sprintf("repos/%s/pulls/%d/reviews", repository, number)
	return g.call(ctx, user, http.MethodPost, path, object{"event": event, "body": "reviewed"}, nil)
}

// MergeStyles are the ways in which Gitea merges.
var MergeStyles = []string{"merge", "squash", "rebase", "rebase-merge", "fast-forward-only"}

// Merge merges a pull request as a user, with a merge commit.
func (g *Gitea) Merge(ctx context.Context, user, repository string, number int64) error {
	return g.MergeWith(ctx, "merge", user, repository, number)
}

// MergeWith merges a pull request in one of the [MergeStyles].
func (g *Gitea) MergeWith(ctx context.Context, style, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/merge", repository, number), object{"Do": style}, nil)
}

// MarkMerged tells Gitea that a commit, which somebody has pushed to the base branch, has merged a pull request.
func (g *Gitea) MarkMerged(ctx context.Context, repository string, number int64, commit string) error {
	settings := object{"has_pull_requests": true, "allow_manual_merge": true}
	if err := g.call(ctx, "", http.MethodPatch, "repos/"+repository, settings, nil); err != nil {
		return err
	}
	merge := object{"Do": "manually-merged", "MergeCommitID": commit}
	return g.call(ctx, "", http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/merge", repository, number), merge, nil)
}

// Recorded returns the head and the merge base of a pull request, which Gitea updates some time after a push.
func (g *Gitea) Recorded(ctx context.Context, repository string, number int64) (head, base string, err error) {
	var pull struct {
		Base string `json:"merge_base"`
	}
	var refs [1]struct{ Object struct{ SHA string } }
	err = errors.Join(
		g.call(ctx, "", http.MethodGet, fmt.Sprintf("repos/%s/git/refs/pull/%d/head", repository, number), nil, &refs),
		g.call(ctx, "", http.MethodGet, fmt.Sprintf("repos/%s/pulls/%d", repository, number), nil, &pull))
	return refs[0].Object.SHA, pull.Base, err
}

// Close closes a pull request as a user, without a merge.
func (g *Gitea) Close(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPatch, fmt.Sprintf("repos/%s/pulls/%d", repository, number), object{"state": "closed"}, nil)
}

// Rename gives a repository another name.
func (g *Gitea) Rename(ctx context.Context, repository, name string) error {
	return g.call(ctx, "", http.MethodPatch, "repos/"+repository, object{"name": name}, nil)
}

// Reopen opens a closed pull request again.
func (g *Gitea) Reopen(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPatch, fmt.Sprintf("repos/%s/pulls/%d", repository, number), object{"state": "open"}, nil)
}

// Update merges the base branch into the branch of a pull request.
func (g *Gitea) Update(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/update", repository, number), nil, nil)
}

// RequestedTeams returns the teams that are asked to review a pull request.
func (g *Gitea) RequestedTeams(ctx context.Context, user, repository string, number int64) (names []string, err error) {
	var pull struct {
		Teams []struct{ Name string } `json:"requested_reviewers_teams"`
	}
	err = g.call(ctx, user, http.MethodGet, fmt.Sprintf("repos/%s/pulls/%d", repository, number), nil, &pull)
	for _, team := range pull.Teams {
		names = append(names, team.Name)
	}
	return names, err
}
