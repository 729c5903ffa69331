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
)

const (
	// maxContentBytes limits the values of Secrets and ConfigMaps that stay in memory.
	maxContentBytes = 8 << 20
	// entryBytes is about what a value costs beside its text.
	entryBytes = 64
)

// SourceCache knows the Secrets and ConfigMaps that pods read, and no others. It keeps their keys and what was derived from
// their values. Of the values themselves it keeps only the most recent, so its memory does not follow their size.
type SourceCache struct {
	// metadata has all objects without their content, and labeled has our own Secrets with it.
	metadata, labeled, api client.Reader
	// versions are by UID, and results by a digest of what they were derived from. Both expire when they have not been
	// used for ttl.
	versions, results *utilcache.Expiring
	ttl               time.Duration

	// contents has data by the identity of a version. mu guards its changes and contentBytes.
	mu           sync.Mutex
	contents     *lru.Cache
	contentBytes int
}

// SourceData are the values of an object. They are shared: nobody may change them.
type SourceData map[string][]byte

// SourceID names an object at a ResourceVersion.
type SourceID struct {
	Kind            *kinds.Kind
	Key             types.NamespacedName
	UID             types.UID
	ResourceVersion string
}

// SourceVersion is what is known of an object without its values. The zero value stands for an object that does not exist.
type SourceVersion struct {
	SourceID
	// Filled says for each key whether its value is not empty.
	Filled map[string]bool
	// Controller is nil if the object has none.
	Controller *metav1.OwnerReference
	// HasOurLabel is true if the label managed-by names the operator. Unlike the controller, it survives a restore.
	HasOurLabel bool
	// Generated is when we wrote the values of a Secret. It is zero if others have set or replaced them.
	Generated time.Time
}

// NewSourceCache returns an empty cache, whose keys and derived results expire when they have not been used for ttl.
func NewSourceCache(metadata, labeled, api client.Reader, ttl time.Duration) *SourceCache {
	c := &SourceCache{metadata: metadata, labeled: labeled, api: api, ttl: ttl}
	c.versions = utilcache.NewExpiring()
	c.results = utilcache.NewExpiring()
	c.contents = lru.NewWithEvictionFunc(0, func(_ lru.Key, evicted any) { c.contentBytes -= evicted.(SourceData).size() })
	return c
}

// Get returns the current version of an object. It sends a request only if the cached metadata shows a new one.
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

// Values returns the data of a version, or [status.ErrStale] if it had to be read again and has changed.
func (c *SourceCache) Values(ctx context.Context, v *SourceVersion) (SourceData, error) {
	if !v.exists() {
		return nil, nil
	}
	if known, found := c.contents.Get(v.SourceID); found {
		return known.(SourceData), nil
	}
	current, values, err := c.fetch(ctx, v.SourceID)
	if apierrors.IsNotFound(err) || err == nil && current.SourceID != v.SourceID {
		return nil, status.ErrStale
	}
	return values, err
}

// Derive returns the result of a function of some values, which runs only once for a description of its inputs.
func (c *SourceCache) Derive(inputs []byte, compute func() (string, error)) (string, error) {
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

// keep adds the data of a version, and drops the oldest beyond the limit.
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

// isOfPredecessor reports whether a deleted Application of the same name controls the object, which
// the garbage collector is about to delete.
func (v *SourceVersion) isOfPredecessor(app *v1alpha1.Application) bool {
	c := v.Controller
	isApplication := c != nil && c.APIVersion == v1alpha1.SchemeGroupVersion.String() && c.Kind == "Application"
	return isApplication && c.Name == app.Name && c.UID != app.UID
}
