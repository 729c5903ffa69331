package controllers

import (
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// discoveryInterval is how long the REST mapper remembers whether a kind is installed.
const discoveryInterval = 30 * time.Second

// mapper is a RESTMapper that caches the results of RESTMapping. Without this cache, controller-runtime's mapper
// queries the API server on every lookup of a kind that is not installed, and searches all API groups on every lookup
// of an installed kind.
type mapper struct {
	meta.RESTMapper
	interval time.Duration
	// results contains a mappingResult for each kind that was looked up recently.
	results *utilcache.Expiring
	// lookup serializes the lookups that miss the cache. One worker refreshes an expired result while the others wait,
	// so that only one discovery request is sent.
	lookup sync.Mutex
}

// mappingResult is the cached result of a lookup. It contains either the mapping of a kind, or the NoMatch error for a
// kind that is not installed.
type mappingResult struct {
	mapping *meta.RESTMapping
	err     error
}

func newMapper(config *rest.Config, httpClient *http.Client) (meta.RESTMapper, error) {
	dynamic, err := apiutil.NewDynamicRESTMapper(config, httpClient)
	return &mapper{RESTMapper: dynamic, interval: discoveryInterval, results: utilcache.NewExpiring()}, err
}

// RESTMapping implements meta.RESTMapper. The returned mapping is shared between callers and must not be modified.
func (m *mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	key := kind.WithVersion(strings.Join(versions, ","))
	remembered, found := m.results.Get(key)
	if !found {
		m.lookup.Lock()
		defer m.lookup.Unlock()
		remembered, found = m.results.Get(key)
	}
	if found {
		known := remembered.(mappingResult)
		return known.mapping, known.err
	}
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	if err == nil || meta.IsNoMatchError(err) {
		m.results.Set(key, mappingResult{mapping, err}, m.interval)
	}
	return mapping, err
}
