package application

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// sourceCache has the content of the Secrets and ConfigMaps that pods read, and of no others. It
// reads one again when its cached metadata shows another version.
type sourceCache struct {
	// metadata has all objects without their content, and labeled has our own Secrets with it.
	metadata, labeled, live client.Reader
	// entries are versions by UID. They are dropped when they have not been used for ttl.
	entries *utilcache.Expiring
	ttl     time.Duration
}

// version is the content of an object at a resourceVersion.
type version struct {
	resourceVersion string
	data            map[string]string
	// controller is nil if the object has none.
	controller *metav1.OwnerReference
}

// isOfPredecessor reports whether a deleted Application of the same name controls the object, which
// the garbage collector is about to delete.
func (v version) isOfPredecessor(app *v1alpha1.Application) bool {
	c := v.controller
	return c != nil && c.APIVersion == v1alpha1.SchemeGroupVersion.String() && c.Kind == "Application" && c.Name == app.Name && c.UID != app.UID
}

// get returns a Secret or ConfigMap, whose data is nil if it does not exist.
func (c *sourceCache) get(ctx context.Context, kind *render.Kind, key client.ObjectKey) (version, error) {
	current := metadataOf(kind)
	if err := c.metadata.Get(ctx, key, current); err != nil {
		return version{}, client.IgnoreNotFound(err)
	}
	entry, _ := c.entries.Get(current.UID)
	known, _ := entry.(version)
	if known.resourceVersion != current.ResourceVersion {
		var err error
		if known, err = c.fetch(ctx, kind, key, current.ResourceVersion); err != nil {
			return version{}, client.IgnoreNotFound(err)
		}
	}
	c.entries.Set(current.UID, known, c.ttl)
	return known, nil
}

// fetch returns the given version of an object, or a later one.
func (c *sourceCache) fetch(ctx context.Context, kind *render.Kind, key client.ObjectKey, resourceVersion string) (version, error) {
	data := map[string]string{}
	if kind == render.ConfigMap {
		configMap := &corev1.ConfigMap{}
		err := c.live.Get(ctx, key, configMap)
		maps.Copy(data, configMap.Data)
		return version{configMap.ResourceVersion, data, metav1.GetControllerOf(configMap)}, err
	}
	secret := &corev1.Secret{}
	err := c.labeled.Get(ctx, key, secret)
	if err != nil || secret.ResourceVersion != resourceVersion {
		secret = &corev1.Secret{}
		err = c.live.Get(ctx, key, secret)
	}
	for name, value := range secret.Data {
		data[name] = string(value)
	}
	return version{secret.ResourceVersion, data, metav1.GetControllerOf(secret)}, err
}

// readSources reads the Secrets and ConfigMaps of the pods. Only their keys and hashes leave it.
func (r *Reconciler) readSources(ctx context.Context, s *state) (errs error) {
	hash := func(uses []render.Use, deployment string) string {
		sum, err := r.hash(ctx, s, uses, deployment)
		errs = errors.Join(errs, err)
		return sum
	}
	in := &s.inputs
	for _, p := range render.Processes(s.app) {
		if p.Kind != render.Deployment { // each run reads the current values, and a hash is slow
			errs = errors.Join(errs, r.readValues(ctx, s, p.Uses()))
			continue
		}
		facts := in.PodsOf(s.app, p.Ref)
		facts.Hash = hash(p.Uses(), p.Name)
		in.SetPods(s.app, p.Ref, facts)
	}
	in.Workload.Hash02 = hash(render.SecretsOfFormat02(s.app, in.Workload.Live), s.app.Name)
	in.Cache.Hash = hash(render.CacheUses(s.app), render.Cache(s.app).Name)
	in.Keys = s.values.keys(s.uses)
	return errs
}

// readEarlier reads the revision that runs while the wanted one is held, and what its pods read.
func (r *Reconciler) readEarlier(ctx context.Context, s *state) error {
	in := &s.inputs
	number, isHeld := render.EarlierRevision(s.app, *in)
	if !isHeld {
		return nil
	}
	if err := r.readContent(ctx, s, number); err != nil {
		return err
	}
	for _, ref := range in.Revisions.Processes() {
		if _, loaded := s.objects[ref]; !loaded {
			if err := r.readProcess(ctx, s, ref, r.Client, r.Live); err != nil {
				return err
			}
		}
	}
	if err := r.readValues(ctx, s, render.EarlierUses(s.app, *in)); err != nil {
		return err
	}
	in.Keys = s.values.keys(s.uses)
	for ref, uses := range render.EarlierHashes(s.app, *in) {
		sum, err := r.hash(ctx, s, uses, ref.Name)
		if err != nil {
			return err
		}
		facts := in.PodsOf(s.app, ref)
		facts.EarlierHash = sum
		in.SetPods(s.app, ref, facts)
	}
	return nil
}

// hash reads values, and returns their hash for the pods of a Deployment.
func (r *Reconciler) hash(ctx context.Context, s *state, uses []render.Use, deployment string) (string, error) {
	if err := r.readValues(ctx, s, uses); err != nil {
		return "", err
	}
	return s.values.hash(uses, s.key(deployment))
}

// readValues adds the objects that the state does not have yet.
func (r *Reconciler) readValues(ctx context.Context, s *state, uses []render.Use) error {
	s.uses = append(s.uses, uses...)
	for _, use := range uses {
		if _, done := s.values[use.Ref]; done {
			continue
		}
		source, err := r.sources.get(ctx, use.Kind, s.key(use.Name))
		if err != nil {
			return fmt.Errorf("read %s: %w", use.Ref, err)
		}
		if source.isOfPredecessor(s.app) {
			source.data = nil
		}
		s.values[use.Ref] = source.data
	}
	return nil
}

// values are the data of Secrets and ConfigMaps.
type values map[render.Ref]map[string]string

// keys returns the keys of the objects that exist.
func (v values) keys(uses []render.Use) map[render.Ref]sets.Set[string] {
	keys := map[render.Ref]sets.Set[string]{}
	for ref, data := range v {
		if data != nil {
			keys[ref] = sets.KeySet(data)
		}
	}
	for _, use := range uses {
		if use.NonEmpty && v[use.Ref][use.Key] == "" {
			keys[use.Ref].Delete(use.Key)
		}
	}
	return keys
}

// hash returns a hash of the values that the pods of a Deployment use. Another format would restart all pods.
func (v values) hash(uses []render.Use, deployment client.ObjectKey) (string, error) {
	text := &strings.Builder{}
	for _, use := range uses {
		for _, key := range slices.Sorted(maps.Keys(v[use.Ref])) {
			if use.Key == "" || use.Key == key {
				fmt.Fprintf(text, "%s/%s=%q;", use.Name, key, v[use.Ref][key])
			}
		}
	}
	return pods.SecretsHash(text.String(), deployment.String())
}
