package controllers

import (
	"net/http"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// discoveryInterval is the longest time for which a kind is remembered as not installed.
const discoveryInterval = 30 * time.Second

// mapper is a RESTMapper that remembers which kinds are not installed. That of controller-runtime
// asks the API server again at each use of one.
type mapper struct {
	meta.RESTMapper
	interval time.Duration
	// missing has the errors of kinds.
	missing *utilcache.Expiring
}

func newMapper(config *rest.Config, httpClient *http.Client) (meta.RESTMapper, error) {
	dynamic, err := apiutil.NewDynamicRESTMapper(config, httpClient)
	return &mapper{RESTMapper: dynamic, interval: discoveryInterval, missing: utilcache.NewExpiring()}, err
}

// RESTMapping implements meta.RESTMapper.
func (m *mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	key := kind.WithVersion(strings.Join(versions, ","))
	if err, found := m.missing.Get(key); found {
		return nil, err.(error)
	}
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	if meta.IsNoMatchError(err) {
		m.missing.Set(key, err, m.interval)
	}
	return mapping, err
}
