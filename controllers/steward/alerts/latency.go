package alerts

import (
	"fmt"
	"strings"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// The names of the series that are recorded from the request duration histogram. The request counts cover only the
// buckets whose upper bound is at or above the latency objective.
const (
	// podBuckets records the requests per minute for each pod and histogram bucket, averaged over five minutes.
	podBuckets = "application:http_pod_buckets:increase1m"
	// podSamples records how many samples each pod and histogram bucket had in the last five minutes.
	podSamples = "application:http_pod_buckets:samples5m"
	// slowRequests records the number of slow requests per minute.
	slowRequests = "application:http_slow_requests:increase1m"
	// slowBuckets records the requests of the last half hour for each histogram bucket. The largest bucket counts all
	// requests.
	slowBuckets = "application:http_slow_buckets:increase30m"
)

// latencyRules returns the RequestsAreSlow alert and its recording rules. The alert fires if more than 1% of the
// requests, and at least ten, were slow in the last half hour. A request counts as slow if it exceeds the first bucket
// bound at or above the limit. A quantile is not used, because its interpolation would count some requests as slow that
// were within the limit.
//
// The slow requests are the difference between two buckets, which is correct only if both have counted the same
// requests. The rules therefore subtract only buckets of the same pod that were present in each of its scrapes. Buckets
// can appear and disappear: a rollout can change the bounds, and Prometheus 3 turns le="1" into a new series with
// le="1.0".
func latencyRules(app *v1alpha1.Application, histograms []string, limit time.Duration) []rule {
	notBelow := fmt.Sprintf("le!~%q", numbersBelow(limit))
	var increases, samples []string
	for _, histogram := range histograms {
		for _, name := range spellings(histogram + "_bucket") {
			increases = append(increases, "sum by (pod, le) (increase("+series(name, notBelow)+"[5m])) / 5")
			samples = append(samples, "sum by (pod, le) (count_over_time("+series(name)+"[5m]))")
		}
	}
	const complete = podBuckets + "{$self} and on (pod, le) " +
		podSamples + "{$self} == on (pod) group_left max by (pod) (" + podSamples + "{$self})"
	return []rule{
		{name: podBuckets, expr: strings.Join(increases, " or on (pod) ")},
		{name: podSamples, expr: strings.Join(samples, " or on (pod) ")},
		{name: slowRequests, expr: fmt.Sprintf("sum(max by (pod) (%s) - min by (pod) (%[1]s))", complete)},
		{name: slowBuckets, expr: "sum by (le) (" + sumOver("30m", podBuckets) + ")"},
		{
			name: "RequestsAreSlow", severity: urgent(app), lasting: "5m",
			expr:    fmt.Sprintf("(sum(%s) >= 10) / max(%s{$self}) > 0.01", sumOver("30m", slowRequests), slowBuckets),
			summary: fmt.Sprintf("over 1%% of requests to $app take longer than %s", limit),
			description: "This was measured over the last 30 minutes, in which at least ten requests were slow. " +
				"Check the CPU usage of the pods (kubectl -n $namespace top pods), and then the database and other " +
				"services that $app calls.",
		},
	}
}

// numbersBelow returns a regular expression that matches the decimal numbers of seconds that are less than limit. It is
// used on the "le" label of a histogram, because PromQL cannot compare a label value with a number.
func numbersBelow(limit time.Duration) string {
	const anyFraction = "([.].*)?"
	whole, fraction := fmt.Sprint(int64(limit/time.Second)), strings.TrimRight(fmt.Sprintf("%09d", limit%time.Second), "0")
	patterns := []string{".*[eE]-.*"}
	if len(whole) > 1 {
		patterns = append(patterns, fmt.Sprintf("[0-9]{1,%d}%s", len(whole)-1, anyFraction))
	}
	for i, digit := range whole {
		if digit > '0' {
			patterns = append(patterns, fmt.Sprintf("%s[0-%c][0-9]{%d}%s", whole[:i], digit-1, len(whole)-i-1, anyFraction))
		}
	}
	for i, digit := range fraction {
		prefix := whole + "[.]" + fraction[:i]
		patterns = append(patterns, strings.TrimSuffix(prefix, "[.]"))
		if digit > '0' {
			patterns = append(patterns, fmt.Sprintf("%s[0-%c].*", prefix, digit-1))
		}
	}
	return strings.Join(patterns, "|")
}
