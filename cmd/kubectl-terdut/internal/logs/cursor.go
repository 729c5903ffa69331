package logs

import (
	"bufio"
	"context"
	"errors"
	"io"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
)

// Line is a line of a log.
type Line struct {
	Time time.Time
	// Text has its newline, unless the log ends without one.
	Text string
}

// Cursor is a position in the log of a container, so that a second connection neither repeats nor misses a line.
// Its zero value is the beginning.
type Cursor struct {
	time time.Time
	// count is the number of lines that were read with that time.
	count int
}

// Read passes on the lines after the cursor, and advances it. It ends at the first error of use. Tail and Since of the
// options count only until the first line.
func (c *Cursor) Read(
	ctx context.Context, streams podstream.Streams, container podstream.Container, options corev1.PodLogOptions, use func(Line) error,
) error {
	options.Timestamps = true
	if c.count > 0 {
		options.SinceTime = &metav1.Time{Time: c.time} // sent in whole seconds
		options.SinceSeconds = nil
		options.TailLines = nil
	}
	stream, err := streams.Logs(ctx, container, options)
	if err != nil {
		return err
	}
	defer func() { _ = stream.Close() }() // it was only read
	known := *c
	reader := bufio.NewReader(stream)
	for {
		text, readErr := reader.ReadString('\n')
		if text == "" && errors.Is(readErr, io.EOF) {
			return nil
		}
		if readErr != nil && !errors.Is(readErr, io.EOF) { // the next connection has the whole line
			return readErr
		}
		line := parse(text, c.time)
		if known.skips(line) {
			continue
		}
		c.advance(line)
		if err = use(line); err != nil {
			return err
		}
	}
}

// parse splits off the time. A remark of the kubelet has none, and gets the last one.
func parse(text string, last time.Time) Line {
	stamp, rest, _ := strings.Cut(text, " ")
	at, err := time.Parse(time.RFC3339Nano, stamp)
	if err != nil {
		return Line{last, text}
	}
	return Line{at, rest}
}

// skips reports whether a line is before the cursor, and uses the cursor up. From the first new line on, it skips none:
// the times of standard output and error are not quite in order.
func (c *Cursor) skips(line Line) bool {
	switch {
	case line.Time.Before(c.time):
		return true
	case line.Time.Equal(c.time) && c.count > 0:
		c.count--
		return true
	}
	*c = Cursor{}
	return false
}

func (c *Cursor) advance(line Line) {
	switch {
	case line.Time.After(c.time):
		*c = Cursor{line.Time, 1}
	case line.Time.Equal(c.time):
		c.count++
	}
}
