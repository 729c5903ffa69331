package gitprovider

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
)

const (
	// cachedResponses is the number of responses that are cached per account for conditional requests. maxCached is the
	// size of the largest response body that is cached.
	cachedResponses, maxCached = 1024, 64 << 10
	// cacheTTL is how long an unused response or HTTP client stays cached.
	cacheTTL = time.Hour
	// readTimeout and writeTimeout limit the duration of a request, including reading the response. Writes get more
	// time because Gitea runs Git commands for them, and rolls them back if the client disconnects. With a timeout that
	// is too short, every retry would fail in the same way.
	readTimeout, writeTimeout = 10 * time.Second, 30 * time.Second
)

// Clients creates and caches the HTTP clients for Git servers. It is safe for concurrent use.
type Clients struct {
	next     http.RoundTripper
	now      func() time.Time
	accounts *utilcache.Expiring

	mu      sync.Mutex
	servers map[string]*server
}

// NewClients returns a Clients that sends requests through next. If next is nil, it uses http.DefaultTransport.
func NewClients(next http.RoundTripper, now func() time.Time) *Clients {
	return &Clients{next: cmp.Or(next, http.DefaultTransport), now: now, accounts: utilcache.NewExpiring(), servers: map[string]*server{}}
}

// For returns the HTTP client for one account on a Git server. Each account has its own rate limit state and response
// cache. If ca is not empty, the client only trusts those CA certificates.
//
// The client returns an error for every unsuccessful response, including redirects. This prevents a redirect from
// sending the token to another host.
func (c *Clients) For(address, token string, ca []byte) (*http.Client, error) {
	key := [...]string{address, token, string(ca)}
	account, found := c.accounts.Get(key)
	if !found {
		responses := utilcache.NewLRUExpireCache(cachedResponses)
		t := &transport{next: c.next, server: c.server(address), now: c.now, token: token, responses: responses}
		if len(ca) > 0 {
			private := http.DefaultTransport.(*http.Transport).Clone()
			t.next, private.TLSClientConfig = private, &tls.Config{RootCAs: x509.NewCertPool()}
			if !private.TLSClientConfig.RootCAs.AppendCertsFromPEM(ca) {
				return nil, errors.New("ca.crt does not contain a certificate in PEM format")
			}
		}
		t.next = logging.Changes("Git server", t.next)
		account = &http.Client{Transport: t}
	}
	c.accounts.Set(key, account, cacheTTL)
	return account.(*http.Client), nil
}

// transport is the http.RoundTripper for one account on a Git server. It converts unsuccessful responses to errors, and
// does not send requests while the account is rate limited. It repeats earlier reads as conditional requests, which
// GitHub does not count against the rate limit if nothing has changed.
type transport struct {
	next      http.RoundTripper
	server    *server
	now       func() time.Time
	token     string
	responses *utilcache.LRUExpireCache
	// limitedUntil is the Unix time at which the account's current rate limit ends.
	limitedUntil atomic.Int64
}

// bufferedResponse is an HTTP response whose body has been read completely.
type bufferedResponse struct {
	status int
	header http.Header
	body   []byte
}

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(request *http.Request) (*http.Response, error) {
	if t.now().Unix() < t.limitedUntil.Load() {
		return nil, t.limited()
	}
	key := request.Method + request.URL.String()
	cached, found := t.responses.Get(key)
	if found {
		request = request.Clone(request.Context())
		request.Header.Set("If-None-Match", cached.(bufferedResponse).header.Get("ETag"))
	}
	result, err := t.server.call(func() (bufferedResponse, error) { return t.send(request) })
	switch {
	case err != nil:
		return nil, err
	case found && result.status == http.StatusNotModified:
		result = cached.(bufferedResponse)
	case result.status >= http.StatusMultipleChoices:
		return nil, t.failure(result)
	}
	if request.Method == http.MethodGet && result.header.Get("ETag") != "" && len(result.body) <= maxCached {
		t.responses.Add(key, result, cacheTTL)
	}
	return &http.Response{
		StatusCode: result.status,
		Header:     result.header.Clone(),
		Body:       io.NopCloser(bytes.NewReader(result.body)),
		Request:    request,
	}, nil
}

// send sends a request and reads the whole response. GET requests are limited to readTimeout, and all others to
// writeTimeout.
func (t *transport) send(request *http.Request) (bufferedResponse, error) {
	timeout := writeTimeout
	if request.Method == http.MethodGet {
		timeout = readTimeout
	}
	ctx, cancel := context.WithTimeoutCause(request.Context(), timeout, fmt.Errorf("%w within %s", errNoResponse, timeout))
	defer cancel()
	response, err := t.next.RoundTrip(request.WithContext(ctx))
	if err != nil {
		return bufferedResponse{}, cmp.Or(context.Cause(ctx), err)
	}
	body, err := responseLimits.Read(response.Body)
	if err != nil {
		err = cmp.Or(context.Cause(ctx), err)
	}
	return bufferedResponse{response.StatusCode, response.Header, body}, errors.Join(err, response.Body.Close())
}

// failure converts an unsuccessful response to an error. The error is a *Rejected, except for rate limits, request
// timeouts and server errors, where a retry may succeed.
func (t *transport) failure(result bufferedResponse) error {
	var errorBody struct {
		// GitLab returns strings, lists or objects in these fields.
		Message, Error any
		Description    any `json:"error_description"`
		Errors         []struct{ Message string }
	}
	// The body may not be JSON, for example if it is a proxy's error page. The HTTP status text is used in that case.
	_ = json.Unmarshal(result.body, &errorBody)
	message := fmt.Sprint(cmp.Or[any](errorBody.Message, errorBody.Description, errorBody.Error, http.StatusText(result.status)))
	for _, detail := range errorBody.Errors {
		message += " " + detail.Message
	}
	message = fmt.Sprintf("%.500s", strings.ReplaceAll(message, t.token, "***"))
	switch {
	case result.status < http.StatusBadRequest:
		return &Rejected{result.status, "redirected to " + result.header.Get("Location")}
	case result.status == http.StatusTooManyRequests, result.status == http.StatusForbidden && strings.Contains(message, "rate limit"):
		t.limitedUntil.Store(t.now().Unix() + t.retryAfter(result.header))
		return t.limited()
	case result.status >= http.StatusInternalServerError, result.status == http.StatusRequestTimeout:
		return fmt.Errorf("status %d: %s", result.status, message)
	}
	return &Rejected{result.status, message}
}

// retryAfter returns the number of seconds until a rate limit ends, according to the response headers. It defaults to
// one minute, and is capped at one hour.
func (t *transport) retryAfter(header http.Header) int64 {
	seconds, _ := strconv.ParseInt(header.Get("Retry-After"), 10, 64)
	if reset, err := strconv.ParseInt(header.Get("X-RateLimit-Reset"), 10, 64); err == nil && header.Get("X-RateLimit-Remaining") == "0" {
		seconds = max(seconds, reset-t.now().Unix())
	}
	return min(cmp.Or(seconds, 60), 3600)
}

func (t *transport) limited() error {
	return fmt.Errorf("the Git server's rate limit is exceeded, so requests are paused until %s",
		time.Unix(t.limitedUntil.Load(), 0).UTC().Format(time.RFC3339))
}
