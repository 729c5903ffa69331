package terdutapi

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"syscall"

	"git.ryuvia.com/niklas/terdut-operator/internal/jsonlimit"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

var (
	pathHealth    = wire.Path(wire.GetHealth)
	pathBootstrap = wire.Path(wire.Bootstrap)
	pathWebhook   = wire.WebhookPath("{}")
)

var (
	ids   = regexp.MustCompile(`/-?\d+`)
	badID = regexp.MustCompile(`/(0|-\d+)(/|$)`)
)

// operation identifies an API call in error messages. IDs and keys in its path are replaced with {}.
type operation struct{ method, path string }

func operationOf(req *http.Request, prefix string) operation {
	path := strings.TrimPrefix(req.URL.EscapedPath(), prefix)
	if _, isWebhook := wire.WebhookKey(path); isWebhook {
		path = pathWebhook
	}
	return operation{method: req.Method, path: ids.ReplaceAllString(path, "/{}")}
}

func (o operation) route() string { return o.method + " " + o.path }

// public reports whether the operation is sent without the API key. That applies to the health check, the bootstrap
// request and alerts posted to a webhook.
func (o operation) public() bool {
	return o.path == pathHealth || o.path == pathBootstrap || (o.path == pathWebhook && o.method != http.MethodGet)
}

func (o operation) fail(status int, unexpected string) *Error {
	return &Error{Method: o.method, Path: o.path, Status: status, unexpected: unexpected}
}

// unreadable returns the error for a successful response whose body cannot be used. For a bootstrap response, the error
// keeps the body, because it contains the only copy of the administrator's API key.
func (o operation) unreadable(status int, body []byte, why string) *Error {
	failure := o.fail(status, why)
	if o.path == pathBootstrap {
		failure.bootstrap = new(string(body))
	}
	return failure
}

// guard wraps the HTTP client that the generated code uses. It validates every request, limits the size of the
// response, and converts failures into this package's error types.
type guard struct {
	http *http.Client
	// prefix is the path of the server's base URL, without a trailing slash.
	prefix string
}

// responseBody is the body of a successful response, which has been read into memory. It also carries the operation, so
// that decoding errors can name it.
type responseBody struct {
	*bytes.Buffer
	op operation
}

// Close implements io.Closer.
func (*responseBody) Close() error { return nil }

// Do sends a request and reads the complete response. Unlike http.Client.Do, it returns an error for every response
// that is not a success.
func (g *guard) Do(req *http.Request) (*http.Response, error) {
	op := operationOf(req, g.prefix)
	if path := strings.TrimPrefix(req.URL.EscapedPath(), g.prefix); badID.MatchString(path) && !op.public() {
		return nil, fmt.Errorf("%s %s: %w: IDs are greater than 0", op.method, op.path, ErrBadArgument)
	}
	if op.public() {
		req.Header.Del("Authorization")
	}
	if req.Header.Get("User-Agent") == "" {
		req.Header.Set("User-Agent", DefaultUserAgent)
	}
	req.Header.Set("Accept", "application/json")
	key := strings.TrimPrefix(req.Header.Get("Authorization"), "Bearer ")
	if err := encodeTimeouts(op, req); err != nil {
		return nil, err
	}

	resp, err := g.http.Do(req)
	if err != nil {
		return nil, transportError(op, err)
	}
	body, err := read(resp.Body)
	switch {
	case errors.Is(err, jsonlimit.ErrTooLarge):
		return nil, op.fail(resp.StatusCode, err.Error())
	case err != nil:
		return nil, transportError(op, err)
	}
	if err = check(op, resp, body, key); err != nil {
		return nil, err
	}
	if wire.TimeoutUnit != 0 {
		body = wire.DecodeTimeouts(op.route(), body)
	}
	resp.Body = &responseBody{Buffer: bytes.NewBuffer(body), op: op}
	return resp, nil
}

// encodeTimeouts rewrites the timeouts in a request body from duration strings to numbers, if wire.TimeoutUnit
// specifies that the server expects numbers.
func encodeTimeouts(op operation, req *http.Request) error {
	if wire.TimeoutUnit == 0 || req.Body == nil || req.Body == http.NoBody {
		return nil
	}
	body, err := io.ReadAll(req.Body)
	if err = errors.Join(err, req.Body.Close()); err != nil {
		return fmt.Errorf("%s: %w: %w", op.route(), ErrBadArgument, err)
	}
	body = wire.EncodeTimeouts(op.route(), body)
	req.ContentLength = int64(len(body))
	req.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }
	req.Body, err = req.GetBody()
	return err
}

// read reads and closes a response body. It limits a JSON array to MaxList bytes, any other body to MaxBody bytes, and
// both to MaxElements.
func read(from io.ReadCloser) ([]byte, error) {
	limits := jsonlimit.Limits{Bytes: MaxBody, Elements: MaxElements}
	buffered := bufio.NewReader(from)
	if first, err := buffered.Peek(1); err == nil && first[0] == '[' {
		limits.Bytes = MaxList
	}
	body, err := limits.Read(buffered)
	return body, cmp.Or(err, from.Close())
}

// checkRedirect is the client's redirect policy. It only follows redirects of GET requests to the same scheme, host and
// port, so that the API key is never sent to another server. It follows at most three redirects. A redirect that is not
// followed is returned as the response.
func checkRedirect(req *http.Request, via []*http.Request) error {
	first := via[0]
	if len(via) > 3 || first.Method != http.MethodGet || !sameOrigin(req.URL, first.URL) || req.URL.User != nil {
		return http.ErrUseLastResponse
	}
	return nil
}

func sameOrigin(a, b *url.URL) bool {
	return a.Scheme == b.Scheme && strings.EqualFold(a.Hostname(), b.Hostname()) && port(a) == port(b)
}

func port(u *url.URL) string {
	if p := u.Port(); p != "" {
		return p
	}
	if u.Scheme == "https" {
		return "443"
	}
	return "80"
}

var (
	// ErrCertificate matches a [TransportError] if the server's TLS certificate is not trusted. Use [errors.As] to get
	// the underlying error of package crypto/x509, such as [x509.UnknownAuthorityError].
	ErrCertificate = errors.New("the server's certificate is not trusted for this host")

	errTLS    = errors.New("the TLS handshake failed")
	errClosed = errors.New("the connection was closed before the answer was complete")
	errBroken = errors.New("the connection failed, or the answer is not HTTP")
)

// certificateError is the cause of a TransportError if the verification of the server's certificate has failed. Its text
// does not quote the x509 error, which contains the current time and names that the server has chosen.
type certificateError struct{ cause error }

// Error implements error.
func (e *certificateError) Error() string {
	if invalid, ok := errors.AsType[x509.CertificateInvalidError](e.cause); ok && invalid.Reason == x509.Expired {
		return "the server's certificate or its CA has expired or is not valid yet"
	}
	if _, ok := errors.AsType[x509.HostnameError](e.cause); ok {
		return "the server's certificate is for a different host name"
	}
	if _, ok := errors.AsType[x509.UnknownAuthorityError](e.cause); ok {
		return "the server's certificate is signed by an unknown authority"
	}
	return ErrCertificate.Error()
}

// Unwrap returns ErrCertificate and the x509 error.
func (e *certificateError) Unwrap() []error { return []error{ErrCertificate, e.cause} }

// transportError converts an error from net/http into a TransportError. The original error may quote the URL or the
// response, which can contain a key, so it is replaced with a cause that contains neither.
func transportError(op operation, err error) *TransportError {
	failure := &TransportError{Method: op.method, Path: op.path, Sent: true}
	var (
		dial    *net.OpError
		errno   syscall.Errno
		cert    *tls.CertificateVerificationError
		record  tls.RecordHeaderError
		alert   tls.AlertError
		timeout net.Error
	)
	switch {
	case errors.Is(err, context.Canceled):
		failure.cause = context.Canceled
	case errors.As(err, &dial) && dial.Op == "dial":
		failure.cause, failure.Sent = dial, false
	case errors.As(err, &cert):
		failure.cause, failure.Sent = &certificateError{cause: cert.Err}, false
	case errors.Is(err, http.ErrSchemeMismatch), errors.As(err, &record), errors.As(err, &alert):
		failure.cause, failure.Sent = errTLS, false
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		failure.cause = context.DeadlineExceeded
	case errors.As(err, &errno):
		failure.cause = errno
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		failure.cause = errClosed
	default:
		failure.cause = errBroken
	}
	return failure
}
