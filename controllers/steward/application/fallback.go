package application

import (
	"strings"
	"time"

	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
)

// fallbackInterval is how long the operator remembers that an installed CRD is outdated. It is also the requeue
// interval of the Applications that use a fallback for that CRD.
//
// The CRD is often upgraded together with Prometheus 3, which needs the newer field. To avoid a false MetricsDown alert
// after such an upgrade, twice this interval must be shorter than the delay of that alert.
const fallbackInterval = 4 * time.Minute

// outdatedKinds remembers the kinds whose installed CRD recently rejected a field as unknown. All Applications share
// it, so an outdated CRD causes only one rejected request per fallbackInterval.
type outdatedKinds struct{ *utilcache.Expiring }

func newOutdatedKinds() outdatedKinds { return outdatedKinds{utilcache.NewExpiring()} }

// write applies a child with the given function. If the installed CRD of the child's kind is outdated, it applies the
// child's Fallback instead, and schedules a requeue to try the full object again.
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

// isUnknownField reports whether server-side apply rejected a field because the CRD does not declare it. The API server
// has no dedicated status reason for this error, so the message is matched.
func isUnknownField(err error) bool {
	return err != nil && strings.Contains(err.Error(), "field not declared in schema")
}
