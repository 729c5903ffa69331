// Package logs prints the logs of all processes of an Application, and follows them from pod to pod.
package logs

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

const (
	// pollInterval is the time between two looks for new containers.
	pollInterval = time.Second
	// silence is how long the API server may fail before following ends.
	silence = time.Minute
	// parallel is the number of logs that are read at once, before following.
	parallel = 8
)

var colours = []terminal.Colour{terminal.Cyan, terminal.Green, terminal.Yellow, terminal.Magenta, terminal.Blue}

// Options choose the lines.
type Options struct {
	// Processes is empty for all but one-off commands.
	Processes                    []string
	Follow, Previous, Timestamps bool
	// Tail is the number of earlier lines of each container, or negative for all. Since is their greatest age, or 0.
	Tail  int64
	Since time.Duration
}

// Reader prints the logs of an Application.
type Reader struct {
	Client  client.Reader
	Streams podstream.Streams
	App     *steward.Application
	Options
	Out    io.Writer
	Status *terminal.Output

	output *terminal.Output
	// writing guards Out and width, which is that of the longest prefix so far.
	writing sync.Mutex
	width   int
	tails   map[podstream.Container]*tail
}

// tail is how far the log of a container was read. Whoever reads holds the lock.
type tail struct {
	sync.Mutex
	Cursor
	options corev1.PodLogOptions
	// finished is the last instance that was read to its end.
	finished string
	// failingSince is the time of the first of a row of failures, and isReported whether they were mentioned.
	failingSince time.Time
	isReported   bool
}

// Print prints the lines so far in the order of their times. With Follow, it goes on until the context ends.
func (r *Reader) Print(ctx context.Context) error {
	r.output = terminal.New(r.Out)
	r.tails = map[podstream.Container]*tail{}
	pods, err := r.pods(ctx)
	if err != nil {
		return err
	}
	if err = r.checkProcesses(pods); err != nil {
		return err
	}
	sources := r.sources(pods)
	if len(sources) == 0 {
		r.Status.Say("%s", r.whyEmpty())
	}
	unread, err := r.printEarlier(ctx, sources)
	switch {
	case err != nil:
		return err
	case r.Follow && !apierrors.IsForbidden(unread):
		return r.follow(ctx)
	}
	return unread
}

func (r *Reader) whyEmpty() string {
	switch {
	case r.App.Spec.Suspended:
		return r.App.Name + " is suspended, and has no pods"
	case r.Previous:
		return "no container has restarted"
	}
	return "no container has started: see " + resource.Application.Command("status", r.App)
}

// printEarlier prints the lines that exist. A log that it cannot read is in unread, and does not hide the others.
func (r *Reader) printEarlier(ctx context.Context, sources []source) (unread, err error) {
	type prefixed struct {
		Line
		prefix string
	}
	options := corev1.PodLogOptions{Previous: r.Previous}
	if r.Tail >= 0 {
		options.TailLines = &r.Tail
	}
	if r.Since > 0 {
		options.SinceSeconds = ptr.To(int64(math.Ceil(r.Since.Seconds())))
	}
	lines := make([][]prefixed, len(sources))
	var group errgroup.Group
	group.SetLimit(parallel)
	for i, s := range sources {
		t := &tail{options: options}
		r.tails[s.Container] = t
		r.width = max(r.width, len(s.prefix))
		group.Go(func() error {
			readErr := t.Read(ctx, r.Streams, s.Container, options, func(line Line) error {
				lines[i] = append(lines[i], prefixed{line, s.prefix})
				return nil
			})
			if client.IgnoreNotFound(readErr) != nil {
				return fmt.Errorf("read the log of pod %s: %w", s.Pod, readErr)
			}
			return nil
		})
	}
	unread = group.Wait()
	all := slices.Concat(lines...)
	slices.SortStableFunc(all, func(a, b prefixed) int { return a.Time.Compare(b.Time) })
	for _, line := range all {
		if err = r.write(line.prefix, line.Line); err != nil {
			return unread, err
		}
	}
	return unread, nil
}

// follow reads each container that has more to say, until the context ends or the API server stays silent.
func (r *Reader) follow(parent context.Context) error {
	ctx, cancel := context.WithCancelCause(parent)
	var readers sync.WaitGroup
	defer readers.Wait()
	defer cancel(nil)
	answered := time.Now()
	for {
		switch pods, err := r.pods(ctx); {
		case err == nil:
			answered = time.Now()
			for _, s := range r.unread(pods) {
				t := r.tails[s.Container]
				readers.Go(func() {
					defer t.Unlock()
					r.read(ctx, cancel, s, t)
				})
			}
		case time.Since(answered) > silence:
			return fmt.Errorf("the connection to the cluster is lost: %w", err)
		}
		select {
		case <-time.After(pollInterval):
		case <-ctx.Done():
			if cause := context.Cause(ctx); !errors.Is(cause, context.Cause(parent)) {
				return cause
			}
			return nil
		}
	}
}

// unread returns the sources that nobody reads and that may have new lines, with their tails locked. It forgets pods that are gone.
func (r *Reader) unread(pods []corev1.Pod) (idle []source) {
	before := r.tails
	r.tails = map[podstream.Container]*tail{}
	for _, s := range r.sources(pods) {
		t := before[s.Container]
		if t == nil {
			t = &tail{}
		}
		r.tails[s.Container] = t
		switch {
		case !t.TryLock():
		case t.finished == s.instance:
			t.Unlock()
		default:
			idle = append(idle, s)
		}
	}
	return idle
}

// read follows one log until its connection ends. It calls fail if the output does not take a line.
func (r *Reader) read(ctx context.Context, fail context.CancelCauseFunc, s source, t *tail) {
	options := t.options
	options.Follow = true
	err := t.Read(ctx, r.Streams, s.Container, options, func(line Line) error {
		t.failingSince = time.Time{}
		writeErr := r.write(s.prefix, line)
		if writeErr != nil {
			fail(writeErr)
		}
		return writeErr
	})
	switch {
	case err == nil:
		t.failingSince = time.Time{}
		if !s.isRunning {
			t.finished = s.instance
			t.options = corev1.PodLogOptions{} // all lines of the next instance are new
		}
	case t.failingSince.IsZero():
		t.failingSince = time.Now()
		t.isReported = false
	case !t.isReported && ctx.Err() == nil && time.Since(t.failingSince) > silence/4:
		t.isReported = true
		r.Status.Say("the log of pod %s cannot be read, and is tried again: %v", s.Pod, err)
	}
}

func (r *Reader) write(prefix string, line Line) error {
	r.writing.Lock()
	defer r.writing.Unlock()
	r.width = max(r.width, len(prefix))
	colour := colours[crc32.ChecksumIEEE([]byte(prefix))%uint32(len(colours))]
	head := r.output.Paint(colour, fmt.Sprintf("%-*s |", r.width, prefix))
	if r.Timestamps {
		head += line.Time.UTC().Format(" 2006-01-02T15:04:05.000Z")
	}
	_, err := fmt.Fprintln(r.Out, head, strings.TrimRight(line.Text, "\r\n"))
	return err
}
