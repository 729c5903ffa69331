// Package terdutapi is a Go client for the REST API of terdut-server, an on-call and incident management server.
//
// Start with [New], which returns a [Client] with one method for each API operation:
//
//	api, err := terdutapi.New("https://terdut.example.com", terdutapi.WithAPIKey(key))
//	if err != nil {
//		return err
//	}
//	teams, err := api.ListTeams(ctx)
//
// Use [errors.Is] with values such as [ErrNotFound] and [ErrConflict] to find out why a call failed. For more details,
// use [errors.As] with [Error] or [TransportError].
//
// A Client provides these guarantees:
//
//   - The API key is only sent to the configured server, even if that server responds with a redirect.
//   - The size of a response is limited to [MaxBody], or to [MaxList] for a list, and to [MaxElements].
//   - Errors are typed, and their messages never contain a key.
//
// The request and response types, [RawClient] and [ClientWithResponses] are generated from the OpenAPI document in
// package openapi. Clients that are created directly with the generated functions [NewClient] and
// [NewClientWithResponses] provide none of these guarantees. If you need the raw HTTP responses, use [Client.Generated]
// instead.
package terdutapi

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

const (
	// DefaultTimeout is the time limit for a call, including reading the response. It applies unless the HTTP client
	// passed to [WithHTTPClient] has its own timeout.
	DefaultTimeout = 30 * time.Second

	// DefaultUserAgent is the User-Agent header that is sent unless [WithUserAgent] is used.
	DefaultUserAgent = "terdutapi"

	// MaxBody is the maximum size in bytes of a response body that is not a JSON array.
	MaxBody = 1 << 20

	// MaxList is the maximum size in bytes of a response body that is a JSON array.
	MaxList = 8 << 20

	// MaxElements is the maximum number of elements in all arrays of a response together. Its objects may have ten times
	// as many properties.
	MaxElements = 50_000
)

// ErrUnusableKey is returned if the API key contains characters that cannot be sent in the Authorization header.
var ErrUnusableKey = errors.New("the API key contains control characters, spaces or non-ASCII characters")

// KeyFunc returns the API key for a request, or "" to send the request without a key. It is called for every request,
// so the key can change over time. It must be safe for concurrent use.
type KeyFunc func() string

// Client is a client for the REST API of one terdut-server. Create it with [New]. It is safe for concurrent use.
type Client struct {
	raw *RawClient
}

// New returns a client for the terdut-server at baseURL. The URL must use http or https, and must not contain user
// information, a query or a fragment. If it has a path, that path is prepended to the path of every request.
//
// The supported options are [WithKey], [WithAPIKey], [WithUserAgent], [WithRequestEditorFn] and [WithHTTPClient]. The
// argument of WithHTTPClient must be an *http.Client, which New copies rather than modifies.
func New(baseURL string, opts ...ClientOption) (*Client, error) {
	base, err := parseBase(baseURL)
	if err != nil {
		return nil, err
	}
	raw, err := NewClient(base.String(), opts...)
	if err != nil {
		return nil, fmt.Errorf("set up client: %w", err)
	}
	given, ok := raw.Client.(*http.Client)
	if !ok || given == nil {
		return nil, errors.New("set up client: WithHTTPClient needs an *http.Client; to replace the network, set its Transport")
	}
	own := *given
	own.CheckRedirect = checkRedirect
	if own.Timeout == 0 {
		own.Timeout = DefaultTimeout
	}
	raw.Client = &guard{http: &own, prefix: strings.TrimSuffix(base.Path, "/")}
	return &Client{raw: raw}, nil
}

// WithKey returns an option that calls f before each request to obtain the API key. Use it if the key can change during
// the lifetime of the client.
func WithKey(f KeyFunc) ClientOption {
	return WithRequestEditorFn(func(_ context.Context, req *http.Request) error {
		req.Header.Del("Authorization")
		key := f()
		if key == "" {
			return nil
		}
		if strings.ContainsFunc(key, func(r rune) bool { return r <= ' ' || r > '~' }) {
			return ErrUnusableKey
		}
		req.Header.Set("Authorization", "Bearer "+key)
		return nil
	})
}

// WithAPIKey returns an option that authenticates every request with the same API key.
func WithAPIKey(key string) ClientOption {
	return WithKey(func() string { return key })
}

// WithUserAgent returns an option that sets the User-Agent header, for example to "terdut-operator/v1.2.0".
func WithUserAgent(agent string) ClientOption {
	return WithRequestEditorFn(func(_ context.Context, req *http.Request) error {
		req.Header.Set("User-Agent", agent)
		return nil
	})
}

// Generated returns the underlying generated client, whose methods give access to the raw HTTP response of every
// operation. Failed requests return the same errors as the methods of Client.
//
// Do not log the results or the decoding errors of the generated client. They can contain the response body, which may
// include keys.
func (c *Client) Generated() *ClientWithResponses {
	return &ClientWithResponses{ClientInterface: c.raw}
}

// parseBase parses and validates the server URL that is passed to New. Its errors do not quote the URL, because the URL
// may contain a password.
func parseBase(raw string) (*url.URL, error) {
	base, err := url.Parse(raw)
	switch {
	case err != nil:
		return nil, errors.New("the server's URL cannot be parsed: give it as https://host[:port][/prefix]")
	case base.Scheme != "http" && base.Scheme != "https":
		return nil, errors.New("the server's URL must begin with https:// or http://")
	case base.Hostname() == "":
		return nil, errors.New("the server's URL has no host: give it as https://host[:port][/prefix]")
	case base.User != nil:
		return nil, errors.New("the server's URL must not contain a user or password: use WithAPIKey")
	case base.RawQuery != "" || base.ForceQuery || base.Fragment != "":
		return nil, errors.New("the server's URL must have neither query nor fragment")
	}
	return base, nil
}
