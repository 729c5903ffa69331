package cluster

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"

	"github.com/onsi/ginkgo/v2"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// Webhook is an HTTP server that records Alertmanager notifications, and is reachable from pods. It responds with "ok",
// as a Slack webhook does.
type Webhook struct {
	// URL is the address to which pods send notifications.
	URL string

	mu     sync.Mutex
	bodies []string
}

// StartWebhook starts a Webhook on the IP address of the first node. The server stops when the calling Ginkgo spec is
// cleaned up.
func StartWebhook() *Webhook {
	ginkgo.GinkgoHelper()
	hook := &Webhook{}
	server := &httptest.Server{Listener: must(net.Listen("tcp", node.Address+":0")), Config: &http.Server{Handler: hook}}
	server.Start()
	ginkgo.DeferCleanup(server.Close)
	hook.URL = server.URL
	return hook
}

// ServeHTTP records the body of a request.
func (h *Webhook) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.bodies = append(h.bodies, string(body))
	// A write error only means that the sender has disconnected.
	_, _ = io.WriteString(w, "ok")
}

// Received returns the bodies of all requests so far.
func (h *Webhook) Received() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.bodies)
}
