package teamalert

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	space  = `[ \t\n]`
	format = `(humanize(1024|Duration|Percentage|Timestamp)?|printf +"%[0-9]?\.[0-9]f")`
	label  = `[a-zA-Z_][a-zA-Z0-9_]*`
)

// permittedTemplate matches text that begins with one of the allowed Prometheus templates, which only print the alert's
// value or a label. Other templates are not allowed, because they could query any namespace or run loops.
var permittedTemplate = regexp.MustCompile(`^\{\{(- )?` + space + `*(` +
	`\$value(` + space + `*\|` + space + `*` + format + `)?` +
	`|` + format + space + `+\$value` +
	`|\$labels\.` + label +
	`)` + space + `*( -)?\}\}`)

// checkTemplates validates the summary or the description of an alert. It returns an error for the first template or
// character that is not allowed.
func checkTemplates(text string) error {
	for i, r := range text {
		switch {
		// YAML parsers reject these characters.
		case unicode.IsControl(r) && !strings.ContainsRune("\t\r\n", r), r == '\ufffe', r == '\uffff':
			return withPosition(text, i, fmt.Errorf("the character %U is not printable: remove it", r))
		case strings.HasPrefix(text[i:], "{{") && !permittedTemplate.MatchString(text[i:]):
			return withPosition(text, i, errors.New("this template is not permitted: use {{ $value }}, {{ $value | humanize }}, "+
				`{{ $value | printf "%.2f" }} or {{ $labels.name }}`))
		}
	}
	return nil
}

// withPosition prefixes an error with the line and column that correspond to a byte offset in text.
func withPosition(text string, offset int, mistake error) error {
	lines := strings.Split(text[:min(max(offset, 0), len(text))], "\n")
	column := utf8.RuneCountInString(lines[len(lines)-1]) + 1
	return fmt.Errorf("line %d, column %d: %w", len(lines), column, mistake)
}
