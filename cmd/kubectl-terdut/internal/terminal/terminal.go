// Package terminal formats human-readable output: tables, wrapped text and progress messages. On a terminal it uses
// colour and a progress line that is updated in place. For any other output it writes plain lines.
package terminal

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/term"
)

// Colour is the code of a text colour in an ANSI escape sequence.
type Colour int

// These colours are legible on both dark and light backgrounds.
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
	// defaultWidth is the width assumed for a terminal that does not report its size.
	defaultWidth = 80
)

// Output writes messages to standard output or standard error. Its methods are safe for concurrent use. They ignore
// write errors, because there is nowhere left to report them.
type Output struct {
	w io.Writer
	// width returns the number of columns of the terminal. It is nil unless w is a terminal that supports escape
	// sequences.
	width  func() int
	colour bool
	flags  Flags

	mu sync.Mutex
	// progress is the text most recently passed to Progress. It is "" after the progress line has been cleared.
	progress string
	frame    int
}

// New returns an Output that writes to w. If w is a terminal, colour is enabled unless NO_COLOR is set. With TERM=dumb,
// a terminal is treated like a pipe.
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

// WithFlags sets the flags that Say and Progress add to the kubectl commands in their messages. It returns o.
func (o *Output) WithFlags(flags Flags) *Output {
	o.flags = flags
	return o
}

// Is reports whether a reader or writer is a terminal.
func Is(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// IsInteractive reports whether the output is a terminal that supports escape sequences.
func (o *Output) IsInteractive() bool { return o.width != nil }

// Width returns the number of columns of the terminal. It returns 0 if the output is not an interactive terminal.
func (o *Output) Width() int {
	if o.width == nil {
		return 0
	}
	return o.width()
}

// Paint returns text in the given colour. It returns text unchanged if colour is disabled.
func (o *Output) Paint(colour Colour, text string) string {
	if !o.colour {
		return text
	}
	return fmt.Sprintf("\x1b[%dm%s\x1b[0m", colour, text)
}

// controls matches the colour sequences that [Output.Paint] produces, and every control character except tab and
// newline.
var controls = regexp.MustCompile(`\x1b\[(?:3[1-6]|0)m|[^\P{Cc}\t\n]`)

// Printable escapes the control characters in text as \uXXXX, so that a value from the cluster cannot inject escape
// sequences into the terminal. If colour is enabled, the colour sequences of [Output.Paint] are preserved.
func (o *Output) Printable(text string) string {
	// The regular expression is slow on the megabytes that render can print.
	if !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && r != '\t' && r != '\n' }) {
		return text
	}
	return controls.ReplaceAllStringFunc(text, func(match string) string {
		control, size := utf8.DecodeRuneInString(match)
		if isColour := len(match) > size; isColour && o.colour {
			return match
		}
		return fmt.Sprintf(`\u%04x%s`, control, match[size:])
	})
}

// Progress shows what a command is waiting for. Call it after each poll. On a terminal, it redraws a single line with a
// spinner. For any other output, it writes a new line only when the text changes.
func (o *Output) Progress(format string, args ...any) {
	text := o.Printable(o.flags.AddTo(strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ")))
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.width != nil:
		line := []rune(fmt.Sprintf("%c %s", spinner[o.frame%len(spinner)], text))
		o.frame++
		// Truncate the line to the terminal width, because a line that has wrapped cannot be erased.
		_, _ = fmt.Fprint(o.w, eraseLine, string(line[:min(len(line), o.width()-1)]))
	case text != o.progress:
		_, _ = fmt.Fprintln(o.w, text)
	}
	o.progress = text
}

// Say erases the progress line, and writes a permanent line in its place.
func (o *Output) Say(format string, args ...any) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.clear()
	_, _ = fmt.Fprintln(o.w, o.Printable(o.flags.AddTo(fmt.Sprintf(format, args...))))
}

// Clear erases the progress line. Call it before anything else writes to the terminal.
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
