package faults

// routes play routes of both kinds.
func routes() []scenario {
	const (
		theRoute    = "HTTPRoute platform/shop"
		theIngress  = "Ingress platform/shop"
		certificate = "{apiVersion: v1, kind: Secret, metadata: {name: shop.route.tls, namespace: platform}}"
		stranger    = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: api, namespace: payments},
  spec: {team: a, owner: b, %s, route: {hostnames: [a.example.com], ingressClass: traefik}}}`
	)
	start := steps{apply(namespaces)}
	routed := func(name, fields string) step {
		return application(name, web+", route: {hostnames: [a.example.com], "+fields+"}")
	}
	change := func(fields string) step { return patch(theShop, "spec: {route: {"+fields+"}}") }
	isKept := together(shows(theRoute, "{.kind}", "HTTPRoute"), mentions("RouteReady", "HTTPRoute shop stays as it was"))
	noAddress := says(theShop, "Ready", "False RouteNotAccepted")
	forbid := func(kind string) step {
		return does(func(r *run) error {
			r.forbidden = kind
			return nil
		})
	}
	restart := does(func(r *run) error {
		r.start()
		return nil
	})
	return []scenario{
		{name: "route-changes-its-kind", before: start.and(routed("shop", "gateway: {name: public}")), steps: steps{
			change("gateway: null, ingressClass: misspelt, certificateIssuer: acme"), noAddress, isKept,
			change("ingressClass: traefik"), says(theShop, "Ready", "False CertificateMissing"), isKept,
			apply(certificate), ready(theShop), absent(theRoute), omits("RouteReady", "HTTPRoute"),
			change("ingressClass: misspelt"), noAddress,
			change("ingressClass: null, gateway: {name: public}"), ready(theShop), absent(theIngress),
		}},
		{name: "hostname-of-two-applications", before: start.and(routed("shop", "ingressClass: traefik")), steps: steps{
			apply(stranger, web), mentions("RouteReady", "another namespace routes a.example.com too"),
			remove("Application payments/api"), omits("RouteReady", "too"),
			routed("twin", "ingressClass: misspelt"), omits("RouteReady", "too"),
			routed("twin", "gateway: {name: public}"), mentions("RouteReady", "Application twin routes a.example.com too"), ready(theShop),
		}},
		{name: "ingress-without-rights", before: start.and(together(forbid("Ingress"), restart), routed("shop", "gateway: {name: public}")), steps: steps{
			ready(theShop), change("gateway: null, ingressClass: traefik"), mentions("Ready", "the operator has no rights for this kind"),
			says(theShop, "WorkloadReady", "True Ready"), shows(theRoute, "{.kind}", "HTTPRoute"), absent(theIngress),
			forbid(""), ready(theShop), absent(theRoute),
		}},
	}
}
