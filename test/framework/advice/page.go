package advice

import (
	"fmt"
	"os"
	"strings"
)

// InPage returns the commands in a Markdown file, or in other text. Each line of a block continues the sentence that leads to it.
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
