// Package wire defines the routes, JSON property names and environment variables that terdut-server is assumed to use.
// Code and tests refer to these definitions, so that a wrong assumption only has to be corrected in one place. The
// routes and property names are generated from openapi/terdut.yaml. A route consists of an HTTP method and a path
// template, such as "PUT /api/teams/{teamID}".
//
// This package is not part of the module's public API, because its values change whenever an assumption is corrected.
package wire

import (
	"regexp"
	"strings"
)

var parameter = regexp.MustCompile(`\{\w*\}`)

// Fill replaces every parameter in a route or path template, such as {teamID}, with the given value.
func Fill(route, value string) string { return parameter.ReplaceAllLiteralString(route, value) }

// Masked replaces every parameter in a route with {}, which is how routes appear in error messages.
func Masked(route string) string { return Fill(route, "{}") }

// Path returns the path template of a route, without the HTTP method.
func Path(route string) string {
	_, path, _ := strings.Cut(route, " ")
	return path
}

// WebhookPrefix and WebhookSuffix are the parts of a webhook's path before and after the integration key.
var WebhookPrefix, WebhookSuffix, _ = strings.Cut(Path(ReceiveAlertmanager), "{integrationKey}")

// WebhookPath returns the path of the webhook for the given integration key.
func WebhookPath(key string) string { return WebhookPrefix + key + WebhookSuffix }

// WebhookKey extracts the integration key from the path of a webhook. It returns false if the path does not have the
// format of a webhook path.
func WebhookKey(path string) (key string, ok bool) {
	rest, ok := strings.CutPrefix(path, WebhookPrefix)
	if !ok {
		return "", false
	}
	return strings.CutSuffix(rest, WebhookSuffix)
}
