// Package terminal writes for people: with colour and a line of progress on a terminal, and in plain lines elsewhere.
package terminal

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/term"
)

// Colour is the number of a colour in an escape sequence.
type Colour int

// The colours that read well on dark and light backgrounds.
const (
	Red Colour = iota + 31
	Green
	Yellow
	Blue
	Magenta
	Cyan
)

const (
	eraseLine = "\r\x1b[K"
	spinner   = `-\|/`
	// defaultWidth is that of a terminal that reports none.
	defaultWidth = 80
)

// Output is a standard output or error. Its methods may be called concurrently, and ignore errors: nobody would read of them.
type Output struct {
	w io.Writer
	// width returns the number of columns. It is nil unless w is a terminal that knows escape sequences.
	width  func() int
	colour bool
	flags  Flags

	mu sync.Mutex
	// progress is the last text of Progress, or "" after Clear.
	progress string
	frame    int
}

// New returns the Output for a writer. A terminal gets colour unless NO_COLOR is set, and counts as a pipe with TERM=dumb.
func New(w io.Writer) *Output {
	if !Is(w) || os.Getenv("TERM") == "dumb" {
		return &Output{w: w}
	}
	width := func() int {
		if columns, _, err := term.GetSize(int(w.(*os.File).Fd())); err == nil && columns > 0 {
			return columns
		}
		return defaultWidth
	}
	return &Output{w: w, width: width, colour: os.Getenv("NO_COLOR") == ""}
}

// WithFlags has Say and Progress add flags to the commands that they suggest. It returns its receiver.
func (o *Output) WithFlags(flags Flags) *Output {
	o.flags = flags
	return o
}

// Is reports whether a reader or writer is a terminal.
func Is(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// IsInteractive reports whether the output is a terminal that knows escape sequences.
func (o *Output) IsInteractive() bool { return o.width != nil }

// Width returns the number of columns of a terminal, or 0 for another output.
func (o *Output) Width() int {
	if o.width == nil {
		return 0
	}
	return o.width()
}

// Paint returns a text in a colour, or unchanged if the output has no colour.
func (o *Output) Paint(colour Colour, text string) string {
	if !o.colour {
		return text
	}
	return fmt.Sprintf("\x1b[%dm%s\x1b[0m", colour, text)
}

// controls matches the sequences of [Output.Paint], and each control character but tab and newline.
var controls = regexp.MustCompile(`\x1b\[(?:3[1-6]|0)m|[^\P{Cc}\t\n]`)

// Printable returns a text with its control characters spelled as in JSON, so that a value from the cluster cannot
// control the terminal. An output with colour keeps the colours of [Output.Paint].
func (o *Output) Printable(text string) string {
	return controls.ReplaceAllStringFunc(text, func(match string) string {
		control, size := utf8.DecodeRuneInString(match)
		if isColour := len(match) > size; isColour && o.colour {
			return match
		}
		return fmt.Sprintf(`\u%04x%s`, control, match[size:])
	})
}

// Progress says what a command waits for. Call it at each poll: a terminal shows one line with a spinner, and a pipe gets
// a line only when the text changes.
func (o *Output) Progress(format string, args ...any) {
	text := o.Printable(o.flags.AddTo(strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ")))
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.width != nil:
		line := []rune(fmt.Sprintf("%c %s", spinner[o.frame%len(spinner)], text))
		o.frame++
		_, _ = fmt.Fprint(o.w, eraseLine, string(line[:min(len(line), o.width()-1)])) // a wrapped line could not be erased
	case text != o.progress:
		_, _ = fmt.Fprintln(o.w, text)
	}
	o.progress = text
}

// Say writes a line that stays, in place of the line of progress.
func (o *Output) Say(format string, args ...any) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.clear()
	_, _ = fmt.Fprintln(o.w, o.Printable(o.flags.AddTo(fmt.Sprintf(format, args...))))
}

// Clear erases the line of progress. Call it before anything else writes to the terminal.
func (o *Output) Clear() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.clear()
}

func (o *Output) clear() {
	if o.width != nil && o.progress != "" {
		_, _ = fmt.Fprint(o.w, eraseLine)
	}
	o.progress = ""
}
