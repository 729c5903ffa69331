package site_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

func TestPeersFlag(t *testing.T) {
	g := NewWithT(t)
	var peers site.Peers
	values := []string{"gateway:infra:app=traefik", "gateway:edge:a=b,example.com/c=d", "prometheus:none"}
	for _, value := range values {
		g.Expect(peers.Set(value)).To(Succeed())
	}
	for _, value := range []string{
		"", "gateway", "gateway:infra", "gateway:infra:", "gateway::a=b", "gateway:*:a=b", "gateway:infra:a", "grafana:none",
	} {
		g.Expect(peers.Set(value)).NotTo(Succeed(), value)
	}
	g.Expect(peers.String()).To(Equal(strings.Join(values, " ")))
}
