//go:build e2e

package interop

import (
	"context"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// laptop is the shell of alice, with kubectl and the plugin. It reaches the API server through a link that can be cut.
type laptop struct {
	dir string
	env []string
	// cut ends all connections, and refuses new ones.
	cut func()
}

func newLaptop(ctx context.Context, namespace string) laptop {
	GinkgoHelper()
	config := cluster.UserConfig(namespace)
	target := config.Clusters[config.Contexts[config.CurrentContext].Cluster]
	server, err := url.Parse(target.Server)
	Expect(err).NotTo(HaveOccurred())
	address, cut := forward(server.Host)
	target.Server = "https://" + address
	target.TLSServerName = server.Hostname()

	dir, env := cluster.UserHome(ctx, config)
	return laptop{dir, env, cut}
}

// forward passes the connections to a new address on to a server, until cut is called or the spec ends.
func forward(server string) (address string, cut func()) {
	GinkgoHelper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	Expect(err).NotTo(HaveOccurred())
	ctx, cut := context.WithCancel(context.Background())
	DeferCleanup(cut)
	context.AfterFunc(ctx, func() { _ = listener.Close() })
	go func() {
		for {
			near, acceptErr := listener.Accept()
			if acceptErr != nil {
				return
			}
			go splice(ctx, near, server)
		}
	}()
	return listener.Addr().String(), cut
}

func splice(ctx context.Context, near net.Conn, server string) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	context.AfterFunc(ctx, func() { _ = near.Close() })
	far, err := net.Dial("tcp", server)
	if err != nil {
		return
	}
	context.AfterFunc(ctx, func() { _ = far.Close() })
	go func() {
		_, _ = io.Copy(far, near)
		end()
	}()
	_, _ = io.Copy(near, far)
}

// typed is a command line that runs.
type typed struct {
	*gexec.Session
	line   string
	output *gbytes.Buffer
}

// start runs a line of bash. Signals reach a single command without redirections directly.
func (l laptop) start(line string) typed {
	GinkgoHelper()
	cmd := exec.Command("bash", "-o", "pipefail", "-c", line)
	cmd.Dir = l.dir
	cmd.Env = l.env
	output := gbytes.NewBuffer()
	session, err := gexec.Start(cmd, output, output)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { session.Kill() })
	return typed{session, line, output}
}

func (t typed) text() string { return string(t.output.Contents()) }

// await waits until the output matches an expression.
func (t typed) await(ctx context.Context, expression string) {
	GinkgoHelper()
	Eventually(ctx, func() string {
		hasExited := t.ExitCode() != -1
		if hasExited {
			Expect(t.text()).To(MatchRegexp(expression), "%s has ended", t.line)
		}
		return t.text()
	}).Should(MatchRegexp(expression))
}

// end waits for the end, shows the transcript, expects an exit code, and returns the standard output.
func (t typed) end(ctx context.Context, code int) string {
	GinkgoHelper()
	Eventually(ctx, t.Exited).Should(BeClosed(), t.text)
	cluster.Progressf("$ %s\n%s[exit code %d]", t.line, t.text(), t.ExitCode())
	Expect(t.ExitCode()).To(Equal(code))
	return string(t.Out.Contents())
}

// succeed runs a line that must succeed, and returns its standard output.
func (l laptop) succeed(ctx context.Context, line string) string {
	GinkgoHelper()
	return l.start(line).end(ctx, 0)
}

// fail runs a line that must end with an exit code, and returns all its output.
func (l laptop) fail(ctx context.Context, code int, line string) string {
	GinkgoHelper()
	t := l.start(line)
	t.end(ctx, code)
	return t.text()
}

// window is a terminal on the laptop: a server of tmux with one pane.
type window struct{ laptop }

// openWindow starts a shell in a terminal. Its screen is shown when the spec ends.
func (l laptop) openWindow(ctx context.Context) window {
	GinkgoHelper()
	w := window{l}
	w.dir = GinkgoT().TempDir()
	w.tmux(ctx, "new-session", "-d", "-x", "120", "-y", "40", "env", "PS1=$ ", "bash", "--noprofile", "--norc")
	DeferCleanup(func(ctx SpecContext) {
		cluster.Progressf("in a terminal:\n%s", w.screen(ctx))
		w.tmux(ctx, "kill-server")
	})
	return w
}

func (w window) tmux(ctx context.Context, args ...string) string {
	GinkgoHelper()
	cmd := exec.CommandContext(ctx, "tmux", append([]string{"-S", filepath.Join(w.dir, "tmux"), "-f", os.DevNull}, args...)...)
	cmd.Env = w.env
	output, err := cluster.Run(cmd)
	Expect(err).NotTo(HaveOccurred(), "apt-get install tmux")
	return output
}

func (w window) screen(ctx context.Context) string {
	return strings.TrimSpace(w.tmux(ctx, "capture-pane", "-p", "-S", "-"))
}

// enter types a line, and waits until the screen matches an expression.
func (w window) enter(ctx context.Context, line, expression string) {
	GinkgoHelper()
	w.tmux(ctx, "send-keys", "-l", line+"\r")
	w.await(ctx, expression)
}

func (w window) await(ctx context.Context, expression string) {
	GinkgoHelper()
	Eventually(ctx, w.screen).WithTimeout(timeout / 4).Should(MatchRegexp(expression))
}
