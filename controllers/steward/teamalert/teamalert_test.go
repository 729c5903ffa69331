package teamalert

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestSelectorsAreConfined(t *testing.T) {
	for _, c := range []struct{ expr, want string }{
		{`sum(rate(paid[15m])) == 0`, `sum(rate(paid{OWN}[15m])) == 0`},
		{`absent(up{namespace="prod"})`, `absent(up{OWN})`},
		{"a # first\n/ on(pod) b offset 1w", `a{OWN} / on (pod) b{OWN} offset 1w`},
		{`topk(scalar(a), -b)`, `topk(scalar(a{OWN}), -b{OWN})`},
		{`max_over_time(rate(a[5m])[7d:1m])`, `max_over_time(rate(a{OWN}[5m])[1w:1m])`},
		{`increase(a{path=~"/[^/]+/[0-9a-f]{32}"}[31d])`, `increase(a{OWN,path=~"/[^/]+/[0-9a-f]{32}"}[31d])`},
		{`vector(1)`, `vector(1)`},
		{`topk(scalar(a{b=~"1",c!~""}), d{e="2",f!~'3"'})`, `topk(scalar(a{b=~"1",c!~"",OWN}), d{e="2",f!~"3\"",OWN})`},
		// An equality matcher would become a label of the result of absent.
		{`absent(a)`, `absent(a{namespace=~"prod"})`},
		{`absent(((a offset 1m)))`, `absent(((a{namespace=~"prod"} offset 1m)))`},
		{`absent_over_time(a{pod="1"}[5m])`, `absent_over_time(a{namespace=~"prod",pod="1"}[5m])`},
		{`absent(a{pod=~".+",pod="1"})`, `absent(a{pod=~".+",pod="1",namespace=~"prod"})`},
		{`absent(a == 1) or absent_over_time(a[5m:1m])`, `absent(a{OWN} == 1) or absent_over_time(a{OWN}[5m:1m])`},
		{`absent(a) and ignoring (namespace) b`, `absent(a{namespace=~"prod"}) and ignoring (namespace) b{OWN}`},
		{`sum without (namespace) (a) or absent(a)`, `sum without (namespace) (a{OWN}) or absent(a{namespace=~"prod"})`},
		{`sum(a) == 0 or absent(a)`, `sum(a{OWN}) == 0 or absent(a{namespace=~"prod"})`},
		{`absent(a) and on () b`, `absent(a{namespace=~"prod"}) and on () b{OWN}`},
		{`absent(a) and ignoring (pod) hour() > 8`, `absent(a{namespace=~"prod"}) and ignoring (pod) hour() > 8`},
		{`absent(a) and vector(scalar(b))`, `absent(a{namespace=~"prod"}) and vector(scalar(b{OWN}))`},
		{`absent(a) and (hour() and on () b)`, `absent(a{namespace=~"prod"}) and (hour() and on () b{OWN})`},
		{`sum(absent(a)) or b`, `sum(absent(a{namespace=~"prod"})) or b{OWN}`},
		{
			`absent(a) and hour() > 8 and on () sum by (namespace) (b)`,
			`absent(a{namespace=~"prod"}) and hour() > 8 and on () sum by (namespace) (b{OWN})`,
		},
		// These expressions depend on the namespace label in the result of absent, so they keep the equality matcher
		// that version 0.9 used.
		{`absent(a) and namespace:b:sum > 0`, `absent(a{OWN}) and namespace:b:sum{OWN} > 0`},
		{`absent(a) and on (namespace) b`, `absent(a{OWN}) and on (namespace) b{OWN}`},
		{`sum by (namespace) (a) or absent_over_time(a[5m])`, `sum by (namespace) (a{OWN}) or absent_over_time(a{OWN}[5m])`},
		// Prometheus 3 syntax is rewritten to the equivalent older syntax.
		{`{"http.requests"} > 1_000`, `{__name__="http.requests",OWN} > 1000`},
		{`delta(a[300]) > 1h`, `delta(a{OWN}[5m]) > 3600`},
	} {
		want := strings.ReplaceAll(c.want, "OWN", `namespace="prod"`)
		NewWithT(t).Expect(Check(Alert{Expr: c.expr}, "prod")).To(Equal(want))
		NewWithT(t).Expect(Check(Alert{Expr: want}, "prod")).To(Equal(want))
	}
}

// An alert that is exactly at a limit must be accepted. So must the rule that the operator generates from it, although
// that rule is longer.
func TestOurAdditionsCountTowardNoLimit(t *testing.T) {
	namespace := strings.Repeat("n", 63)
	ruleOf09 := `absent(a{b=~"c{999}d{998}",namespace="` + namespace + `"})`
	alert := Alert{Expr: `absent(a{b=~"c{999}d{998}"})`, Summary: strings.Repeat("{{$labels.namespace}}", 10)}
	alert.Description = strings.Repeat("x", maxBytes-len(ruleOf09)-len(alert.Summary))

	g := NewWithT(t)
	expr, err := Check(alert, namespace)
	g.Expect(err).NotTo(HaveOccurred())
	rule := FillNamespace(alert, namespace)
	rule.Expr = expr
	g.Expect(Check(rule, namespace)).To(Equal(expr))

	alert.Description += "x"
	g.Expect(Check(alert, namespace)).Error().To(MatchError(ContainSubstring("4001 bytes")))
	g.Expect(Check(Alert{Expr: `absent(a{b=~"c{999}d{999}"})`}, namespace)).Error().To(MatchError(ContainSubstring("too large")))
}

func TestMistakesInExpressions(t *testing.T) {
	for _, c := range []struct{ expr, want string }{
		{"a >\n  rat(b[5m])", `expr, line 2, column 3: .*"rat"`},
		{" ", "no expression"},
		{`a{$target}`, "column 3"},
		{`a{b="ä"} / c{namespace="other"}`, `column 12: .*prod.*cannot use namespace="other".*ask the platform team`},
		{`absent(a{namespace=~"prod.*"})`, "own namespace"},
		{`absent(a{namespace!~"prod"})`, "own namespace"},
		{`a{b=~"c",namespace=~"other",d=~"prod"}`, `cannot use namespace=~"other"`},
		{`a{namespace=~"prod|other"}`, "own namespace"},
		{`a{namespace="prod",namespace!="prod"}`, "own namespace"},
		{`{job="shop"}`, "no metric"},
		{`{__name__=~"a.*"}`, "no metric"},
		{`{__name__="",job="shop"}`, "no metric"},
		{`{"ALERTS"}`, "ALERTS"},
		{`a[5m]`, "range vector"},
		{`scalar(a)`, "scalar"},
		{`"a"`, "string"},
		{`(a > bool 1)`, "remove bool"},
		{`histogram_avg(a)`, "2.42.*histogram_avg"},
		{`holt_winters(a[5m], 0.5, 0.5)`, "holt_winters"},
		{`info(a)`, "info"},
		{`rate(a[5m*2])`, "duration"},
		{`a{"b.c"="d"}`, `label "b.c"`},
		{`sum by ("b.c") (a)`, `label "b.c"`},
		{`a * on ("inf") b`, "keyword"},
		{`count_values("", a)`, `label ""`},
		{`label_replace(a, "b", "c", "d", ("("))`, "missing closing"},
		{`a{b=~"c)(d"}`, "column 6: .*unexpected \\)"},
		{`a{b=~"\xff"}`, "UTF-8"},
		{`a{b=~"\ud800"}`, "column"},
		{"a{b=~`ä\n`} + rat(c)", `line 2, column 6: .*"rat"`},
		{`a{b=~"(?<c>d)"}`, "column 6: .*2.42"},
		{"a{b=~ # c\n\"(abc){1000}\"}", "too large"},
		{`a{b!~"` + strings.Repeat("[^/]", 20) + `"}`, "too large"},
		{`a{b=~"(?i)[b-\\x{1e900}]"}`, "too large"},
		{`rate(a[32d])`, "31d"},
		{`rate(a[1ms])`, "second"},
		{`a offset 2y`, "offset"},
		{`max_over_time(rate(a[20d])[20d:10d])`, "31d"},
		{`max_over_time(rate(a[1d])[1d:1m])`, "1440 steps"},
		{`max_over_time(a[5m:1s])`, "10s"},
		{`max_over_time(a[30d:])`, "11000 steps"},
		{`max_over_time(max_over_time(a[1m:10s])[30d:1d])`, "11000 steps"},
		{strings.Repeat("(", 25) + "a" + strings.Repeat(")", 25), "nested"},
		{strings.Repeat("a+", 20) + "a", "20 selectors"},
		{strings.Repeat("label_join(", 9) + "a" + strings.Repeat(`, "b", "", "b", "b")`, 9), "256 times"},
		{"a" + strings.Repeat("+1e300", 15), "bytes"},
	} {
		t.Run(c.expr, func(t *testing.T) {
			NewWithT(t).Expect(Check(Alert{Expr: c.expr}, "prod")).Error().To(MatchError(MatchRegexp(c.want)))
		})
	}
}

func TestMistakesNameTheirField(t *testing.T) {
	for want, alert := range map[string]Alert{
		"name:":                          {Expr: "a", Name: "Watchdog"},
		"summary, line 1, column 3:":     {Expr: "a", Summary: "a {{ . }}"},
		"description, line 2, column 1:": {Expr: "a", Description: "{{ $value }}\n{{ . }}"},
	} {
		NewWithT(t).Expect(Check(alert, "prod")).Error().To(MatchError(HavePrefix(want)))
	}
}

func TestOurNamesAreReserved(t *testing.T) {
	g := NewWithT(t)
	// Applications were allowed to use these alert names before the operator began to use them, so they are not
	// reserved.
	laterNames := []string{
		"TerdutTeamCannotPage", "KeyBackupFailed", "DatabaseSlotInactive", "DatabaseTransactionIDOld", "DatabaseUpdatesStopped",
	}
	g.Expect(reservedNames).NotTo(ContainElement(BeElementOf(laterNames)))
	for files, pattern := range map[string]string{
		"../alerts/*.go": `\bname: "(\w+)", severity:`,
		"../../../charts/terdut-operator/templates/_alerts.tpl": `- alert: (\w+)\n`,
		"../../../docs/reference/alerts.md":                     "[|,] `([A-Z][a-z]\\w+)`",
	} {
		paths, err := filepath.Glob(files)
		g.Expect(err).NotTo(HaveOccurred())
		var names []string
		for _, path := range paths {
			text, readErr := os.ReadFile(path)
			g.Expect(readErr).NotTo(HaveOccurred())
			for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
				names = append(names, match[1])
			}
		}
		g.Expect(names).To(HaveEach(Or(BeElementOf(reservedNames), BeElementOf(laterNames))), files)
	}
}
