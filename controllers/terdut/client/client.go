// Package client calls terdut-servers with the operator's key. All controllers share one
// connection to each server, with one rate limiter, one circuit breaker and one copy of
// each list, so that a server is asked the same however many resources live on it.
package client

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Options of the clients. Reader, Live, Resync and Now are required.
type Options struct {
	// Reader reads the operator's Secrets from the cache, Live reads past it.
	Reader, Live client.Reader
	// Resync is how long a list is good for.
	Resync time.Duration
	// QPS and Burst limit the requests to one server. Default 200 and 400.
	QPS   float64
	Burst int
	// Failures in a row open the circuit breaker, and ProbePause later one call is let
	// through. Default 3 and 1s.
	Failures   int
	ProbePause time.Duration
	// Proxy is the forward proxy for all calls; nil means none.
	Proxy *url.URL
	// APIServers are host:port of the API server, which is refused as a server's address.
	APIServers []string
	// AllowLoopback permits servers on loopback addresses. For tests.
	AllowLoopback bool
	// Transport replaces the network; nil means the real one. For tests.
	Transport http.RoundTripper
	Now       func() time.Time
}

// Clients has one connection per TerdutServer. It is safe for concurrent use.
type Clients struct {
	Options
	// outages gets a TerdutServer when its circuit breaker opens or closes.
	outages chan event.GenericEvent

	mu          sync.Mutex
	connections map[types.NamespacedName]*connection
}

// New returns Clients without any connection.
func New(o Options) *Clients {
	if o.QPS <= 0 {
		o.QPS = 200
	}
	if o.Burst <= 0 {
		o.Burst = 2 * int(o.QPS+1)
	}
	return &Clients{Options: o, outages: make(chan event.GenericEvent, 1024), connections: map[types.NamespacedName]*connection{}}
}

// Outages returns the TerdutServers whose circuit breaker opens or closes.
func (c *Clients) Outages() <-chan event.GenericEvent { return c.outages }

// connection is what all calls to one server share.
type connection struct {
	base, ca string
	limits   *limits
	api      *terdutapi.Client
	lists
}

// Server calls one terdut-server with the operator's key.
type Server struct {
	*connection
	// Object is the server's custom resource.
	Object *v1alpha1.TerdutServer
}

// For returns the client of a server. It waits for the rate limiter, up to longestWait. A longer wait is an error, and so is a
// server without an accepted key.
func (c *Clients) For(ctx context.Context, server *v1alpha1.TerdutServer) (*Server, error) {
	at, err := c.Unthrottled(ctx, server)
	switch {
	case err != nil:
		return nil, err
	case at == nil:
		return nil, status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonWaitingForServer,
			"the operator has no key for TerdutServer %s/%s: see its condition Bootstrapped", server.Namespace, server.Name)
	}
	wait := at.limits.wait(c.Now())
	switch {
	case wait <= 0:
		return at, nil
	case wait > longestWait:
		return nil, status.Later(wait)
	}
	select {
	case <-time.After(wait):
		return at, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Unthrottled returns the client of a server without waiting for the rate limiter, or nil if the operator has no key. The
// reconcile of the TerdutServer uses it, so that the probe does not queue behind the teams.
func (c *Clients) Unthrottled(ctx context.Context, server *v1alpha1.TerdutServer) (*Server, error) {
	one, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	key, err := keyFrom(ctx, c.Reader, server)
	if err == nil && key == "" { // the cache may lag behind
		key, err = keyFrom(ctx, c.Live, server)
	}
	if err != nil || key == "" {
		return nil, err
	}
	one.limits.key.Store(&key)
	return &Server{connection: one, Object: server}, nil
}

// With returns a client with any key, or without one if it is empty. It serves to try,
// create and revoke keys.
func (c *Clients) With(ctx context.Context, server *v1alpha1.TerdutServer, key string) (*terdutapi.Client, error) {
	one, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	return one.client(callTimeout, func() string { return key })
}

// ForBootstrap returns a client without a key, which waits longer for an answer.
func (c *Clients) ForBootstrap(ctx context.Context, server *v1alpha1.TerdutServer) (*terdutapi.Client, error) {
	one, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	return one.client(bootstrapTimeout, func() string { return "" })
}

// keyFrom returns the operator's key for a server from its Secret, or "" if there is none
// for the host that the server has now.
func keyFrom(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (string, error) {
	name := types.NamespacedName{Namespace: server.Namespace, Name: v1alpha1.CredentialsSecretName(server.Name)}
	secret := &corev1.Secret{}
	if err := from.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read Secret %s: %w", name, err)
	}
	if issuer := secret.Annotations[v1alpha1.AnnotationIssuer]; issuer != "" && issuer != Host(server) {
		return "", nil
	}
	return string(secret.Data[v1alpha1.KeyKey]), nil
}

// Forget drops the connection to a server that was deleted.
func (c *Clients) Forget(server types.NamespacedName) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.connections[server] != nil {
		delete(c.connections, server)
		Requests.DeletePartialMatch(labelsOf(server))
	}
}

// connection returns the connection to a server, and replaces one to another address.
func (c *Clients) connection(ctx context.Context, server *v1alpha1.TerdutServer) (*connection, error) {
	name := client.ObjectKeyFromObject(server)
	ca := ""
	if external := server.Spec.External; external != nil && external.CASecretRef != nil {
		ca = external.CASecretRef.Name + "/" + external.CASecretRef.Key
	}
	c.mu.Lock()
	one := c.connections[name]
	c.mu.Unlock()
	if one != nil && one.base == BaseURL(server) && one.ca == ca && !one.limits.untrusted.Load() {
		return one, nil
	}
	roots, err := c.roots(ctx, server)
	if err != nil {
		return nil, err
	}
	transport := logging.Changes("terdut-server", measured(name, c.network(roots)))
	one = &connection{base: BaseURL(server), ca: ca, limits: c.newLimits(server, transport)}
	if one.api, err = one.client(callTimeout, func() string { return *one.limits.key.Load() }); err != nil {
		return nil, err
	}
	one.lists = newLists(one.api, c.Resync, c.Now)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.connections[name] = one
	return one, nil
}

func (one *connection) client(timeout time.Duration, key terdutapi.KeyFunc) (*terdutapi.Client, error) {
	bounded := &http.Client{Transport: one.limits, Timeout: timeout}
	return terdutapi.New(one.base, terdutapi.WithHTTPClient(bounded), terdutapi.WithKey(key), terdutapi.WithUserAgent(v1alpha1.ManagedBy))
}

// roots returns the certificate authority of an external server, or nil for the system's.
func (c *Clients) roots(ctx context.Context, server *v1alpha1.TerdutServer) (*x509.CertPool, error) {
	if server.Spec.External == nil || server.Spec.External.CASecretRef == nil || server.Spec.External.CASecretRef.Name == "" {
		return nil, nil
	}
	name, key := server.Spec.External.CASecretRef.Name, server.Spec.External.CASecretRef.Key
	if key == "" {
		key = "ca.crt"
	}
	secret := &corev1.Secret{}
	switch err := c.Live.Get(ctx, types.NamespacedName{Namespace: server.Namespace, Name: name}, secret); {
	case apierrors.IsNotFound(err):
		return nil, status.Waiting(v1alpha1.ConditionAvailable, v1alpha1.ReasonSecretNotFound,
			"spec.external.caSecretRef: Secret %q does not exist: create it with the key %q", name, key)
	case err != nil:
		return nil, fmt.Errorf("read Secret %s/%s: %w", server.Namespace, name, err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(secret.Data[key]) {
		return nil, status.Waiting(v1alpha1.ConditionAvailable, v1alpha1.ReasonSecretKeyMissing,
			"spec.external.caSecretRef: key %q of Secret %q has no PEM certificate: set it", key, name)
	}
	return pool, nil
}

// BaseURL is where the operator and other pods reach a server.
func BaseURL(server *v1alpha1.TerdutServer) string {
	if server.Spec.External != nil {
		return strings.TrimSuffix(server.Spec.External.URL, "/")
	}
	port := server.Spec.Networking.ServicePort
	if port == 0 {
		port = 8080
	}
	return "http://" + net.JoinHostPort(server.Name+"."+server.Namespace+".svc", strconv.Itoa(int(port)))
}

// PublicURL is where people reach a server.
func PublicURL(server *v1alpha1.TerdutServer) string {
	if server.Spec.Networking.Hostname != "" {
		return "https://" + server.Spec.Networking.Hostname
	}
	return BaseURL(server)
}

// Host is the host of BaseURL, without the port.
func Host(server *v1alpha1.TerdutServer) string {
	u, err := url.Parse(BaseURL(server))
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// IsOutage reports whether a call failed because the server as a whole does not answer.
func IsOutage(err error) bool {
	var known *status.Error
	return errors.As(err, &known) && known.Outage
}
