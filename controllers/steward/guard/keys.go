package guard

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// GeneratedKeys returns the keys of the spec for which the user has no value.
func GeneratedKeys(app *v1alpha1.Application, snap *live.Snapshot) (keys []v1alpha1.GeneratedKey) {
	for _, key := range keysOfSpec(app) {
		if !userSets(app, snap, key.Name) {
			keys = append(keys, key)
		}
	}
	return keys
}

func keysOfSpec(app *v1alpha1.Application) []v1alpha1.GeneratedKey {
	if app.Spec.Workload == nil {
		return nil
	}
	return app.Spec.Workload.Generate
}

// userSets reports whether a variable is in env, in envFrom, or in the Secret of the Application.
func userSets(app *v1alpha1.Application, snap *live.Snapshot, variable string) bool {
	_, found := userSource(app, snap, variable)
	return found
}

// CannotGenerate returns why a key that does not exist must not be generated, or nil.
func CannotGenerate(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) *status.Error {
	if snap.Keys[spec.KeySecret(app, key)] != nil {
		return nil
	}
	return cmp.Or(missingSource(app, snap), changedKey(app, snap), lostKey(app, snap, key))
}

// missingKey returns why pods lack a generated key, or nil.
func missingKey(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	for _, key := range GeneratedKeys(app, snap) {
		switch ref := spec.KeySecret(app, key); {
		case snap.Keys[ref] == nil:
			return cmp.Or(CannotGenerate(app, snap, key), spec.Progressing("%s", ref))
		case !snap.Keys[ref].Has(key.Name):
			return status.Stalled("", v1alpha1.ReasonSecretKeyMissing,
				"spec.workload.generate: Secret %q has no key %q: add it", ref.Name, key.Name)
		}
	}
	return nil
}

// lostKey returns a problem if a key does not exist, and data may be encrypted with it. Otherwise it returns nil.
func lostKey(app *v1alpha1.Application, snap *live.Snapshot, key v1alpha1.GeneratedKey) *status.Error {
	ref := spec.KeySecret(app, key)
	workload := snap.Workload.Deployment
	used := recordedKeys(
		snap.ClusterOrEmpty().Annotations,
		snap.ClaimOrEmpty(spec.Volume(app)).Annotations,
		ptr.Deref(workload, appsv1.Deployment{}).Annotations,
	)
	// A backup has no record of keys, so any key that the first pods ask for may have been in use.
	isRestored := DatabaseSource(app, snap) != nil || VolumeSource(app, snap) != nil
	fromBackup := workload == nil && isRestored || AwaitAnySavedData(app, snap) != nil
	if snap.Keys[ref] != nil || !used.Has(key.Name) && !fromBackup {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonKeyLost,
		"the generated key %s is missing, and existing data may be encrypted with it: "+
			"put back its value, or choose a new one, with kubectl -n %s create secret generic %s --from-literal=%[1]s=VALUE",
		key.Name, app.Namespace, ref.Name)
}

// recordedKeys returns the names of the keys that any of the annotations record as used.
func recordedKeys(annotations ...map[string]string) sets.Set[string] {
	names := sets.New[string]()
	for _, a := range annotations {
		names.Insert(strings.Fields(a[v1alpha1.AnnotationKeys])...)
	}
	return names
}

// NextKeyAnnotations returns the annotations that say which secret values are in use beside an object: the keys that
// have ever had a value, their sources, and whether the Secret of the Application is filled.
func NextKeyAnnotations(app *v1alpha1.Application, snap *live.Snapshot, liveAnnotations map[string]string) map[string]string {
	record := map[string]string{}
	names := recordedKeys(liveAnnotations)
	for _, key := range keysOfSpec(app) {
		if userSets(app, snap, key.Name) || snap.Keys[spec.KeySecret(app, key)].Has(key.Name) {
			names.Insert(key.Name)
		}
	}
	if len(names) > 0 {
		record[v1alpha1.AnnotationKeys] = strings.Join(sets.List(names), " ")
	}
	if isDataOfEarlierRelease(snap, liveAnnotations) {
		return record
	}
	if sources := nextSources(app, snap, liveAnnotations); len(sources) > 0 {
		record[v1alpha1.AnnotationKeySources] = sources.String()
	}
	if ownSecretIsFilled(app, snap) {
		record[v1alpha1.AnnotationSecretFilled] = "true"
	}
	return record
}

// isDataOfEarlierRelease reports whether an object is data without a record of sources, beside pods with old defaults.
// An upgrade changes no data: the Deployment alone has the record until the pods restart.
func isDataOfEarlierRelease(snap *live.Snapshot, annotations map[string]string) bool {
	deployment := snap.Workload.Deployment
	isData := annotations[v1alpha1.AnnotationDeletionPolicy] != ""
	hasRecord := annotations[v1alpha1.AnnotationKeySources] != "" || annotations[v1alpha1.AnnotationSecretFilled] != ""
	return isData && !hasRecord && deployment != nil && !defaults.Of(deployment.Spec.Template.Annotations).RecordsKeySources()
}

// keyAnnotations returns the current annotations of the objects that get [NextKeyAnnotations]: the workload, and the
// database and volume if the spec has them.
func keyAnnotations(app *v1alpha1.Application, snap *live.Snapshot) (records []map[string]string) {
	if deployment := snap.Workload.Deployment; deployment != nil {
		records = append(records, deployment.Annotations)
	}
	if spec.Database(app).Managed {
		records = append(records, snap.ClusterOrEmpty().Annotations)
	}
	if volume := spec.Volume(app); volume.Managed {
		records = append(records, snap.ClaimOrEmpty(volume).Annotations)
	}
	return records
}
