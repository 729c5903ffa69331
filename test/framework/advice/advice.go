// Package advice finds the kubectl commands in messages, alerts and pages, with the person whom each addresses. TestAdvice in
// test/integration/plugin runs them.
package advice

import (
	"regexp"
	"strings"
)

// Command is a command line in a text.
type Command struct {
	// Line may still have placeholders for people, such as NAME, and those of alerts.
	Line string
	// Source is the file and line of the text.
	Source string
	// ForPlatform is true if the text addresses the platform team.
	ForPlatform bool
	// NamesManifest is true if the text sends those who use GitOps to the manifest.
	NamesManifest bool
}

var (
	program = regexp.MustCompile(`\bkubectl `)
	// ending matches what follows a command: punctuation, a comment, the next command, or a verb whose subject it is.
	ending = regexp.MustCompile("^([`\n)]|[,.;:](\\s|$)| +#| && | (says|shows|lists) )")
	// boundary matches the end of a sentence or of a cell of a table.
	boundary = regexp.MustCompile(`[.?]\**\s|\| `)
	comment  = regexp.MustCompile(`^ +#.*`)
)

// inText returns the commands in a text. What it says about one is in its sentence before it, or in a comment behind it.
func inText(text, source string) (commands []Command) {
	for from := 0; ; {
		match := program.FindStringIndex(text[from:])
		if match == nil {
			return commands
		}
		start := from + match[0]
		from = start + length(text[start:])
		sentences := boundary.Split(text[:start], -1)
		about := sentences[len(sentences)-1] + comment.FindString(text[from:])
		commands = append(commands, Command{
			Line: text[start:from], Source: source,
			ForPlatform: strings.Contains(about, "platform team"), NamesManifest: strings.Contains(about, "manifest"),
		})
	}
}

// length returns that of the command with which a text begins. Nothing within quotes ends it.
func length(text string) int {
	var quote byte
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == quote:
			quote = 0
		case quote != 0:
		case c == '"', c == '\'':
			quote = c
		case ending.MatchString(text[i:]):
			return i
		}
	}
	return len(text)
}
