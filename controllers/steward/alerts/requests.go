package alerts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// These recorded series contain the number of requests and of failed requests per minute, regardless of which metric
// names the application uses. Summing one over a time window gives the total for that window. The dashboard in the Helm
// chart also reads these series.
const (
	requests = "application:http_requests:increase1m"
	failures = "application:http_failures:increase1m"
)

// counter names a metric that counts HTTP requests, and the label of that metric that contains the status code.
type counter struct{ name, status string }

// The request metrics of common instrumentation libraries. The rules use the first metric in each list that the
// workload exposes. See [spellings] for names that contain dots.
var (
	knownCounters = []counter{
		{"http.server.request.duration_seconds_count", "http.response.status_code"}, // OpenTelemetry
		{"http_requests_total", "code"},                                             // promhttp
		{"http_request_duration_seconds_count", "code"},                             // promhttp with only a histogram
		{"http.server.request.duration_count", "http.response.status_code"},         // OpenTelemetry for JavaScript
		{"http_server_requests_seconds_count", "status"},                            // Spring
		{"django_http_responses_total_by_status_total", "status"},                   // django-prometheus
		{"http_request_duration_seconds_count", "status_code"},                      // express-prom-bundle
		{"http_requests_total", "status"},                                           // FastAPI
	}
	knownHistograms = []string{
		"http.server.request.duration_seconds", "http.server.request.duration", "http_server_requests_seconds",
		"django_http_requests_latency_seconds_by_view_method", "http_request_duration_highr_seconds", "http_request_duration_seconds",
	}
)

// knownRecordings are the recording rules for requests and failures that apply if the spec does not name a request
// counter.
var knownRecordings = recordings(knownCounters)

// recordings returns the recording rules that count all requests and the requests that failed with a 5xx status.
func recordings(counters []counter) []rule {
	return []rule{{name: requests, expr: increase(counters, anyStatus)}, {name: failures, expr: increase(counters, "5..")}}
}

// requestRules returns the recording and alerting rules for failed and slow HTTP requests.
func requestRules(app *v1alpha1.Application, availability string) []rule {
	block := ptr.Deref(app.Spec.Observability, v1alpha1.Observability{})
	own := ptr.Deref(block.Metrics, v1alpha1.Metrics{})
	rules := slices.Clone(knownRecordings)
	if own.RequestCounter != "" {
		rules = recordings([]counter{{own.RequestCounter, cmp.Or(own.StatusLabel, "code")}})
	}
	histograms := knownHistograms
	if own.DurationHistogram != "" {
		histograms = []string{strings.TrimSuffix(own.DurationHistogram, "_bucket")}
	}
	if availability != "" {
		rules = append(rules, availabilityAlerts(app, availability)...)
	}
	// An unset latency objective fails to parse, which leaves latency at 0.
	latency, _ := time.ParseDuration(ptr.Deref(block.Objectives, v1alpha1.Objectives{}).LatencyP99)
	if latency > 0 {
		rules = append(rules, latencyRules(app, histograms, latency)...)
	}
	if availability != "" || latency > 0 {
		rules = append(rules, missingMetricsAlerts(app)...)
	}
	return rules
}

// spellings returns the names under which Prometheus may store a metric. If the name contains dots, Prometheus 3 keeps
// them, whereas Prometheus 2 stores the metric with underscores.
func spellings(name string) []string { return slices.Compact([]string{underscored(name), name}) }

func underscored(name string) string { return strings.ReplaceAll(name, ".", "_") }

// series returns a PromQL selector for a metric of the workload. The metric name is written as a quoted __name__
// matcher, because it may contain dots or be a PromQL keyword.
func series(name string, matchers ...string) string {
	return fmt.Sprintf("{__name__=%q,%s}", name, strings.Join(append([]string{"$target"}, matchers...), ","))
}

// anyStatus is the regular expression that matches every HTTP status code.
const anyStatus = ".+"

// increase returns a PromQL expression for the number of requests per minute whose status code matches a pattern,
// averaged over five minutes. The expression uses the first of the counters that has matching series.
func increase(counters []counter, pattern string) string {
	var each []string
	for _, c := range counters {
		for _, spelled := range slices.Compact([]counter{{underscored(c.name), underscored(c.status)}, c}) {
			each = append(each, "sum("+spelled.increase(pattern)+") / 5")
		}
	}
	return strings.Join(each, " or ")
}

// increase returns a PromQL expression for the five-minute increase of each of the counter's series whose status code
// matches a pattern.
func (c counter) increase(pattern string) string {
	if c.status != underscored(c.status) {
		// The name of the status label contains dots, which Prometheus 2 cannot parse in a matcher. Instead,
		// label_replace adds a label to the matching series, and "unless" drops the series without that label.
		marked := fmt.Sprintf(`label_replace(increase(%s[5m]), "matches", "yes", %q, %q)`, series(c.name), c.status, pattern)
		return marked + " unless on (matches) vector(1)"
	}
	matcher := fmt.Sprintf("%s=~%q", c.status, pattern)
	if pattern == anyStatus {
		matcher = c.status + `!=""`
	}
	return "increase(" + series(c.name, matcher) + "[5m])"
}

// sumOver returns a PromQL expression that sums a recorded per-minute series, such as requests or failures, over a time
// window.
func sumOver(window, recorded string) string {
	return fmt.Sprintf("sum_over_time(%s{$self}[%s])", recorded, window)
}

// failureRatio returns a PromQL expression for the fraction of requests that failed in a time window.
func failureRatio(window string) string {
	return sumOver(window, failures) + " / " + sumOver(window, requests)
}

// hasEnoughFailures returns a PromQL condition that at least ten requests failed in a time window. Without this
// condition, a single failure during a quiet night could exceed the error ratio and page someone.
func hasEnoughFailures(window string) string { return sumOver(window, failures) + " >= 10" }

// burns returns the PromQL condition of a multiwindow burn rate alert. It holds if failures consume the 30-day error
// budget faster than the given rate, in both the long and the short window. A rate of 1 would use up the budget in
// exactly 30 days. At least ten requests must have failed in the long window.
func burns(rate float64, long, short string) string {
	limit := fmt.Sprintf("%g * (1 - $objective / 100)", rate)
	return fmt.Sprintf("(%s > %s and %s > %s and %s)", failureRatio(long), limit, failureRatio(short), limit,
		hasEnoughFailures(long))
}

// The expressions of the availability alerts. They are built only once, because they are long and are the same for all
// Applications.
var (
	burnsFast   = burns(14.4, "1h", "5m") + " or " + burns(6, "6h", "30m")
	burnsSlowly = burns(3, "1d", "2h") + " or " + burns(1, "3d", "6h")
	failsDaily  = failureRatio("1d") + " > 0.05 and " + hasEnoughFailures("1d")
)

func availabilityAlerts(app *v1alpha1.Application, objective string) (out []rule) {
	const look = "Check the most recent changes (kubectl terdut history -n $namespace $app) and look for errors with " +
		"kubectl terdut logs -n $namespace $app."
	if app.Spec.Tier != v1alpha1.TierDevelopment {
		out = append(out, rule{
			name: "ErrorBudgetBurnsFast", severity: urgent(app),
			expr:    strings.ReplaceAll(burnsFast, "$objective", objective),
			summary: "many requests to $app are failing",
			description: "At this rate, the 30-day error budget for " + objective + "% availability will be used up " +
				"within 5 days. " + look,
		})
	}
	out = append(out, rule{
		name: "ErrorBudgetBurnsSlowly", severity: warning,
		expr:        strings.ReplaceAll(burnsSlowly, "$objective", objective),
		summary:     "the error rate of $app has exceeded its objective for a long time",
		description: "At this rate, $app will miss its 30-day objective of " + objective + "% availability. " + look,
	}, rule{
		// Unlike the burn rate alerts, this alert has no short window. For a service with little traffic, a short
		// window would be empty most of the time.
		name: "RequestsFail", severity: warning,
		expr:        failsDaily,
		summary:     "over 5% of requests to $app failed in the last day",
		description: "Unlike the error budget alerts, this alert also fires for a service with little traffic. " + look,
	})
	return out
}

// missingMetricsAlerts returns the alerts for missing request metrics, without which the availability and latency
// alerts cannot fire. Losing metrics that existed during the last day is urgent. Not having had any is only a warning.
func missingMetricsAlerts(app *v1alpha1.Application) []rule {
	const hadMetrics = "last_over_time(" + requests + "{$self}[1d])"
	return []rule{{
		name: "MetricsDown", severity: urgent(app), lasting: "15m", needs: "$app",
		expr:    "max(up{$target}) == 0 and on() " + hadMetrics + unlessIdle,
		summary: "Prometheus can no longer scrape any pod of $app",
		description: "The pods may be hanging. Until they are scraped again, failed requests do not raise an alert. " +
			"The Targets page of Prometheus shows the scrape error.",
	}, {
		name: "NoRequestMetrics", severity: warning, lasting: "1h",
		expr:    "max(up{$target}) unless on() " + hadMetrics,
		summary: "$app has no request metrics, so failed requests would not raise an alert",
		description: "Prometheus has not found any of the supported request counters. Check port, path and " +
			"requestCounter in spec.observability.metrics of Application $namespace/$app, or set enabled: false " +
			"there to turn off scraping. If the program's metric and label names contain dots, write them with dots " +
			"in the spec too.",
	}}
}
