package gitprovider_test

import (
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

func TestRateLimits(t *testing.T) {
	for name, c := range map[string]struct {
		code   int
		header http.Header
		body   string
		wait   time.Duration
	}{
		"primary":     {403, http.Header{"X-Ratelimit-Remaining": {"0"}, "X-Ratelimit-Reset": {"1600"}}, `{"message": "API rate limit exceeded"}`, 10 * time.Minute},
		"secondary":   {403, nil, `{"message": "You have exceeded a secondary rate limit"}`, time.Minute},
		"retry after": {429, http.Header{"Retry-After": {"30"}}, "Retry later", 30 * time.Second},
	} {
		g, start, requests := NewWithT(t), time.Unix(1000, 0), &atomic.Int32{}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			requests.Add(1)
			maps.Copy(w.Header(), c.header)
			http.Error(w, c.body, c.code)
		}))
		t.Cleanup(server.Close)
		var elapsed time.Duration
		clients := gitprovider.NewClients(nil, func() time.Time { return start.Add(elapsed) })
		for _, elapsed = range []time.Duration{0, c.wait - time.Second, c.wait} {
			g.Expect(must(clients.For(server.URL, "token", nil)).Get(server.URL)).Error().To(And(Not(refused), MatchError(ContainSubstring("rate limit"))), name)
			g.Expect(requests.Load()).To(BeEquivalentTo(1+elapsed/c.wait), name)
		}
	}
}

func TestPrivateCA(t *testing.T) {
	g, clients := NewWithT(t), gitprovider.NewClients(nil, time.Now)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"message": ["s3cret has expired"]}`, http.StatusForbidden)
	}))
	defer server.Close()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	g.Expect(must(clients.For(server.URL, "s3cret", nil)).Get(server.URL)).Error().To(MatchError(ContainSubstring("unknown authority")))
	g.Expect(must(clients.For(server.URL, "s3cret", ca)).Get(server.URL)).Error().To(MatchError(HaveSuffix("status 403: [*** has expired]")))
	g.Expect(clients.For(server.URL, "s3cret", []byte("text"))).Error().To(MatchError(ContainSubstring("does not contain a certificate")))
}

func TestExpiredTokenOnGitLab(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"error": "invalid_token", "error_description": "Token is expired."}`, http.StatusUnauthorized)
	}))
	defer server.Close()
	account := must(gitprovider.NewClients(nil, time.Now).For(server.URL, "s3cret", nil))
	NewWithT(t).Expect(account.Get(server.URL)).Error().To(MatchError(HaveSuffix("status 401: Token is expired.")))
}
