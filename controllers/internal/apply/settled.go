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

// settledFor is how long the operator remembers that an object was up to date. It is longer than the default resync
// interval.
const settledFor = time.Hour

// settledChildren caches which objects were found to be up to date. It maps the UID of an object to a digest of the
// inputs of that comparison. Repeating the comparison with the same inputs would give the same result, and would
// account for a quarter of the cost of a reconcile.
type settledChildren struct {
	once    sync.Once
	digests *utilcache.Expiring
}

func (s *settledChildren) cache() *utilcache.Expiring {
	s.once.Do(func() { s.digests = utilcache.NewExpiring() })
	return s.digests
}

// pending returns the desired object, including its owner reference and hash, if it needs to be applied. It returns nil
// if the existing object is already up to date. The seen parameter is nil if the caller found no existing object.
func (b *Batch) pending(config runtime.ApplyConfiguration, seen client.Object) (*unstructured.Unstructured, error) {
	if seen == nil {
		return b.applier.render(b.owner, config)
	}
	inputs := sha256.New()
	// Writing to a hash never fails.
	_, _ = fmt.Fprintln(inputs, b.owner.GetUID(), seen.GetResourceVersion())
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
