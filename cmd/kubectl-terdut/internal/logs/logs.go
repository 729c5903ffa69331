// Package logs prints the logs of all processes of an Application, and keeps following them when pods are replaced.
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
	// pollInterval is how often the pods are listed to discover new containers.
	pollInterval = time.Second
	// maxOutage is how long requests to list the pods may keep failing before the command stops following the logs.
	maxOutage = time.Minute
	// parallel is the maximum number of logs that are fetched concurrently when the existing lines are printed.
	parallel = 8
)

var colours = []terminal.Colour{terminal.Cyan, terminal.Green, terminal.Yellow, terminal.Magenta, terminal.Blue}

// Options selects which log lines are printed, and how.
type Options struct {
	// Processes lists the processes whose logs are printed. If it is empty, all processes except one-off commands are
	// included.
	Processes []string
	// Follow keeps printing new lines. Previous prints the logs of the last terminated instance of each container.
	// Timestamps prints the time of each line.
	Follow, Previous, Timestamps bool
	// Tail is the number of existing lines to print for each container. A negative value prints all lines.
	Tail int64
	// Since limits the existing lines to those that are newer than this duration. Zero means no limit.
	Since time.Duration
}

// Reader prints the logs of an Application.
type Reader struct {
	// Client lists the pods.
	Client client.Reader
	// Streams opens the log of each container.
	Streams podstream.Streams
	// App is the Application whose logs are printed.
	App *steward.Application
	Options
	// Out receives the log lines.
	Out io.Writer
	// Status receives the plugin's own messages, such as a notice that a log cannot be read.
	Status *terminal.Output

	output *terminal.Output
	// writing guards Out and width. The width is the length of the longest line prefix seen so far.
	writing sync.Mutex
	width   int
	tails   map[podstream.Container]*tail
}

// tail tracks how far the log of one container has been read. The goroutine that follows the log holds the mutex.
type tail struct {
	sync.Mutex
	Cursor
	options corev1.PodLogOptions
	// finished is the ID of the most recent container instance whose log was read completely.
	finished string
	// failingSince is when the current series of failed reads began. isReported is true once the user has been told
	// about that series.
	failingSince time.Time
	isReported   bool
}

// Print prints the existing log lines of all selected containers, sorted by timestamp. If Follow is set, it then
// streams new lines until the context ends.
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
		return "there are no previous logs because no container has restarted"
	}
	return "there are no logs because no container has started. See " + resource.Application.Command("status", r.App)
}

// printEarlier prints the existing lines of all sources, sorted by timestamp. If a log cannot be read, the other logs
// are still printed and the first read error is returned as the first result. The second result is an error from
// writing the output.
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

// follow streams new lines from every selected container, including containers that start later. It runs until the
// context ends, the output fails, or the API server has been unreachable for too long.
func (r *Reader) follow(parent context.Context) error {
	ctx, cancel := context.WithCancelCause(parent)
	var readers sync.WaitGroup
	defer readers.Wait()
	defer cancel(nil)
	lastSuccess := time.Now()
	for {
		switch pods, err := r.pods(ctx); {
		case err == nil:
			lastSuccess = time.Now()
			for _, s := range r.unread(pods) {
				t := r.tails[s.Container]
				readers.Go(func() {
					defer t.Unlock()
					r.read(ctx, cancel, s, t)
				})
			}
		case time.Since(lastSuccess) > maxOutage:
			return fmt.Errorf("lost the connection to the cluster: %w", err)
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

// unread returns the containers that may have new log lines and that no goroutine is currently following. It locks the
// read state (the tail struct) of each returned container, and the caller must unlock it. It also drops the read state
// of pods that no longer exist.
func (r *Reader) unread(pods []corev1.Pod) (idle []source) {
	before := r.tails
	r.tails = map[podstream.Container]*tail{}
	for _, s := range r.sources(pods) {
		t := before[s.Container]
		if t == nil {
			t = &tail{}
		}
		r.tails[s.Container] = t
		if !t.TryLock() {
			// A goroutine is already following this log.
			continue
		}
		if t.finished == s.instance {
			t.Unlock()
			continue
		}
		idle = append(idle, s)
	}
	return idle
}

// read follows the log of one container until the connection closes. It calls the fail function if a line cannot be
// written to the output.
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
			// If the container restarts, all lines of the new instance are new, so the tail and since limits no longer
			// apply.
			t.options = corev1.PodLogOptions{}
		}
	case t.failingSince.IsZero():
		t.failingSince = time.Now()
		t.isReported = false
	case !t.isReported && ctx.Err() == nil && time.Since(t.failingSince) > maxOutage/4:
		t.isReported = true
		r.Status.Say("cannot read the log of pod %s, still retrying: %v", s.Pod, err)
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
