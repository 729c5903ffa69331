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

// Line is one line of a container log.
type Line struct {
	// Time is the timestamp that the kubelet reports for the line.
	Time time.Time
	// Text is the content of the line. It includes the trailing newline, unless the log ends without one.
	Text string
}

// Cursor tracks a position in the log of a container, so that lines are neither repeated nor lost after a reconnect.
// The zero value points to the beginning of the log.
type Cursor struct {
	time time.Time
	// count is the number of lines already read that have the same timestamp as the cursor.
	count int
}

// Read passes each log line after the cursor to a callback, and advances the cursor. It stops as soon as the callback
// returns an error. The tail and since settings in options apply only until the cursor has read its first line.
func (c *Cursor) Read(
	ctx context.Context, streams podstream.Streams, container podstream.Container, options corev1.PodLogOptions, use func(Line) error,
) error {
	options.Timestamps = true
	if c.count > 0 {
		// SinceTime is sent with a precision of one second, so the response can repeat lines. They are skipped below.
		options.SinceTime = &metav1.Time{Time: c.time}
		options.SinceSeconds = nil
		options.TailLines = nil
	}
	stream, err := streams.Logs(ctx, container, options)
	if err != nil {
		return err
	}
	// An error from closing a read-only stream can be ignored.
	defer func() { _ = stream.Close() }()
	known := *c
	reader := bufio.NewReader(stream)
	for {
		text, readErr := reader.ReadString('\n')
		if text == "" && errors.Is(readErr, io.EOF) {
			return nil
		}
		// If the connection broke in the middle of a line, discard the partial line. The next connection delivers it in
		// full.
		if readErr != nil && !errors.Is(readErr, io.EOF) {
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

// parse splits a raw log line into its timestamp and its text. Messages from the kubelet itself have no timestamp, so
// they are given the timestamp of the last line.
func parse(text string, last time.Time) Line {
	stamp, rest, _ := strings.Cut(text, " ")
	at, err := time.Parse(time.RFC3339Nano, stamp)
	if err != nil {
		return Line{last, text}
	}
	return Line{at, rest}
}

// skips reports whether a line was already read on an earlier connection. It modifies the cursor, so call it on a copy.
// After the first new line it always returns false, because the timestamps of stdout and stderr are not strictly
// ordered and a new line could otherwise be mistaken for an old one.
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
