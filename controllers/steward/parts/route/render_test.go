package route_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	paths "git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// newRouteFixture returns a fixture whose route has the given additional fields, and whose cluster state includes the
// YAML in inputs. The site settings specify no Gateway.
func newRouteFixture(t *testing.T, fields, inputs string) *stewardtest.Fixture {
	t.Helper()
	f := stewardtest.New(t, stewardtest.Web+"route: {hostnames: [shop.example.com], "+fields+"}")
	f.Snap.Site.Gateway = ""
	f.Given(inputs)
	return f
}

func TestKindOfRoute(t *testing.T) {
	const (
		byClass   = "site: {ingressClass: site}\n"
		byBoth    = "site: {ingressClass: site, gateway: infra/public}\n"
		httpRoute = "route: {hasHTTPRoute: true}"
		chosen    = "route: {ingress: {spec: {ingressClassName: old}}}"
		byDefault = "route: {ingress: {metadata: {annotations: {platform.steward.sh/site-default: 'true'}}, spec: {ingressClassName: old}}}"
	)
	for name, c := range map[string]struct{ fields, inputs, class string }{
		"the spec's class":            {"ingressClass: own", byBoth + httpRoute, "own"},
		"the site's class":            {"", byClass, "site"},
		"the site's Gateway is first": {"", byBoth, ""},
		"the spec's Gateway":          {"gateway: {name: own}", byClass + byDefault, ""},
		"the spec's listener":         {"listener: https", byBoth + byDefault, ""},
		"the site loses its Gateway":  {"", byClass + httpRoute, ""},
		"the site gets a Gateway":     {"", byBoth + byDefault, "old"},
		"the site loses its class":    {"", byDefault, "old"},
		"the spec loses its class":    {"", byBoth + chosen, ""},
		"the same, without a Gateway": {"", byClass + chosen, "site"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRouteFixture(t, c.fields, c.inputs)
			f.Expect(f.Child("HTTPRoute shop").Object != nil).To(Equal(c.class == ""))
			f.Expect(f.Field("Ingress shop", "{.spec.ingressClassName}")).To(Equal(c.class))
			if c.class != "" {
				mark := f.Field("Ingress shop", `{.metadata.annotations.platform\.steward\.sh/site-default}`)
				f.Expect(mark == "true").To(Equal(c.fields == ""))
			}
		})
	}
}

func TestCertificateOfIngress(t *testing.T) {
	const (
		site = "site: {certificateIssuer: site}\n"
		own  = "route: {hasCertificate: true}"
		tls  = `{.metadata.annotations.cert-manager\.io/cluster-issuer}/{.spec.tls[*].secretName}`
	)
	for _, c := range []struct{ fields, inputs, want, scheme string }{
		{"", "", "/", "http"},
		{"", site, "site/shop.route.tls", "https"},
		{"certificateIssuer: own", site, "own/shop.route.tls", "https"},
		{"certificateIssuer: none", site, "/", "http"},
		{"certificateIssuer: none", site + own, "/shop.route.tls", "https"},
	} {
		f := newRouteFixture(t, "ingressClass: traefik, "+c.fields, c.inputs)
		f.Expect(f.Field("Ingress shop", tls)).To(Equal(c.want), "%v", c)
		f.Expect(route.URL(f.App, f.Snap, &f.Facts.Route)).To(Equal(c.scheme+"://shop.example.com"), "%v", c)
	}
}

func TestWhatARouteCannotExpress(t *testing.T) {
	const site = "site: {gateway: infra/public, gatewayListener: https, certificateIssuer: site}"
	for _, c := range []struct{ fields, child, want string }{
		{"timeout: 0s", "HTTPRoute shop", ""},
		{"certificateIssuer: none", "HTTPRoute shop", ""},
		{"certificateIssuer: own", "HTTPRoute shop", "spec.route.certificateIssuer has no effect on an HTTPRoute"},
		{"ingressClass: a", "Ingress shop", ""},
		{"ingressClass: a, timeout: 0s", "Ingress shop", "spec.route.timeout has no effect on an Ingress"},
		{"ingressClass: a, listener: https", "Ingress shop", "spec.route.listener has no effect"},
		{"ingressClass: a, gateway: {name: a}", "Ingress shop", "spec.route.gateway has no effect"},
	} {
		f := newRouteFixture(t, c.fields, site)
		f.Expect(f.Child(c.child).Object).NotTo(BeNil())
		if c.want == "" {
			f.Expect(f.Child(c.child).Warnings).To(BeEmpty(), c.fields)
		} else {
			f.Expect(f.Child(c.child).Warnings).To(ConsistOf(HavePrefix(c.want)))
		}
	}
}

func TestIngressLeadsToWorkers(t *testing.T) {
	f := stewardtest.New(t, stewardtest.Web+`route: {hostnames: [a.example.com, "*.example.org"], ingressClass: traefik}
workers: [{name: stream, path: /stream, ports: [{name: http, containerPort: 4000}]}]`)
	f.Expect(yaml.UnmarshalStrict([]byte("service: {}"), &f.Snap.Workload)).To(Succeed())
	f.Snap.Processes[kinds.Deployment.Named("shop-stream")] = f.Snap.Workload
	f.Expect(f.Field("Ingress shop", "{.spec.rules[*].host}")).To(Equal("a.example.com *.example.org"))
	f.Expect(f.Field("Ingress shop", "{range .spec.rules[1].http.paths[*]}{.path} {.pathType} {..name}:{..number}, {end}")).
		To(Equal("/ Prefix shop:80, /stream Prefix shop-stream:4000, "))
}

func TestFormerRouteOverlaps(t *testing.T) {
	for name, c := range map[string]struct {
		status         metav1.ConditionStatus
		generation     int64
		ready, created time.Duration
		keeps          bool
	}{
		"ready for long enough":        {metav1.ConditionTrue, 1, time.Minute, time.Hour, false},
		"not ready":                    {metav1.ConditionFalse, 1, time.Minute, time.Hour, true},
		"ready for an earlier spec":    {metav1.ConditionTrue, 0, time.Minute, time.Hour, true},
		"ready for a moment":           {metav1.ConditionTrue, 1, time.Second, time.Hour, true},
		"the status has missed a step": {metav1.ConditionTrue, 1, time.Hour, time.Second, true},
	} {
		f := newRouteFixture(t, "ingressClass: traefik", "route: {hasHTTPRoute: true, ingress: {}}")
		f.Facts.Route.Created = f.Snap.Now.Add(-c.created)
		f.App.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionRouteReady, Status: c.status, ObservedGeneration: c.generation,
			LastTransitionTime: metav1.NewTime(f.Snap.Now.Add(-c.ready)),
		}}
		f.Expect(decide(f).Former == route.FormerServes).To(Equal(c.keeps), name)
		f.App.Spec.Route = nil
		f.Expect(decide(f).Former).To(Equal(route.FormerEnds), "a removed route waits for nothing")
	}
}

// TestFields checks fields that the golden files do not cover. The inputs of each case are added to the fixture.
func TestFields(t *testing.T) {
	for name, c := range map[string]struct{ spec, inputs, child, path, want string }{
		"listener of the site": {
			stewardtest.Web + "route: {}", "site: {gatewayListener: https}",
			"HTTPRoute shop", "{..sectionName}", "https",
		},
		"listener of another Gateway": {
			stewardtest.Web + "route: {gateway: {name: own}}", "site: {gatewayListener: https}",
			"HTTPRoute shop", "{..sectionName}", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.spec)
			f.Given(c.inputs)
			f.Expect(f.Child(c.child).Object).NotTo(BeNil())
			f.Expect(f.Field(c.child, c.path)).To(Equal(c.want))
		})
	}
}

func TestRouteToTheMetricsPortWarns(t *testing.T) {
	const metricsFirst = "ports: [{name: metrics, containerPort: 9090}, {name: http, containerPort: 80}]"
	f := newRouteFixture(t, "", permitsLogin)
	f.Edit("workload: {ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 9090}]}")
	f.Edit("workers: [{name: api, " + metricsFirst + "}]")
	f.Expect(f.Child("HTTPRoute shop").Warnings).To(BeEmpty())

	f.Edit("{workload: {" + metricsFirst + "}, workers: [{name: api, path: /api, " + metricsFirst + "}]}")
	f.Expect(f.Child("HTTPRoute shop").Warnings).To(BeEmpty())

	f.Snap.Routes = [][]paths.Path{{{Prefix: "/", Service: "shop", Port: 9090}, {Prefix: "/api", Service: "shop-api", Port: 9090}}}
	f.Expect(f.Child("HTTPRoute shop").Warnings).To(ConsistOf(
		ContainSubstring("the port named metrics (9090), because it is the first port of spec.workload."),
		ContainSubstring("spec.workers[api].")))
}
