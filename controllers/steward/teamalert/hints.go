package teamalert

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
)

// twoSampleFunctions lists the PromQL functions that return no result if their range contains fewer than two samples.
var twoSampleFunctions = strings.Fields("delta deriv idelta increase irate predict_linear rate")

var (
	// clusterMetric matches the metrics of kube-state-metrics about objects that have no namespace.
	clusterMetric = regexp.MustCompile(`^kube_(node|persistentvolume|storageclass)_`)
	// nodeMetric matches the common metrics of the node exporter.
	nodeMetric = regexp.MustCompile(`^node_(cpu_seconds|memory_|filesystem_|disk_|network_|load1|load5)`)
	// exporterMetric matches metrics that describe an Application but are scraped from an exporter, not from the
	// Application's own pods.
	exporterMetric = regexp.MustCompile(`^(kube_|kubelet_|cnpg_|container_(cpu|memory|fs|network|spec)_)`)
	// discoveryLabel matches labels that other scrape configurations copy from a pod's metadata. The operator's
	// monitors do not add these labels, and programs do not expose them.
	discoveryLabel = regexp.MustCompile(`^(app_kubernetes_io_\w+|kubernetes_(name|pod_name))$`)
)

// Target describes how the operator's ServiceMonitors scrape one process of an Application.
type Target struct {
	// Job is the name of the process. It is also the value of the "job" and "service" labels on the scraped series.
	Job string
	// Port is the name of the scraped port. It is also the value of the "endpoint" label on the scraped series.
	Port string
	// Interval is the time between two scrapes.
	Interval time.Duration
	// NotScraped explains why the process is not scraped. It is empty if the process is scraped.
	NotScraped string
}

// Hint explains why an expression that has passed [Check] almost certainly cannot fire, or has an "or" operand that is
// always empty. It returns "" if it finds no such problem.
//
// A namespace also contains series from exporters, other Applications and the team's own monitors, about which the
// operator knows nothing. A selector is therefore compared with a target only if its "job" matcher names that target.
func Hint(text string, targets []Target) string {
	expr, _, err := parse(text)
	if err != nil {
		return ""
	}
	switch found := findGap(expr, targets); {
	case found.reason == "":
		return ""
	case found.isPartial:
		return `has an operand of "or" that is probably always empty: ` + found.reason
	default:
		return "probably cannot fire: " + found.reason
	}
}

// gap explains why a PromQL expression returns no series. The zero value means that the expression may return series.
type gap struct {
	reason string
	// isPartial is true if only one operand of an "or" is empty, so that the expression as a whole may still return
	// series.
	isPartial bool
}

func (g gap) isTotal() bool { return g.reason != "" && !g.isPartial }

// findGap searches an expression recursively for a reason why it, or an operand of "or" within it, returns no series.
func findGap(expr parser.Expr, targets []Target) gap {
	switch n := expr.(type) {
	case *parser.VectorSelector:
		return gap{reason: whyNoSeries(n, targets)}
	case *parser.MatrixSelector:
		return findGap(n.VectorSelector, targets)
	case *parser.SubqueryExpr:
		return findGap(n.Expr, targets)
	case *parser.ParenExpr:
		return findGap(n.Expr, targets)
	case *parser.UnaryExpr:
		return findGap(n.Expr, targets)
	case *parser.AggregateExpr:
		return findGap(n.Expr, targets)
	case *parser.Call:
		return findGapInCall(n, targets)
	case *parser.BinaryExpr:
		return findGapInOperands(n, targets)
	}
	return gap{}
}

func findGapInCall(call *parser.Call, targets []Target) gap {
	// absent, absent_over_time and the functions that return a scalar produce a result even if their argument is empty.
	if isAbsent(call) || call.Type() == parser.ValueTypeScalar {
		return gap{}
	}
	for _, arg := range call.Args {
		if found := findGap(arg, targets); found.reason != "" {
			return found
		}
	}
	if !slices.Contains(twoSampleFunctions, call.Func.Name) {
		return gap{}
	}
	window, ok := withoutParentheses(call.Args[0]).(*parser.MatrixSelector)
	if !ok {
		return gap{}
	}
	target, found := targetOf(window.VectorSelector.(*parser.VectorSelector), targets)
	if !found || window.Range > target.Interval {
		return gap{}
	}
	return gap{reason: fmt.Sprintf("%s needs two samples in its range, but in this tier %s is scraped only every "+
		"%.0fs. Use a range of %.0fm or more",
		call.Func.Name, target.Job, target.Interval.Seconds(), (4 * target.Interval).Minutes())}
}

func findGapInOperands(expr *parser.BinaryExpr, targets []Target) gap {
	left := findGap(expr.LHS, targets)
	if expr.Op == parser.LUNLESS {
		return left
	}
	right := findGap(expr.RHS, targets)
	if expr.Op == parser.LOR {
		return gap{reason: cmp.Or(left.reason, right.reason), isPartial: !left.isTotal() || !right.isTotal()}
	}
	if right.isTotal() && !left.isTotal() {
		return right
	}
	if left.reason != "" {
		return left
	}
	return right
}

// whyNoSeries explains why a selector probably matches no series in the Application's namespace. It returns "" if the
// selector may match some.
func whyNoSeries(selector *parser.VectorSelector, targets []Target) string {
	if target, found := targetOf(selector, targets); found {
		return whyNotOnTarget(selector, target)
	}
	metric := metricOf(selector)
	// At this point, a "job" matcher does not name a single process of the Application, so the series may come from one
	// of the team's own monitors. Those monitors can set any label, so most of the checks below do not apply.
	hasJob := slices.ContainsFunc(selector.LabelMatchers, func(m *labels.Matcher) bool { return m.Name == "job" })
	if clusterMetric.MatchString(metric) || (nodeMetric.MatchString(metric) && !hasJob) {
		return "it reads metrics of nodes or of the cluster, which are not in this namespace. Ask the platform team " +
			"to create this alert"
	}
	for _, m := range selector.LabelMatchers {
		namesProcess := m.Type == labels.MatchEqual && slices.ContainsFunc(targets, func(t Target) bool { return t.Job == m.Value })
		isPositive := m.Type == labels.MatchEqual || m.Type == labels.MatchRegexp
		switch {
		case (m.Name == "exported_namespace" || m.Name == "kubernetes_namespace") && excludes(m, ""):
			return fmt.Sprintf("series with the label %s usually belong to another namespace, such as an ingress "+
				"controller's, and an alert can read only its own namespace. Ask the platform team to make the "+
				"series readable here, or to create this alert", m.Name)
		case hasJob:
			continue
		case namesProcess && isMissingLabel(metric, m.Name):
			return fmt.Sprintf("the operator's monitors do not set the label %s. Select job=%q instead", m.Name, m.Value)
		case m.Name == "endpoint" && isPositive && strings.HasPrefix(m.Value, "/"):
			return "monitors set the endpoint label to the name of the scraped port. To match your program's own " +
				"endpoint label, use exported_endpoint"
		}
	}
	return ""
}

// whyNotOnTarget explains why a selector that names the job of a scrape target matches none of that target's series. It
// returns "" if the selector may match some.
func whyNotOnTarget(selector *parser.VectorSelector, target Target) string {
	metric := metricOf(selector)
	if prefix := exporterMetric.FindString(metric); prefix != "" {
		return fmt.Sprintf("%s* metrics come from an exporter, so their job is not %q. Select them by another label, "+
			"such as pod", prefix, target.Job)
	}
	if target.NotScraped != "" {
		return fmt.Sprintf("it selects job=%q, which has no series unless you collect them yourself, because %s",
			target.Job, target.NotScraped)
	}
	overwritten := map[string]string{"service": target.Job, "endpoint": target.Port}
	for _, m := range selector.LabelMatchers {
		if value, found := overwritten[m.Name]; found && excludes(m, value) {
			return fmt.Sprintf("the monitor of %s sets %s=%q. To match your program's own label, use exported_%[2]s",
				target.Job, m.Name, value)
		}
		if isMissingLabel(metric, m.Name) && excludes(m, "") {
			return fmt.Sprintf("the operator's monitors do not set the label %s. Select by job or pod only", m.Name)
		}
	}
	return ""
}

// isMissingLabel reports whether a metric is known to lack a label when the operator's monitors scrape it. A program
// can add an "app" or "application" label to its own metrics, but not to the "up" metric, which Prometheus generates.
func isMissingLabel(metric, name string) bool {
	return discoveryLabel.MatchString(name) || (metric == "up" && (name == "app" || name == "application"))
}

// targetOf returns the scrape target that a selector names in its "job" matcher. It returns false if there is none.
func targetOf(selector *parser.VectorSelector, targets []Target) (Target, bool) {
	for _, m := range selector.LabelMatchers {
		// A regular expression matcher is treated like an equality matcher. Process names contain no special
		// characters, so a pattern that equals a process name matches only that name.
		if m.Name != "job" || (m.Type != labels.MatchEqual && m.Type != labels.MatchRegexp) {
			continue
		}
		if i := slices.IndexFunc(targets, func(t Target) bool { return t.Job == m.Value }); i >= 0 {
			return targets[i], true
		}
	}
	return Target{}, false
}

// plainRegexp matches regular expressions that are cheap to compile, because they contain no character classes,
// repetition counts or escapes.
var plainRegexp = regexp.MustCompile(`^[-\w/:.*+?|()^$]*$`)

// excludes reports whether a label matcher is known to reject a value. It returns false for a regular expression that
// could be expensive to compile.
func excludes(m *labels.Matcher, value string) bool {
	if m.Type == labels.MatchEqual || m.Type == labels.MatchNotEqual {
		return (m.Value == value) == (m.Type == labels.MatchNotEqual)
	}
	if !plainRegexp.MatchString(m.Value) {
		return false
	}
	matches, err := regexp.MatchString("^(?:"+m.Value+")$", value)
	return err == nil && matches == (m.Type == labels.MatchNotRegexp)
}
