package resource

import (
	"regexp"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// notAuthorized matches the message that the API server returns when authorization fails, whichever authorizer it uses.
var notAuthorized = regexp.MustCompile(`User ".*" cannot `)

// IsMissingPermission reports whether a request failed because the user lacks a permission. It has to inspect the message,
// because admission policies and quotas reject requests with the same status code and reason.
func IsMissingPermission(err error) bool {
	return apierrors.IsForbidden(err) && notAuthorized.MatchString(err.Error())
}
