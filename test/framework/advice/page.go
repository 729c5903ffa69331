package advice

import (
	"fmt"
	"os"
	"strings"
)

// InPage returns the kubectl commands in a Markdown or plain text file. Each line of a code block is treated as a
// continuation of the sentence that introduces the block, so that sentence determines who should run the command.
func InPage(file string) (commands []Command, err error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	line := 1
	lead := ""
	for paragraph := range strings.SplitSeq(string(content), "\n\n") {
		source := fmt.Sprintf("%s:%d", file, line)
		line += strings.Count(paragraph, "\n") + 2
		if !strings.HasPrefix(paragraph, "```") {
			text := strings.Join(strings.Fields(paragraph), " ")
			commands = append(commands, inText(text, source)...)
			lead = program.ReplaceAllString(text, "")
			continue
		}
		for row := range strings.Lines(strings.ReplaceAll(paragraph, "\\\n", "")) {
			commands = append(commands, inText(lead+" "+row, source)...)
		}
	}
	return commands, nil
}
