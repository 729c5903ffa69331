package route_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnnotationsOfTheSite(t *testing.T) {
	for class, want := range map[string]string{"alb": "public", "''": "public", "other": ""} {
		f := newRouteFixture(t, "ingressClass: alb", "site: {ingressAnnotations: {scheme: public}, ingressClass: "+class+"}")
		f.Expect(f.Field("Ingress shop", "{.metadata.annotations.scheme}")).To(Equal(want), class)
	}
}

func TestWhichAnnotationsAnIngressKeeps(t *testing.T) {
	const existing = `route: {ingress: {
  metadata: {
    name: shop, annotations: {scheme: old, of-others: a, cert-manager.io/cluster-issuer: acme},
    managedFields: [{manager: terdut-operator, fieldsV1: {"f:metadata": {"f:annotations": {
      "f:scheme": {}, "f:cert-manager.io/cluster-issuer": {}}}}}]},
  spec: {ingressClassName: alb}}}
site: {ingressAnnotations: {scheme: new}, ingressClass: %q}`
	for name, c := range map[string]struct{ class, siteClass, want string }{
		"the site never had a default": {"alb", "", `{"scheme": "new"}`},
		"another class is the default": {"alb", "traefik", `{"scheme": "old", "platform.steward.sh/site-had-class": "true"}`},
		"it moves to the default":      {"traefik", "traefik", `{"scheme": "new", "platform.steward.sh/site-had-class": "true"}`},
		"it moves to a third class":    {"internal", "traefik", `{"platform.steward.sh/site-had-class": "true"}`},
	} {
		f := newRouteFixture(t, "certificateIssuer: none, ingressClass: "+c.class, fmt.Sprintf(existing, c.siteClass))
		f.Expect(f.Field("Ingress shop", "{.metadata.annotations}")).To(MatchJSON(c.want), name)
	}
}

func TestProbeOverHTTPIsReported(t *testing.T) {
	f := newRouteFixture(t, "ingressClass: alb", "site: {prober: {domains: [example.com]}}")
	f.Expect(f.Child("Ingress shop").Warnings).To(ConsistOf(ContainSubstring("uses HTTP")))
	f.Edit("route: {certificateIssuer: acme}")
	f.Expect(f.Child("Ingress shop").Warnings).To(BeEmpty())
}

func TestIngressKeepsWhatTheSiteGaveIt(t *testing.T) {
	const existing = `route: {hasCertificate: %t, ingress: {
  metadata: {
    name: shop, annotations: {scheme: internal, of-others: a, cert-manager.io/cluster-issuer: acme},
    managedFields: [{manager: terdut-operator, fieldsV1: {"f:metadata": {"f:annotations": {"f:scheme": {}, "f:cert-manager.io/cluster-issuer": {}}},
      "f:spec": {"f:tls": {}}}}]},
  spec: {ingressClassName: alb, tls: [{secretName: shop.route.tls}]}}}
site: {%s}`
	const (
		issuer     = "certificateIssuer: acme"
		annotation = "ingressAnnotations: {scheme: internal}"
	)
	for _, c := range []struct {
		fields, site   string
		hasCertificate bool
		want           string
	}{
		{"", issuer + ", " + annotation, true, "internal acme shop.route.tls"},
		{"", "", false, "internal acme shop.route.tls"},
		{"", "ingressAnnotations: {scheme: public}", true, "public acme shop.route.tls"},
		{"certificateIssuer: none", issuer, true, "internal  shop.route.tls"},
		{"certificateIssuer: none", issuer, false, "internal  "},
	} {
		f := newRouteFixture(t, "ingressClass: alb, "+c.fields, fmt.Sprintf(existing, c.hasCertificate, c.site))
		const kept = `{.metadata.annotations.scheme} {.metadata.annotations.cert-manager\.io/cluster-issuer} {..secretName}`
		f.Expect(f.Field("Ingress shop", kept)).To(Equal(c.want), "%v", c)
	}
}
