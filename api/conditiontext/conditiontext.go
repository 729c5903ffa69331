// Package conditiontext defines how warnings are appended to condition messages. All modules use the same format.
package conditiontext

import "strings"

// WarningSeparator precedes each warning that is appended to a condition message.
const WarningSeparator = "; warning: "

// Warnings returns the warnings that are appended to a condition message.
func Warnings(message string) []string { return strings.Split(message, WarningSeparator)[1:] }
