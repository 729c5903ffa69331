// Package plural formats counts for the messages of the operator and the plugin.
package plural

import "fmt"

// Count formats a number followed by the singular or plural text, such as "1 pod is" or "2 pods are".
func Count[N int | int32 | int64](number N, singular, plural string) string {
	if number == 1 {
		return "1 " + singular
	}
	return fmt.Sprintf("%d %s", number, plural)
}
