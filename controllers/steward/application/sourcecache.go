package application

import (
	"context"
	"crypto/sha256"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

const (
	// maxContentBytes limits the values of Secrets and ConfigMaps that stay in memory.
	maxContentBytes = 8 << 20
	// entryBytes is about what a value costs beside its text.
	entryBytes = 64
)

// sourceCache knows the Secrets and ConfigMaps that pods read, and no others. It keeps their keys and what was derived from
// their values. Of the values themselves it keeps only the most recent, so its memory does not follow their size.
type sourceCache struct {
	// metadata has all objects without their content, and labeled has our own Secrets with it.
	metadata, labeled, live client.Reader
	// versions are by UID, and results by a digest of what they were derived from. Both expire when they have not been used for ttl.
	versions, results *utilcache.Expiring
	ttl               time.Duration

	// contents has data by the identity of a version. mu guards its changes and contentBytes.
	mu           sync.Mutex
	contents     *lru.Cache
	contentBytes int
}

func newSourceCache(metadata, labeled, api client.Reader, ttl time.Duration) *sourceCache {
	c := &sourceCache{metadata: metadata, labeled: labeled, live: api, ttl: ttl}
	c.versions = utilcache.NewExpiring()
	c.results = utilcache.NewExpiring()
	c.contents = lru.NewWithEvictionFunc(0, func(_ lru.Key, evicted any) { c.contentBytes -= evicted.(sourceData).size() })
	return c
}

// identity names an object at a resourceVersion.
type identity struct {
	kind            *render.Kind
	key             client.ObjectKey
	uid             types.UID
	resourceVersion string
}

// sourceVersion is what is known of an object without its values. The zero value stands for one that does not exist.
type sourceVersion struct {
	identity
	// filled says for each key whether its value is not empty.
	filled map[string]bool
	// controller is nil if the object has none.
	controller *metav1.OwnerReference
}

func (v *sourceVersion) exists() bool { return v.filled != nil }

// isOfPredecessor reports whether a deleted Application of the same name controls the object, which
// the garbage collector is about to delete.
func (v *sourceVersion) isOfPredecessor(app *v1alpha1.Application) bool {
	c := v.controller
	isApplication := c != nil && c.APIVersion == v1alpha1.SchemeGroupVersion.String() && c.Kind == "Application"
	return isApplication && c.Name == app.Name && c.UID != app.UID
}

// sourceData are the values of an object. They are shared: nobody may change them.
type sourceData map[string][]byte

func (d sourceData) size() int {
	size := entryBytes
	for key, value := range d {
		size += entryBytes + len(key) + len(value)
	}
	return size
}

// get returns the current version of an object. It sends a request only if the cached metadata shows a new one.
func (c *sourceCache) get(ctx context.Context, kind *render.Kind, key client.ObjectKey) (*sourceVersion, error) {
	current := metadataOf(kind)
	if err := c.metadata.Get(ctx, key, current); err != nil {
		return &sourceVersion{}, client.IgnoreNotFound(err)
	}
	wanted := identity{kind: kind, key: key, uid: current.UID, resourceVersion: current.ResourceVersion}
	entry, _ := c.versions.Get(current.UID)
	known, _ := entry.(*sourceVersion)
	if known == nil || known.identity != wanted {
		var err error
		if known, _, err = c.fetch(ctx, wanted); err != nil {
			return &sourceVersion{}, client.IgnoreNotFound(err)
		}
	}
	c.versions.Set(current.UID, known, c.ttl)
	return known, nil
}

// values returns the data of a version, or [status.ErrStale] if it had to be read again and has changed.
func (c *sourceCache) values(ctx context.Context, v *sourceVersion) (sourceData, error) {
	if !v.exists() {
		return nil, nil
	}
	if known, found := c.contents.Get(v.identity); found {
		return known.(sourceData), nil
	}
	current, values, err := c.fetch(ctx, v.identity)
	if apierrors.IsNotFound(err) || err == nil && current.identity != v.identity {
		return nil, status.ErrStale
	}
	return values, err
}

// derive returns the result of a function of some values, which runs only once for a description of its inputs.
func (c *sourceCache) derive(inputs []byte, compute func() (string, error)) (string, error) {
	key := sha256.Sum256(inputs)
	result, found := c.results.Get(key)
	if !found {
		var err error
		if result, err = compute(); err != nil {
			return "", err
		}
	}
	c.results.Set(key, result, c.ttl)
	return result.(string), nil
}

// fetch returns the wanted version of an object, or a later one.
func (c *sourceCache) fetch(ctx context.Context, wanted identity) (*sourceVersion, sourceData, error) {
	object, values, err := c.read(ctx, wanted)
	if err != nil {
		return nil, nil, err
	}
	v := &sourceVersion{identity: wanted, filled: map[string]bool{}, controller: metav1.GetControllerOf(object)}
	v.uid = object.GetUID()
	v.resourceVersion = object.GetResourceVersion()
	for key, value := range values {
		v.filled[key] = len(value) > 0
	}
	c.keep(v.identity, values)
	return v, values, nil
}

func (c *sourceCache) read(ctx context.Context, wanted identity) (client.Object, sourceData, error) {
	if wanted.kind == render.ConfigMap {
		configMap := &corev1.ConfigMap{}
		err := c.live.Get(ctx, wanted.key, configMap)
		values := sourceData{}
		for key, value := range configMap.Data {
			values[key] = []byte(value)
		}
		return configMap, values, err
	}
	secret := &corev1.Secret{}
	err := c.labeled.Get(ctx, wanted.key, secret)
	if err != nil || secret.ResourceVersion != wanted.resourceVersion {
		secret = &corev1.Secret{}
		err = c.live.Get(ctx, wanted.key, secret)
	}
	return secret, secret.Data, err
}

// keep adds the data of a version, and drops the oldest beyond the limit.
func (c *sourceCache) keep(id identity, values sourceData) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.contents.Remove(id)
	c.contents.Add(id, values)
	c.contentBytes += values.size()
	for c.contentBytes > maxContentBytes {
		c.contents.RemoveOldest()
	}
}
