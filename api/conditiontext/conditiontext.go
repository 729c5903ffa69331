// Package conditiontext describes the messages of conditions in all modules.
package conditiontext

import "strings"

// WarningSeparator precedes each warning at the end of a message.
const WarningSeparator = "; warning: "

// Warnings returns the warnings at the end of a message.
func Warnings(message string) []string { return strings.Split(message, WarningSeparator)[1:] }
