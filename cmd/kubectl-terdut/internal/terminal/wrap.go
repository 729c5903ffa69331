package terminal

import (
	"strings"
	"unicode/utf8"
)

// minColumns is the narrowest width to which text is wrapped or shortened. Anything narrower would be harder to read
// than long lines.
const minColumns = 20

// Wrap breaks text into lines that fit the given width. The `indent` parameter is the column at which the text starts,
// and the following lines are indented to match. A width of 0 leaves the text unchanged.
//
// A kubectl command is never split across lines, so that it can be copied. An image reference that is too long for a
// line is shortened.
func Wrap(text string, indent, width int) string {
	room := width - indent
	if room < minColumns || utf8.RuneCountInString(text) <= room {
		return text
	}
	var lines []string
	for _, word := range unbreakable(text) {
		if len(word) > room && imageWord.MatchString(word) {
			word = shortImage(word, room)
		}
		last := len(lines) - 1
		if last >= 0 && utf8.RuneCountInString(lines[last]+" "+word) <= room {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return strings.Join(lines, "\n"+strings.Repeat(" ", indent))
}

// unbreakable splits text into the pieces that must each stay on one line: single words and whole kubectl commands. A
// command ends at the first word that ends in a period, comma or semicolon outside single quotes.
func unbreakable(text string) (parts []string) {
	inCommand := false
	for word := range strings.FieldsSeq(text) {
		if inCommand {
			parts[len(parts)-1] += " " + word
		} else {
			parts = append(parts, word)
		}
		inQuotes := strings.Count(parts[len(parts)-1], "'")%2 == 1
		ends := !inQuotes && strings.TrimRight(word, ".,;") != word
		inCommand = word == "kubectl" || (inCommand && !ends)
	}
	return parts
}

// WrappedTable formats rows like [Table], and wraps the last column with [Wrap]. Cells must not contain line breaks.
func WrappedTable(header []string, rows [][]string, width int) string {
	lines := strings.SplitAfter(Table(header, rows), "\n")
	first := len(lines) - 1 - len(rows)
	for i, row := range rows {
		cell := row[len(row)-1]
		start := strings.TrimSuffix(lines[first+i], cell+"\n")
		lines[first+i] = start + Wrap(cell, utf8.RuneCountInString(start), width) + "\n"
	}
	return strings.Join(lines, "")
}
