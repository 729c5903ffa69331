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
		renewAdvice = "Renew the certificate. If it belongs to the platform team's Gateway, ask them to renew it. If " +
			"cert-manager issues the certificate, the status of the Certificate shows why the renewal fails."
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
		summary: address + " does not respond, or responds with an error",
		description: "Open the address yourself to confirm the outage. If " + describeApplication +
			" shows no problem, check the logs of the pods, and then DNS, the " +
			"certificate and the Gateway or Ingress controller.",
	}, {
		name: "AddressNeverAnswered", severity: warning, lasting: "1h", needs: "$app",
		expr:    "max by (instance) (probe_success" + probed + ") == 0 unless on (instance) " + addressServed + "{$self}" + unlessIdle,
		summary: address + " has never passed the external probe, so an outage would not raise an alert",
		description: "Check the DNS record and the certificate of the address. If requests to this path are not " +
			"meant to succeed, set spec.workload.healthCheck.path of Application $namespace/$app to the path that " +
			"should be probed.",
	}, {
		name: "AddressNotChecked", severity: warning, lasting: "1h",
		expr:    "absent(probe_success" + probed + ")",
		summary: "Prometheus has no probe results for the route of $app, so an outage would not raise an alert",
		description: "Ask the platform team to check that Prometheus selects Probe $namespace/" + probe +
			" and can reach the blackbox exporter.",
	}, {
		name: "ProberFollowsRedirects", severity: warning,
		expr:        "max by (instance) (probe_http_redirects" + probed + ") > 0",
		summary:     "the external probe of " + address + " follows a redirect, so it tests a different address",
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
