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

// keySource identifies the entry of a Secret or ConfigMap from which an environment variable is read. The zero value
// stands for a value that is set directly in env.
type keySource struct {
	kinds.Ref
	key string
}

// sourceNames maps the name of an environment variable to its source, in the format that [keySource.name] returns.
type sourceNames map[string]string

// name returns the text that identifies the source of a variable in an annotation. Examples are "env" and
// "Secret/shop". If the entry in the Secret or ConfigMap is not named like the variable, its name is appended, as in
// "Secret/shop/key".
func (s keySource) name(variable string) string {
	switch {
	case s.Kind == nil:
		return "env"
	case s.key == variable:
		return s.Kind.Kind + "/" + s.Name
	}
	return s.Kind.Kind + "/" + s.Name + "/" + s.key
}

// parseSources parses an annotation value that consists of comma-separated VARIABLE=source pairs.
func parseSources(annotation string) sourceNames {
	names := sourceNames{}
	for entry := range strings.SplitSeq(annotation, ",") {
		if variable, source, found := strings.Cut(strings.TrimSpace(entry), "="); found {
			names[variable] = source
		}
	}
	return names
}

// String formats the sources as an annotation value: comma-separated VARIABLE=source pairs, sorted by variable.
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

// userSource returns the source in which the user sets an environment variable. The precedence is the same as in a
// container: env comes first, then envFrom from the last entry to the first, then the Secret named after the
// Application.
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

// sourceOf returns the source from which new pods would read a key. This is the user's source if there is one, and
// otherwise the Secret that the operator generates for the key.
func sourceOf(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) keySource {
	if source, found := userSource(app, snap, key.Name); found {
		return source
	}
	return keySource{spec.KeySecret(app, key), key.Name}
}

// possibleSources returns the Secrets and ConfigMaps that could provide any environment variable, because all of their
// entries are imported. These are the envFrom sources and the Secret named after the Application.
func possibleSources(app *v1alpha1.Application) []spec.Use {
	own := spec.Use{Ref: kinds.Secret.Named(app.Name), Optional: true}
	return spec.WithoutOwnConfigMaps(app, append(spec.DeclaredUses("", nil, app.Spec.Workload.EnvFrom), own))
}

// missingSource returns a problem if a required Secret or ConfigMap that could provide the value of a key does not
// exist. It does not wait for a Secret that the Secrets Store CSI driver may create, because that takes a pod.
func missingSource(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	sources := possibleSources(app)
	if spec.MountsSecretStore(app) {
		spec.MarkSynced(app, sources)
	}
	return missingValue(app, snap, sources)
}

// IsUnknown reports whether the entries of a Secret or ConfigMap are unknown to "kubectl terdut plan", for example
// because the user may not read the object. The plan marks an unknown object by adding an entry with an empty name to
// the snapshot.
func IsUnknown(snap *live.Snapshot, ref kinds.Ref) bool { return snap.Keys[ref].Has("") }

// previousSource returns the recorded source of a key if new pods would read the key from a different source. It
// returns "" if the source is unchanged, or if the user has accepted the new source with the accept-keys annotation.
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

// changedKey returns a problem if new pods would read a key from a different source than earlier pods did, and the user
// has not accepted that change. Otherwise it returns nil.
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
			"the key %s used to come from %s, but is now missing. Existing data may be encrypted with that key, so "+
				"put the key back. Alternatively, store the old value or a new value in a separate Secret by "+
				"running: kubectl -n %s create secret generic %s --from-literal=%[1]s=VALUE && %[5]s",
			key.Name, was, app.Namespace, now.Name, acceptCommand(app, snap))
	}
	return status.Stalled("", v1alpha1.ReasonKeySourceChanged,
		"the source of the key %s would change from %s to %s, but existing data may be encrypted with the previous "+
			"value. Undo that change. If both sources have the same value, or you intend to replace the key, run: %s",
		key.Name, was, now.name(key.Name), acceptCommand(app, snap))
}

// acceptCommand returns the kubectl command with which the user accepts the new sources of all keys whose source has
// changed. The command overwrites the accept-keys annotation, so it repeats the current sources that were already
// accepted.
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

// nextSources returns the key sources to record in an object's annotation. A key keeps its existing entry if its
// current source has no value, or has changed without the user's acceptance. All entries stay unchanged while a
// required Secret or ConfigMap is missing.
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
