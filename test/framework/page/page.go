// Package page extracts commands and code blocks from the Markdown documentation, so that tests can run the documented
// examples.
package page

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// These are the roles in which a documentation page can tell the reader to run commands, with a label such as "*As the
// administrator*".
const (
	Administrator = "the administrator"
	Member        = "a team member"
)

// element matches either a role label, such as "*As the administrator*", or a fenced code block.
var element = regexp.MustCompile(`\*As ([^*]+)\*|` + "(?s)```(\\w*)\n(.*?)```")

// Step is a block of shell commands on a documentation page, together with the role of the user who runs them.
type Step struct {
	// Line is the line number at which the code block starts.
	Line         int
	User, Script string
	// Output is the expected output as shown on the page. It is empty if the page shows none.
	Output string
}

// IsUntested reports whether the code block starts with the comment "# not tested", which tells tests to skip it.
func (s Step) IsUntested() bool { return strings.HasPrefix(s.Script, "# not tested\n") }

// Commands splits the script into individual commands. It joins continuation lines, and drops comments and empty lines.
// It does not support scripts with here-documents.
func (s Step) Commands() (commands []string) {
	for line := range strings.Lines(strings.ReplaceAll(s.Script, "\\\n  ", "")) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			commands = append(commands, line)
		}
	}
	return commands
}

// Parse returns a Step for each sh code block of a page. The step's user comes from the closest preceding role label,
// and its expected output comes from the text blocks that follow. Any other kind of code block is an error, so that a
// page cannot contain a command that the test overlooks.
func Parse(page string) (steps []Step, err error) {
	user, positions := "", element.FindAllStringIndex(page, -1)
	for i, match := range element.FindAllStringSubmatch(page, -1) {
		line := 1 + strings.Count(page[:positions[i][0]], "\n")
		switch mention, language, content := match[1], match[2], match[3]; {
		case mention == Administrator, mention == Member:
			user = mention
		case language == "sh" && user != "":
			steps = append(steps, Step{Line: line, User: user, Script: content})
		case language == "text" && len(steps) > 0:
			steps[len(steps)-1].Output += content
		default:
			return nil, fmt.Errorf("line %d: want *As %s* or *As %s*, then sh blocks and their output as text blocks",
				line, Administrator, Member)
		}
	}
	if len(steps) == 0 {
		return nil, errors.New("the page has no commands")
	}
	return steps, nil
}

// OutputPattern converts the example output on a page into a regular expression. The expression matches any output that
// contains the example's lines consecutively. In the example, "..." matches any text within a line, and a run of spaces
// matches any number of spaces, so column widths may differ.
func OutputPattern(shown string) string {
	pattern := "(?m)^"
	for line := range strings.Lines(shown) {
		pattern += " *" + strings.Join(strings.Fields(regexp.QuoteMeta(line)), " +") + ` *$\n?`
	}
	return strings.ReplaceAll(pattern, `\.\.\.`, ".+")
}
