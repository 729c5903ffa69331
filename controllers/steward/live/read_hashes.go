package live

import (
	"context"
	"fmt"
	"maps"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Hashed lists the Secret and ConfigMap values that the pods of a Deployment read, in the order in which they are
// hashed.
type Hashed struct {
	Deployment string
	Uses       []spec.Use
}

// HashWithSecrets is like [Reader.HashValues], but also hashes each list without the values of ConfigMaps.
func (reader *Reader) HashWithSecrets(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, lists []Hashed,
) (hashes []Hashes, err error) {
	var pairs []Hashed
	for _, h := range lists {
		secrets := slices.DeleteFunc(slices.Clone(h.Uses), func(use spec.Use) bool { return use.Kind != kinds.Secret })
		pairs = append(pairs, h, Hashed{Deployment: h.Deployment, Uses: secrets})
	}
	sums, err := reader.HashValues(ctx, app, snap, pairs...)
	if err != nil {
		return nil, err
	}
	for pair := range slices.Chunk(sums, 2) {
		hashes = append(hashes, Hashes{All: pair[0], Secrets: pair[1]})
	}
	return hashes, nil
}

// pendingHash is a hash that is being computed.
type pendingHash struct {
	*pods.Hasher
	// remaining lists the values that have not been written to the hasher yet.
	remaining []spec.Use
	salt      string
	// inputs identifies the result in the [SourceCache].
	inputs []byte
}

// HashValues returns a hash for each list of values, or "" if that list is empty. Pass the lists of all Deployments
// together, so that a Secret that they share is read only once even if the [SourceCache] cannot hold all Secrets.
//
// The hashes are stored in pod templates, so changing their format would restart all pods.
func (reader *Reader) HashValues(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, all ...Hashed,
) ([]string, error) {
	sums := make([]string, len(all))
	pending := make([]*pendingHash, len(all))
	for i, h := range all {
		err := reader.ReadValues(ctx, app, snap, h.Uses)
		if err != nil {
			return nil, err
		}
		salt := Key(app, h.Deployment).String()
		inputs := []byte("hash of " + salt)
		for _, use := range h.Uses {
			source := snap.Versions[use.Ref]
			inputs = fmt.Appendf(inputs, " %s %q %t %s %s", use.Ref, use.Key, use.Mounted, source.UID, source.ResourceVersion)
		}
		var isKnown bool
		if sums[i], isKnown = reader.Sources.derived(inputs); !isKnown && len(h.Uses) > 0 {
			pending[i] = &pendingHash{Hasher: pods.NewHasher(), remaining: h.Uses, salt: salt, inputs: inputs}
		}
	}
	if err := reader.feed(ctx, snap, pending); err != nil {
		return nil, err
	}
	for i, h := range pending {
		if h == nil {
			continue
		}
		sum, err := reader.Sources.Derive(h.inputs, func() (string, error) { return h.Sum(h.salt) })
		if err != nil {
			return nil, err
		}
		sums[i] = sum
	}
	return sums, nil
}

// feed writes the remaining values of each hash to its hasher, in that hash's own order. It skips nil entries.
func (reader *Reader) feed(ctx context.Context, snap *Snapshot, all []*pendingHash) error {
	all = slices.DeleteFunc(slices.Clone(all), func(h *pendingHash) bool { return h == nil })
	// later counts the remaining uses of each object that are not next in their list.
	later := map[kinds.Ref]int{}
	for _, h := range all {
		for _, use := range h.remaining[1:] {
			later[use.Ref]++
		}
	}
	for len(all) > 0 {
		// Postpone an object that other hashes will need later, so that they can catch up and share the read.
		first := slices.MinFunc(all, func(a, b *pendingHash) int { return later[a.remaining[0].Ref] - later[b.remaining[0].Ref] })
		ref := first.remaining[0].Ref
		values, err := reader.Sources.Values(ctx, snap.Versions[ref])
		if err != nil {
			return fmt.Errorf("read %s: %w", ref, err)
		}
		readers := slices.DeleteFunc(slices.Clone(all), func(h *pendingHash) bool { return h.remaining[0].Ref != ref })
		writeValues(readers, values)
		for _, h := range readers {
			if h.remaining = h.remaining[1:]; len(h.remaining) > 0 {
				later[h.remaining[0].Ref]--
			}
		}
		all = slices.DeleteFunc(all, func(h *pendingHash) bool { return len(h.remaining) == 0 })
	}
	return nil
}

// writeValues writes the values of one object to the hashes whose next use refers to that object. Each value is quoted
// only once, because quoting takes much longer than hashing.
func writeValues(readers []*pendingHash, values SourceData) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		var entry []byte
		for _, h := range readers {
			use := h.remaining[0]
			if !use.Reads(key) {
				continue
			}
			if entry == nil {
				entry = fmt.Appendf(nil, "%s/%s=%q;", use.Name, key, values[key])
			}
			// Writing to a hash never fails.
			_, _ = h.Write(entry)
		}
	}
}
