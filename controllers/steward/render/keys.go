package render

import (
	"cmp"
	"slices"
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

// generatedKeys returns the keys of the spec for which the user has no value.
func (r *renderer) generatedKeys() (keys []v1alpha1.GeneratedKey) {
	if r.app.Spec.Workload == nil {
		return nil
	}
	for _, key := range r.app.Spec.Workload.Generate {
		if !r.userSets(key.Name) {
			keys = append(keys, key)
		}
	}
	return keys
}

// userSets reports whether a variable is in env, in envFrom, or in the Secret of the Application.
func (r *renderer) userSets(variable string) bool {
	spec := r.app.Spec.Workload
	for i, from := range spec.EnvFrom {
		key, found := strings.CutPrefix(variable, from.Prefix)
		if found && slices.ContainsFunc(declaredUses("", nil, spec.EnvFrom[i:i+1]), func(u Use) bool { return r.in.Keys[u.Ref].Has(key) }) {
			return true
		}
	}
	return indexOfVariable(spec.Env, variable) >= 0 || r.in.Keys[r.ref(Secret)].Has(variable)
}

// keys returns a Secret for each generated key. It has no owner, because retained data may be encrypted with it.
func (r *renderer) keys() (children []Child) {
	for _, key := range r.generatedKeys() {
		ref := keySecret(r.app, key)
		children = append(children, Child{
			Ref: ref, Lifecycle: Once, RandomLength: cmp.Or(int(key.Length), defaultKeyLength), Blocked: r.lostKey(key),
			Object: corev1ac.Secret(ref.Name, r.app.Namespace).WithLabels(r.dataLabels()).WithStringData(map[string]string{key.Name: Random}),
		})
	}
	return children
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
			return cmp.Or(r.lostKey(key), waitsFor("%s", ref))
		case !r.in.Keys[ref].Has(key.Name):
			return status.Stalled("", v1alpha1.ReasonSecretKeyMissing, "spec.workload.generate: Secret %q has no key %q: add it", ref.Name, key.Name)
		}
	}
	return nil
}

// lostKey returns a problem if a key does not exist, and data may be encrypted with it. Otherwise it returns nil.
func (r *renderer) lostKey(key v1alpha1.GeneratedKey) *status.Error {
	ref, workload := keySecret(r.app, key), r.in.Workload.Live
	used := recordedKeys(r.liveCluster().Annotations, r.liveClaim(Volume(r.app)).Annotations, ptr.Deref(workload, appsv1.Deployment{}).Annotations)
	// A backup has no record of keys. Those that the first pods ask for may all have been in use.
	fromBackup := workload == nil && r.restoreSource() != nil || r.unrestoredData() != nil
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

// keysRecord returns the annotation that lists the keys that have ever had a value beside an object.
func (r *renderer) keysRecord(liveAnnotations map[string]string) map[string]string {
	names := recordedKeys(liveAnnotations)
	for _, key := range ptr.Deref(r.app.Spec.Workload, v1alpha1.Workload{}).Generate {
		if r.userSets(key.Name) || r.in.Keys[keySecret(r.app, key)].Has(key.Name) {
			names.Insert(key.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return map[string]string{v1alpha1.AnnotationKeys: strings.Join(sets.List(names), " ")}
}
