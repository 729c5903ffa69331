package client

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/sony/gobreaker/v2"
	"golang.org/x/time/rate"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

const (
	// callTimeout is the timeout for one request, including the time to read the response.
	callTimeout = 5 * time.Second
	// bootstrapTimeout is the timeout for the bootstrap request. It is long because the request cannot be repeated, and
	// its response contains the only copy of the first administrator's key.
	bootstrapTimeout = 30 * time.Second
	// failures and probePause are the defaults for Options.Failures and Options.ProbePause.
	failures   = 3
	probePause = time.Second
	// longestWait is the longest time that a reconcile blocks its worker to wait for the rate limiter. For a longer
	// wait, the reconcile is requeued. A short wait is better than a requeue, because a requeued reconcile loses its
	// position in the fair work queue and competes with all the others that were requeued for the same time.
	longestWait = time.Second
)

// limits is an http.RoundTripper that contains the rate limiter and the circuit breakers for one server. Requests for
// the subresources of a team use a separate circuit breaker. If only those endpoints hang, requests to the rest of the
// API are not blocked.
type limits struct {
	next         http.RoundTripper
	rate         *rate.Limiter
	server, team *gobreaker.CircuitBreaker[*http.Response]
	// last is the most recent request failure. While a circuit breaker is open, blocked requests return this error, so
	// that status messages do not change during the outage.
	last atomic.Pointer[error]
	// key is the operator's current API key. latest reads the key from its Secret, bypassing the cache.
	key    atomic.Pointer[string]
	latest func(context.Context) (string, error)
	// suspect is set when the server has rejected the operator's key or a circuit breaker has opened. While it is set,
	// Probe sends a request instead of relying on a recent response.
	suspect atomic.Bool
	about   event.GenericEvent
	outages chan<- event.GenericEvent
	// untrusted is set when the server's certificate fails verification. The connection is then replaced on its next
	// use, which reloads the CA certificate.
	untrusted atomic.Bool
}

func (c *Clients) newLimits(server *v1alpha1.TerdutServer, next http.RoundTripper) *limits {
	l := &limits{
		next: next, rate: rate.NewLimiter(rate.Limit(c.QPS), c.Burst),
		about: event.GenericEvent{Object: server.DeepCopy()}, outages: c.outages,
	}
	l.latest = func(ctx context.Context) (string, error) { return keyFrom(ctx, c.Live, server) }
	none := ""
	l.key.Store(&none)
	settings := gobreaker.Settings{
		Timeout:      cmp.Or(c.ProbePause, probePause),
		ReadyToTrip:  func(n gobreaker.Counts) bool { return int(n.ConsecutiveFailures) >= cmp.Or(c.Failures, failures) },
		IsSuccessful: func(err error) bool { return err == nil || errors.Is(err, context.Canceled) },
		OnStateChange: func(_ string, before, now gobreaker.State) {
			if before == gobreaker.StateClosed {
				l.suspect.Store(true)
			}
			if now != gobreaker.StateHalfOpen {
				l.wake()
			}
		},
	}
	l.server = gobreaker.NewCircuitBreaker[*http.Response](settings)
	l.team = gobreaker.NewCircuitBreaker[*http.Response](settings)
	return l
}

// wake triggers a reconcile of the TerdutServer. It never blocks.
func (l *limits) wake() {
	select {
	case l.outages <- l.about:
	default:
		// The channel is full, so the event is dropped. The next resync detects the change.
	}
}

// wait returns how long a new reconcile must wait before the rate limiter allows its first request. The limit is only
// enforced at that point: later requests of the same reconcile consume tokens, but are never delayed.
func (l *limits) wait(now time.Time) time.Duration {
	turn := l.rate.ReserveN(now, 1)
	defer turn.CancelAt(now)
	return turn.DelayFrom(now)
}

// teamsPrefix is the part of a request path that precedes the team ID.
var teamsPrefix = wire.Fill(wire.Path(wire.DeleteTeam), "")

// errUnavailable represents a 502, 503 or 504 response, so that the circuit breaker counts the response as a failure.
var errUnavailable = errors.New("the server is unavailable")

// RoundTrip implements http.RoundTripper.
func (l *limits) RoundTrip(req *http.Request) (*http.Response, error) {
	_ = l.rate.ReserveN(time.Now(), 1)
	breaker := l.server
	if below := strings.SplitAfterN(req.URL.Path, teamsPrefix, 2); len(below) == 2 && strings.Contains(below[1], "/") {
		breaker = l.team
	}
	var unavailable *http.Response
	response, err := breaker.Execute(func() (*http.Response, error) {
		response, err := l.send(req)
		if err == nil && response.StatusCode >= http.StatusBadGateway && response.StatusCode <= http.StatusGatewayTimeout {
			unavailable, err = response, errUnavailable
		}
		if err != nil {
			l.last.Store(&err)
		}
		return response, err
	})
	if errors.Is(err, gobreaker.ErrOpenState) || errors.Is(err, gobreaker.ErrTooManyRequests) {
		// Return a dial error, which tells the caller that the request was never sent.
		return nil, &net.OpError{Op: "dial", Err: *l.last.Load()}
	}
	if unavailable != nil {
		return unavailable, nil
	}
	return response, err
}

// send sends a request, and retries it once if the server rejects the operator's API key. Before the retry, it reads
// the key directly from the Secret, because the cache may still contain the key from before a rotation. A single 401
// response is therefore not enough to report the key as rejected.
func (l *limits) send(req *http.Request) (*http.Response, error) {
	response, err := l.next.RoundTrip(req)
	var cert *tls.CertificateVerificationError
	if errors.As(err, &cert) {
		l.untrusted.Store(true)
	}
	if err != nil || response.StatusCode != http.StatusUnauthorized || req.Header.Get("Authorization") != "Bearer "+*l.key.Load() {
		return response, err
	}
	key, err := l.latest(req.Context())
	if err != nil || key == "" {
		return response, nil //nolint:nilerr // the answer stands
	}
	l.key.Store(&key)
	again, err := resend(req, key)
	if err = errors.Join(err, response.Body.Close()); err != nil {
		return nil, err
	}
	response, err = l.next.RoundTrip(again)
	if err == nil && response.StatusCode == http.StatusUnauthorized && !l.suspect.Swap(true) {
		l.wake()
	}
	return response, err
}

// resend returns a copy of an already sent request that authenticates with the given key.
func resend(req *http.Request, key string) (again *http.Request, err error) {
	again = req.Clone(req.Context())
	again.Header.Set("Authorization", "Bearer "+key)
	if req.GetBody != nil {
		again.Body, err = req.GetBody()
	}
	return again, err
}

// network returns the HTTP transport that the rate limiter and the circuit breakers wrap. The transport does not need
// to limit response sizes or reject redirects to other hosts, because package terdutapi does both.
func (c *Clients) network(roots *x509.CertPool) http.RoundTripper {
	if c.Transport != nil {
		return c.Transport
	}
	t := &http.Transport{
		DialContext:         c.dialer().DialContext,
		TLSClientConfig:     &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots},
		ForceAttemptHTTP2:   true,
		MaxIdleConnsPerHost: 16,
		IdleConnTimeout:     90 * time.Second,
		TLSHandshakeTimeout: callTimeout,
		// The default of 10 MB allows a million headers.
		MaxResponseHeaderBytes: 64 << 10,
	}
	// With a proxy, the operator only connects to the proxy and cannot check the server's IP address. The proxy is then
	// responsible for blocking forbidden addresses.
	if c.Proxy != nil {
		t.Proxy = http.ProxyURL(c.Proxy)
		t.DialContext = (&net.Dialer{Timeout: callTimeout}).DialContext
	}
	return t
}
