package application

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readSources reads the Secrets and ConfigMaps of the pods. Only their keys and hashes leave it.
func readSources(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) (errs error) {
	hash := func(uses []spec.Use, deployment string) string {
		sum, err := hashValues(ctx, reader, app, snap, uses, deployment)
		errs = errors.Join(errs, err)
		return sum
	}
	for _, p := range spec.Processes(app) {
		if p.Kind != kinds.Deployment { // each run reads the current values, and a hash is slow
			errs = errors.Join(errs, readValues(ctx, reader, app, snap, p.Uses()))
			continue
		}
		existing := snap.PodsOf(app, p.Ref)
		existing.Hash = hash(p.Uses(), p.Name)
		snap.SetPods(app, p.Ref, existing)
	}
	snap.Workload.Hash02 = hash(spec.SecretsOfFormat02(app, snap.Workload.Deployment), app.Name)

	return errs
}

// readEarlier reads the revision that runs while the wanted one is held, and what its pods read.
func readEarlier(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	choice := render.Choose(app, snap)
	number, isHeld := render.EarlierRevision(app, snap, choice)
	if !isHeld {
		return nil
	}
	if err := readContent(ctx, reader, app, snap, number); err != nil {
		return err
	}
	for _, ref := range snap.Revisions.Processes() {
		if _, loaded := snap.Objects[ref]; !loaded {
			if err := readProcess(ctx, reader, app, snap, ref, reader.Cached, reader.API); err != nil {
				return err
			}
		}
	}
	if err := readValues(ctx, reader, app, snap, render.EarlierUses(app, snap)); err != nil {
		return err
	}
	choice = render.Choose(app, snap) // it depends on the content, and on the keys
	for ref, uses := range render.EarlierHashes(app, snap, choice) {
		sum, err := hashValues(ctx, reader, app, snap, uses, ref.Name)
		if err != nil {
			return err
		}
		existing := snap.PodsOf(app, ref)
		existing.EarlierHash = sum
		snap.SetPods(app, ref, existing)
	}
	return nil
}

// hashValues returns a hash of the values that the pods of a Deployment use. Another format would restart all pods.
func hashValues(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, uses []spec.Use, deployment string) (string, error) {
	if err := readValues(ctx, reader, app, snap, uses); err != nil || len(uses) == 0 {
		return "", err
	}
	salt := keyOf(app, deployment).String()
	inputs := []byte("hash of " + salt)
	for _, use := range uses {
		source := snap.Versions[use.Ref]
		inputs = fmt.Appendf(inputs, " %s %q %s %s", use.Ref, use.Key, source.UID, source.ResourceVersion)
	}
	return reader.sources.derive(inputs, func() (string, error) {
		hasher := pods.NewHasher()
		for _, use := range uses {
			values, err := reader.sources.values(ctx, snap.Versions[use.Ref])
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

// readValues adds the Secrets and ConfigMaps of some values to the snapshot, with their keys.
func readValues(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, uses []spec.Use) error {
	for _, use := range uses {
		if err := readSource(ctx, reader, app, snap, use.Ref); err != nil {
			return err
		}
		if use.NonEmpty && !snap.Versions[use.Ref].Filled[use.Key] {
			snap.Keys[use.Ref].Delete(use.Key)
		}
	}
	return nil
}

// readSource adds a Secret or ConfigMap to the snapshot, unless it has been read before.
func readSource(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, ref kinds.Ref) error {
	if snap.Versions[ref] != nil {
		return nil
	}
	source, err := reader.sources.get(ctx, ref.Kind, keyOf(app, ref.Name))
	if err != nil {
		return fmt.Errorf("read %s: %w", ref, err)
	}
	if source.IsOfPredecessor(app) {
		source = &render.SourceVersion{}
	}
	snap.Versions[ref] = source
	if source.Exists() {
		snap.Keys[ref] = sets.KeySet(source.Filled)
	}
	return nil
}
