package page

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

// codePattern matches either a fenced code block, including its indentation, or an inline code span.
var codePattern = regexp.MustCompile("(?s)( *)```\\w*(\n.*?)```|`([^`]+)`")

// Code returns the first code block that contains the given text in one section of a documentation page. The name
// parameter is the page's path relative to the docs directory, and the heading parameter selects the section. The
// replacements are applied to the block with [Replace]. The test fails if no block matches.
func Code(t testing.TB, name, heading, text string, replacements ...string) string {
	t.Helper()
	blocks, _ := codeUnder(read(t, name), heading)
	for _, block := range blocks {
		if strings.Contains(block, text) {
			return Replace(t, name, block, replacements...)
		}
	}
	t.Fatalf("%q in %s has no code block with %q", heading, name, text)
	return ""
}

// InlineCode returns the first inline code span that contains the given text in one section of a documentation page.
// The page and the section are selected as in [Code]. The test fails if no span matches.
func InlineCode(t testing.TB, name, heading, text string) string {
	t.Helper()
	_, spans := codeUnder(read(t, name), heading)
	for _, span := range spans {
		if strings.Contains(span, text) {
			return span
		}
	}
	t.Fatalf("%q in %s has no inline code with %q", heading, name, text)
	return ""
}

// Replace applies replacements to a text. The replacements are pairs of an old and a new string, and the test fails if
// an old string does not occur in the text. The name parameter identifies the text's source file in the failure
// message.
func Replace(t testing.TB, name, text string, replacements ...string) string {
	t.Helper()
	for pair := range slices.Chunk(replacements, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("%s has no %q to replace in:\n%s", name, pair[0], text)
		}
	}
	return strings.NewReplacer(replacements...).Replace(text)
}

func read(t testing.TB, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(figures.Root(), "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// codeUnder returns the code blocks and the inline code spans between a Markdown heading and the next heading. It
// removes the indentation of the code blocks.
func codeUnder(content, heading string) (blocks, spans []string) {
	_, section, _ := strings.Cut(content, "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n##")
	for _, match := range codePattern.FindAllStringSubmatch(section, -1) {
		indentation, block, span := match[1], match[2], match[3]
		if block == "" {
			spans = append(spans, span)
			continue
		}
		block = strings.ReplaceAll(block, "\n"+indentation, "\n")
		blocks = append(blocks, strings.TrimPrefix(block, "\n"))
	}
	return blocks, spans
}
