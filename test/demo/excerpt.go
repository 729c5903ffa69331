package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

var consoleBlock = regexp.MustCompile("(?ms)^```console\n(.*?)\n```")

// checkExcerpt returns an error unless the first console block of a Markdown page is an excerpt of the transcript. The
// block must contain every command of the transcript. Below each command, it may show any lines of that command's
// output, in their original order.
func checkExcerpt(page, transcript string) error {
	block := consoleBlock.FindStringSubmatch(page)
	if block == nil {
		return errors.New("README.md has no console block")
	}
	rest := strings.Split(transcript, "\n")
	for line := range strings.SplitSeq(block[1], "\n") {
		if line == "" {
			continue
		}
		for len(rest) > 0 && rest[0] != line && !isCommand(rest[0]) {
			rest = rest[1:]
		}
		if len(rest) == 0 || rest[0] != line {
			return fmt.Errorf("README.md shows the line %q, but the demo did not print it at that position. Copy the "+
				"output of the demo into README.md", line)
		}
		rest = rest[1:]
	}
	for _, line := range rest {
		if isCommand(line) {
			return fmt.Errorf("README.md does not show the command %q. Copy the output of the demo into README.md", line)
		}
	}
	return nil
}

func isCommand(line string) bool { return strings.HasPrefix(line, "$ ") }
