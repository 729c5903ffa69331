package export

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/time/rate"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

const manyTeams = 2 * parallel.Limit

// serverWithManyTeams returns a server that is reached without a network, so that a test can use a fake clock. The names
// of its teams all map to the same resource name, so the export depends on their order.
func serverWithManyTeams(t *testing.T) (*refserver.Server, Options) {
	g := NewWithT(t)
	server, err := refserver.New(refserver.Options{SkipValidation: true, Latency: 50 * time.Millisecond})
	g.Expect(err).NotTo(HaveOccurred())
	_, key, err := server.AddUser("admin")
	g.Expect(err).NotTo(HaveOccurred())
	for i := range manyTeams {
		team, createErr := server.Admin().CreateTeam(t.Context(), fmt.Sprintf("team %c", 'ぁ'+i))
		g.Expect(createErr).NotTo(HaveOccurred())
		source := terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: fmt.Sprint("source-", i)}
		g.Expect(server.Admin().CreateIntegration(t.Context(), team.ID, source)).NotTo(BeNil())
	}
	return server, Options{URL: "http://terdut.invalid", APIKey: key, Transport: server.Transport(), Namespace: "oncall"}
}

func TestExportRespectsARateLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server, options := serverWithManyTeams(t)
		unlimited := run(t, options)
		g.Expect(unlimited.Objects).To(HaveLen(2 * manyTeams))

		const retryAfter = 3 * time.Second
		limiter := rate.NewLimiter(2, 10)
		var mu sync.Mutex
		var rejected time.Time
		server.SetFault(func(*http.Request, string) refserver.Fault {
			mu.Lock()
			defer mu.Unlock()
			// Allow for the requests that were already on their way.
			if since := time.Since(rejected); since > time.Second && since < retryAfter {
				t.Errorf("a request arrived %s after a 429", since)
			}
			if limiter.Allow() {
				return nil
			}
			rejected = time.Now()
			return refserver.TooManyRequests(retryAfter)
		})
		g.Expect(run(t, options)).To(Equal(unlimited))
		g.Expect(rejected).NotTo(BeZero())
	})
}

func TestExportGivesUpOnAServerThatKeepsRejecting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		server, options := serverWithManyTeams(t)
		server.SetFault(refserver.On(wire.GetEscalation, refserver.TooManyRequests(0)))
		server.ResetRequests()
		exporter, err := New(options)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(exporter.Run(t.Context())).Error().To(MatchError(terdutapi.ErrRateLimited))
		g.Expect(server.Calls("GET")).To(HaveLen(2 + parallel.Limit + maxRejections))
	})
}
