package terminal

import (
	"regexp"
	"strings"
)

var (
	// suggestion matches the beginning of a command that talks to a cluster.
	suggestion = regexp.MustCompile(`\bkubectl (terdut|-n|annotate|apply|create|delete|describe|diff|edit|events|` +
		`exec|explain|get|label|logs|patch|rollout|scale|taint|top|wait)\b`)
	// plainWord matches what a shell takes as it is.
	plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)
)

// Flags are flags of the user that each suggested command must repeat, so that it reaches the same cluster.
type Flags []string

// With adds a flag, unless its value is empty.
func (f Flags) With(name, value string) Flags {
	if value == "" {
		return f
	}
	if !plainWord.MatchString(value) {
		value = "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
	}
	return append(f, "--"+name+"="+value)
}

// AddTo returns a message with the flags in each of its kubectl commands.
func (f Flags) AddTo(message string) string {
	if len(f) == 0 {
		return message
	}
	flags := " " + strings.Join(f, " ")
	return suggestion.ReplaceAllStringFunc(message, func(command string) string {
		if command == "kubectl terdut" { // kubectl accepts no flag before the name of a plugin
			return command + flags
		}
		return "kubectl" + flags + strings.TrimPrefix(command, "kubectl")
	})
}
