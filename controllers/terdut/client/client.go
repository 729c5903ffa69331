// Package client calls the REST API of terdut-server, authenticated with the operator's API key. Start reading at
// [Clients.For], which returns a [Server] with one method for each operation.
//
// All controllers share one connection to each server. The connection contains the rate limiter, the circuit breakers,
// and a cached copy of each list (teams, users and so on). The number of requests for a list therefore does not grow
// with the number of custom resources that read it. Callers must not modify the items of a cached list. A read method
// with a "fresh" parameter bypasses the cache if that parameter is true.
//
// Parts of the server's API are assumed rather than documented (see docs/development/wire-assumptions.md). Most updates
// and deletions are therefore verified by reading the object back. [Explain] converts a failed call into an error that
// can be reported in a status condition.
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
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Options configures [Clients]. Reader, Live, Resync and Now are required.
type Options struct {
	// Reader reads the operator's Secrets from the informer cache. Live reads Secrets directly from the API server.
	Reader, Live client.Reader
	// Resync is how long a cached list, such as the list of teams, is used before it is requested again.
	Resync time.Duration
	// QPS is the sustained number of requests per second that is allowed for each server. Defaults to 200.
	QPS float64
	// Burst is the burst size of each server's rate limiter. Defaults to about twice QPS.
	Burst int
	// Failures is the number of consecutive failed requests that opens a circuit breaker. Defaults to 3.
	Failures int
	// ProbePause is how long an open circuit breaker waits before it lets one trial request through. Defaults to one
	// second.
	ProbePause time.Duration
	// Proxy is the forward proxy for all requests. If it is nil, no proxy is used.
	Proxy *url.URL
	// APIServers lists the host:port addresses of the Kubernetes API server. The client rejects connections to these
	// addresses, so that the URL of a terdut-server cannot point to the API server.
	APIServers []string
	// AllowLoopback permits connections to servers on loopback addresses. It is intended for tests.
	AllowLoopback bool
	// Transport replaces the real HTTP transport if it is not nil. It is intended for tests.
	Transport http.RoundTripper
	// Now returns the current time.
	Now func() time.Time
}

// Clients manages one shared connection for each TerdutServer. It is safe for concurrent use.
type Clients struct {
	Options
	// outages is the channel that Outages returns.
	outages chan event.GenericEvent

	mu          sync.Mutex
	connections map[types.NamespacedName]*connection
}

// New returns a Clients with the given options. Connections are created on first use.
func New(o Options) *Clients {
	if o.QPS <= 0 {
		o.QPS = 200
	}
	if o.Burst <= 0 {
		o.Burst = 2 * int(o.QPS+1)
	}
	return &Clients{Options: o, outages: make(chan event.GenericEvent, 1024), connections: map[types.NamespacedName]*connection{}}
}

// Outages returns a channel with an event for each TerdutServer that should be reconciled immediately. An event is sent
// when one of the server's circuit breakers opens or closes, and when the server starts to reject the operator's key.
func (c *Clients) Outages() <-chan event.GenericEvent { return c.outages }

// connection holds the state that all calls to one terdut-server share: the rate limiter, the circuit breakers and the
// cached lists.
type connection struct {
	base, ca string
	limits   *limits
	api      *terdutapi.Client
	lists
}

// Server is a client for one terdut-server. It authenticates with the operator's API key.
type Server struct {
	*connection
	// Object is the TerdutServer resource that describes the server.
	Object *v1alpha1.TerdutServer
}

// For returns the client for a TerdutServer, after waiting until the server's rate limiter allows a request. If the
// wait would exceed longestWait, For returns an error that requeues the reconcile. It also returns an error if the
// operator has no API key for the server, or if the server is changing its database.
func (c *Clients) For(ctx context.Context, server *v1alpha1.TerdutServer) (*Server, error) {
	if IsChangingDatabase(server) {
		changing := status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonWaitingForServer,
			"TerdutServer %s/%s is changing its database, so this resource waits", server.Namespace, server.Name)
		changing.Outage = true
		return nil, changing
	}
	at, err := c.Unthrottled(ctx, server)
	switch {
	case err != nil:
		return nil, err
	case at == nil:
		return nil, status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonWaitingForServer,
			"the operator has no API key for TerdutServer %s/%s. Check the Bootstrapped condition of that TerdutServer",
			server.Namespace, server.Name)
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

// IsChangingDatabase reports whether the pods of a server may use different databases. Their answers must then not be
// used, because an object that is missing from one database would be replaced in the other. A server that is being
// deleted no longer updates this condition.
func IsChangingDatabase(server *v1alpha1.TerdutServer) bool {
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionDatabaseReady)
	return c != nil && c.Reason == v1alpha1.ReasonDatabaseChanging && server.DeletionTimestamp == nil
}

// Unthrottled returns the client for a TerdutServer without waiting for the rate limiter. It returns nil if the
// operator has no API key for the server. The TerdutServer controller uses this method, so that its health probe is not
// delayed by the requests of the team reconciles.
func (c *Clients) Unthrottled(ctx context.Context, server *v1alpha1.TerdutServer) (*Server, error) {
	conn, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	key, err := keyFrom(ctx, c.Reader, server)
	// The cache may not contain a new key yet, so check the API server as well.
	if err == nil && key == "" {
		key, err = keyFrom(ctx, c.Live, server)
	}
	if err != nil || key == "" {
		return nil, err
	}
	conn.limits.key.Store(&key)
	return &Server{connection: conn, Object: server}, nil
}

// With returns an API client that authenticates with the given key instead of the operator's stored key. If key is
// empty, the client sends no credentials. It is used to test, create and revoke keys.
func (c *Clients) With(ctx context.Context, server *v1alpha1.TerdutServer, key string) (*terdutapi.Client, error) {
	conn, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	return conn.client(callTimeout, func() string { return key })
}

// ForBootstrap returns an API client for the bootstrap request, which creates the first administrator of a new server.
// The client sends no credentials and uses a longer timeout than other clients.
func (c *Clients) ForBootstrap(ctx context.Context, server *v1alpha1.TerdutServer) (*terdutapi.Client, error) {
	conn, err := c.connection(ctx, server)
	if err != nil {
		return nil, err
	}
	return conn.client(bootstrapTimeout, func() string { return "" })
}

// keyFrom reads the operator's API key for a server from the credentials Secret. It returns "" if no key is stored, or
// if the key was issued by a different host than the one that the TerdutServer now points to.
func keyFrom(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (string, error) {
	secret, err := readCredentials(ctx, from, server)
	if err != nil {
		return "", err
	}
	if issuer := secret.Annotations[v1alpha1.AnnotationIssuer]; issuer != "" && issuer != Host(server) {
		return "", nil
	}
	return string(secret.Data[v1alpha1.KeyKey]), nil
}

// LeftAtAnnotation is set on the Secret with the operator's API key while that Secret also contains the keys of an
// earlier database. Its value is the time at which the server left that database.
const LeftAtAnnotation = v1alpha1.Domain + "/earlier-left-at"

// EarlierDatabase returns an opaque value that identifies the earlier database for which the operator has kept its
// keys. It returns "" if there is none. The value changes when the server returns to that database, and when another
// database takes its place.
func EarlierDatabase(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (string, error) {
	secret, err := readCredentials(ctx, from, server)
	return secret.Annotations[LeftAtAnnotation], err
}

// readCredentials returns the Secret with the operator's API key. The Secret is empty if it does not exist.
func readCredentials(ctx context.Context, from client.Reader, server *v1alpha1.TerdutServer) (*corev1.Secret, error) {
	name := types.NamespacedName{Namespace: server.Namespace, Name: v1alpha1.CredentialsSecretName(server.Name)}
	secret := &corev1.Secret{}
	if err := from.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
		return secret, fmt.Errorf("read Secret %s: %w", name, err)
	}
	return secret, nil
}

// Forget removes the connection and the request metrics of a deleted TerdutServer.
func (c *Clients) Forget(server types.NamespacedName) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.connections[server] != nil {
		delete(c.connections, server)
		Requests.DeletePartialMatch(labelsOf(server))
	}
}

// connection returns the shared connection to a server, and creates it on first use. It replaces the existing
// connection if the server's URL or CA reference has changed, or if certificate verification has failed.
func (c *Clients) connection(ctx context.Context, server *v1alpha1.TerdutServer) (*connection, error) {
	name := client.ObjectKeyFromObject(server)
	ca := ""
	if external := server.Spec.External; external != nil && external.CASecretRef != nil {
		ca = external.CASecretRef.Name + "/" + external.CASecretRef.Key
	}
	c.mu.Lock()
	conn := c.connections[name]
	c.mu.Unlock()
	if conn != nil && conn.base == BaseURL(server) && conn.ca == ca && !conn.limits.untrusted.Load() {
		return conn, nil
	}
	roots, err := c.roots(ctx, server)
	if err != nil {
		return nil, err
	}
	transport := logging.Changes("terdut-server", measured(name, c.network(roots)))
	conn = &connection{base: BaseURL(server), ca: ca, limits: c.newLimits(server, transport)}
	if conn.api, err = conn.client(callTimeout, func() string { return *conn.limits.key.Load() }); err != nil {
		return nil, err
	}
	conn.lists = newLists(conn.api, c.Resync, c.Now)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.connections[name] = conn
	return conn, nil
}

func (conn *connection) client(timeout time.Duration, key terdutapi.KeyFunc) (*terdutapi.Client, error) {
	bounded := &http.Client{Transport: conn.limits, Timeout: timeout}
	return terdutapi.New(conn.base, terdutapi.WithHTTPClient(bounded), terdutapi.WithKey(key), terdutapi.WithUserAgent(v1alpha1.ManagedBy))
}

// roots returns the certificate pool from the Secret in spec.external.caSecretRef. If that field is not set, it returns
// nil, which selects the system's root certificates.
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
			"spec.external.caSecretRef: key %q of Secret %q does not contain a PEM certificate. Store the CA "+
				"certificate under that key", key, name)
	}
	return pool, nil
}

// BaseURL returns the URL at which the operator and other pods reach a server.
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

// PublicURL returns the URL at which users reach a server. It falls back to BaseURL if spec.networking.hostname is not
// set.
func PublicURL(server *v1alpha1.TerdutServer) string {
	if server.Spec.Networking.Hostname != "" {
		return "https://" + server.Spec.Networking.Hostname
	}
	return BaseURL(server)
}

// Host returns the host name in the server's BaseURL, without the port.
func Host(server *v1alpha1.TerdutServer) string {
	u, err := url.Parse(BaseURL(server))
	if err != nil {
		return ""
	}
	return u.Hostname()
}

// IsOutage reports whether a call failed because the whole server is unreachable or unusable, rather than because of a
// problem with that one request.
func IsOutage(err error) bool {
	var known *status.Error
	return errors.As(err, &known) && known.Outage
}
