package terdutapi

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Targets for errors.Is. Every error of a call matches one of them; a [TransportError] also matches its cause.
var (
	// ErrNotFound is a JSON 404: the object does not exist.
	ErrNotFound = errors.New("not found")
	// ErrRouteMissing is the answer of a server that does not have this route: a plain-text 404, a 405, or the page of its
	// web UI with status 200.
	ErrRouteMissing = errors.New("the server does not have this route")
	// ErrUnauthorized is a JSON 401: the key is not accepted.
	ErrUnauthorized = errors.New("the key is not accepted")
	// ErrForbidden is a JSON 403: the owner of the key may not do this.
	ErrForbidden = errors.New("forbidden")
	// ErrConflict is a JSON 409, such as a name that is taken.
	ErrConflict = errors.New("conflict")
	// ErrInvalid is a JSON 400 or 422.
	ErrInvalid = errors.New("invalid request")
	// ErrRateLimited is a 429; see Error.RetryAfter.
	ErrRateLimited = errors.New("rate limited")
	// ErrUnavailable is any 5xx; see Error.RetryAfter.
	ErrUnavailable = errors.New("the server is unavailable")
	// ErrUnexpectedAnswer is an answer that does not follow the API, such as an error page of a proxy, JSON of another
	// shape, an object without its ID, name or key, a redirect to another host, or a body that is too large.
	ErrUnexpectedAnswer = errors.New("unexpected answer")
	// ErrRefused is any other 4xx with a JSON error.
	ErrRefused = errors.New("refused")
	// ErrNoAnswer is a call without a complete answer.
	ErrNoAnswer = errors.New("no answer")
)

// Error is an answer that is not a success. Its text contains no key, no query and, except for Message, nothing of the
// answer.
type Error struct {
	// Method and Path are the operation; ids and keys in the path are replaced by {}.
	Method, Path string
	// Status is the HTTP status.
	Status int
	// Message is the text of a JSON error: at most 200 printable characters, without keys.
	Message string
	// RouteMissing is true if the route is missing, not the object.
	RouteMissing bool
	// RetryAfter is the time to wait that the server asked for, at most a minute.
	RetryAfter time.Duration

	// unexpected says how the answer breaks the API.
	unexpected string
	// bootstrap is a pointer, so that package fmt does not print the text.
	bootstrap *string
}

// BootstrapAnswer returns the body of a successful bootstrap that could not be read, or nil for any other error. It is
// the only copy of the first administrator's key: keep it, and do not log it.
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

// Is implements the interface of errors.Is.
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

// TransportError is a call without a complete answer. It matches ErrNoAnswer and its cause: a context error, a system
// error or an error of the dialer.
type TransportError struct {
	// Method and Path are the operation; ids and keys in the path are replaced by {}.
	Method, Path string
	// Sent is false if the server cannot have received the request. If true, the server may have executed it.
	Sent bool

	cause error
}

// Error implements error.
func (e *TransportError) Error() string {
	return fmt.Sprintf("%s %s: %v: %v", e.Method, e.Path, ErrNoAnswer, e.cause)
}

// Is implements the interface of errors.Is.
func (e *TransportError) Is(target error) bool { return target == ErrNoAnswer }

// Unwrap returns the cause.
func (e *TransportError) Unwrap() error { return e.cause }
