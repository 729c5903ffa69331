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
	// nobody is who runs Gitea when the caller is root.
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

// Gitea is a running server.
type Gitea struct {
	// URL is its address, without a slash at the end.
	URL string
	// Token is that of an administrator.
	Token string

	dir    string
	server *process.Process
	team   int64
}

// Need guards a test that runs Gitea, as [programs.Need] describes.
func Need(t testing.TB) {
	t.Helper()
	_, err := programs.Path("gitea")
	programs.Need(t, err)
}

// Start starts a Gitea with an organisation and a team. It runs until Stop.
func Start(ctx context.Context) (*Gitea, error) { return StartAt(ctx, "127.0.0.1") }

// StartAt is [Start] for another address of this machine, such as one that pods reach.
func StartAt(ctx context.Context, host string) (_ *Gitea, err error) {
	g := &Gitea{URL: "http://" + process.FreeAddress(host)}
	if g.dir, err = os.MkdirTemp("", "terdut-gitea-"); err != nil {
		return nil, fmt.Errorf("start Gitea: %w", err)
	}
	if err = g.fill(ctx); err == nil {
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

// fill copies the program and its templates to where its user may read them, and writes its settings.
func (g *Gitea) fill(ctx context.Context) error {
	program, err := programs.Path("gitea")
	if err != nil {
		return err
	}
	// A build from source has its templates beside it; that of conda-forge embeds them.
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

// command runs the program as a user that it accepts, without the caller's environment.
func (g *Gitea) command(log string, args ...string) (*process.Process, error) {
	output, err := os.Create(filepath.Join(g.dir, log))
	if err != nil {
		return nil, err
	}
	defer func() { _ = output.Close() }() // the program has it
	cmd := exec.Command(filepath.Join(g.dir, "gitea"), append(args, "--config", filepath.Join(g.dir, "app.ini"))...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = g.dir, output, output
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + g.dir, "GOGC=400"} // each push starts the program three times
	if os.Geteuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	return process.Start(cmd)
}

// Up starts a Gitea that Down has stopped, with the same data at the same address, and returns when it answers.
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

// Down stops Gitea and keeps its data; [Gitea.Up] starts it again. It waits until connections are
// refused: a child that Gitea has just forked keeps the listening socket open for a moment.
func (g *Gitea) Down() {
	if g.server == nil {
		return
	}
	g.server.Stop(stopGrace)
	_ = wait.PollUntilContextTimeout(context.Background(), pollEvery, stopGrace, true, func(context.Context) (bool, error) {
		connection, err := net.DialTimeout("tcp", strings.TrimPrefix(g.URL, "http://"), time.Second)
		if err == nil {
			_ = connection.Close()
		}
		return errors.Is(err, syscall.ECONNREFUSED), nil
	}) // after a timeout, the caller's next request shows what is wrong
}

// Stop ends Gitea and removes its data.
func (g *Gitea) Stop() error {
	g.Down()
	return os.RemoveAll(g.dir)
}

// administrator makes the user that everything else is made with.
func (g *Gitea) administrator() error {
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
