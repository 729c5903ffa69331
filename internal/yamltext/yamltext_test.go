package yamltext_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

func FuzzTextSurvives(f *testing.F) {
	for _, text := range []string{"", "no", "~", "1e3", "0x1", "2026-01-01", "1:30", "a\n\n", " a\nb", strings.Repeat("a ", 1000)} {
		f.Add(text)
	}
	for _, r := range "\x00\t\r\x1b\x7f\u0085\u0092\u00a0\u2028\u2029\u3000\ufeff\ufffe\uffff\U0001f600" {
		f.Add(strings.ReplaceAll("_a_ b_", "_", string(r)))
		f.Add("a\n" + string(r) + "b\n")
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) {
			t.Skip("JSON cannot represent the text")
		}
		g := NewWithT(t)
		want := map[string][]string{"key " + text: {text}}
		document, err := yamltext.Marshal(want)
		g.Expect(err).NotTo(HaveOccurred())
		var got map[string][]string
		g.Expect(yaml.UnmarshalStrict([]byte(document), &got)).To(Succeed(), document)
		g.Expect(got).To(Equal(want), document)
	})
}

func TestStyleOfKubectl(t *testing.T) {
	value := map[string]any{
		"id": int64(1<<53 + 1), "ratio": 0.5, "none": nil, "on": true, "port": "80", "empty": []string{},
		"items": []any{map[string]string{"b10": "two\nlines\n", "b9": "<a>"}},
	}
	want, err := yaml.Marshal(value)
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yamltext.Marshal(value)).To(Equal(string(want)))
}
