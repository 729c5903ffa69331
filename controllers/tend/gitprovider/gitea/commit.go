package gitea

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// File is a file of a repository. SHA is that of its content, and empty for a new file.
type File struct {
	Path    string `json:"path"`
	Content []byte `json:"content"`
	SHA     string `json:"sha,omitempty"`
}

// Commit is one commit on a new branch that starts at Base. Time makes a repeated commit the same one.
type Commit struct {
	Base, Branch, Message string
	Time                  time.Time
	Files                 []File
}

// File returns a file at a branch, tag or commit, or nil if there is none.
func (c *Client) File(ctx context.Context, repository, ref, path string) (*File, error) {
	var answer struct {
		Type, Encoding string
		File
	}
	err := c.call(ctx, http.MethodGet, repository, "contents/"+escape(path)+"?ref="+url.QueryEscape(ref), nil, &answer)
	if status(err) == http.StatusNotFound {
		return nil, nil
	}
	if err == nil && answer.Encoding != "base64" {
		err = fmt.Errorf("it is a %s without content, or too large", answer.Type)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s of repository %s: %w", path, repository, err)
	}
	return &answer.File, nil
}

// Commit makes the branch and the commit in one call and returns the SHA of the commit. A branch whose last commit has the
// same message is the work of an earlier call and a success; any other branch of that name is a Refused.
func (c *Client) Commit(ctx context.Context, repository string, commit Commit) (string, error) {
	type change struct {
		Operation string `json:"operation"`
		File
	}
	var files []change
	for _, file := range commit.Files {
		operation := "create"
		if file.SHA != "" {
			operation = "update"
		}
		files = append(files, change{operation, file})
	}
	at := commit.Time.UTC()
	request := map[string]any{
		"branch": commit.Base, "new_branch": commit.Branch, "message": commit.Message,
		"dates": map[string]time.Time{"author": at, "committer": at}, "files": files,
	}
	var answer struct{ Commit struct{ SHA string } }
	err := c.call(ctx, http.MethodPost, repository, "contents", request, &answer)
	if status(err) == http.StatusUnprocessableEntity {
		var branch struct{ Commit struct{ ID, Message string } }
		lookErr := c.call(ctx, http.MethodGet, repository, "branches/"+escape(commit.Branch), nil, &branch)
		switch {
		case lookErr == nil && strings.TrimSpace(branch.Commit.Message) == strings.TrimSpace(commit.Message):
			return branch.Commit.ID, nil
		case lookErr != nil && status(lookErr) != http.StatusNotFound:
			err = lookErr
		}
	}
	if err != nil {
		return "", fmt.Errorf("commit to branch %s of repository %s: %w", commit.Branch, repository, err)
	}
	return answer.Commit.SHA, nil
}
