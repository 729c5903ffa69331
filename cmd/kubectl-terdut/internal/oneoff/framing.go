package oneoff

import (
	"bytes"
	"errors"
	"fmt"
	"io"
)

// When the connection of an exec breaks, both sides see what looks like a normal end of the stream. As a result, psql
// could execute and commit a truncated statement, and a truncated dump would appear to be complete. To prevent this,
// both the input and the output end with an explicit completion marker, which this file implements.

// endMark is the marker that is appended to the output of a program after it has exited successfully.
const endMark = "\x1e[complete]\x1e"

// marking is a shell script that runs its arguments as a command, and writes endMark if the command succeeds. It sets
// PGSSLMODE to the sslmode parameter of DATABASE_URL. The script survives Ctrl-C in the terminal, because that signal
// is meant for the command.
const marking = `trap : INT QUIT
case $DATABASE_URL in *[?\&]sslmode=*) mode=${DATABASE_URL##*[?\&]sslmode=}; export PGSSLMODE="${mode%%&*}" ;; esac
"$@" && printf '\036[complete]\036'`

// lingering is the shell script that wraps a command without a terminal. Like the marking script, it writes endMark
// when the command succeeds. It then waits until its input is closed. Without this wait, the connection could be closed
// while output is still in transit to a slow reader. The next keepalive ping would then reset the connection, and that
// output would be lost.
const lingering = marking + ` && dd of=/dev/null 2>/dev/null`

// heldOpen returns a reader that yields the content of the given reader, but does not report EOF until the returned
// release function is called. The given reader may be nil.
func heldOpen(in io.Reader) (_ io.Reader, release func()) {
	r, w := io.Pipe()
	if in != nil {
		// The error can be ignored, because frame reports failures to read the user's input.
		go func() { _, _ = io.Copy(w, in) }()
	}
	// Closing a pipe never fails.
	return r, func() { _ = w.Close() }
}

// unframing is a shell script that decodes the stream written by [frame], and runs its arguments as a command with the
// decoded data on stdin. If the stream is truncated, the script kills the command before it can see EOF and treat the
// partial input as complete.
const unframing = `input=$HOME/input
mkfifo "$input" || exit
exec 3<&0
{
	while read -r size; do
		[ "$size" = end ] && exit
		dd bs="$size" count=1 iflag=fullblock || break
	done
	kill -KILL $$
} <&3 >"$input" 2>/dev/null &
exec "$@" <"$input" 3<&-`

// script returns the command line that runs a shell script with the given arguments.
func script(text string, args ...string) []string {
	return append([]string{"sh", "-c", text, "sh"}, args...)
}

// markedWriter forwards everything that is written to it, except for an endMark at the very end of the stream.
type markedWriter struct {
	out io.Writer
	// held contains the last bytes of the stream if they match endMark or its beginning. They are not forwarded until
	// more data shows that they are ordinary output.
	held []byte
}

func (w *markedWriter) Write(data []byte) (int, error) {
	all := data
	if len(w.held) > 0 {
		all = append(w.held, data...)
	}
	keep := min(len(all), len(endMark))
	for !bytes.HasSuffix(all, []byte(endMark[:keep])) {
		keep--
	}
	w.held = bytes.Clone(all[len(all)-keep:])
	if _, err := w.out.Write(all[:len(all)-keep]); err != nil {
		return 0, err
	}
	return len(data), nil
}

// releasingWriter is a markedWriter that calls release as soon as endMark has been received or a write has failed.
type releasingWriter struct {
	*markedWriter
	release func()
}

func (w releasingWriter) Write(data []byte) (int, error) {
	n, err := w.markedWriter.Write(data)
	if err != nil || w.isComplete() {
		w.release()
	}
	return n, err
}

func (w *markedWriter) isComplete() bool { return string(w.held) == endMark }

// These are the SQL comments that pg_dump writes at the beginning and the end of a plain-text dump.
const (
	dumpHeader  = "-- PostgreSQL database dump"
	dumpTrailer = dumpHeader + " complete"
)

var (
	errNoInput  = errors.New("the input is empty. Check whether the command that produces it has failed")
	errHalfDump = errors.New("the input is a truncated dump. Check whether the command that produced it has failed. " +
		"Unless you used --single-transaction, the statements before the truncation have already been applied")
)

// frame copies the user's input to a writer as a series of chunks, each preceded by a line that contains its size.
// After the last chunk, it writes the line "end" to mark the input as complete. It returns an error instead if the
// input cannot be read, is a truncated pg_dump file, or is empty although mayBeEmpty is false.
func frame(out io.Writer, in io.Reader, mayBeEmpty bool) error {
	var check dumpCheck
	buffer := make([]byte, 1<<20)
	for {
		n, readErr := in.Read(buffer)
		if n > 0 {
			check.see(buffer[:n])
			if _, err := out.Write(append(fmt.Appendln(nil, n), buffer[:n]...)); err != nil {
				return err
			}
		}
		switch {
		case readErr == nil:
			continue
		case !errors.Is(readErr, io.EOF):
			return fmt.Errorf("read the input: %w", readErr)
		case len(check.head) == 0 && !mayBeEmpty:
			return errNoInput
		case check.isHalfDump():
			return errHalfDump
		}
		_, err := io.WriteString(out, "end\n")
		return err
	}
}

// dumpCheck detects a truncated pg_dump file: a stream that begins with the dump header but does not contain the
// trailer.
type dumpCheck struct {
	head, tail []byte
	hasTrailer bool
}

func (c *dumpCheck) see(data []byte) {
	const headSize = len("--\r\n" + dumpHeader)
	c.head = append(c.head, data[:min(len(data), headSize-len(c.head))]...)
	c.tail = append(c.tail, data...)
	c.hasTrailer = c.hasTrailer || bytes.Contains(c.tail, []byte("\n"+dumpTrailer))
	c.tail = c.tail[max(len(c.tail)-len(dumpTrailer), 0):]
}

func (c *dumpCheck) isHalfDump() bool {
	return bytes.Contains(c.head, []byte(dumpHeader)) && !c.hasTrailer
}
