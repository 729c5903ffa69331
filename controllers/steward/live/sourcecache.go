package live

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// maxContentBytes limits the total size of the Secret and ConfigMap values that are kept in memory.
	maxContentBytes = 8 << 20
	// entryBytes is the approximate memory overhead of one cached value, in addition to the length of its key and
	// content.
	entryBytes = 64
)

// SourceCache caches the Secrets and ConfigMaps that pods read, and no others. For each object, it stores the names of
// the keys and any results that were derived from the values, such as hashes. The values themselves are kept only for
// the most recently used objects, so memory usage does not grow with their total size.
type SourceCache struct {
	// metadata reads the cached metadata of all Secrets and ConfigMaps. labeled reads the cached Secrets that carry the
	// operator's label, including their data. api reads from the API server.
	metadata, labeled, api client.Reader
	// versions maps the UID of an object to its SourceVersion. results maps a digest of the inputs of
	// [SourceCache.Derive] to the result. Entries in both caches expire when they have not been used for ttl.
	versions, results *utilcache.Expiring
	ttl               time.Duration

	// contents maps a SourceID to its SourceData. mu guards changes to contents, and the total size in contentBytes.
	mu           sync.Mutex
	contents     *lru.Cache
	contentBytes int
}

// SourceData contains the values of a Secret or ConfigMap by key. It is shared with the cache and must not be modified.
type SourceData map[string][]byte

// SourceID identifies a Secret or ConfigMap at a specific resourceVersion.
type SourceID struct {
	Kind            *kinds.Kind
	Key             types.NamespacedName
	UID             types.UID
	ResourceVersion string
}

// SourceVersion describes one version of a Secret or ConfigMap, without its values. The zero value represents an object
// that does not exist.
type SourceVersion struct {
	SourceID
	// Filled has an entry for each key of the object. The entry is true if the value is not empty.
	Filled map[string]bool
	// Controller is the owner reference of the object's controller, or nil if it has none.
	Controller *metav1.OwnerReference
	// HasOurLabel is true if the object's app.kubernetes.io/managed-by label names the operator. Unlike the owner
	// reference, the label survives a restore from a backup.
	HasOurLabel bool
	// Generated is the time at which the operator wrote the values of a Secret. It is zero if a user or another
	// controller has set or replaced the values.
	Generated time.Time
}

// NewSourceCache returns an empty SourceCache. Its key lists and derived results expire when they have not been used
// for ttl.
func NewSourceCache(metadata, labeled, api client.Reader, ttl time.Duration) *SourceCache {
	c := &SourceCache{metadata: metadata, labeled: labeled, api: api, ttl: ttl}
	c.versions = utilcache.NewExpiring()
	c.results = utilcache.NewExpiring()
	c.contents = lru.NewWithEvictionFunc(0, func(_ lru.Key, evicted any) { c.contentBytes -= evicted.(SourceData).size() })
	return c
}

// Get returns the current version of a Secret or ConfigMap, or an empty SourceVersion if the object does not exist. It
// reads the full object only if the cached metadata shows a version that the SourceCache does not contain.
func (c *SourceCache) Get(ctx context.Context, kind *kinds.Kind, key client.ObjectKey) (*SourceVersion, error) {
	current := MetadataOf(kind)
	if err := c.metadata.Get(ctx, key, current); err != nil {
		return &SourceVersion{}, client.IgnoreNotFound(err)
	}
	wanted := SourceID{Kind: kind, Key: key, UID: current.UID, ResourceVersion: current.ResourceVersion}
	entry, _ := c.versions.Get(current.UID)
	known, _ := entry.(*SourceVersion)
	if known == nil || known.SourceID != wanted {
		var err error
		if known, _, err = c.fetch(ctx, wanted); err != nil {
			return &SourceVersion{}, client.IgnoreNotFound(err)
		}
	}
	c.versions.Set(current.UID, known, c.ttl)
	return known, nil
}

// Values returns the data of the given version of a Secret or ConfigMap. If the data is no longer in memory, the object
// is read again. Values returns [status.ErrStale] if the object has changed or been deleted by then.
func (c *SourceCache) Values(ctx context.Context, v *SourceVersion) (SourceData, error) {
	if !v.exists() {
		return nil, nil
	}
	if known, found := c.contents.Get(v.SourceID); found {
		return known.(SourceData), nil
	}
	current, values, err := c.fetch(ctx, v.SourceID)
	if apierrors.IsNotFound(err) || (err == nil && current.SourceID != v.SourceID) {
		return nil, status.ErrStale
	}
	return values, err
}

// Derive returns the result of compute and caches it if there is no error. The inputs parameter is the cache key, so it
// must identify everything that the result depends on, such as the versions of the Secrets that compute reads.
func (c *SourceCache) Derive(inputs []byte, compute func() (string, error)) (string, error) {
	if result, found := c.derived(inputs); found {
		return result, nil
	}
	result, err := compute()
	if err != nil {
		return "", err
	}
	c.results.Set(sha256.Sum256(inputs), result, c.ttl)
	return result, nil
}

// derived returns the cached result of [SourceCache.Derive] for the inputs, and postpones its expiry.
func (c *SourceCache) derived(inputs []byte) (string, bool) {
	key := sha256.Sum256(inputs)
	result, found := c.results.Get(key)
	if !found {
		return "", false
	}
	c.results.Set(key, result, c.ttl)
	return result.(string), true
}

// fetch reads a Secret or ConfigMap and caches its values. The version that it returns may be newer than the wanted
// one.
func (c *SourceCache) fetch(ctx context.Context, wanted SourceID) (*SourceVersion, SourceData, error) {
	object, values, err := c.read(ctx, wanted)
	if err != nil {
		return nil, nil, err
	}
	v := &SourceVersion{SourceID: wanted, Filled: map[string]bool{}, Controller: metav1.GetControllerOf(object)}
	v.UID = object.GetUID()
	v.ResourceVersion = object.GetResourceVersion()
	v.HasOurLabel = object.GetLabels()["app.kubernetes.io/managed-by"] == apply.FieldManager
	for key, value := range values {
		v.Filled[key] = len(value) > 0
		if wanted.Kind == kinds.Secret && apply.Owns(object, "data", key) {
			v.Generated = apply.LastApplied(object)
		}
	}
	c.keep(v.SourceID, values)
	return v, values, nil
}

func (c *SourceCache) read(ctx context.Context, wanted SourceID) (client.Object, SourceData, error) {
	if wanted.Kind == kinds.ConfigMap {
		configMap := &corev1.ConfigMap{}
		err := c.api.Get(ctx, wanted.Key, configMap)
		values := SourceData{}
		for key, value := range configMap.Data {
			values[key] = []byte(value)
		}
		for key, value := range configMap.BinaryData {
			values[spec.BinaryPrefix+key] = value
		}
		return configMap, values, err
	}
	secret := &corev1.Secret{}
	err := c.labeled.Get(ctx, wanted.Key, secret)
	if err != nil || secret.ResourceVersion != wanted.ResourceVersion {
		secret = &corev1.Secret{}
		err = c.api.Get(ctx, wanted.Key, secret)
	}
	return secret, secret.Data, err
}

// keep caches the values of one version of an object. It then evicts the least recently used entries until the total
// size is within maxContentBytes.
func (c *SourceCache) keep(id SourceID, values SourceData) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.contents.Remove(id)
	c.contents.Add(id, values)
	c.contentBytes += values.size()
	for c.contentBytes > maxContentBytes {
		c.contents.RemoveOldest()
	}
}

func (d SourceData) size() int {
	size := entryBytes
	for key, value := range d {
		size += entryBytes + len(key) + len(value)
	}
	return size
}

func (v *SourceVersion) exists() bool { return v.Filled != nil }

// isOfPredecessor reports whether the object is controlled by a deleted Application that had the same name as app. The
// garbage collector is about to delete such an object.
func (v *SourceVersion) isOfPredecessor(app *v1alpha1.Application) bool {
	c := v.Controller
	isApplication := c != nil && c.APIVersion == v1alpha1.SchemeGroupVersion.String() && c.Kind == "Application"
	return isApplication && c.Name == app.Name && c.UID != app.UID
}
