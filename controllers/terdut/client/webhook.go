package client

import (
	"context"
	"errors"
	"net/url"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// WebhookResult is the result of testing whether a server accepts the webhook key of an integration.
type WebhookResult int

const (
	// WebhookUnknown means that no request was sent, or that the response was inconclusive.
	WebhookUnknown WebhookResult = iota
	// WebhookAccepted means that the server accepted the key and returned a success status.
	WebhookAccepted
	// WebhookRejected means that terdut-server itself rejected the key with a 401. An error page from a proxy does not
	// count.
	WebhookRejected
)

// WebhookPath strips the server's base URL from a webhook URL or path, and returns the remaining path and query. The
// base URL may include a path prefix, such as /api/oncall.
func WebhookPath(address string) string {
	withoutQuery, _, _ := strings.Cut(address, "?")
	for _, start := range []string{wire.WebhookPrefix, "/api/"} {
		if i := strings.LastIndex(withoutQuery, start); i >= 0 {
			return address[i:]
		}
	}
	if u, err := url.Parse(address); err == nil {
		return u.RequestURI()
	}
	return address
}

// assumedKey extracts the key, still URL-escaped, from a webhook URL. isAssumed is false if the path does not have the
// format that the operator expects terdut-server to use.
func assumedKey(address string) (key string, isAssumed bool) {
	path, _, _ := strings.Cut(WebhookPath(address), "?")
	return wire.WebhookKey(path)
}

// HasKey reports whether a webhook URL contains the given key. If the path has the format that the operator expects,
// the key must be in the expected position. If the path has an unknown format, the key may appear anywhere in the path
// or query.
func HasKey(address, key string) bool {
	escaped, isAssumed := assumedKey(address)
	if !isAssumed {
		path := WebhookPath(address)
		// The path starts in the expected format, so the part after the key must be truncated or mistyped.
		if strings.HasPrefix(path, wire.WebhookPrefix) {
			return false
		}
		return strings.Contains(path, key) || strings.Contains(path, url.QueryEscape(key))
	}
	unescaped, err := url.PathUnescape(escaped)
	return err == nil && unescaped == key
}

// CanTryWebhook reports whether TryWebhook can test a webhook. The URL must have the expected path format and contain
// the key, and the key must not need URL escaping.
func CanTryWebhook(address, key string) bool {
	_, isAssumed := assumedKey(address)
	return isAssumed && HasKey(address, key) && url.PathEscape(key) == key
}

// TryWebhook tests whether a server accepts a webhook key. Unlike the method of the same name on Server, it works even
// if the operator has no API key for the server.
func (c *Clients) TryWebhook(ctx context.Context, server *v1alpha1.TerdutServer, address, key string) WebhookResult {
	conn, err := c.connection(ctx, server)
	if err != nil {
		return WebhookUnknown
	}
	return conn.TryWebhook(ctx, address, key)
}

// TryWebhook tests whether the server accepts a webhook key. It posts a notification that contains no alerts, which
// does not open an incident.
//
// Tenants control the address and key arguments, so the request is never sent to the given address. The address only
// determines whether the test is possible (see CanTryWebhook). The request always goes to the expected webhook path on
// the server's own URL. It does not include an API key, and redirects are not followed.
func (conn *connection) TryWebhook(ctx context.Context, address, key string) WebhookResult {
	if !CanTryWebhook(address, key) {
		return WebhookUnknown
	}
	empty := terdutapi.AlertmanagerWebhook{
		Version: "4", GroupKey: v1alpha1.ManagedBy, Status: terdutapi.AlertResolved, Alerts: []terdutapi.AlertmanagerAlert{},
	}
	// Do not log this request: it changes nothing on the server, and its path contains the webhook key.
	ctx = logging.Silent(ctx)
	// Try twice, so that a single lost response does not leave the key untested.
	for range 2 {
		switch err := conn.api.SendAlerts(ctx, key, empty); {
		case err == nil, Unreadable(err):
			return WebhookAccepted
		case errors.Is(err, terdutapi.ErrUnauthorized):
			return WebhookRejected
		}
	}
	return WebhookUnknown
}
