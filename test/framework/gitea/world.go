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
	// Organization is the name of the Gitea organization that owns all repositories.
	Organization = "platform"
	// Team is the name of the organization's team, to which [Gitea.User] adds every user. The team has write access to
	// all repositories, so Gitea counts the approvals of its members.
	Team = "approvers"
	// password is the password of every user that [Gitea.User] creates.
	password = "correct horse"
)

type object = map[string]any

// call sends an API request as the given user, or as the administrator if the user is empty. It repeats the request
// while Gitea responds with "try again later". It decodes the response into out, unless out is nil.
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
		// Gitea's token endpoints require basic authentication with the user's password.
		if strings.HasSuffix(path, "/tokens") {
			request.Header.Del("Sudo")
			request.SetBasicAuth(user, password)
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		responseBody, err := io.ReadAll(response.Body)
		_ = response.Body.Close()
		switch {
		case err != nil:
			return fmt.Errorf("%s %s: %w", method, path, err)
		case response.StatusCode == http.StatusMethodNotAllowed && bytes.Contains(responseBody, []byte("try again later")):
			// Gitea is still checking whether the pull request can be merged.
			<-ticker.C
		case response.StatusCode >= http.StatusMultipleChoices:
			return fmt.Errorf("%s %s: %s: %s", method, path, response.Status, responseBody)
		case out == nil:
			return nil
		default:
			return json.Unmarshal(responseBody, out)
		}
	}
}

// populate creates the administrator, the organization and the organization's team.
func (g *Gitea) populate(ctx context.Context) error {
	if err := g.createAdministrator(); err != nil {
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

// User creates a user and adds the user to the team. It returns an API token for the user, with the scope that the
// operator needs.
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

// Repository creates a repository in the organization, and commits the given files to its main branch. It returns the
// repository's full name, in the form "owner/name".
func (g *Gitea) Repository(ctx context.Context, name string, files map[string]string) (string, error) {
	err := g.call(ctx, "", http.MethodPost, "orgs/"+Organization+"/repos", object{"name": name, "default_branch": "main"}, nil)
	if err != nil {
		return "", err
	}
	repository := Organization + "/" + name
	_, err = g.Push(ctx, repository, "main", files)
	return repository, err
}

// Push adds a commit with the given files to a branch, and returns the commit's SHA.
func (g *Gitea) Push(ctx context.Context, repository, branch string, files map[string]string) (string, error) {
	var changes []object
	for path, content := range files {
		changes = append(changes, object{"operation": "upload", "path": path, "content": []byte(content)})
	}
	var responseBody struct{ Commit struct{ SHA string } }
	err := g.call(ctx, "", http.MethodPost, "repos/"+repository+"/contents", object{"branch": branch, "files": changes}, &responseBody)
	return responseBody.Commit.SHA, err
}

// CloneURL returns the URL from which a repository can be cloned without authentication.
func (g *Gitea) CloneURL(repository string) string { return g.URL + "/" + repository + ".git" }

// Review adds a user's review of the latest commit of a pull request. The event parameter is APPROVED, REQUEST_CHANGES
// or COMMENT.
func (g *Gitea) Review(ctx context.Context, user, repository string, number int64, event string) error {
	path := fmt.Sprintf("repos/%s/pulls/%d/reviews", repository, number)
	return g.call(ctx, user, http.MethodPost, path, object{"event": event, "body": "reviewed"}, nil)
}

// MergeStyles lists the strategies with which Gitea can merge a pull request.
var MergeStyles = []string{"merge", "squash", "rebase", "rebase-merge", "fast-forward-only"}

// Merge merges a pull request as the given user, with a merge commit.
func (g *Gitea) Merge(ctx context.Context, user, repository string, number int64) error {
	return g.MergeWith(ctx, "merge", user, repository, number)
}

// MergeWith merges a pull request as the given user, with one of the [MergeStyles].
func (g *Gitea) MergeWith(ctx context.Context, style, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/merge", repository, number), object{"Do": style}, nil)
}

// MarkMerged marks a pull request as manually merged by the given commit. That commit must already have been pushed to
// the base branch.
func (g *Gitea) MarkMerged(ctx context.Context, repository string, number int64, commit string) error {
	settings := object{"has_pull_requests": true, "allow_manual_merge": true}
	if err := g.call(ctx, "", http.MethodPatch, "repos/"+repository, settings, nil); err != nil {
		return err
	}
	merge := object{"Do": "manually-merged", "MergeCommitID": commit}
	return g.call(ctx, "", http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/merge", repository, number), merge, nil)
}

// Recorded returns the head commit and the merge base that Gitea currently reports for a pull request. Gitea updates
// both asynchronously after a push, so they may be stale.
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

// Close closes a pull request as the given user, without merging it.
func (g *Gitea) Close(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPatch, fmt.Sprintf("repos/%s/pulls/%d", repository, number), object{"state": "closed"}, nil)
}

// Rename renames a repository.
func (g *Gitea) Rename(ctx context.Context, repository, name string) error {
	return g.call(ctx, "", http.MethodPatch, "repos/"+repository, object{"name": name}, nil)
}

// Reopen reopens a closed pull request as the given user.
func (g *Gitea) Reopen(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPatch, fmt.Sprintf("repos/%s/pulls/%d", repository, number), object{"state": "open"}, nil)
}

// Update merges the base branch into the branch of a pull request.
func (g *Gitea) Update(ctx context.Context, user, repository string, number int64) error {
	return g.call(ctx, user, http.MethodPost, fmt.Sprintf("repos/%s/pulls/%d/update", repository, number), nil, nil)
}

// RequestedTeams returns the names of the teams whose review has been requested for a pull request.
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
