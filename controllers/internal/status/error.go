package status

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// Error ends a reconcile before its goal and says so in a condition. Every other error
// is logged and retried with backoff, and reaches the status only if it lasts.
type Error struct {
	// Condition is the type of the condition that is not True because of this error.
	Condition string
	// Unknown makes its status Unknown in place of False.
	Unknown bool
	// Reason is a CamelCase state.
	Reason string
	// Message says what is wrong, on which object, and what to do next. It contains no
	// secret, and stays the same from one attempt to the next.
	Message string
	// Stalled is true if nothing changes until a person acts.
	Stalled bool
	// Outage is true if the server as a whole does not answer. An object that was Ready
	// stays Ready then: the outage is in the conditions of the server.
	Outage bool
	// After is when to try again. If it is 0, an error with a cause is retried with
	// backoff, and everything else at the next resync: what it waits for is watched.
	After time.Duration

	cause error
}

// Error implements error.
func (e *Error) Error() string {
	if e.cause != nil {
		return fmt.Sprintf("%s: %s: %v", e.Reason, e.Message, e.cause)
	}
	return e.Reason + ": " + e.Message
}

// Unwrap returns the cause, or nil.
func (e *Error) Unwrap() error { return e.cause }

// Because sets the cause, for errors.Is and for the log, and returns e.
func (e *Error) Because(cause error) *Error {
	e.cause = cause
	return e
}

// AtFirst adds NormalAtFirst to the message, and returns e. Its Event is then a Warning only for an object that was Ready.
func (e *Error) AtFirst() *Error {
	e.Message += NormalAtFirst
	return e
}

// IsNamespaceTerminating reports whether the API server has refused an object because its namespace is being deleted.
func IsNamespaceTerminating(err error) bool {
	return apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
}

// Waiting is an Error about something that is not there yet.
func Waiting(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Stalled is an Error that only a person can solve.
func Stalled(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...), Stalled: true}
}

// Unknown is an Error about something that could not be observed.
func Unknown(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...), Unknown: true}
}

// Unreadable returns an Error if a value of an object cannot be read, or nil. Its message begins with the effect.
func Unreadable(o metav1.Object, effect string) error {
	if err := decode.Check(o); err != nil {
		return Stalled(ready, "Invalid", "%s, because %v", effect, err)
	}
	return nil
}

// Refused turns the refusal of an object by the API server (quota, admission, invalid
// field) into an Error with its text. Other errors are returned as they are.
func Refused(err error, condition, what string) error {
	var known *Error
	switch {
	case err == nil || errors.As(err, &known):
		return err
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err),
		strings.Contains(err.Error(), "failed to create typed patch object"): // two items of a list with one key: status 500
		refusal := Waiting(condition, "ApplyFailed", "the API server refuses %s: %s", what, Shorten(err.Error())).Because(err)
		if IsQuota(err.Error()) {
			refusal.Reason = "QuotaExceeded"
		}
		return refusal
	}
	return err
}

// found returns the Errors in err, which may be joined or wrapped, and what is left.
func found(err error) (known []*Error, other error) {
	var one *Error
	if joined, ok := err.(interface{ Unwrap() []error }); ok { // errors.Join
		for _, inner := range joined.Unwrap() {
			more, rest := found(inner)
			known, other = append(known, more...), errors.Join(other, rest)
		}
		return known, other
	}
	if errors.As(err, &one) {
		return []*Error{one}, nil
	}
	return nil, err
}

// IsStalled reports whether err has an Error that only a person can solve.
func IsStalled(err error) bool {
	known, _ := found(err)
	return slices.ContainsFunc(known, func(e *Error) bool { return e.Stalled })
}

// HasReason reports whether err has an Error with one of the reasons.
func HasReason(err error, reasons ...string) bool {
	known, _ := found(err)
	return slices.ContainsFunc(known, func(e *Error) bool { return slices.Contains(reasons, e.Reason) })
}

// True is a condition that is as it should be.
func True(conditionType, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

// False is a condition that is not True, and does not keep the object from being Ready.
func False(conditionType, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

func (e *Error) condition() metav1.Condition {
	c := metav1.Condition{Type: e.Condition, Status: metav1.ConditionFalse, Reason: e.Reason, Message: e.Message}
	if e.Unknown {
		c.Status = metav1.ConditionUnknown
	}
	return c
}

// On returns err as a problem of the object itself, in the condition that is given. Errors
// of other types are returned as they are.
func On(err error, condition string) error {
	var known *Error
	if !errors.As(err, &known) {
		return err
	}
	own := *known
	own.Condition, own.Outage = condition, false
	return &own
}

// RetryAfter returns err, to be tried again after d instead of with backoff. Errors of other
// types, and those that have a time already, are returned as they are.
func RetryAfter(err error, d time.Duration) error {
	var known *Error
	if errors.As(err, &known) && known.After == 0 {
		known.After = d
	}
	return err
}
