// Package page reads the commands of a page of the documentation.
package page

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// The users that a page can address, as in "*As the administrator*".
const (
	Administrator = "the administrator"
	Member        = "a team member"
)

// element matches the mention of a user, or a code block.
var element = regexp.MustCompile(`\*As ([^*]+)\*|` + "(?s)```(\\w*)\n(.*?)```")

// Step is a block of commands.
type Step struct {
	Line         int
	User, Script string
	// Output is what the page shows as the result, or "".
	Output string
}

// IsUntested reports whether the block says that no test runs it.
func (s Step) IsUntested() bool { return strings.HasPrefix(s.Script, "# not tested\n") }

// Commands returns the commands of a block without here-documents, each on one line.
func (s Step) Commands() (commands []string) {
	for line := range strings.Lines(strings.ReplaceAll(s.Script, "\\\n  ", "")) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			commands = append(commands, line)
		}
	}
	return commands
}

// Parse returns the sh blocks of a page, each with the user that was mentioned last and the text block that follows it.
// Any other block is an error, so that no command escapes the test.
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

// OutputPattern returns a regular expression for an output that has the shown lines in a row. "..." stands for any text
// within a line, and the width of columns does not count.
func OutputPattern(shown string) string {
	pattern := "(?m)^"
	for line := range strings.Lines(shown) {
		pattern += " *" + strings.Join(strings.Fields(regexp.QuoteMeta(line)), " +") + ` *$\n?`
	}
	return strings.ReplaceAll(pattern, `\.\.\.`, ".+")
}
