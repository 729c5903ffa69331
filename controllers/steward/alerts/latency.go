package alerts

import (
	"fmt"
	"strings"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// What is recorded of the histogram of durations. Buckets are those from the latency objective upwards.
const (
	// podBuckets has the requests of one minute by pod and bucket, as the mean of five.
	podBuckets = "application:http_pod_buckets:increase1m"
	// podSamples has the number of samples in these five minutes.
	podSamples = "application:http_pod_buckets:samples5m"
	// slowRequests has the slow requests of one minute.
	slowRequests = "application:http_slow_requests:increase1m"
	// slowBuckets has the requests of half an hour by bucket. The largest one has all requests.
	slowBuckets = "application:http_slow_buckets:increase30m"
)

// latencyRules alerts if more than 1 % of the requests were slow, and at least ten. A request is slow
// if it is above the first bucket bound that is not below the limit: a quantile would interpolate,
// and count requests that were in time.
//
// Only buckets that have seen the same requests are subtracted: those of one pod that were in each of its scrapes. A rollout
// can change the bounds, and Prometheus 3 turns le="1" into a new series with le="1.0".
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
		{name: slowBuckets, expr: "sum by (le) (" + during("30m", podBuckets) + ")"},
		{
			name: "RequestsAreSlow", severity: urgent(app), lasting: "5m",
			expr:    fmt.Sprintf("(sum(%s) >= 10) / max(%s{$self}) > 0.01", during("30m", slowRequests), slowBuckets),
			summary: fmt.Sprintf("over 1%% of requests to $app take longer than %s", limit),
			description: "This covers the last half hour, in which at least ten requests were slow. " +
				"Look at the CPU of the pods (kubectl -n $namespace top pods), and at the database and other services that $app calls.",
		},
	}
}

// numbersBelow returns a regular expression for the decimal numbers of seconds below a limit.
// PromQL cannot compare a label with a number.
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
