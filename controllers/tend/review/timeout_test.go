package review

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

// slowServer delays the requests to a Git server. Like Gitea, it discards a write whose client hangs up.
type slowServer struct {
	next        http.RoundTripper
	read, write time.Duration
}

func (s *slowServer) RoundTrip(request *http.Request) (*http.Response, error) {
	delay := s.write
	if request.Method == http.MethodGet {
		delay = s.read
	}
	select {
	case <-time.After(delay):
		return s.next.RoundTrip(request)
	case <-request.Context().Done():
		return nil, request.Context().Err()
	}
}

// onSlowServer runs a test for each provider, on the fake clock.
func onSlowServer(t *testing.T, test func(*world, *slowServer)) {
	for _, provider := range []string{v1alpha1.Gitea, v1alpha1.GitHub, v1alpha1.GitLab} {
		t.Run(provider, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				server := &slowServer{next: w}
				w.class.Spec.Git.Provider, w.reviewer.Git = provider, gitprovider.NewClients(server, time.Now)
				test(w, server)
			})
		})
	}
}

func TestSlowWritesFinish(t *testing.T) {
	onSlowServer(t, func(w *world, server *slowServer) {
		server.write = 25 * time.Second
		w.expectReconcile("InReview InReview")
		w.app.Generation++
		w.app.Spec.Promotion = nil
		w.expectReconcile("Rejected Rejected")
		w.Expect(w.git.Branches).To(HaveLen(1))
	})
}

func TestHangingServerIsReported(t *testing.T) {
	onSlowServer(t, func(w *world, server *slowServer) {
		server.read, server.write = time.Hour, time.Hour
		w.expectReconcile("Sandbox Unreachable")
		w.Expect(w.message()).To(HaveSuffix("no response within 10s"))
		server.read = 0
		w.expectReconcile("Sandbox Unreachable")
		w.Expect(w.message()).To(HaveSuffix("no response within 30s"))
		server.write = 0
		w.expectReconcile("InReview InReview")
		w.Expect(w.git.Pulls).To(HaveLen(1))
	})
}
