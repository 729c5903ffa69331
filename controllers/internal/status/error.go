package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Error is an expected problem that prevents a reconcile from reaching the desired state. It is reported to the user in
// a status condition. Errors of any other type are logged and retried with backoff, and only appear in the status if
// they persist.
type Error struct {
	// Condition is the type of the status condition that reports this error.
	Condition string
	// Unknown sets the status of the condition to Unknown instead of False.
	Unknown bool
	// Reason is the CamelCase reason of the condition.
	Reason string
	// Message explains what is wrong, which object is affected, and what to do next. It must not contain secrets, and
	// must not change from one retry to the next.
	Message string
	// Stalled is true if the problem cannot be resolved without manual intervention.
	Stalled bool
	// Outage is true if the whole terdut-server is unavailable. A resource that was Ready stays Ready during an outage,
	// because the outage is reported in the conditions of the TerdutServer instead.
	Outage bool
	// Starting is true if the problem is expected while a resource starts. See [Error.AtFirst].
	Starting bool
	// After is the delay before the next reconcile. If it is zero, an error that has a cause and is not stalled is
	// retried with backoff, or after waitRetry if [Announcements] declares it a wait. Any other error is retried at the
	// next resync, or earlier if a watch event arrives.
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

// Unwrap returns the cause that was set with [Error.Because], if any.
func (e *Error) Unwrap() error { return e.cause }

// Because sets the underlying cause of the error and returns e. The cause is logged and can be matched with errors.Is,
// but is not shown in the condition.
func (e *Error) Because(cause error) *Error {
	e.cause = cause
	return e
}

// AtFirst marks the error as expected while a resource is starting up, and says so in its message. The error is then
// recorded as a Normal Event, unless the resource was already Ready. It returns e.
func (e *Error) AtFirst() *Error {
	e.Message += AtFirstRemark
	e.Starting = true
	return e
}

// Quotes declares that the error only rephrases another one, so that it is announced in the same way. It returns e.
func (e *Error) Quotes(other *Error) *Error {
	e.Starting = other.Starting
	return e
}

// IsNamespaceTerminating reports whether the API server rejected a request because the namespace is being deleted.
func IsNamespaceTerminating(err error) bool {
	return apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
}

// Waiting returns an Error for a problem that may resolve by itself, such as a dependency that does not exist or is not
// ready yet.
func Waiting(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Stalled returns an Error for a problem that needs manual intervention.
func Stalled(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...), Stalled: true}
}

// Unknown returns an Error that sets its condition to Unknown, for a state that the operator could not determine.
func Unknown(condition, reason, format string, args ...any) *Error {
	return &Error{Condition: condition, Reason: reason, Message: fmt.Sprintf(format, args...), Unknown: true}
}

// Repeat returns an Error that reports the problem in one of a resource's stored conditions again. It omits the
// warnings, because the current ones are appended to it later.
func Repeat(resource Object, c *metav1.Condition) *Error {
	warnings := warning.Of(resource)
	problem := Waiting("", c.Reason, "%s", warnings.TrimFrom(c.Message))
	problem.Starting = warnings.Has(c.Type, warning.NormalAtFirst)
	return problem
}

// Unreadable returns a stalled Error if the resource contains a value that could not be decoded, and nil otherwise. The
// effect parameter describes the consequence for the user, and becomes the beginning of the message.
func Unreadable(o metav1.Object, effect string) error {
	if err := decode.Check(o); err != nil {
		return Stalled(ready, "Invalid", "%s, because %v", effect, err)
	}
	return nil
}

// Rejected converts an error with which the API server rejected an object into an Error for the given condition. Such
// rejections come from quotas, admission control or validation, and the message includes the API server's explanation.
// The last parameter is a description of the rejected object. Any other error is returned unchanged.
func Rejected(err error, condition, what string) error {
	var known *Error
	switch {
	case err == nil || errors.As(err, &known):
		return err
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err),
		// Server-side apply reports two list items with the same key as an internal error (HTTP 500) with this text.
		strings.Contains(err.Error(), "failed to create typed patch object"):
		rejection := Waiting(condition, "ApplyFailed", "the API server rejected %s: %s",
			what, Shorten(err.Error())).Because(err)
		if IsQuota(err.Error()) {
			rejection.Reason = "QuotaExceeded"
		}
		return rejection
	}
	return err
}

// splitErrors splits err, which may be wrapped or joined, into the errors of type [Error] and the remaining errors.
func splitErrors(err error) (known []*Error, other error) {
	var one *Error
	// If err was created by errors.Join, examine each of the joined errors.
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		for _, inner := range joined.Unwrap() {
			more, rest := splitErrors(inner)
			known, other = append(known, more...), errors.Join(other, rest)
		}
		return known, other
	}
	if errors.As(err, &one) {
		return []*Error{one}, nil
	}
	return nil, err
}

// Log logs an error that does not end the reconcile. An expected wait is only logged at the debug level: a postponed
// reconcile, a conflict, a shutdown, or an outage that the TerdutServer already reports.
func (r *Reporter) Log(ctx context.Context, err error, message string, keysAndValues ...any) {
	log := logf.FromContext(ctx)
	_, isPostponed := errors.AsType[Later](err)
	known, isKnown := errors.AsType[*Error](err)
	isExpected := isKnown && (known.Outage || r.Announce.isWait(known.Reason))
	if isPostponed || isExpected || apierrors.IsConflict(err) || errors.Is(err, context.Canceled) {
		log.V(1).Info(message, append(keysAndValues, "wait", err.Error())...)
		return
	}
	log.Error(err, message, keysAndValues...)
}

// IsStalled reports whether err contains an [Error] that needs manual intervention.
func IsStalled(err error) bool {
	known, _ := splitErrors(err)
	return slices.ContainsFunc(known, func(e *Error) bool { return e.Stalled })
}

// HasReason reports whether err contains an [Error] with one of the given reasons.
func HasReason(err error, reasons ...string) bool {
	known, _ := splitErrors(err)
	return slices.ContainsFunc(known, func(e *Error) bool { return slices.Contains(reasons, e.Reason) })
}

// True returns a condition with the status True.
func True(conditionType, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

// False returns a condition with the status False. Unlike an [Error], such a condition does not prevent the resource
// from being Ready.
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

// On returns a copy of the [Error] in err that is reported in the given condition. It also clears the Outage flag, so
// that the error counts as a problem of the resource itself. If err contains no Error, it is returned unchanged.
func On(err error, condition string) error {
	var known *Error
	if !errors.As(err, &known) {
		return err
	}
	own := *known
	own.Condition, own.Outage = condition, false
	return &own
}

// RetryAfter sets the retry delay of the [Error] in err to d, so that it is retried after that delay instead of with
// backoff. It changes nothing if err contains no Error or if the delay is already set. It returns err.
func RetryAfter(err error, d time.Duration) error {
	var known *Error
	if errors.As(err, &known) && known.After == 0 {
		known.After = d
	}
	return err
}
