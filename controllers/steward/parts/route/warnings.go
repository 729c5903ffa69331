package route

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// specWarnings returns a warning for each field of spec.route that has no effect on the given Gateway or ingress class.
// It also warns about configurations that may not behave as the user expects.
func specWarnings(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, proxy route.Proxy) (warnings []warning.Warning) {
	wanted := app.Spec.Route
	if text := facts.otherProxyWarning(proxy); text != "" {
		warnings = append(warnings, warning.Hint("%s", text))
	}
	if !proxy.IsIngress() {
		if issuer := wanted.CertificateIssuer; issuer != "" && issuer != v1alpha1.NoCertificateIssuer {
			warnings = append(warnings, warning.Mistake(
				"spec.route.certificateIssuer has no effect on an HTTPRoute. Ask the platform team to add a "+
					"certificate to the Gateway, or set spec.route.ingressClass"))
		}
		return warnings
	}
	for _, field := range []struct {
		name, advice string
		isSet        bool
	}{
		{"gateway", "Remove either this field or spec.route.ingressClass", wanted.Gateway != nil},
		{"listener", "Remove either this field or spec.route.ingressClass", wanted.Listener != ""},
		{"timeout", "Ask the platform team to set it in the Ingress controller, or use a Gateway", wanted.Timeout != ""},
	} {
		if field.isSet {
			warnings = append(warnings, warning.Mistake(
				"spec.route.%s has no effect on an Ingress. %s", field.name, field.advice))
		}
	}
	if !hasTLS(app, snap, facts) && slices.ContainsFunc(wanted.Hostnames, snap.Site.Prober.MayProbe) {
		warnings = append(warnings, warning.Hint(
			"the Ingress has no certificate, so the external probe uses HTTP and counts a redirect as success. Set "+
				"spec.route.certificateIssuer to get a certificate. If TLS terminates at a load balancer, probe the "+
				"HTTPS address yourself instead"))
	}
	return warnings
}

// metricsWarnings returns a warning for each process in the spec whose path leads to a port named "metrics", because
// the route then publishes the metrics.
func metricsWarnings(snap *live.Snapshot, running []spec.Process) (warnings []warning.Warning) {
	for _, p := range running {
		if p.Workload == nil || len(p.Ports) == 0 || traffic.PathOf(p) == "" {
			continue
		}
		if traffic.RoutePort(snap, p.Name, spec.PortsOf(p)).Name == "metrics" {
			warnings = append(warnings, warning.Mistake(
				"the route publishes the port named metrics (%d), because it is the first port of spec.%s. List the "+
					"port that serves requests first, or rename this port", p.Ports[0].ContainerPort, p.Field))
		}
	}
	return warnings
}
