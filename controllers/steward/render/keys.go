package render

import (
	"cmp"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const defaultKeyLength = 64

// renderKeys returns a Secret for each generated key. It has no owner, because retained data may be encrypted with it.
func renderKeys(app *v1alpha1.Application, snap *live.Snapshot) (children []child.Child) {
	for _, key := range guard.GeneratedKeys(app, snap) {
		ref := spec.KeySecret(app, key)
		children = append(children, child.Child{
			Ref: ref, Lifecycle: child.Once, RandomLength: cmp.Or(int(key.Length), defaultKeyLength), SkipApply: guard.CannotGenerate(app, snap, key),
			Object: corev1ac.Secret(ref.Name, app.Namespace).WithLabels(child.DataLabels(app)).WithStringData(map[string]string{key.Name: child.Random}),
		})
	}
	return children
}

// keySources returns the Secrets of the keys for envFrom, so that env can refer to them.
func keySources(app *v1alpha1.Application, snap *live.Snapshot) (sources []*corev1ac.EnvFromSourceApplyConfiguration) {
	for _, key := range guard.GeneratedKeys(app, snap) {
		sources = append(sources, corev1ac.EnvFromSource().WithSecretRef(corev1ac.SecretEnvSource().WithName(spec.KeySecret(app, key).Name)))
	}
	return sources
}
