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

// Code returns the first code block that contains a text, under a heading of a page in docs. If no block does, it looks at the code
// within sentences. The replacements are pairs of old and new strings, and each old string must occur.
func Code(t testing.TB, name, heading, text string, replacements ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(figures.Root(), "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	all := codeUnder(string(content), heading)
	index := slices.IndexFunc(all, func(code string) bool { return strings.Contains(code, text) })
	if index < 0 {
		t.Fatalf("%q in %s has no code with %q", heading, name, text)
	}
	for pair := range slices.Chunk(replacements, 2) {
		if !strings.Contains(all[index], pair[0]) {
			t.Fatalf("%q in %s has no %q to replace in:\n%s", heading, name, pair[0], all[index])
		}
	}
	return strings.NewReplacer(replacements...).Replace(all[index])
}

// codeUnder returns the blocks between a heading and the next, without their indentation, followed by the code within sentences.
func codeUnder(content, heading string) []string {
	_, section, _ := strings.Cut(content, "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n##")
	var blocks, spans []string
	for _, match := range codePattern.FindAllStringSubmatch(section, -1) {
		indentation, block, span := match[1], match[2], match[3]
		if block == "" {
			spans = append(spans, span)
			continue
		}
		block = strings.ReplaceAll(block, "\n"+indentation, "\n")
		blocks = append(blocks, strings.TrimPrefix(block, "\n"))
	}
	return append(blocks, spans...)
}
