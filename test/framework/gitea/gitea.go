package gitea

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// nobody is the user and group ID that Gitea runs as if the tests run as root.
	nobody    = 65534
	stopGrace = 10 * time.Second
	pollEvery = 50 * time.Millisecond
)

const settings = `
WORK_PATH = %[1]s
[server]
STATIC_ROOT_PATH = %[1]s/static
HTTP_ADDR = %[3]s
HTTP_PORT = %[2]s
ROOT_URL = http://%[3]s:%[2]s/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
[security]
INSTALL_LOCK = true
[log]
MODE = console
LEVEL = Warn
[indexer]
ISSUE_INDEXER_TYPE = db
[actions]
ENABLED = false
[packages]
ENABLED = false
[api]
; Short pages, so that a client that reads only the first one is found out.
MAX_RESPONSE_ITEMS = 2
DEFAULT_GIT_TREES_PER_PAGE = 2
`

// Gitea is a running Gitea server.
type Gitea struct {
	// URL is the server's base URL, without a trailing slash.
	URL string
	// Token is the API token of the administrator.
	Token string

	dir    string
	server *process.Process
	team   int64
}

// Need skips or fails a test if Gitea cannot be used. See [programs.Need] for the exact rules.
func Need(t testing.TB) {
	t.Helper()
	_, err := programs.Path("gitea")
	programs.Need(t, err)
}

// Start starts a Gitea server on the loopback interface, with an organization and a team. The server runs until
// [Gitea.Stop] is called.
func Start(ctx context.Context) (*Gitea, error) { return StartAt(ctx, "127.0.0.1") }

// StartAt is like [Start], but listens on the given local IP address, such as an address that pods can reach.
func StartAt(ctx context.Context, host string) (_ *Gitea, err error) {
	g := &Gitea{URL: "http://" + process.FreeAddress(host)}
	if g.dir, err = os.MkdirTemp("", "terdut-gitea-"); err != nil {
		return nil, fmt.Errorf("start Gitea: %w", err)
	}
	if err = g.prepareDirectory(ctx); err == nil {
		err = g.Up(ctx)
	}
	if err == nil {
		err = g.populate(ctx)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start Gitea: %w", err), g.Stop())
	}
	return g, nil
}

// prepareDirectory prepares the server's directory. It copies the Gitea binary and its templates there, so that the
// user who runs Gitea can read them, and writes the configuration file.
func (g *Gitea) prepareDirectory(ctx context.Context) error {
	program, err := programs.Path("gitea")
	if err != nil {
		return err
	}
	// If Gitea was built from source, its templates are in a separate directory. The conda-forge build embeds them in
	// the binary.
	if static, missing := filepath.EvalSymlinks(filepath.Join(program, "..", "..", "static")); missing == nil {
		for _, name := range []string{"templates", "options", "public"} {
			if err = os.CopyFS(filepath.Join(g.dir, "static", name), os.DirFS(filepath.Join(static, name))); err != nil {
				return err
			}
		}
	}
	if output, copyErr := exec.CommandContext(ctx, "cp", program, g.dir).CombinedOutput(); copyErr != nil {
		return fmt.Errorf("copy the program: %s", output)
	}
	host, port, _ := strings.Cut(strings.TrimPrefix(g.URL, "http://"), ":")
	config := filepath.Join(g.dir, "app.ini")
	if err = os.WriteFile(config, fmt.Appendf(nil, settings, g.dir, port, host), 0o600); err != nil || os.Geteuid() != 0 {
		return err
	}
	return errors.Join(os.Chown(g.dir, nobody, nobody), os.Chown(config, nobody, nobody))
}

// command starts a Gitea subcommand as a non-root user, without the caller's environment variables. The output is
// written to the named log file in the server's directory.
func (g *Gitea) command(log string, args ...string) (*process.Process, error) {
	output, err := os.Create(filepath.Join(g.dir, log))
	if err != nil {
		return nil, err
	}
	// The child process has its own file descriptor for the log, so this one can be closed.
	defer func() { _ = output.Close() }()
	cmd := exec.Command(filepath.Join(g.dir, "gitea"), append(args, "--config", filepath.Join(g.dir, "app.ini"))...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = g.dir, output, output
	// GOGC=400 reduces garbage collection to speed up the Gitea binary, which is started three times for each push.
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + g.dir, "GOGC=400"}
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	return process.Start(cmd)
}

// Up restarts a server that [Gitea.Down] has stopped, with the same data and address. It waits until the server is
// healthy.
func (g *Gitea) Up(ctx context.Context) (err error) {
	if g.server, err = g.command("log", "web"); err != nil {
		return err
	}
	for {
		if response, err := http.Get(g.URL + "/api/healthz"); err == nil {
			_ = response.Body.Close()
			if response.StatusCode == http.StatusOK {
				return nil
			}
		}
		select {
		case <-g.server.Done():
			return fmt.Errorf("it has ended: %s", process.LastLine(filepath.Join(g.dir, "log")))
		case <-ctx.Done():
			return fmt.Errorf("it does not answer: %w", ctx.Err())
		case <-time.After(pollEvery):
		}
	}
}

// Down stops the server but keeps its data, so that [Gitea.Up] can restart it. It waits until connections to the server
// fail, because a child process that Gitea has just forked can keep the listening socket open for a moment.
func (g *Gitea) Down() {
	if g.server == nil {
		return
	}
	g.server.Stop(stopGrace)
	// A timeout can be ignored, because the caller's next request then reveals the problem.
	_ = wait.PollUntilContextTimeout(context.Background(), pollEvery, stopGrace, true, func(context.Context) (bool, error) {
		connection, err := net.DialTimeout("tcp", strings.TrimPrefix(g.URL, "http://"), time.Second)
		if err == nil {
			_ = connection.Close()
		}
		return errors.Is(err, syscall.ECONNREFUSED), nil
	})
}

// Stop terminates the server and removes its data.
func (g *Gitea) Stop() error {
	g.Down()
	return os.RemoveAll(g.dir)
}

// createAdministrator creates the administrator account, and stores its API token in g.Token.
func (g *Gitea) createAdministrator() error {
	create, err := g.command("administrator", "admin", "user", "create", "--admin", "--username", "administrator", "--random-password",
		"--email", "administrator@example.com", "--access-token", "--access-token-scopes", "all")
	if err != nil {
		return err
	}
	code, line := create.ExitCode(), process.LastLine(filepath.Join(g.dir, "administrator"))
	if code != 0 {
		return fmt.Errorf("create the administrator: %s", line)
	}
	g.Token = line[strings.LastIndexByte(line, ' ')+1:]
	return nil
}
