package gitea

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Clone is a local Git working copy that authenticates as the Gitea administrator. It is deleted when the Gitea server
// is stopped.
type Clone struct {
	// Err is the first error that occurred. Once it is set, all further commands are skipped.
	Err        error
	dir, token string
}

// Clone clones a repository into a temporary directory. A failure is reported in [Clone.Err].
func (g *Gitea) Clone(ctx context.Context, repository string) *Clone {
	c := &Clone{token: g.Token}
	c.dir, c.Err = os.MkdirTemp(g.dir, "clone-")
	c.Git(ctx, "clone", g.CloneURL(repository), ".")
	return c
}

// Git runs a git command in the working copy and returns its output.
func (c *Clone) Git(ctx context.Context, args ...string) string {
	if c.Err != nil {
		return ""
	}
	cmd := exec.CommandContext(ctx, "git", append([]string{"-C", c.dir, "-c", "http.extraHeader=Authorization: token " + c.token,
		"-c", "user.name=administrator", "-c", "user.email=administrator@example.com"}, args...)...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	output, err := cmd.CombinedOutput()
	if err != nil {
		c.Err = fmt.Errorf("git %s: %w: %s", args[0], err, output)
	}
	return strings.TrimSpace(string(output))
}

// Commit replaces the contents of a directory in the working copy with the given file tree, and commits the result.
func (c *Clone) Commit(ctx context.Context, directory string, tree fs.FS) {
	c.Git(ctx, "rm", "-r", "--ignore-unmatch", directory)
	if c.Err == nil {
		c.Err = os.CopyFS(filepath.Join(c.dir, directory), tree)
	}
	c.Git(ctx, "add", "--all", "--force")
	c.Git(ctx, "commit", "--message=Replace "+directory)
}

// PushTree replaces the contents of a directory on the main branch with the given file tree, and returns the SHA of the
// new commit. Unlike [Gitea.Push], it also deletes files that are not in the tree.
func (g *Gitea) PushTree(ctx context.Context, repository, directory string, tree fs.FS) (string, error) {
	c := g.Clone(ctx, repository)
	c.Commit(ctx, directory, tree)
	c.Git(ctx, "push")
	sha := c.Git(ctx, "rev-parse", "HEAD")
	return sha, c.Err
}
