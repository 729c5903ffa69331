package alerts

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// ProbeName returns the name of the Probe that checks an Application's route. It is also the value of the "job" label
// on the Probe's metrics.
func ProbeName(app string) string { return app + ".route" }

// addressServed is a recorded series that exists for each address that has passed a probe at least once. The recording
// rule keeps the series alive for as long as the address is probed, so that an alert does not resolve by itself during
// a long outage. The series expires after a day without probes.
const addressServed = "application:address_served"

// addressRules returns the rules based on the blackbox exporter's checks of the Application's route. Urgent alerts fire
// only for an address that has passed a check before.
func addressRules(app *v1alpha1.Application) []rule {
	const (
		hasServed   = " and on (instance) " + addressServed + "{$self}"
		address     = "{{ $labels.instance }}"
		renewAdvice = "Renew the certificate, or ask the platform team if it belongs to their Gateway. " +
			"If cert-manager issues it, the status of the Certificate shows why renewal fails."
	)
	probe := ProbeName("$app")
	probed := `{namespace="$namespace",job="` + probe + `"}`
	expiresWithin := func(days int) string {
		return fmt.Sprintf("min by (instance) (probe_ssl_earliest_cert_expiry%s) - time() < %d * 86400", probed, days)
	}
	return []rule{{
		name: addressServed,
		expr: "max by (instance) (probe_success" + probed + ") == 1 or " +
			"max by (instance) (last_over_time(" + addressServed + "{$self}[1d])) and on (instance) up" + probed,
	}, {
		name: "AddressDown", severity: urgent(app), lasting: "5m", needs: "$app",
		// Average over three minutes, so that a single successful probe among failures does not reset the alert's "for"
		// timer.
		expr:    "max by (instance) (avg_over_time(probe_success" + probed + "[3m])) < 0.5" + hasServed + unlessIdle,
		summary: address + " does not answer, or answers with an error",
		description: "Try the address yourself. If " + describeApplication + " shows no problem, look at the logs of the pods, " +
			"and then at DNS, the certificate and the Gateway or Ingress controller.",
	}, {
		name: "AddressNeverAnswered", severity: warning, lasting: "1h", needs: "$app",
		expr:    "max by (instance) (probe_success" + probed + ") == 0 unless on (instance) " + addressServed + "{$self}" + unlessIdle,
		summary: address + " has never passed the check from outside, so an outage would raise no alert",
		description: "Check its DNS record and certificate. If this path is not meant to succeed, " +
			"set spec.workload.healthCheck.path of Application $namespace/$app.",
	}, {
		name: "AddressNotChecked", severity: warning, lasting: "1h",
		expr:        "absent(probe_success" + probed + ")",
		summary:     "Prometheus has no probe results for the route of $app, so an outage would raise no alert",
		description: "Ask the platform team whether Prometheus selects Probe $namespace/" + probe + ", and reaches the blackbox exporter.",
	}, {
		name: "ProberFollowsRedirects", severity: warning,
		expr:        "max by (instance) (probe_http_redirects" + probed + ") > 0",
		summary:     "the check of " + address + " follows a redirect, so it tests a different address",
		description: "Ask the platform team to set follow_redirects: false in the module of the blackbox exporter.",
	}, {
		name: "CertificateExpires", severity: urgent(app), lasting: "5m", needs: "$app",
		expr:        expiresWithin(2) + hasServed + unlessIdle,
		summary:     "the certificate of " + address + " expires within two days",
		description: renewAdvice,
	}, {
		name: "CertificateExpiresSoon", severity: warning, lasting: "5m",
		expr:        expiresWithin(10),
		summary:     "the certificate of " + address + " expires within ten days",
		description: renewAdvice,
	}}
}
