package page

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestCodeUnder(t *testing.T) {
	const content = "# Page\n`before`\n## Task\n" +
		"1. Set `rows`:\n\n   ```sh\n   one |\n     two\n   ```\n\n```\nthree\n```\n### Next\n`after`\n"
	g := NewWithT(t)
	blocks, spans := codeUnder(content, "Task")
	g.Expect(blocks).To(Equal([]string{"one |\n  two\n", "three\n"}))
	g.Expect(spans).To(Equal([]string{"rows"}))
	g.Expect(codeUnder(content, "Missing")).To(BeEmpty())
}
