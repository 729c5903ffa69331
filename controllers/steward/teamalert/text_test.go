package teamalert

import (
	"regexp"
	"testing"
	"text/template"
	templateparse "text/template/parse"

	. "github.com/onsi/gomega"
)

var (
	goodTexts = []string{
		"", "$app costs $5 }} {", "two\nlines", "{{$value}}", "{{ $value | humanize }}B", "{{ $value|humanize1024 }}",
		"{{ humanizeDuration $value }}", "{{- $value | humanizePercentage -}}", "{{ $value | humanizeTimestamp }}",
		"{{ $labels.pod }}/{{ $labels.range }}}", `"größer": 100%`, `{{ printf "%.2f" $value }}`, `{{ $value | printf "%.0f" }}`,
		`{{ printf "%0.0f" $value }}`, `{{ $value | printf "%5.1f" }}`,
	}
	badTexts = []string{
		`{{ query "up" }}`, `{{ $labels.pod | query }}`, `{{ $value }}{{ "up" | query }}`, "{{ range 9 }}a{{ end }}", "{{ $labels }}",
		"{{ $externalLabels.a }}", "{{ .Value }}", `{{ $value | printf "%9f" }}`, "{{ $value", "{{{ $value }}", "{{/* a */}}",
		"{{ $labels.a.b }}", "{{ $labels.1 }}", "{{ $values }}", "{{-$value}}", "{{ $value | humanized }}", "a\x1b[0m",
		`{{ printf "%999999.0f" $value }}`, `{{ printf "%0.0f" (query "up") }}`, `{{ printf "%0.0f" $value | query }}`,
	}
)

func TestTemplates(t *testing.T) {
	for _, text := range goodTexts {
		if err := checkTemplates(text); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
	for _, text := range badTexts {
		if checkTemplates(text) == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}

func TestRejectedTemplateNamesPrintf(t *testing.T) {
	NewWithT(t).Expect(checkTemplates(`{{ printf "%d" $value }}`)).To(MatchError(ContainSubstring(`printf "%.2f"`)))
}

func TestFillNamespace(t *testing.T) {
	const plain = "-n {{ $labels.namespace }} logs"
	for _, c := range []struct{ expr, text, want string }{
		{"sum(a)", plain, "-n prod logs"},
		{"absent(a)", "{{$labels.namespace}}/{{ $labels.pod }}/{{\n$labels.namespace }}", "prod/{{ $labels.pod }}/prod"},
		{"a", "a \n{{- $labels.namespace }} b {{ $labels.namespace -}}\t c", "aprod b prodc"},
		{"a", "{{ $labels.namespace_id }} $labels.namespace", "{{ $labels.namespace_id }} $labels.namespace"},
		{`sum(label_replace(a, "b", "$1", "namespace", "(.*)"))`, plain, "-n prod logs"},
		{`label_replace(a, "namespace", "$1", "b", "(.*)")`, plain, plain},
		{`count_values("namespace", a)`, plain, plain},
	} {
		filled := FillNamespace(Alert{Expr: c.expr, Summary: c.text, Description: c.text}, "prod")
		NewWithT(t).Expect(filled).To(Equal(Alert{Expr: c.expr, Summary: c.want, Description: c.want}))
	}
}

// FuzzTemplates parses each accepted text as Prometheus does, and expects only text and actions that print a value or a label.
func FuzzTemplates(f *testing.F) {
	for _, text := range append(goodTexts, badTexts...) {
		f.Add(text)
	}
	functions := template.FuncMap{}
	for _, unit := range []string{"", "1024", "Duration", "Percentage", "Timestamp"} {
		functions["humanize"+unit] = func(float64) string { return "" }
	}
	const formats = `(humanize\w*|printf "%\d?\.\df")`
	prints := regexp.MustCompile(`^{{(\$value|\$value \| ` + formats + `|` + formats + ` \$value|\$labels\.\w+)}}$`)
	f.Fuzz(func(t *testing.T, text string) {
		if checkTemplates(text) != nil {
			return
		}
		parsed, err := template.New("").Funcs(functions).Parse("{{$labels := .Labels}}{{$value := .Value}}" + text)
		if err != nil || len(parsed.Templates()) != 1 {
			t.Fatalf("%q is accepted, and is not one valid template: %v", text, err)
		}
		for _, node := range parsed.Root.Nodes[2:] {
			if node.Type() != templateparse.NodeText && !prints.MatchString(node.String()) {
				t.Errorf("%q is accepted, and has %s", text, node)
			}
		}
	})
}
