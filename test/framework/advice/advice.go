// Package advice extracts the kubectl commands that the project recommends to users in messages, alerts and
// documentation pages. For each command, it also determines who is expected to run it. TestAdvice in
// test/integration/plugin runs the commands to verify that they work.
package advice

import (
	"regexp"
	"strings"
)

// Command is a kubectl command that was found in a message, an alert or a documentation page.
type Command struct {
	// Line is the command line. It may still contain placeholders that the reader must replace, such as NAME, and
	// template variables of alerts.
	Line string
	// Source is the file name and line number at which the command was found.
	Source string
	// ForPlatform is true if the surrounding text tells the platform team to run the command.
	ForPlatform bool
	// NamesManifest is true if the surrounding text mentions the manifest, which GitOps users must edit instead of
	// running the command.
	NamesManifest bool
}

var (
	program = regexp.MustCompile(`\bkubectl `)
	// ending matches text that marks the end of a command: punctuation, a shell comment, "&&", or a verb such as
	// "shows" that continues the sentence.
	ending = regexp.MustCompile("^([`\n)]|[,.;:](\\s|$)| +#| && | (says|shows|lists) )")
	// boundary matches the end of a sentence or of a Markdown table cell.
	boundary = regexp.MustCompile(`[.?]\**\s|\| `)
	comment  = regexp.MustCompile(`^ +#.*`)
)

// inText returns the kubectl commands in a text. To set ForPlatform and NamesManifest, it examines the part of the
// sentence before each command and a shell comment after it.
func inText(text, source string) (commands []Command) {
	for from := 0; ; {
		match := program.FindStringIndex(text[from:])
		if match == nil {
			return commands
		}
		start := from + match[0]
		from = start + commandLength(text[start:])
		sentences := boundary.Split(text[:start], -1)
		about := sentences[len(sentences)-1] + comment.FindString(text[from:])
		commands = append(commands, Command{
			Line: text[start:from], Source: source,
			ForPlatform: strings.Contains(about, "platform team"), NamesManifest: strings.Contains(about, "manifest"),
		})
	}
}

// commandLength returns the length of the command at the start of a text. Characters inside quotes never end the
// command.
func commandLength(text string) int {
	var quote byte
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == quote:
			quote = 0
		case quote == 0 && (c == '"' || c == '\''):
			quote = c
		case quote == 0 && ending.MatchString(text[i:]):
			return i
		}
	}
	return len(text)
}
