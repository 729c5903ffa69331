// Package gitprovider defines the operations that promotions need from a Git server, and provides the HTTP clients for
// them. Each subpackage implements [Repository] for one type of server.
package gitprovider

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Repository provides access to one repository on a Git server. The errors that its methods return never contain the
// access token.
type Repository interface {
	// File returns a file as it exists at the given branch or commit.
	File(ctx context.Context, ref, path string) (File, error)
	// Branch returns the SHA and the message of the latest commit on a branch.
	Branch(ctx context.Context, name string) (sha, message string, err error)
	// Commit creates a new branch with one commit, and returns the commit's SHA. It returns a [Rejected] error if the
	// branch already exists.
	Commit(ctx context.Context, commit Commit) (sha string, err error)
	// DeleteBranch deletes a branch.
	DeleteBranch(ctx context.Context, name string) error
	// Find returns the number of the pull request from branch into base, whether it is open, closed or merged. It
	// returns 0 if there is none.
	Find(ctx context.Context, base, branch string) (int64, error)
	// Open creates a pull request, and returns its number.
	Open(ctx context.Context, proposal Proposal) (int64, error)
	// RequestReview requests a review of a pull request from a team or group. It returns a [Rejected] error if the
	// server does not accept that group as a reviewer.
	RequestReview(ctx context.Context, number int64, group string) error
	// PullRequest returns the current state of a pull request.
	PullRequest(ctx context.Context, number int64) (PullRequest, error)
	// ChangedPaths returns the paths that the server lists as changed by a pull request. For a renamed file, it
	// includes both the old and the new path.
	ChangedPaths(ctx context.Context, number int64) ([]string, error)
	// MergeBase returns the latest commit of the base branch that is also part of the pull request's branch. It returns
	// an empty string while the server is still computing it.
	MergeBase(ctx context.Context, pull PullRequest) (string, error)
	// Parents returns the SHAs of a commit's parents.
	Parents(ctx context.Context, sha string) ([]string, error)
	// Approvals returns the users who have approved the pull request at one of the given commits. GitLab does not
	// record which commit was approved, so its implementation returns all approvers.
	Approvals(ctx context.Context, number int64, commits ...string) (sets.Set[string], error)
	// Close closes a pull request without merging it.
	Close(ctx context.Context, number int64) error
}

// Config contains the address of a repository and the credentials to access it.
type Config struct {
	URL, Repository, Token string
	// HTTP is the client that sends the requests. It must come from [Clients.For].
	HTTP *http.Client
}

// File is a file that was read from a repository, or that a commit will write. In a commit, empty Content means that
// the file is deleted.
type File struct {
	Path, Content string
	// Version is the Git server's identifier for the revision of the file that was read. It is empty for a new file.
	Version string
}

// Action returns the operation that a commit performs on the file: "create", "update" or "delete".
func (f File) Action() string {
	switch {
	case f.Version == "":
		return "create"
	case f.Content == "":
		return "delete"
	}
	return "update"
}

// Commit describes a single commit on a new branch, which is created from the branch named by Base.
type Commit struct {
	Base, Branch, Message string
	Files                 []File
}

// Proposal describes a pull request to open.
type Proposal struct{ Base, Branch, Title, Body string }

// State is the state of a pull request.
type State string

// These are the states of a pull request.
const (
	Open   State = "open"
	Closed State = "closed"
	Merged State = "merged"
)

// PullRequest describes the state of a pull request, which GitLab calls a merge request.
type PullRequest struct {
	Number int64
	State  State
	// URL is the pull request's web page. Branch is its source branch, and Head is the latest commit on that branch.
	// MergedBy is the user who merged it.
	URL, Branch, Head, MergedBy string
	// Base is a commit on the base branch. [Repository.MergeBase] uses it to determine the merge base.
	Base string
	// MergeCommit is the commit that the base branch pointed to immediately after the merge.
	MergeCommit string
	// Unmergeable is true if the server reports a merge conflict. Gitea also reports one while it is still checking for
	// conflicts.
	Unmergeable bool
	// Truncated is true if the pull request is so large that the server lists only some of its changed files.
	Truncated bool
	// EndedAt is when the pull request was merged or closed.
	EndedAt *time.Time
}

// Rejected is the error for a request that the Git server understood but rejected. Retrying the same request will not
// help.
type Rejected struct {
	Status  int
	Message string
}

// Error implements the error interface.
func (r *Rejected) Error() string {
	return fmt.Sprintf("rejected with status %d: %s", r.Status, r.Message)
}

// Status returns the HTTP status code with which the Git server rejected a request. It returns 0 if err is not a
// [Rejected] error.
func Status(err error) int {
	if refused, ok := errors.AsType[*Rejected](err); ok {
		return refused.Status
	}
	return 0
}

// IgnoreNotFound returns nil if err is an HTTP 404 response, and err otherwise. Git servers also respond with 404 if
// the account has no access, so this status does not prove that the object is missing.
func IgnoreNotFound(err error) error {
	if Status(err) == http.StatusNotFound {
		return nil
	}
	return err
}

var protection = regexp.MustCompile(`(?i)protected|rule violation|cannot delete`)

// IsProtected reports whether err means that a branch protection rule prevented the deletion of a branch. It also
// checks the error message, because not all Git servers use HTTP status 403 for this.
func IsProtected(err error) bool {
	refused, ok := errors.AsType[*Rejected](err)
	return ok && (refused.Status == http.StatusForbidden || protection.MatchString(refused.Message))
}

// EnsureCommit is an idempotent version of [Repository.Commit]. If the branch already exists and its latest commit has
// the same message, EnsureCommit returns that commit's SHA.
func EnsureCommit(ctx context.Context, r Repository, commit Commit) (string, error) {
	sha, message, err := r.Branch(ctx, commit.Branch)
	if IgnoreNotFound(err) != nil || strings.TrimSpace(message) == commit.Message {
		return sha, err
	}
	return r.Commit(ctx, commit)
}

// EnsureDeleted deletes a branch if it exists. It looks the branch up first, because each type of Git server returns a
// different status code for an attempt to delete a missing branch.
func EnsureDeleted(ctx context.Context, r Repository, branch string) error {
	if _, _, err := r.Branch(ctx, branch); err != nil {
		return IgnoreNotFound(err)
	}
	return r.DeleteBranch(ctx, branch)
}
