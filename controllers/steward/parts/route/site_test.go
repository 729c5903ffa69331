package route_test

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnnotationsOfTheSite(t *testing.T) {
	for class, want := range map[string]string{"alb": "public", "''": "public", "other": ""} {
		f := newRouteFixture(t, "ingressClass: alb", "site: {ingressAnnotations: {scheme: public}, ingressClass: "+class+"}")
		f.Expect(f.Field("Ingress shop", "{.metadata.annotations.scheme}")).To(Equal(want), class)
	}
}

func TestProbeOverHTTPIsReported(t *testing.T) {
	f := newRouteFixture(t, "ingressClass: alb", "site: {prober: {domains: [example.com]}}")
	f.Expect(f.Child("Ingress shop").Warnings).To(ConsistOf(ContainSubstring("uses HTTP")))
	f.Edit("route: {certificateIssuer: acme}")
	f.Expect(f.Child("Ingress shop").Warnings).To(BeEmpty())
}
