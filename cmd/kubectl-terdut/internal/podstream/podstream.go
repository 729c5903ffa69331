// Package podstream connects to containers through the API server: to their logs, their streams, and new processes in them.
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

// Container names a container.
type Container struct{ Namespace, Pod, Name string }

// IO are the local ends of the streams of a process. In may be nil.
type IO struct {
	In       io.Reader
	Out, Err io.Writer
	// TTY gives the process a terminal, which follows that of this program. All output then goes to Out.
	TTY bool
}

// Streams are the connections to containers. Attach and Exec may return nil after a connection that has broken.
type Streams interface {
	Logs(ctx context.Context, c Container, options corev1.PodLogOptions) (io.ReadCloser, error)
	Attach(ctx context.Context, c Container, streams IO) error
	// Exec returns an ExitError of k8s.io/client-go/util/exec if the command fails.
	Exec(ctx context.Context, c Container, command []string, streams IO) error
}

type server struct {
	config *rest.Config
	core   corev1client.CoreV1Interface
}

// New returns the Streams of an API server. They have no timeout.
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
	options := &corev1.PodAttachOptions{Container: c.Name, Stdin: streams.In != nil, Stdout: true, Stderr: !streams.TTY, TTY: streams.TTY}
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
	// A WebSocket of client-go fails when one end does not read for a minute, as psql does while it builds an index.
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

// executor returns one that tries both protocols, because some proxies pass only one.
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

// isNotUpgraded reports whether a connection has failed before a process started. SPDY has no type for that.
func isNotUpgraded(err error) bool {
	text := strings.ToLower(err.Error())
	return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err) ||
		strings.HasPrefix(text, "unable to upgrade connection") || strings.HasPrefix(text, "upgrade request required")
}

// stream copies until the process or the context ends.
func stream(ctx context.Context, executor remotecommand.Executor, streams IO) error {
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, logr.Discard())) // the caller says what has happened
	defer cancel()
	options := remotecommand.StreamOptions{Stdin: streams.In, Stdout: streams.Out, Stderr: streams.Err}
	if streams.TTY {
		keyboard := int(os.Stdin.Fd())
		before, err := term.MakeRaw(keyboard)
		if err != nil {
			return err
		}
		defer func() { _ = term.Restore(keyboard, before) }() // it fails if the terminal is gone
		options.Tty = true
		options.Stderr = nil
		options.TerminalSizeQueue = &sizes{done: ctx.Done()}
	}
	ended := make(chan error, 1)
	go func() { ended <- executor.StreamWithContext(ctx, options) }() // closing a dead connection may block
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
