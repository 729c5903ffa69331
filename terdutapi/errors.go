package terdutapi

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// These errors classify a failed call, and are meant to be used with [errors.Is]. Every [Error] and [TransportError]
// matches one of them. A TransportError also matches its underlying cause.
var (
	// ErrNotFound indicates that the requested object does not exist. The server returned a 404 with a JSON error.
	ErrNotFound = errors.New("not found")
	// ErrRouteMissing indicates that the server does not implement the endpoint. The server returned a plain-text 404,
	// a 405, or the HTML page of its web UI with status 200.
	ErrRouteMissing = errors.New("the server does not have this route")
	// ErrUnauthorized indicates that the server does not accept the key. The server returned a 401 with a JSON error.
	ErrUnauthorized = errors.New("the key is not accepted")
	// ErrForbidden indicates that the owner of the key is not allowed to perform the operation. The server returned a
	// 403 with a JSON error.
	ErrForbidden = errors.New("forbidden")
	// ErrConflict indicates a conflict with the server's state, such as a name that is already in use. The server
	// returned a 409 with a JSON error.
	ErrConflict = errors.New("conflict")
	// ErrInvalid indicates that the server rejected the request as invalid. The server returned a 400 or 422 with a
	// JSON error.
	ErrInvalid = errors.New("invalid request")
	// ErrRateLimited indicates that the server returned a 429. Error.RetryAfter contains the requested delay, if any.
	ErrRateLimited = errors.New("rate limited")
	// ErrUnavailable indicates that the server returned a 5xx status. Error.RetryAfter contains the requested delay, if
	// any.
	ErrUnavailable = errors.New("the server is unavailable")
	// ErrUnexpectedAnswer indicates a response that does not conform to the API. Examples are an error page from a
	// proxy, JSON with a different structure, an object that lacks its ID, name or key, a redirect to another host, and
	// a body that is too large.
	ErrUnexpectedAnswer = errors.New("unexpected answer")
	// ErrRefused indicates that the server returned a JSON error with a 4xx status that no other error in this list
	// covers.
	ErrRefused = errors.New("refused")
	// ErrNoAnswer indicates that no complete response was received, for example because of a timeout or a connection
	// failure.
	ErrNoAnswer = errors.New("no answer")
)

// ErrBadArgument indicates that a request was not sent because an argument cannot identify any object, such as an ID of
// 0.
var ErrBadArgument = errors.New("unusable argument")

// Error describes an HTTP response that reports a failure or that the client cannot use. The error text contains
// neither keys nor the request's query string. The only part of the response body that it includes is Message.
type Error struct {
	// Method and Path identify the API operation. IDs and keys in the path are replaced with {}.
	Method, Path string
	// Status is the HTTP status code of the response.
	Status int
	// Message is the message from the server's JSON error. It is limited to 200 printable characters, and keys are
	// redacted.
	Message string
	// RouteMissing is true if the server does not implement the endpoint, as opposed to not finding the requested
	// object.
	RouteMissing bool
	// RetryAfter is the delay that the server requested in the Retry-After header, limited to one minute. It is 0 if
	// the server requested none.
	RetryAfter time.Duration

	// unexpected describes how the response violates the API. It is empty for a regular error response.
	unexpected string
	// bootstrap is the body of a bootstrap response that could not be decoded. It is a pointer so that package fmt
	// prints an address rather than the body, which contains an API key.
	bootstrap *string
}

// BootstrapAnswer returns the response body if [Client.Bootstrap] succeeded on the server, but its response could not
// be decoded. It returns nil for any other error. The body contains the only copy of the first administrator's API key,
// so store it safely and do not log it.
func (e *Error) BootstrapAnswer() []byte {
	if e.bootstrap == nil {
		return nil
	}
	return []byte(*e.bootstrap)
}

// Error implements error.
func (e *Error) Error() string {
	var b strings.Builder
	if e.Method != "" {
		fmt.Fprintf(&b, "%s %s: ", e.Method, e.Path)
	}
	fmt.Fprintf(&b, "%v (%d)", e.kind(), e.Status)
	if e.unexpected != "" {
		b.WriteString(": " + e.unexpected)
	}
	if e.Message != "" {
		b.WriteString(": " + e.Message)
	}
	return b.String()
}

// Is reports whether target is the error value, such as [ErrNotFound], that classifies this response. It is called by
// [errors.Is].
func (e *Error) Is(target error) bool { return target == e.kind() }

func (e *Error) kind() error {
	switch {
	case e.unexpected != "":
		return ErrUnexpectedAnswer
	case e.RouteMissing:
		return ErrRouteMissing
	case e.Status >= 500:
		return ErrUnavailable
	}
	if kind, ok := kinds[e.Status]; ok {
		return kind
	}
	if e.Status >= 400 {
		return ErrRefused
	}
	return ErrUnexpectedAnswer
}

var kinds = map[int]error{
	http.StatusBadRequest:          ErrInvalid,
	http.StatusUnauthorized:        ErrUnauthorized,
	http.StatusForbidden:           ErrForbidden,
	http.StatusNotFound:            ErrNotFound,
	http.StatusConflict:            ErrConflict,
	http.StatusUnprocessableEntity: ErrInvalid,
	http.StatusTooManyRequests:     ErrRateLimited,
}

// TransportError describes a call that did not receive a complete response. With [errors.Is], it matches both
// [ErrNoAnswer] and its cause, such as a context error, a system call error or a dial error.
type TransportError struct {
	// Method and Path identify the API operation. IDs and keys in the path are replaced with {}.
	Method, Path string
	// Sent is true if the server may have received and executed the request. It is false if the request cannot have
	// reached the server.
	Sent bool

	cause error
}

// Error implements error.
func (e *TransportError) Error() string {
	return fmt.Sprintf("%s %s: %v: %v", e.Method, e.Path, ErrNoAnswer, e.cause)
}

// Is reports whether target is [ErrNoAnswer]. It is called by [errors.Is].
func (e *TransportError) Is(target error) bool { return target == ErrNoAnswer }

// Unwrap returns the underlying cause of the failure.
func (e *TransportError) Unwrap() error { return e.cause }
