package site_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

func TestProberCheck(t *testing.T) {
	g := NewWithT(t)
	valid := site.Prober{Address: "blackbox.monitoring.svc:9115", Module: "steward", Domains: site.Domains{"example.com"}}
	g.Expect(valid.Check()).To(Succeed())
	g.Expect((&site.Prober{}).Check()).To(Succeed())
	for _, address := range []string{"", "blackbox", "http://blackbox:9115", "blackbox:0", "blackbox:9115/probe"} {
		p := site.Prober{Address: address, Module: valid.Module, Domains: valid.Domains}
		g.Expect(p.Check()).To(MatchError(HavePrefix("--steward-prober-address")), address)
	}
	g.Expect((&site.Prober{Address: valid.Address, Domains: valid.Domains}).Check()).
		To(MatchError(HavePrefix("--steward-prober-module")))
	for _, domains := range []string{"", "com", "*.example.com", "example.com,cluster.local", "prod.svc", "192.0.2.1", "a.localhost"} {
		p := site.Prober{Address: valid.Address, Module: valid.Module}
		g.Expect(p.Domains.Set(domains)).To(Succeed())
		g.Expect(p.Check()).To(MatchError(HavePrefix("--steward-prober-domains")), domains)
	}
}

func TestProberStaysWithinItsDomains(t *testing.T) {
	prober := site.Prober{Domains: site.Domains{"example.com"}}
	for host, want := range map[string]bool{
		"example.com":             true,
		"a.b.example.com":         true,
		"badexample.com":          false,
		"example.com.example.org": false,
	} {
		NewWithT(t).Expect(prober.MayProbe(host)).To(Equal(want), host)
	}
}
