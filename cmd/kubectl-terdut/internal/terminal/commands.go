package terminal

import (
	"regexp"
	"strings"

	"al.essio.dev/pkg/shellescape"
)

// suggestion matches the beginning of a kubectl command that accesses a cluster.
var suggestion = regexp.MustCompile(`\bkubectl (terdut|-n|annotate|apply|create|delete|describe|diff|edit|events|` +
	`exec|explain|get|label|logs|patch|rollout|scale|taint|top|wait)\b`)

// Flags holds the flags with which the user selected a cluster, such as --context. They are added to each command that
// the plugin suggests, so that the command targets the same cluster.
type Flags []string

// With appends a flag, and quotes its value for the shell if necessary. It omits the flag if the value is empty.
func (f Flags) With(name, value string) Flags {
	if value == "" {
		return f
	}
	return append(f, "--"+name+"="+shellescape.Quote(value))
}

// AddTo inserts the flags into each kubectl command in a message.
func (f Flags) AddTo(message string) string {
	if len(f) == 0 {
		return message
	}
	flags := " " + strings.Join(f, " ")
	return suggestion.ReplaceAllStringFunc(message, func(command string) string {
		// kubectl does not accept flags before the name of a plugin.
		if command == "kubectl terdut" {
			return command + flags
		}
		return "kubectl" + flags + strings.TrimPrefix(command, "kubectl")
	})
}
