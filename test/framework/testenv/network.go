package testenv

import (
	"fmt"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"syscall"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// Network simulates the cluster network between the operator and terdut-server. It routes each request for a
// TerdutServer's Service to an in-process reference server. It implements http.RoundTripper and is safe for concurrent
// use.
type Network struct {
	mu    sync.Mutex
	hosts map[string]*Peer
	// all lists every server that was started, including servers that a later call of Serve has replaced.
	all []*Peer
}

// Peer is a reference server that is reachable through a [Network].
type Peer struct {
	*refserver.Server
	down atomic.Bool
}

// SetDown starts or ends a simulated outage. While the server is down, requests to it fail with "connection refused".
func (p *Peer) SetDown(down bool) { p.down.Store(down) }

// Serve starts a new reference server, and routes the requests for a TerdutServer's Service to it. Until Serve is
// called, requests for that Service fail with a DNS error.
func (n *Network) Serve(namespace, name string, options refserver.Options) (*Peer, error) {
	server, err := refserver.New(options)
	if err != nil {
		return nil, fmt.Errorf("start a reference server for %s/%s: %w", namespace, name, err)
	}
	peer := &Peer{Server: server}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.hosts == nil {
		n.hosts = map[string]*Peer{}
	}
	n.hosts[fmt.Sprintf("%s.%s.svc", name, namespace)] = peer
	n.all = append(n.all, peer)
	return peer, nil
}

// RoundTrip implements http.RoundTripper.
func (n *Network) RoundTrip(req *http.Request) (*http.Response, error) {
	host := req.URL.Hostname()
	n.mu.Lock()
	peer := n.hosts[host]
	n.mu.Unlock()
	switch {
	case peer == nil:
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}}
	case peer.down.Load():
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}
	}
	return peer.Transport().RoundTrip(req)
}

// issued returns every key that any of the network's reference servers has issued.
func (n *Network) issued() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	var keys []string
	for _, peer := range n.all {
		keys = append(keys, peer.Issued()...)
	}
	return keys
}
