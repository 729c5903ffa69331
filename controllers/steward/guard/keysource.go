package guard

import (
	"maps"
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// keySource is a key of a Secret or ConfigMap that a variable gets its value from. The zero value stands for a value in
// env.
type keySource struct {
	kinds.Ref
	key string
}

// sourceNames are the names of the sources of keys, by variable.
type sourceNames map[string]string

// name returns how the source of a variable is recorded: env, Secret/shop, or Secret/shop/key if the key has another name.
func (s keySource) name(variable string) string {
	switch {
	case s.Kind == nil:
		return "env"
	case s.key == variable:
		return s.Kind.Kind + "/" + s.Name
	}
	return s.Kind.Kind + "/" + s.Name + "/" + s.key
}

func parseSources(annotation string) sourceNames {
	names := sourceNames{}
	for entry := range strings.SplitSeq(annotation, ",") {
		if variable, source, found := strings.Cut(strings.TrimSpace(entry), "="); found {
			names[variable] = source
		}
	}
	return names
}

// String returns the value of an annotation.
func (n sourceNames) String() string {
	var entries []string
	for _, variable := range slices.Sorted(maps.Keys(n)) {
		entries = append(entries, variable+"="+n[variable])
	}
	return strings.Join(entries, ",")
}

func hasValue(snap *live.Snapshot, s keySource) bool {
	return s.Kind == nil || snap.Keys[s.Ref].Has(s.key)
}

// userSource returns where the user sets a variable. As in a container, env wins, and then the last source.
func userSource(app *v1alpha1.Application, snap *live.Snapshot, variable string) (source keySource, found bool) {
	workload := app.Spec.Workload
	if i := spec.IndexOfVariable(workload.Env, variable); i >= 0 {
		if uses := spec.DeclaredUses("", workload.Env[i:i+1], nil); len(uses) > 0 {
			return keySource{uses[0].Ref, uses[0].Key}, true
		}
		return keySource{}, true
	}
	for i, envFrom := range slices.Backward(workload.EnvFrom) {
		key, matches := strings.CutPrefix(variable, envFrom.Prefix)
		for _, use := range spec.DeclaredUses("", nil, workload.EnvFrom[i:i+1]) {
			if matches && snap.Keys[use.Ref].Has(key) {
				return keySource{use.Ref, key}, true
			}
		}
	}
	own := keySource{kinds.Secret.Named(app.Name), variable}
	return own, hasValue(snap, own)
}

// sourceOf returns where new pods would get a key from.
func sourceOf(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) keySource {
	if source, found := userSource(app, snap, key.Name); found {
		return source
	}
	return keySource{spec.KeySecret(app, key), key.Name}
}

// possibleSources returns the objects that can set any variable.
func possibleSources(app *v1alpha1.Application) []spec.Use {
	own := spec.Use{Ref: kinds.Secret.Named(app.Name), Optional: true}
	return spec.WithoutOwnConfigMaps(app, append(spec.DeclaredUses("", nil, app.Spec.Workload.EnvFrom), own))
}

// missingSource returns a problem while an object that may bring a key is required and does not exist, or nil.
func missingSource(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	return missingValue(app, snap, possibleSources(app))
}

// IsUnknown reports whether the keys of a source are hidden from a plan, which gives such a source the key "".
func IsUnknown(snap *live.Snapshot, ref kinds.Ref) bool { return snap.Keys[ref].Has("") }

// previousSource returns the recorded source of a key if it has another one now that is not accepted. Otherwise it
// returns "".
func previousSource(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) string {
	now := sourceOf(app, snap, key).name(key.Name)
	if parseSources(app.Annotations[v1alpha1.AnnotationAcceptKeys])[key.Name] == now {
		return ""
	}
	for _, record := range keyAnnotations(app, snap) {
		if was := parseSources(record[v1alpha1.AnnotationKeySources])[key.Name]; was != "" && was != now {
			return was
		}
	}
	return ""
}

// changedKey returns a problem if new pods would get a key from another source than earlier ones, or nil.
func changedKey(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	keys := keysOfSpec(app)
	first := slices.IndexFunc(keys, func(key v1alpha1.GeneratedKey) bool { return previousSource(app, snap, key) != "" })
	if first < 0 || slices.ContainsFunc(possibleSources(app), func(u spec.Use) bool { return IsUnknown(snap, u.Ref) }) {
		return nil
	}
	if missing := missingSource(app, snap); missing != nil {
		return missing
	}
	key := keys[first]
	was := previousSource(app, snap, key)
	now := sourceOf(app, snap, key)
	if !userSets(app, snap, key.Name) && snap.Keys[now.Ref] == nil {
		return status.Stalled("", v1alpha1.ReasonKeyLost,
			"the key %s no longer comes from %s, and existing data may be encrypted with it: "+
				"put it back there. To move or replace it: "+
				"kubectl -n %s create secret generic %s --from-literal=%[1]s=VALUE && %[5]s",
			key.Name, was, app.Namespace, now.Name, acceptCommand(app, snap))
	}
	return status.Stalled("", v1alpha1.ReasonKeySourceChanged,
		"the key %s came from %s and would now come from %s, but existing data "+
			"may be encrypted with it: undo that change. If the value is the same, or is meant to change: %s",
		key.Name, was, now.name(key.Name), acceptCommand(app, snap))
}

// acceptCommand returns the command that accepts all changed sources, and keeps those that were accepted before.
func acceptCommand(app *v1alpha1.Application, snap *live.Snapshot) string {
	accepted := parseSources(app.Annotations[v1alpha1.AnnotationAcceptKeys])
	names := sourceNames{}
	for _, key := range keysOfSpec(app) {
		now := sourceOf(app, snap, key).name(key.Name)
		if previousSource(app, snap, key) != "" || accepted[key.Name] == now {
			names[key.Name] = now
		}
	}
	return spec.AnnotateCommand(app, v1alpha1.AnnotationAcceptKeys, names.String())
}

// nextSources returns the sources of the keys to record on an object. A source that is in doubt keeps its old entry.
func nextSources(app *v1alpha1.Application, snap *live.Snapshot, liveAnnotations map[string]string) sourceNames {
	names := parseSources(liveAnnotations[v1alpha1.AnnotationKeySources])
	if len(keysOfSpec(app)) == 0 || missingSource(app, snap) != nil {
		return names
	}
	for _, key := range keysOfSpec(app) {
		if source := sourceOf(app, snap, key); hasValue(snap, source) && previousSource(app, snap, key) == "" {
			names[key.Name] = source.name(key.Name)
		}
	}
	return names
}
