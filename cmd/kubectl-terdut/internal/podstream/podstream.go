// Package podstream connects to containers through the API server in order to read logs, attach, exec commands, and
// reach ports.
package podstream

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/go-logr/logr"
	"golang.org/x/term"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/klog/v2"
	"k8s.io/streaming/pkg/httpstream"
)

// Container identifies a container by its namespace, pod name and container name.
type Container struct{ Namespace, Pod, Name string }

// IO contains the local streams that are connected to the stdin, stdout and stderr of a process in a container.
type IO struct {
	// In is the input of the process. It may be nil.
	In io.Reader
	// Out and Err receive the stdout and stderr of the process.
	Out, Err io.Writer
	// TTY allocates a terminal for the remote process and keeps it the same size as the local terminal. Both stdout and
	// stderr are then written to Out.
	TTY bool
}

// Streams opens connections to containers. Attach and Exec may return nil even though the connection broke, so a nil
// error does not prove that the process finished.
type Streams interface {
	// Logs opens the log of the container. The caller must close it.
	Logs(ctx context.Context, c Container, options corev1.PodLogOptions) (io.ReadCloser, error)
	// Attach connects the streams to the main process of the container.
	Attach(ctx context.Context, c Container, streams IO) error
	// Exec runs a command in the container. If the command fails, Exec returns an ExitError from
	// k8s.io/client-go/util/exec.
	Exec(ctx context.Context, c Container, command []string, streams IO) error
}

type server struct {
	config *rest.Config
	core   corev1client.CoreV1Interface
}

// New returns a Streams implementation that uses the API server in config. Its connections never time out.
func New(config *rest.Config) (Streams, error) {
	config = rest.CopyConfig(config)
	config.Timeout = 0
	config.QPS = -1
	core, err := corev1client.NewForConfig(config)
	return &server{config, core}, err
}

func (s *server) Logs(ctx context.Context, c Container, options corev1.PodLogOptions) (io.ReadCloser, error) {
	options.Container = c.Name
	return s.core.Pods(c.Namespace).GetLogs(c.Pod, &options).Stream(ctx)
}

func (s *server) Attach(ctx context.Context, c Container, streams IO) error {
	options := &corev1.PodAttachOptions{
		Container: c.Name, Stdin: streams.In != nil, Stdout: true, Stderr: !streams.TTY, TTY: streams.TTY,
	}
	executor, err := s.executor(s.url(c, "attach", options), false)
	if err != nil {
		return err
	}
	return stream(ctx, executor, streams)
}

func (s *server) Exec(ctx context.Context, c Container, command []string, streams IO) error {
	options := &corev1.PodExecOptions{
		Container: c.Name, Command: command, Stdin: streams.In != nil, Stdout: true, Stderr: !streams.TTY, TTY: streams.TTY,
	}
	// Prefer SPDY unless the session is interactive. A client-go WebSocket connection fails if one side does not read
	// for a minute, which happens while psql builds an index.
	executor, err := s.executor(s.url(c, "exec", options), !streams.TTY)
	if err != nil {
		return err
	}
	return stream(ctx, executor, streams)
}

func (s *server) url(c Container, subresource string, options runtime.Object) *url.URL {
	return s.core.RESTClient().Post().Namespace(c.Namespace).Resource("pods").Name(c.Pod).SubResource(subresource).
		VersionedParams(options, scheme.ParameterCodec).URL()
}

// executor returns an Executor that falls back from WebSocket to SPDY, or the reverse if prefersSPDY is set. Both
// protocols are tried because some proxies support only one of them.
func (s *server) executor(address *url.URL, prefersSPDY bool) (remotecommand.Executor, error) {
	spdy, err := remotecommand.NewSPDYExecutor(s.config, http.MethodPost, address)
	if err != nil {
		return nil, err
	}
	websocket, err := remotecommand.NewWebSocketExecutor(s.config, http.MethodGet, address.String())
	if err != nil {
		return nil, err
	}
	if prefersSPDY {
		return remotecommand.NewFallbackExecutor(spdy, websocket, isNotUpgraded)
	}
	return remotecommand.NewFallbackExecutor(websocket, spdy, isNotUpgraded)
}

// isNotUpgraded reports whether err means that the protocol upgrade failed, so the remote process has not started. It
// also matches the error text, because the SPDY client has no error type for this failure.
func isNotUpgraded(err error) bool {
	text := strings.ToLower(err.Error())
	return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err) ||
		strings.HasPrefix(text, "unable to upgrade connection") || strings.HasPrefix(text, "upgrade request required")
}

// stream copies data between the local streams and the remote process until the process exits or the context ends.
func stream(ctx context.Context, executor remotecommand.Executor, streams IO) error {
	// Discard the log messages of client-go, because the caller reports errors to the user.
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, logr.Discard()))
	defer cancel()
	options := remotecommand.StreamOptions{Stdin: streams.In, Stdout: streams.Out, Stderr: streams.Err}
	if streams.TTY {
		keyboard := int(os.Stdin.Fd())
		before, err := term.MakeRaw(keyboard)
		if err != nil {
			return err
		}
		// Leave raw mode when the stream ends. An error is ignored, because it means that the terminal no longer
		// exists.
		defer func() { _ = term.Restore(keyboard, before) }()
		options.Tty = true
		options.Stderr = nil
		options.TerminalSizeQueue = &sizes{done: ctx.Done()}
	}
	ended := make(chan error, 1)
	// Stream in a goroutine so that cancellation returns immediately. Closing a dead connection can block.
	go func() { ended <- executor.StreamWithContext(ctx, options) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
