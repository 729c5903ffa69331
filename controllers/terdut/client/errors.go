package client

import (
	"context"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Explain converts the error from a call to terdut-server into a status.Error for the Synced condition. The doing
// argument describes the operation, such as "list teams", for use in the message. Explain returns nil, context
// cancellations and existing status.Errors unchanged.
func Explain(err error, doing string) error {
	var known *status.Error
	var response *terdutapi.Error
	switch {
	case err == nil, errors.As(err, &known), errors.Is(err, context.Canceled):
		return err
	case errors.As(err, &response):
		return explainResponse(response, sentWith(err), doing)
	case errors.Is(err, ErrNoEffect):
		return unexpected(doing, err).Because(err)
	}
	return explainNoResponse(err, doing)
}

// explainNoResponse converts the error from a request that received no response into a status.Error.
func explainNoResponse(err error, doing string) *status.Error {
	var blocked *blockedAddressError
	switch {
	case errors.As(err, &blocked):
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonAddressRefused,
			"cannot %s because %s, and the operator does not allow connections to that address. Correct the server's URL",
			doing, blocked).Because(err)
	case errors.Is(err, terdutapi.ErrCertificate):
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonServerUnreachable,
			"cannot %s because %s", doing, certificateProblem(err)).Because(err)
	}
	e := status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonServerUnreachable,
		"the server is not responding: %s", noResponseCause(err)).Because(err)
	e.Outage = true
	return e
}

// certificateProblem describes why the server's certificate was rejected, and what to do about it.
func certificateProblem(err error) string {
	if invalid, ok := errors.AsType[x509.CertificateInvalidError](err); ok && invalid.Reason == x509.Expired {
		return "the server's certificate or its CA has expired or is not valid yet. Renew the certificate"
	}
	if _, ok := errors.AsType[x509.HostnameError](err); ok {
		return "the server's certificate is for a different host name. Correct spec.external.url of the TerdutServer, " +
			"or add its host name to the certificate"
	}
	if _, ok := errors.AsType[x509.UnknownAuthorityError](err); ok {
		return "the server's certificate is signed by an unknown authority. Set spec.external.caSecretRef of the " +
			"TerdutServer to a Secret with the CA certificate"
	}
	return "the server's certificate is not trusted. Correct the certificate, or spec.external.caSecretRef of the TerdutServer"
}

// noResponseCause describes why a request received no response. The description omits ports and addresses, because they
// change from one attempt to the next.
func noResponseCause(err error) string {
	var dns *net.DNSError
	var timeout net.Error
	switch {
	case errors.Is(err, errUnavailable):
		return "it is unavailable (HTTP 502, 503 or 504)"
	case errors.As(err, &dns):
		return "its name cannot be resolved"
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return "the request timed out"
	}
	return "connection failed"
}

// explainResponse converts an error response from the server into a status.Error.
func explainResponse(e *terdutapi.Error, sent specContent, doing string) *status.Error {
	var out *status.Error
	switch {
	case errors.Is(e, terdutapi.ErrConflict), errors.Is(e, terdutapi.ErrInvalid), errors.Is(e, terdutapi.ErrForbidden):
		out = explainRejection(e, sent, doing)
	case errors.Is(e, terdutapi.ErrUnauthorized):
		out = status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonKeyRejected,
			"cannot %s because the server rejects the operator's key. Check the status of the TerdutServer", doing)
		out.Outage = true
	case errors.Is(e, terdutapi.ErrRateLimited):
		out = status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonRateLimited,
			"cannot %s because the server is rate limiting requests. The operator will retry", doing)
		out.After = 30 * time.Second
	case e.Status >= http.StatusBadGateway && e.Status <= http.StatusGatewayTimeout:
		out = explainNoResponse(errUnavailable, doing)
	case errors.Is(e, terdutapi.ErrUnavailable):
		out = status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonServerUnreachable,
			"cannot %s because %s %s failed with a server error (HTTP %d). Check the server's log",
			doing, e.Method, e.Path, e.Status)
	default:
		out = unexpected(doing, e)
	}
	if e.RetryAfter > 0 {
		out.After = min(e.RetryAfter, time.Minute)
	}
	return out.Because(e)
}

func unexpected(doing string, err error) *status.Error {
	return status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonUnexpectedAnswer,
		"cannot %s: %v. Check that this is a recent terdut-server. "+status.CheckServer, doing, err)
}

// NotOffered reports whether a call failed because the server does not implement the endpoint. A 404 with a JSON body
// normally means that an object was not found. It counts as a missing endpoint only if the request path contains no
// object ID.
func NotOffered(err error) bool {
	var response *terdutapi.Error
	if !errors.As(err, &response) {
		return false
	}
	notFoundWithoutID := errors.Is(err, terdutapi.ErrNotFound) && !strings.Contains(response.Path, "{}")
	return response.RouteMissing || response.Status == http.StatusNotImplemented || notFoundWithoutID
}

// Unreadable reports whether the server returned a success status with a response body that the client cannot use.
func Unreadable(err error) bool {
	var response *terdutapi.Error
	return errors.As(err, &response) && errors.Is(response, terdutapi.ErrUnexpectedAnswer) && response.Status < http.StatusMultipleChoices
}

// ErrTeamMissing indicates that the server returned its list of teams, and the expected team was not in it. A 404
// response alone does not prove that a team is missing, because a proxy may return 404 during an outage.
var ErrTeamMissing = errors.New("the team is not on the server")

// TeamMissing returns the error to report for an escalation rule, a dead man's switch or an alert source whose team no
// longer exists on the server.
func TeamMissing(team int64) error {
	return status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonWaitingForTeam,
		"team %d no longer exists on the server. The operator will recreate it, or report why it cannot in the "+
			"status of the TerdutTeam", team).Because(ErrTeamMissing)
}
