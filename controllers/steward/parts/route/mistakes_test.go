package route_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
)

func TestRewriteThatCannotWorkIsRejected(t *testing.T) {
	const (
		key       = "nginx.ingress.kubernetes.io/rewrite-target"
		permitted = "site: {routeAnnotationKeys: [" + key + "]}"
		published = "route: {ingress: {metadata: {annotations: {" + key + ": '%s', platform.steward.sh/route-annotations: " + key + "}}}}"
	)
	for target, isRejected := range map[string]bool{"/$1": true, "/v1/${2}": true, "/": true, "/v1$uri": false, "/maintenance": false} {
		f := newRouteFixture(t, fmt.Sprintf("ingressClass: a, path: /api, annotations: {%s: '%s'}", key, target), permitted)
		f.Expect(f.SkipReason("Ingress shop") == "Invalid").To(Equal(isRejected), target)
		f.Given(fmt.Sprintf(published, target))
		f.Expect(f.SkipReason("Ingress shop")).NotTo(Equal("Invalid"), target)
	}
}

func TestOnlyALiveRouteLeadsToTheMetrics(t *testing.T) {
	const port = "{..backendRefs[0].port}"
	f := newRouteFixture(t, office, permitsLogin)
	f.Edit("workload: {ports: [{name: metrics, containerPort: 9090}, {name: http, containerPort: 8080}]}")
	f.Expect(f.Field("HTTPRoute shop", port)).To(Equal("8080"))
	f.Expect(f.Child("HTTPRoute shop").Warnings).To(BeEmpty())

	f.Snap.Routes = [][]route.Path{{{Prefix: "/", Service: "shop", Port: 9090}}}
	f.Expect(f.Field("HTTPRoute shop", port)).To(Equal("9090"))
	f.Expect(f.Child("HTTPRoute shop").Warnings).To(ConsistOf(ContainSubstring("publishes the port named metrics")))
}
