package guides_test

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// The users that a page can address, as in "**As the administrator**".
const (
	administrator = "the administrator"
	member        = "a team member"
)

// element matches the mention of a user, or a code block.
var element = regexp.MustCompile(`\*\*As ([^*]+)\*\*|` + "(?s)```(\\w*)\n(.*?)```")

// step is a block of commands.
type step struct {
	line         int
	user, script string
	// output is what the page shows as the result, or "".
	output string
}

// parse returns the sh blocks of a page, each with the user that was mentioned last and the text block that follows it.
// Any other block is an error, so that no command escapes the test.
func parse(page string) (steps []step, err error) {
	user, positions := "", element.FindAllStringIndex(page, -1)
	for i, match := range element.FindAllStringSubmatch(page, -1) {
		line := 1 + strings.Count(page[:positions[i][0]], "\n")
		switch mention, language, content := match[1], match[2], match[3]; {
		case mention == administrator, mention == member:
			user = mention
		case language == "sh" && user != "":
			steps = append(steps, step{line: line, user: user, script: content})
		case language == "text" && len(steps) > 0:
			steps[len(steps)-1].output += content
		default:
			return nil, fmt.Errorf("line %d: want **As %s** or **As %s**, then sh blocks and their output as text blocks", line, administrator, member)
		}
	}
	if len(steps) == 0 {
		return nil, errors.New("the page has no commands")
	}
	return steps, nil
}

// outputPattern returns a regular expression for an output that has the shown lines in a row. "..." stands for any text
// within a line, and the width of columns does not count.
func outputPattern(shown string) string {
	pattern := "(?m)^"
	for line := range strings.Lines(shown) {
		pattern += " *" + strings.Join(strings.Fields(regexp.QuoteMeta(line)), " +") + ` *$\n?`
	}
	return strings.ReplaceAll(pattern, `\.\.\.`, ".+")
}

func TestParse(t *testing.T) {
	g := NewWithT(t)
	const commands = "\n```sh\ntrue\n```\n"
	g.Expect(parse("**As the administrator**" + commands + "**As a team member**" + commands + "```text\nok\n```")).To(Equal([]step{
		{line: 2, user: administrator, script: "true\n"}, {line: 6, user: member, script: "true\n", output: "ok\n"},
	}))
	for _, page := range []string{"", commands, "**As a guest**" + commands, "**As a team member**" + commands + "```\nfalse\n```"} {
		g.Expect(parse(page)).Error().To(HaveOccurred(), page)
	}
	pattern := outputPattern("NAME READY AGE\nshop True ...\n")
	g.Expect("created\nNAME   READY   AGE\nshop   True    3s\n").To(MatchRegexp(pattern))
	g.Expect("created\nNAME   READY   AGE\nshop   False   3s\n").NotTo(MatchRegexp(pattern))
}
