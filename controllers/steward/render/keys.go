package render

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Random stands for random letters and digits in the values of a Secret. It is replaced when the Secret is created.
const Random = "<password>"

const defaultKeyLength = 64

func keySecret(app *v1alpha1.Application, key v1alpha1.GeneratedKey) Ref {
	return Ref{Secret, v1alpha1.KeySecretName(app.Name, key.Name)}
}

func (r *renderer) keysOfSpec() []v1alpha1.GeneratedKey {
	if r.app.Spec.Workload == nil {
		return nil
	}
	return r.app.Spec.Workload.Generate
}

// generatedKeys returns the keys of the spec for which the user has no value.
func (r *renderer) generatedKeys() (keys []v1alpha1.GeneratedKey) {
	for _, key := range r.keysOfSpec() {
		if !r.userSets(key.Name) {
			keys = append(keys, key)
		}
	}
	return keys
}

// userSets reports whether a variable is in env, in envFrom, or in the Secret of the Application.
func (r *renderer) userSets(variable string) bool {
	_, found := r.userSource(variable)
	return found
}

// renderKeys returns a Secret for each generated key. It has no owner, because retained data may be encrypted with it.
func (r *renderer) renderKeys() (children []Child) {
	for _, key := range r.generatedKeys() {
		ref := keySecret(r.app, key)
		children = append(children, Child{
			Ref: ref, Lifecycle: Once, RandomLength: cmp.Or(int(key.Length), defaultKeyLength), SkipApply: r.cannotGenerate(key),
			Object: corev1ac.Secret(ref.Name, r.app.Namespace).WithLabels(r.dataLabels()).WithStringData(map[string]string{key.Name: Random}),
		})
	}
	return children
}

// cannotGenerate returns why a key that does not exist must not be generated, or nil.
func (r *renderer) cannotGenerate(key v1alpha1.GeneratedKey) *status.Error {
	if r.in.Keys[keySecret(r.app, key)] != nil {
		return nil
	}
	return cmp.Or(r.missingSource(), r.changedKey(), r.lostKey(key))
}

// keySources returns the Secrets of the keys for envFrom, so that env can refer to them.
func (r *renderer) keySources() (sources []*corev1ac.EnvFromSourceApplyConfiguration) {
	for _, key := range r.generatedKeys() {
		sources = append(sources, corev1ac.EnvFromSource().WithSecretRef(corev1ac.SecretEnvSource().WithName(keySecret(r.app, key).Name)))
	}
	return sources
}

// missingKey returns why pods lack a generated key, or nil.
func (r *renderer) missingKey() *status.Error {
	for _, key := range r.generatedKeys() {
		switch ref := keySecret(r.app, key); {
		case r.in.Keys[ref] == nil:
			return cmp.Or(r.cannotGenerate(key), progressing("%s", ref))
		case !r.in.Keys[ref].Has(key.Name):
			return status.Stalled("", v1alpha1.ReasonSecretKeyMissing, "spec.workload.generate: Secret %q has no key %q: add it", ref.Name, key.Name)
		}
	}
	return nil
}

// lostKey returns a problem if a key does not exist, and data may be encrypted with it. Otherwise it returns nil.
func (r *renderer) lostKey(key v1alpha1.GeneratedKey) *status.Error {
	ref, workload := keySecret(r.app, key), r.in.Workload.Deployment
	used := recordedKeys(r.liveCluster().Annotations, r.liveClaim(Volume(r.app)).Annotations, ptr.Deref(workload, appsv1.Deployment{}).Annotations)
	// A backup has no record of keys. Those that the first pods ask for may all have been in use.
	fromBackup := workload == nil && (r.restoreSource() != nil || r.volumeSource() != nil) || r.awaitAnySavedData() != nil
	if r.in.Keys[ref] != nil || !used.Has(key.Name) && !fromBackup {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonKeyLost, "the generated key %s is missing, and existing data may be encrypted with it: "+
		"put back its value, or choose a new one, with kubectl -n %s create secret generic %s --from-literal=%[1]s=VALUE", key.Name, r.app.Namespace, ref.Name)
}

func recordedKeys(annotations ...map[string]string) sets.Set[string] {
	names := sets.New[string]()
	for _, a := range annotations {
		names.Insert(strings.Fields(a[v1alpha1.AnnotationKeys])...)
	}
	return names
}

// nextKeyAnnotations returns the annotations that say which secret values are in use beside an object: the keys that have ever had
// a value, their sources, and whether the Secret of the Application is filled.
func (r *renderer) nextKeyAnnotations(liveAnnotations map[string]string) map[string]string {
	record := map[string]string{}
	names := recordedKeys(liveAnnotations)
	for _, key := range r.keysOfSpec() {
		if r.userSets(key.Name) || r.in.Keys[keySecret(r.app, key)].Has(key.Name) {
			names.Insert(key.Name)
		}
	}
	if len(names) > 0 {
		record[v1alpha1.AnnotationKeys] = strings.Join(sets.List(names), " ")
	}
	if r.isDataOfEarlierRelease(liveAnnotations) {
		return record
	}
	if sources := r.sourcesRecord(liveAnnotations); len(sources) > 0 {
		record[v1alpha1.AnnotationKeySources] = sources.String()
	}
	if r.ownSecretIsFilled() {
		record[v1alpha1.AnnotationSecretFilled] = "true"
	}
	return record
}

// isDataOfEarlierRelease reports whether an object is data without a record of sources, beside pods with old defaults.
// An upgrade changes no data: the Deployment alone has the record until the pods restart.
func (r *renderer) isDataOfEarlierRelease(annotations map[string]string) bool {
	deployment := r.in.Workload.Deployment
	isData := annotations[v1alpha1.AnnotationDeletionPolicy] != ""
	hasRecord := annotations[v1alpha1.AnnotationKeySources] != "" || annotations[v1alpha1.AnnotationSecretFilled] != ""
	return isData && !hasRecord && deployment != nil && defaultsOf(deployment.Spec.Template.Annotations) < defaults04
}

// keyAnnotations returns the annotations of the objects that get a keysRecord now. Data that the spec does not have gets none.
func (r *renderer) keyAnnotations() (records []map[string]string) {
	if deployment := r.in.Workload.Deployment; deployment != nil {
		records = append(records, deployment.Annotations)
	}
	if Database(r.app).Managed {
		records = append(records, r.liveCluster().Annotations)
	}
	if volume := Volume(r.app); volume.Managed {
		records = append(records, r.liveClaim(volume).Annotations)
	}
	return records
}
