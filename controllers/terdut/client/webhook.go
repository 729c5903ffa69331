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

// WebhookAnswer is what a server says about the key of an integration.
type WebhookAnswer int

const (
	// WebhookUnknown means that the server was not asked, or gave no clear answer.
	WebhookUnknown WebhookAnswer = iota
	// WebhookAccepted means a success.
	WebhookAccepted
	// WebhookRejected means the 401 of a terdut-server, and not the page of a proxy.
	WebhookRejected
)

// WebhookPath returns the part of a webhook's URL, or of its path, that follows the address of the server. That address may have
// a prefix such as /api/oncall.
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

// assumedKey returns what the URL of a webhook has in place of the key, and reports whether its path has the assumed form.
func assumedKey(address string) (key string, isAssumed bool) {
	path, _, _ := strings.Cut(WebhookPath(address), "?")
	return wire.WebhookKey(path)
}

// HasKey reports whether the URL of a webhook has a key: in its place if the path has the assumed form, and otherwise anywhere.
func HasKey(address, key string) bool {
	escaped, isAssumed := assumedKey(address)
	if !isAssumed {
		path := WebhookPath(address)
		if strings.HasPrefix(path, wire.WebhookPrefix) { // what follows the key is cut short or mistyped
			return false
		}
		return strings.Contains(path, key) || strings.Contains(path, url.QueryEscape(key))
	}
	unescaped, err := url.PathUnescape(escaped)
	return err == nil && unescaped == key
}

// CanTryWebhook reports whether a webhook has the assumed form. TryWebhook sends nothing otherwise.
func CanTryWebhook(address, key string) bool {
	_, isAssumed := assumedKey(address)
	return isAssumed && HasKey(address, key) && url.PathEscape(key) == key
}

// TryWebhook is Server.TryWebhook for a server that may have no key of the operator.
func (c *Clients) TryWebhook(ctx context.Context, server *v1alpha1.TerdutServer, address, key string) WebhookAnswer {
	one, err := c.connection(ctx, server)
	if err != nil {
		return WebhookUnknown
	}
	return one.TryWebhook(ctx, address, key)
}

// TryWebhook posts a notification without alerts, which opens no incident. Tenants write address and key, so the address only
// decides whether anything is sent: the request goes to the server's own address and to the assumed path. SendAlerts sends no API
// key, and follows no redirect.
func (one *connection) TryWebhook(ctx context.Context, address, key string) WebhookAnswer {
	if !CanTryWebhook(address, key) {
		return WebhookUnknown
	}
	empty := terdutapi.AlertmanagerWebhook{
		Version: "4", GroupKey: v1alpha1.ManagedBy, Status: terdutapi.AlertResolved, Alerts: []terdutapi.AlertmanagerAlert{},
	}
	// The request changes nothing, and its path contains the key.
	ctx = logging.Silent(ctx)
	for range 2 { // one lost answer must not leave a key unchecked
		switch err := one.api.SendAlerts(ctx, key, empty); {
		case err == nil, Unreadable(err):
			return WebhookAccepted
		case errors.Is(err, terdutapi.ErrUnauthorized):
			return WebhookRejected
		}
	}
	return WebhookUnknown
}
