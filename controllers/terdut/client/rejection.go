package client

import (
	"errors"
	"net/http"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Rejected reports whether the server rejected a write with a 4xx status, which means that nothing was changed. The
// following errors do not count, because they are not caused by the content of the write:
//   - a 401, which rejects the operator's API key
//   - a 408 (timeout) or a 429 (rate limit)
//   - a failure of the GET request that reads the object back
func Rejected(err error) bool {
	response, responded := errors.AsType[*terdutapi.Error](err)
	if !responded || response.Method == http.MethodGet {
		return false
	}
	switch response.Status {
	case http.StatusUnauthorized, http.StatusRequestTimeout, http.StatusTooManyRequests:
		return false
	}
	return response.Status >= http.StatusBadRequest && response.Status < http.StatusInternalServerError
}

// specContent describes which data in a request came from the spec of a custom resource. If the server rejects the
// request, this determines the advice in the status message.
type specContent int

const (
	nothingOfSpec specContent = iota
	valuesOfSpec
	nameOfSpec
)

// rejection wraps the error from a rejected request, and records which data in the request came from the spec.
type rejection struct {
	error
	sent specContent
}

// Unwrap returns the error response from the server.
func (r rejection) Unwrap() error { return r.error }

// sending annotates the error from a rejected write with the kind of spec data that the request contained. It returns
// nil and all other errors unchanged.
func sending(sent specContent, err error) error {
	if !Rejected(err) {
		return err
	}
	return rejection{err, sent}
}

// sentWith returns the kind of spec data that a rejected request contained. It returns nothingOfSpec unless the error
// was annotated by the sending function.
func sentWith(err error) specContent {
	rejected, _ := errors.AsType[rejection](err)
	return rejected.sent
}

// explainRejection converts a 400, 403, 409 or 422 response into a status.Error. The message only suggests changing the
// spec if the request contained data from the spec.
func explainRejection(e *terdutapi.Error, sent specContent, doing string) *status.Error {
	detail := ""
	if e.Message != "" {
		detail = ": " + e.Message
	}
	isInvalid := errors.Is(e, terdutapi.ErrInvalid)
	switch {
	case e.Method == http.MethodGet:
		return unexpected(doing, e)
	case errors.Is(e, terdutapi.ErrConflict) && sent == nameOfSpec:
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
			"cannot %s because the name is already in use on the server%s. Choose another name", doing, detail)
	case isInvalid && sent != nothingOfSpec:
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonInvalid,
			"cannot %s because the server rejected the request%s. Correct the problem in the spec or on the server. "+
				"The operator retries at each resync. To retry sooner, change the %s annotation. If you find no "+
				"mistake, the server may expect a different request format. "+status.CheckServer,
			doing, detail, v1alpha1.AnnotationReconcile)
	case isInvalid && e.Method != http.MethodDelete:
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonInvalid,
			"cannot %s because the server rejected the request%s. The server may expect a different request format. "+
				status.CheckServer, doing, detail)
	}
	return status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonUnexpectedAnswer,
		"cannot %s: %v. Correct the problem on the server. "+status.CheckServer, doing, e)
}
