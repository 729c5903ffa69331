package manifest

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"
)

// blockHeader matches the rest of a line that begins a block scalar, such as "|" or ">-".
var blockHeader = regexp.MustCompile(`\A[|>][-+0-9]*[ \t]*(#[^\n]*)?\r?\n`)

// countValues estimates the number of values in YAML or JSON without parsing it: it counts the characters that can begin a
// value. It skips comments, and also quoted text and block scalars, which are one value whatever they contain.
func countValues(text []byte) int {
	count := 0
	mayBeginValue := true
	for i := 0; i < len(text); i++ {
		c := text[i]
		endsWord := i+1 == len(text) || text[i+1] <= ' ' || text[i+1] >= utf8.RuneSelf // YAML has line breaks beyond ASCII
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

// endOfComment returns the position before the line break that ends the comment at start.
func endOfComment(text []byte, start int) int {
	length := bytes.IndexAny(text[start:], "\n\r\u0085\u2028\u2029")
	if length < 0 {
		return len(text) - 1
	}
	return start + length - 1
}

// endOfQuoted returns the position of the quote that closes the text at start, or start if there is none.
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

// endOfBlock returns the position before the line break that ends the block scalar at start, or start if there is none.
// The block ends before the first line that is indented less than its first line, or no more than its header.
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
