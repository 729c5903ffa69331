package application

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// readSources reads the Secrets and ConfigMaps of the pods. Only their keys and hashes leave it.
func (r *Reconciler) readSources(ctx context.Context, s *state) (errs error) {
	hash := func(uses []render.Use, deployment string) string {
		sum, err := r.hashValues(ctx, s, uses, deployment)
		errs = errors.Join(errs, err)
		return sum
	}
	in := &s.inputs
	for _, p := range render.Processes(s.app) {
		if p.Kind != render.Deployment { // each run reads the current values, and a hash is slow
			errs = errors.Join(errs, r.readValues(ctx, s, p.Uses()))
			continue
		}
		existing := in.PodsOf(s.app, p.Ref)
		existing.Hash = hash(p.Uses(), p.Name)
		in.SetPods(s.app, p.Ref, existing)
	}
	in.Workload.Hash02 = hash(render.SecretsOfFormat02(s.app, in.Workload.Deployment), s.app.Name)
	in.Cache.Hash = hash(render.CacheUses(s.app), render.Cache(s.app).Name)
	in.Keys = s.keys()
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
	in.Keys = s.keys()
	for ref, uses := range render.EarlierHashes(s.app, *in) {
		sum, err := r.hashValues(ctx, s, uses, ref.Name)
		if err != nil {
			return err
		}
		existing := in.PodsOf(s.app, ref)
		existing.EarlierHash = sum
		in.SetPods(s.app, ref, existing)
	}
	return nil
}

// hashValues returns a hash of the values that the pods of a Deployment use. Another format would restart all pods.
func (r *Reconciler) hashValues(ctx context.Context, s *state, uses []render.Use, deployment string) (string, error) {
	if err := r.readValues(ctx, s, uses); err != nil || len(uses) == 0 {
		return "", err
	}
	salt := s.keyOf(deployment).String()
	inputs := []byte("hash of " + salt)
	for _, use := range uses {
		source := s.versions[use.Ref]
		inputs = fmt.Appendf(inputs, " %s %q %s %s", use.Ref, use.Key, source.uid, source.resourceVersion)
	}
	return r.sources.derive(inputs, func() (string, error) {
		hasher := pods.NewHasher()
		for _, use := range uses {
			values, err := r.sources.values(ctx, s.versions[use.Ref])
			if err != nil {
				return "", fmt.Errorf("read %s: %w", use.Ref, err)
			}
			for _, key := range slices.Sorted(maps.Keys(values)) {
				if use.Key == "" || use.Key == key {
					_, _ = fmt.Fprintf(hasher, "%s/%s=%q;", use.Name, key, values[key]) // never fails
				}
			}
		}
		return hasher.Sum(salt)
	})
}

// readValues adds the objects that the state does not have yet.
func (r *Reconciler) readValues(ctx context.Context, s *state, uses []render.Use) error {
	s.uses = append(s.uses, uses...)
	for _, use := range uses {
		if s.versions[use.Ref] != nil {
			continue
		}
		source, err := r.sources.get(ctx, use.Kind, s.keyOf(use.Name))
		if err != nil {
			return fmt.Errorf("read %s: %w", use.Ref, err)
		}
		if source.isOfPredecessor(s.app) {
			source = &sourceVersion{}
		}
		s.versions[use.Ref] = source
	}
	return nil
}

// keys returns the keys of the Secrets and ConfigMaps that exist.
func (s *state) keys() map[render.Ref]sets.Set[string] {
	keys := map[render.Ref]sets.Set[string]{}
	for ref, source := range s.versions {
		if source.exists() {
			keys[ref] = sets.KeySet(source.filled)
		}
	}
	for _, use := range s.uses {
		if source := s.versions[use.Ref]; use.NonEmpty && source != nil && !source.filled[use.Key] {
			keys[use.Ref].Delete(use.Key)
		}
	}
	return keys
}
