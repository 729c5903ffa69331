package revision

import (
	"fmt"
	"regexp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Rollback is a user's request to run revision To instead of revision From. The request applies only while the
// Application's spec describes revision From. Revision numbers are never reused, so the request expires permanently
// when the spec moves on to another revision.
type Rollback struct {
	From Key
	To   int64
}

var rollbackFormat = regexp.MustCompile(`^from=(\d+),id=([0-9a-f]{1,64}),to=(\d+)$`)

// RollbackOf parses the `rollback` annotation of an Application. It returns the zero value if the annotation is missing
// or malformed, or if its target is not older than the revision that it replaces.
func RollbackOf(app *v1alpha1.Application) Rollback {
	match := rollbackFormat.FindStringSubmatch(app.Annotations[v1alpha1.AnnotationRollback])
	if match == nil {
		return Rollback{}
	}
	request := Rollback{From: Key{Number: parseNumber(match[1]), ID: match[2]}, To: parseNumber(match[3])}
	if request.To == 0 || request.To >= request.From.Number {
		return Rollback{}
	}
	return request
}

// String formats the request as the value of the `rollback` annotation.
func (r Rollback) String() string {
	return fmt.Sprintf("from=%d,id=%s,to=%d", r.From.Number, r.From.ID, r.To)
}
