package faults

import (
	"time"
)

// routeScenarios cover an Application's HTTPRoute or Ingress.
func routeScenarios() []scenario {
	const (
		shopHTTPRoute         = "HTTPRoute platform/shop"
		shopIngress           = "Ingress platform/shop"
		apiApplication        = "Application platform/api"
		byGateway             = "gateway: {name: public}"
		paths                 = "{.spec.rules[*].matches[*].path.value}"
		filters               = "{.spec.rules[*].filters[*].extensionRef.name}"
		annotations           = "{.metadata.annotations.login} {.metadata.annotations.limit}"
		certificateYAML       = "{apiVersion: v1, kind: Secret, metadata: {name: shop.route.tls, namespace: platform}}"
		tenantApplicationYAML = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: api, namespace: payments},
  spec: {team: a, owner: b, %s, route: {hostnames: [a.example.com], ingressClass: traefik}}}`
	)
	start := steps{apply(namespacesYAML)}
	applyRouted := func(name, fields string) step {
		return applyApplication(name, webSpec+", route: {hostnames: [a.example.com], "+fields+"}")
	}
	patchRoute := func(fields string) step { return patch(shopApplication, "spec: {route: {"+fields+"}}") }
	filter := func(name string) string {
		return "filters: [{group: traefik.io, kind: Middleware, name: " + name + "}]"
	}
	issueCertificateFor := func(names string) step {
		return apply("{apiVersion: v1, kind: Secret, metadata: {name: shop.route.tls, namespace: platform, "+
			"annotations: {cert-manager.io/alt-names: %q}}}", names)
	}
	issueCertificateFrom := func(issuer string) step {
		return apply("{apiVersion: v1, kind: Secret, metadata: {name: shop.route.tls, namespace: platform, "+
			"annotations: {cert-manager.io/alt-names: a.example.com, cert-manager.io/issuer-name: %s}}}", issuer)
	}
	applyWithLogin := applyRouted("shop", "ingressClass: traefik, annotations: {login: staff}")
	expectHTTPRouteKept := together(
		expectField(shopHTTPRoute, "{.kind}", "HTTPRoute"),
		expectMessage("RouteReady", "HTTPRoute shop is kept unchanged"),
	)
	expectNotAccepted := expectCondition(shopApplication, "Ready", "False RouteNotAccepted")
	forbid := func(kind string) step {
		return action(func(r *run) error {
			r.forbiddenKind = kind
			return nil
		})
	}
	restart := action(func(r *run) error {
		r.startOperator()
		return nil
	})
	// The second version has its own login, and needs no filter.
	withOwnLogin := start.and(
		applyRouted("shop", byGateway+", "+filter("login")),
		patch(shopApplication, "spec: {workload: {image: 'example.com/shop:2'}, route: {filters: null}}"),
	)
	return []scenario{
		{
			name:   "route-changes-its-kind",
			before: start.and(applyRouted("shop", "gateway: {name: public}")),
			steps: steps{
				patchRoute("gateway: null, ingressClass: misspelt, certificateIssuer: acme"), expectNotAccepted,
				expectHTTPRouteKept,
				patchRoute("ingressClass: traefik"),
				expectCondition(shopApplication, "Ready", "False CertificateMissing"), expectHTTPRouteKept,
				apply(certificateYAML), expectReady(shopApplication), expectAbsent(shopHTTPRoute),
				expectMessageWithout("RouteReady", "HTTPRoute"),
				patchRoute("ingressClass: misspelt"), expectNotAccepted,
				patchRoute("ingressClass: null, gateway: {name: public}"), expectReady(shopApplication),
				expectAbsent(shopIngress),
			},
		},
		{
			name: "issuer-does-not-answer",
			before: start.and(
				issueCertificateFrom("acme"), applyRouted("shop", "ingressClass: traefik, certificateIssuer: acme"),
			),
			steps: steps{
				expectMessageWithout("RouteReady", "not be renewed"),
				patchRoute("certificateIssuer: misspelt"), expectReady(shopApplication),
				expectMessage("RouteReady", "was issued by acme, and will not be renewed until ClusterIssuer misspelt issues"),
				issueCertificateFrom("misspelt"), expectMessageWithout("RouteReady", "not be renewed"),
			},
		},
		{
			name:   "hostname-of-two-applications",
			before: start.and(applyRouted("shop", "ingressClass: traefik")),
			steps: steps{
				apply(tenantApplicationYAML, webSpec),
				expectCondition("Application payments/api", "Stalled", "True RouteNotAccepted"),
				expectAbsent("Ingress payments/api", "HTTPRoute payments/api"),
				remove("Application payments/api"), expectMessageWithout("RouteReady", "also has a route"),
				applyRouted("twin", "ingressClass: misspelt"), expectMessageWithout("RouteReady", "also has a route"),
				applyRouted("twin", "gateway: {name: public}"),
				expectMessage("RouteReady", "Application twin also has a route for a.example.com"),
				expectReady(shopApplication),
			},
		},
		{name: "route-is-split", before: start.and(applyRouted("shop", byGateway)), steps: steps{
			applyRouted("api", byGateway+", path: /api"), expectReady(shopApplication, apiApplication),
			expectMessageWithout("RouteReady", "also has a route"),
			expectField(apiApplication, "{.status.url}", "https://a.example.com/api"),
			applyRouted("api", byGateway),
			expectMessage("RouteReady", "Application api also has a route for a.example.com"),
		}},
		{name: "path-waits-for-its-successor", before: start.and(applyRouted("shop", byGateway)), steps: steps{
			applyRouted("api", "ingressClass: misspelt"), patchRoute("path: /shop"),
			expectField(shopHTTPRoute, paths, "/shop /"),
			expectMessage("RouteReady", "/ stays on shop:8080 until Application api serves it"),
			applyRouted("api", "ingressClass: traefik"), advanceClock(time.Minute),
			expectField(shopHTTPRoute, paths, "/shop"), expectReady(shopApplication, apiApplication),
		}},
		{name: "protection-is-not-checked", before: start.and(applyRouted("shop", byGateway)), steps: steps{
			expectMessage("RouteReady", "has accepted the route for a.example.com"),
			expectMessageWithout("RouteReady", "cannot verify"),
			patchRoute(filter("missing")), expectReady(shopApplication),
			expectMessage("RouteReady", "cannot verify spec.route.filters"),
			patchRoute("gateway: null, filters: null, ingressClass: traefik, annotations: {login: staff}"),
			expectReady(shopApplication), expectMessage("RouteReady", "cannot verify spec.route.annotations"),
			expectMessageWithout("RouteReady", "warning"),
		}},
		{name: "rollback-brings-the-login-back", before: withOwnLogin, steps: steps{
			expectField(shopHTTPRoute, filters, ""),
			rollBack(1), expectRolledBack(), expectField(shopHTTPRoute, filters, "login"),
			cancelRollback(), expectReady(shopApplication), expectField(shopHTTPRoute, filters, ""),
		}},
		{name: "revert-brings-the-login-back", before: withOwnLogin, steps: steps{
			release("1"), expectReady(shopApplication), expectField(shopHTTPRoute, filters, "login"),
			patch("Service platform/shop", "metadata: {annotations: {platform.steward.sh/route: null}}"),
			expectField(shopHTTPRoute, filters, ""),
		}},
		{name: "rollback-stacks-no-logins", before: withOwnLogin.and(patchRoute(filter("sso"))), steps: steps{
			rollBack(1), expectRolledBack(), expectField(shopHTTPRoute, filters, "sso"),
		}},
		{
			name:   "kept-filter-ends-without-its-release",
			before: start.and(applyRouted("shop", byGateway+", "+filter("login"))),
			steps: steps{
				patch(shopApplication, "spec: {workload: {image: 'example.com/shop:broken'}, route: {filters: null}}"),
				rollBack(1), expectRolledBack(), expectField(shopHTTPRoute, filters, "login"),
				expectMessage("RouteReady", "restore Middleware login too"),
				release("3"), expectReady(shopApplication), expectField(shopHTTPRoute, filters, ""),
				expectEvent("the route loses Middleware login, although the release of revision 2 has not succeeded"),
			},
		},
		{
			name:   "stalled-route-keeps-its-filters",
			before: start.and(applyRouted("shop", byGateway+", "+filter("office"))),
			steps: steps{
				patchRoute("hostnames: [a.example.com, b.example.com], ingressClass: traefik, " + filter("login")),
				expectCondition(shopApplication, "Stalled", "True Invalid"), expectAbsent(shopIngress),
				expectField(shopHTTPRoute, "{.spec.hostnames[*]} "+filters, "a.example.com office login"),
				patchRoute("gateway: null, filters: null, annotations: {login: staff}"), expectReady(shopApplication),
				expectField(shopIngress, annotations, "staff "), expectAbsent(shopHTTPRoute),
			},
		},
		{name: "stalled-route-keeps-its-annotations", before: start.and(applyWithLogin), steps: steps{
			patchRoute("hostnames: [a.example.com, b.example.com], ingressClass: other, annotations: {login: all, " +
				"limit: '5', snippet: a}"),
			expectCondition(shopApplication, "Stalled", "True RouteNotAccepted"),
			expectField(shopIngress, annotations, "staff 5"),
			expectField(shopIngress, "{.spec.ingressClassName} {.spec.rules[*].host}", "traefik a.example.com"),
			applyWithLogin, patchRoute("annotations: {limit: null, snippet: null}"),
			expectReady(shopApplication), expectField(shopIngress, annotations, "staff "),
		}},
		{name: "open-route-has-no-overlap", before: start.and(applyRouted("shop", byGateway)), steps: steps{
			patchRoute("gateway: null, ingressClass: misspelt, annotations: {snippet: a}"),
			expectField(shopHTTPRoute, paths, "/"), expectAbsent(shopIngress),
			patchRoute("annotations: {snippet: null, login: staff}"), expectNotAccepted, expectAbsent(shopHTTPRoute),
		}},
		{
			name:   "certificate-lacks-a-hostname",
			before: start.and(issueCertificateFor("a.example.com"), applyWithLogin),
			steps: steps{
				expectReady(shopApplication), expectMessageWithout("RouteReady", "does not cover"),
				patchRoute("hostnames: [a.example.com, b.example.com]"), expectReady(shopApplication),
				expectMessage("RouteReady", "the certificate does not cover b.example.com,"),
				issueCertificateFor("*.example.com"), expectMessageWithout("RouteReady", "does not cover"),
			},
		},
		{
			name:   "ingress-without-rights",
			before: start.and(together(forbid("Ingress"), restart), applyRouted("shop", "gateway: {name: public}")),
			steps: steps{
				expectReady(shopApplication),
				patchRoute("gateway: null, ingressClass: traefik"),
				expectMessage("Ready", "the operator lacks permissions for this kind"),
				expectCondition(shopApplication, "WorkloadReady", "True Ready"),
				expectField(shopHTTPRoute, "{.kind}", "HTTPRoute"), expectAbsent(shopIngress),
				forbid(""), expectReady(shopApplication), expectAbsent(shopHTTPRoute),
			},
		},
	}
}
