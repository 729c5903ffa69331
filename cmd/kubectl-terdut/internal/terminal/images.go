package terminal

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var (
	// longHash matches a commit hash or a digest. The capture group is the first seven digits, as in a short Git hash.
	longHash = regexp.MustCompile(`([0-9a-f]{7})[0-9a-f]{25,}`)
	// imageWord matches a word that is an image reference with a tag or digest, optionally followed by punctuation. It
	// does not match URLs.
	imageWord = regexp.MustCompile(`^[\w.-]+(:\d+)?(/[\w.-]+)*[:@][\w.:@-]+[,;]?$`)
)

// shortImage abbreviates the hashes in an image reference. If the result is still longer than width, its beginning is
// replaced with an ellipsis.
func shortImage(image string, width int) string {
	short := []rune(longHash.ReplaceAllString(image, "$1…"))
	if len(short) <= width {
		return string(short)
	}
	return "…" + string(short[len(short)-width+1:])
}

// ImageTable formats rows like [Table]. If the table is wider than width, it shortens the image references in the given
// column.
func ImageTable(header []string, rows [][]string, column, width int) string {
	table := Table(header, rows)
	if Fits(table, width) {
		return table
	}
	columnWidth := len(header[column])
	for _, row := range rows {
		columnWidth = max(columnWidth, utf8.RuneCountInString(row[column]))
	}
	room := max(columnWidth-(longestLine(table)-width), minColumns)
	short := make([][]string, len(rows))
	for i, row := range rows {
		short[i] = slices.Clone(row)
		short[i][column] = shortImage(row[column], room)
	}
	return Table(header, short)
}

// Fits reports whether every line of text is at most width characters long. A width of 0 means no limit.
func Fits(text string, width int) bool { return width == 0 || longestLine(text) <= width }

func longestLine(text string) (columns int) {
	for line := range strings.SplitSeq(text, "\n") {
		columns = max(columns, utf8.RuneCountInString(line))
	}
	return columns
}
