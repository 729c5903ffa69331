package manifest

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"
)

// blockHeader matches the rest of a line that begins a block scalar, such as "|" or ">-".
var blockHeader = regexp.MustCompile(`\A[|>][-+0-9]*[ \t]*(#[^\n]*)?\r?\n`)

// countValues estimates the number of values in YAML or JSON without parsing it, by counting the characters that can
// start a value. It skips comments. It also skips the content of quoted strings and block scalars, because each of them
// is a single value.
func countValues(text []byte) int {
	count := 0
	mayBeginValue := true
	for i := 0; i < len(text); i++ {
		c := text[i]
		// Any non-ASCII byte counts as the end of a word, because YAML also has non-ASCII line breaks.
		endsWord := i+1 == len(text) || text[i+1] <= ' ' || text[i+1] >= utf8.RuneSelf
		switch {
		case c == ',', c == '[', c == '{', endsWord && (c == ':' || c == '-' || c == '?'):
			count++
		case c == '#' && (i == 0 || text[i-1] <= ' '):
			i = endOfComment(text, i)
		case mayBeginValue && (c == '"' || c == '\''):
			i = endOfQuoted(text, i)
		case mayBeginValue && (c == '|' || c == '>'):
			i = endOfBlock(text, i)
		}
		if c != ' ' && c != '\t' {
			mayBeginValue = strings.IndexByte(",[{:-?\n", c) >= 0
		}
	}
	return count
}

// endOfComment returns the index of the last byte of the comment that begins at start, not counting the line break.
func endOfComment(text []byte, start int) int {
	length := bytes.IndexAny(text[start:], "\n\r\u0085\u2028\u2029")
	if length < 0 {
		return len(text) - 1
	}
	return start + length - 1
}

// endOfQuoted returns the index of the closing quote of the string that begins at start. It returns start if the string
// is not closed.
func endOfQuoted(text []byte, start int) int {
	quote := text[start]
	for i := start + 1; i < len(text); i++ {
		switch {
		case quote == '"' && text[i] == '\\', quote == '\'' && bytes.HasPrefix(text[i:], []byte("''")):
			i++
		case text[i] == quote:
			return i
		}
	}
	return start
}

// endOfBlock returns the index just before the final line break of the block scalar that begins at start. It returns
// start if no block scalar begins there.
//
// The block ends before the first non-empty line that is indented less than the block's first line, or is not indented
// further than the block's header line.
func endOfBlock(text []byte, start int) int {
	header := blockHeader.Find(text[start:])
	if header == nil {
		return start
	}
	least := indentation(text[bytes.LastIndexByte(text[:start], '\n')+1:]) + 1
	isFirst := true
	end := start + len(header)
	for line := range bytes.Lines(text[end:]) {
		if len(bytes.TrimSpace(line)) > 0 {
			if indentation(line) < least {
				break
			}
			if isFirst {
				least = indentation(line)
				isFirst = false
			}
		}
		end += len(line)
	}
	return end - 2
}

func indentation(line []byte) int { return len(line) - len(bytes.TrimLeft(line, " ")) }
