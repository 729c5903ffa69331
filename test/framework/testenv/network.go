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

// Network leads requests to the reference server behind a Service. It implements
// http.RoundTripper and is safe for concurrent use.
type Network struct {
	mu    sync.Mutex
	hosts map[string]*Peer
	// all contains replaced servers, too.
	all []*Peer
}

// Peer is a reference server on the Network.
type Peer struct {
	*refserver.Server
	down atomic.Bool
}

// Down makes the server refuse connections, or ends that.
func (p *Peer) Down(down bool) { p.down.Store(down) }

// Serve puts a new reference server behind the Service of a TerdutServer. Without one, its
// name cannot be resolved.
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

// issued returns every key that a server has handed out.
func (n *Network) issued() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	var keys []string
	for _, peer := range n.all {
		keys = append(keys, peer.Issued()...)
	}
	return keys
}
