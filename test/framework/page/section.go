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

// codePattern matches a code block with its indentation, or code within a sentence.
var codePattern = regexp.MustCompile("(?s)( *)```\\w*(\n.*?)```|`([^`]+)`")

// Code returns the first code block that contains a text, under a heading of a page in docs. The replacements go to [Replace].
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

// InlineCode returns the first code within a sentence that contains a text, under a heading of a page in docs.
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

// Replace replaces pairs of old and new strings in a text from the named file. Each old string must occur.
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

// codeUnder returns the blocks between a heading and the next, without their indentation, and the code within sentences.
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
