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

// discoveryInterval is the longest time for which it is remembered whether a kind is installed.
const discoveryInterval = 30 * time.Second

// mapper is a RESTMapper that remembers its answers. That of controller-runtime asks the API server
// again at each use of a kind that is not installed, and searches all groups at each use of another.
type mapper struct {
	meta.RESTMapper
	interval time.Duration
	// answers has an answer for each kind that was asked for.
	answers *utilcache.Expiring
	// lookup lets one worker renew an expired answer while the others wait for it, so that they send only one request.
	lookup sync.Mutex
}

// answer is the mapping of a kind, or the error that says that it is not installed.
type answer struct {
	mapping *meta.RESTMapping
	err     error
}

func newMapper(config *rest.Config, httpClient *http.Client) (meta.RESTMapper, error) {
	dynamic, err := apiutil.NewDynamicRESTMapper(config, httpClient)
	return &mapper{RESTMapper: dynamic, interval: discoveryInterval, answers: utilcache.NewExpiring()}, err
}

// RESTMapping implements meta.RESTMapper. Callers share the mapping, and must not change it.
func (m *mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	key := kind.WithVersion(strings.Join(versions, ","))
	remembered, found := m.answers.Get(key)
	if !found {
		m.lookup.Lock()
		defer m.lookup.Unlock()
		remembered, found = m.answers.Get(key)
	}
	if found {
		known := remembered.(answer)
		return known.mapping, known.err
	}
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	if err == nil || meta.IsNoMatchError(err) {
		m.answers.Set(key, answer{mapping, err}, m.interval)
	}
	return mapping, err
}
