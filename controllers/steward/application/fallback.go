package application

import (
	"strings"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
)

// fallbackInterval is how long a definition is remembered as outdated, and the time between two reconciles meanwhile.
// Prometheus 3 often arrives with the new definition, so twice this time must be less than the alert MetricsDown waits.
const fallbackInterval = 4 * time.Minute

// outdatedKinds has the kinds whose definitions have refused a field a moment ago. It is shared by all Applications, so that
// an old definition costs one refused request in each interval.
type outdatedKinds struct{ *utilcache.Expiring }

func newOutdatedKinds() outdatedKinds { return outdatedKinds{utilcache.NewExpiring()} }

// write calls write with a child, or with its fallback if the definition of its kind is outdated.
func (o outdatedKinds) write(
	c child.Child, write func(child.Child) (*apply.Change, error), requeueAfter func(time.Duration),
) (*apply.Change, error) {
	if c.Fallback == nil {
		return write(c)
	}
	if _, outdated := o.Get(c.Kind); !outdated {
		change, err := write(c)
		if !isUnknownField(err) {
			return change, err
		}
		o.Set(c.Kind, true, fallbackInterval)
	}
	requeueAfter(fallbackInterval)
	c.Object = c.Fallback
	return write(c)
}

// isUnknownField reports whether server-side apply has refused a field that the definition lacks. That has no reason of its own.
func isUnknownField(err error) bool {
	return err != nil && strings.Contains(err.Error(), "field not declared in schema")
}
