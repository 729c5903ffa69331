package route_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const (
	office       = "filters: [{group: traefik.io, kind: Middleware, name: office}]"
	login        = "annotations: {login: canary}"
	permitsLogin = "site: {gateway: infra/public, routeAnnotationKeys: [login, scheme, cert-manager.io/issuer], " +
		"ingressAnnotations: {scheme: internal}}\n"
)

func TestProtectionThatCannotBeHadStalls(t *testing.T) {
	const ingressSite = "site: {ingressClass: a}"
	for _, c := range []struct{ fields, inputs, child, reason, says string }{
		{office, permitsLogin, "HTTPRoute shop", "", ""},
		{"ingressClass: a, " + login, permitsLogin, "Ingress shop", "", ""},
		{"ingressClass: a, " + office, permitsLogin, "Ingress shop", "Invalid", "filters need an HTTPRoute"},
		{office, ingressSite, "Ingress shop", "RouteNotAccepted", "filters need an HTTPRoute"},
		{"gateway: {name: a}, " + login, permitsLogin, "HTTPRoute shop", "Invalid", "annotations need an Ingress"},
		{login, permitsLogin, "HTTPRoute shop", "RouteNotAccepted", "annotations need an Ingress"},
		{office + ", " + login, permitsLogin, "HTTPRoute shop", "Invalid", "both filters and annotations"},
		{login, ingressSite, "Ingress shop", "RouteNotAccepted", `"login", which the site settings do not permit`},
		{"ingressClass: a, annotations: {scheme: canary}", permitsLogin, "Ingress shop", "RouteNotAccepted", "operator already sets"},
		{"ingressClass: a, annotations: {cert-manager.io/issuer: canary}", permitsLogin, "Ingress shop", "Invalid", "reserved"},
	} {
		f := newRouteFixture(t, c.fields, c.inputs)
		f.Expect(f.SkipReason(c.child)).To(Equal(c.reason), c.fields)
		if problem := f.Child(c.child).SkipApply; problem != nil {
			f.Expect(problem.Stalled).To(BeTrue(), c.fields)
			f.Expect(problem.Message).To(And(ContainSubstring(c.says), Not(ContainSubstring("canary"))))
		}
	}
}

func TestWorkersPassTheFilters(t *testing.T) {
	f := newRouteFixture(t, office, permitsLogin)
	f.Edit("workers: [{name: stream, path: /stream, ports: [{name: http, containerPort: 4000}]}]")
	f.Given("workload: {service: {}}")
	f.Snap.Processes[kinds.Deployment.Named("shop-stream")] = f.Snap.Workload
	f.Expect(f.Field("HTTPRoute shop", "{range .spec.rules[*]}{..path.value}:{..extensionRef.name} {end}")).
		To(Equal("/:office /stream:office "))
}

func TestStalledIngressIsNotReplaced(t *testing.T) {
	f := newRouteFixture(t, "ingressClass: new, "+login, "route: {ingress: {spec: {ingressClassName: old}}}")
	f.Expect(f.Child("Ingress shop").Obsolete).To(BeFalse())
	f.Given(permitsLogin)
	f.Expect(f.Child("Ingress shop").Obsolete).To(BeTrue())
}

func TestFormerRouteNeedsProtection(t *testing.T) {
	const (
		filtered  = "route: {hasHTTPRoute: true, " + office + "}"
		annotated = "route: {ingress: {metadata: {annotations: {login: a, platform.steward.sh/route-annotations: login}}}}"
	)
	for name, c := range map[string]struct {
		fields, former string
		keeps          bool
	}{
		"a protected HTTPRoute":      {"ingressClass: a, " + login, filtered, true},
		"an open HTTPRoute":          {"ingressClass: a, " + login, "route: {hasHTTPRoute: true}", false},
		"a protected Ingress":        {office, annotated, true},
		"annotations of others":      {office, "route: {ingress: {metadata: {annotations: {scheme: internal}}}}", false},
		"no protection is asked for": {"ingressClass: a", "route: {hasHTTPRoute: true}", true},
		"the successor is stalled":   {"ingressClass: a, annotations: {other: a}", "route: {hasHTTPRoute: true}", true},
	} {
		f := newRouteFixture(t, c.fields, permitsLogin+c.former)
		f.Expect(decide(f).Former == route.FormerServes).To(Equal(c.keeps), name)
	}
}

func TestPathOfTheWorkload(t *testing.T) {
	for path, url := range map[string]string{"/": "https://shop.example.com", "/api": "https://shop.example.com/api"} {
		f := newRouteFixture(t, "path: "+path, permitsLogin)
		f.Expect(f.Field("HTTPRoute shop", "{..path.value}")).To(Equal(path))
		f.Expect(route.URL(f.App, f.Snap, &f.Facts.Route)).To(Equal(url))
	}
}

func TestWorkerCannotHaveThePathOfTheWorkload(t *testing.T) {
	f := newRouteFixture(t, "path: /api", permitsLogin)
	f.Edit("workers: [{name: api, path: /api/, " + stewardtest.TwoPorts + "}]")
	f.Expect(f.SkipReason("HTTPRoute shop")).To(Equal("Invalid"))
}

func TestCacheKeepsOnlyTheNamesOfCertificates(t *testing.T) {
	g := NewWithT(t)
	secret := &metav1.ObjectMeta{Name: "shop.route.tls", Annotations: map[string]string{"cert-manager.io/alt-names": "a", "b": "c"}}
	g.Expect(route.CachedAnnotations(secret)).To(Equal(map[string]string{"cert-manager.io/alt-names": "a"}))
	secret.Name = "other"
	g.Expect(route.CachedAnnotations(secret)).To(BeNil())
}
