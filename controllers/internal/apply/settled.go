package apply

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// settledFor is how long the result of a comparison is kept. It outlasts the default resync.
const settledFor = time.Hour

// settledChildren has a digest of the inputs with which each child was last found settled, by its UID. Comparing them again
// would give the same result, at a quarter of the cost of a reconcile.
type settledChildren struct {
	once    sync.Once
	digests *utilcache.Expiring
}

func (s *settledChildren) cache() *utilcache.Expiring {
	s.once.Do(func() { s.digests = utilcache.NewExpiring() })
	return s.digests
}

// pending returns what has to be applied to a child, or nil if the child is settled. seen may be nil.
func (b *Batch) pending(config runtime.ApplyConfiguration, seen client.Object) (*unstructured.Unstructured, error) {
	if seen == nil {
		return b.applier.render(b.owner, config)
	}
	inputs := sha256.New()
	_, _ = fmt.Fprintln(inputs, b.owner.GetUID(), seen.GetResourceVersion()) // never fails
	if err := json.NewEncoder(inputs).Encode(config); err != nil {
		return nil, fmt.Errorf("encode %T: %w", config, err)
	}
	digest := [sha256.Size]byte(inputs.Sum(nil))
	settled := b.applier.settled.cache()
	if last, _ := settled.Get(seen.GetUID()); last == digest {
		return nil, nil
	}
	want, err := b.applier.render(b.owner, config)
	if err != nil || compare(want, seen) != nil {
		return want, err
	}
	settled.Set(seen.GetUID(), digest, settledFor)
	return nil, nil
}
