// Package latency provides an HTTPS proxy that makes a local server behave like a distant one, and records its requests.
package latency

import (
	"bytes"
	"crypto/tls"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// Proxy serves a handler over HTTP/2 and HTTP/1.1. It delays the bytes of each connection instead of each request, so
// TLS handshakes and tunnelled protocols pay for their round trips too.
type Proxy struct {
	URL string
	// CAFile is the path of the proxy's certificate, and Kubeconfig is the path of a kubeconfig that points at the proxy.
	CAFile, Kubeconfig string

	mu       sync.Mutex
	requests []string
}

// Start starts a proxy that adds the given time to each round trip. It stops when the test ends.
func Start(t testing.TB, handler http.Handler, roundTrip time.Duration) *Proxy {
	t.Helper()
	directory := t.TempDir()
	p := &Proxy{CAFile: filepath.Join(directory, "ca.crt"), Kubeconfig: filepath.Join(directory, "kubeconfig")}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		p.requests = append(p.requests, r.Method+" "+r.URL.RequestURI())
		p.mu.Unlock()
		handler.ServeHTTP(w, r)
	}))
	server.Listener = listener{server.Listener, roundTrip}
	server.EnableHTTP2 = true
	server.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	server.StartTLS()
	t.Cleanup(server.Close)
	p.URL = server.URL

	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	if err := os.WriteFile(p.CAFile, certificate, 0o600); err != nil {
		t.Fatal(err)
	}
	config := clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"proxy": {Server: p.URL, CertificateAuthority: p.CAFile}},
		// Without any credentials, kubectl prompts for a user name.
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"proxy": {Token: "unused"}},
		Contexts:       map[string]*clientcmdapi.Context{"proxy": {Cluster: "proxy", AuthInfo: "proxy"}},
		CurrentContext: "proxy",
	}
	if err := clientcmd.WriteToFile(config, p.Kubeconfig); err != nil {
		t.Fatal(err)
	}
	return p
}

// TakeRequests returns the method and URI of each request since the last call.
func (p *Proxy) TakeRequests() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	taken := p.requests
	p.requests = nil
	return taken
}

// APIServer returns a handler that forwards requests to an API server, as the user of the given configuration.
func APIServer(t testing.TB, config *rest.Config) http.Handler {
	t.Helper()
	target, err := url.Parse(config.Host)
	if err != nil {
		t.Fatal(err)
	}
	transport, err := rest.TransportFor(config)
	if err != nil {
		t.Fatal(err)
	}
	return &httputil.ReverseProxy{Transport: transport, Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(target)
		r.Out.Header.Del("Authorization")
	}}
}

type listener struct {
	net.Listener
	delay time.Duration
}

// packetsInFlight is large enough that the queue of a connection does not limit its bandwidth.
const packetsInFlight = 1024

func (l listener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	c := &conn{Conn: accepted, delay: l.delay, queue: make(chan packet, packetsInFlight)}
	go c.deliver()
	return c, nil
}

// conn is a connection whose writes return immediately, but reach the client only after the delay.
type conn struct {
	net.Conn
	delay time.Duration

	mu       sync.Mutex
	queue    chan packet
	isClosed bool
}

type packet struct {
	data []byte
	due  time.Time
}

func (c *conn) deliver() {
	for p := range c.queue {
		<-time.After(time.Until(p.due))
		// If the client has disconnected, the server notices that when it reads.
		_, _ = c.Conn.Write(p.data)
	}
	_ = c.Conn.Close()
}

func (c *conn) Write(data []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return 0, net.ErrClosed
	}
	c.queue <- packet{bytes.Clone(data), time.Now().Add(c.delay)}
	return len(data), nil
}

// Close closes the connection once the queued packets have been delivered.
func (c *conn) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.isClosed {
		c.isClosed = true
		close(c.queue)
	}
	return nil
}

// SetWriteDeadline does nothing, because closing a TLS connection sets a deadline that would drop the queued packets.
func (c *conn) SetWriteDeadline(time.Time) error { return nil }
