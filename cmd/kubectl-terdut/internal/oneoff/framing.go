package oneoff

import (
	"bytes"
	"errors"
	"fmt"
	"io"
)

// An exec whose connection breaks looks like one that has ended, on both sides. psql would run half a statement and commit,
// and half a dump would pass for a whole one. So each direction says when it is complete.

// endMark follows the output of a program that has succeeded.
const endMark = "\x1e[complete]\x1e"

// marking is a script that runs its arguments with the TLS mode of DATABASE_URL, and then writes endMark. It outlives a
// Ctrl-C in the terminal, which is meant for the program.
const marking = `trap : INT QUIT
case $DATABASE_URL in *[?\&]sslmode=*) mode=${DATABASE_URL##*[?\&]sslmode=}; export PGSSLMODE="${mode%%&*}" ;; esac
"$@" && printf '\036[complete]\036'`

// lingering is marking for a program without a terminal. After the mark, it waits for the end of its input. The connection
// would else be closed while output is on its way to a slow reader, and the next ping would reset it, and drop that output.
const lingering = marking + ` && dd of=/dev/null 2>/dev/null`

// heldOpen returns an input that has the content of another, which may be nil, and ends only with release.
func heldOpen(in io.Reader) (_ io.Reader, release func()) {
	r, w := io.Pipe()
	if in != nil {
		go func() { _, _ = io.Copy(w, in) }() // frame reports an input that fails
	}
	return r, func() { _ = w.Close() } // it never fails
}

// unframing is a script that runs its arguments with the input that frame has written. If that ends early, the program is
// killed before it sees the end.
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

// script returns the command that runs a script with arguments.
func script(text string, args ...string) []string {
	return append([]string{"sh", "-c", text, "sh"}, args...)
}

// markedWriter passes on all but an endMark at the end.
type markedWriter struct {
	out io.Writer
	// held is the end of the data so far, if it may be or become the mark.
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

// releasingWriter calls release when the mark has arrived.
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

// The comments with which a dump in plain text begins and ends.
const (
	dumpHeader  = "-- PostgreSQL database dump"
	dumpTrailer = dumpHeader + " complete"
)

var (
	errNoInput  = errors.New("the input is empty: see the errors of the command that writes it")
	errHalfDump = errors.New("the input is a dump that ends early: see the errors of the command that wrote it. " +
		"Without --single-transaction, its first statements have taken effect")
)

// frame copies the input in pieces that each follow a line with their size. It ends them with a line "end", unless the
// input is incomplete.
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

// dumpCheck finds out whether a stream begins as a dump, and lacks the end of one.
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
