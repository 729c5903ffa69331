package revision

import (
	"fmt"
	"regexp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Rollback asks for revision To while From is the wanted one. Numbers rise, so it never applies again after that.
type Rollback struct {
	From Key
	To   int64
}

var rollbackFormat = regexp.MustCompile(`^from=(\d+),id=([0-9a-f]{1,64}),to=(\d+)$`)

// RollbackOf returns the request in the annotation of an Application, or the zero value if there is none that is well-formed.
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

// String returns the value of the annotation.
func (r Rollback) String() string {
	return fmt.Sprintf("from=%d,id=%s,to=%d", r.From.Number, r.From.ID, r.To)
}
