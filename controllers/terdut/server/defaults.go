package server

import (
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// defaults04 is the number of the defaults since release 0.4: the pod leaves a lost node early, and reads the user of a
// Zalando database from its Secret. Earlier releases wrote none.
const defaults04 = "2"

// keepsOldDefaults reports whether a Deployment, which may be nil, has pods with earlier defaults. It gets today's with a change
// that restarts the pods anyway. Pods that a rotation of the database's user has locked out get them at once.
func keepsOldDefaults(live *appsv1.Deployment, in *Inputs) bool {
	if restartsAnyway(live, in) {
		return false
	}
	if needsRotatedUser(live, in) {
		return false
	}
	return live.Spec.Template.Annotations[v1alpha1.AnnotationDefaults] == ""
}

// keepsWrittenMatchers reports whether a Deployment, which may be nil, has spec.deadman.matchers as they are written, as releases
// before 0.7 sent them. It gets the bare form with a change that restarts the pods anyway.
func keepsWrittenMatchers(live *appsv1.Deployment, in *Inputs) bool {
	if in.Spec.Deadman == nil || restartsAnyway(live, in) {
		return false
	}
	written := corev1.EnvVar{Name: wire.EnvDeadmanMatchers, Value: in.Spec.Deadman.Matchers}
	return slices.ContainsFunc(live.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return slices.Contains(c.Env, written) })
}

// restartsAnyway reports whether the pods start from zero, or get a new image or a new value of a Secret.
func restartsAnyway(live *appsv1.Deployment, in *Inputs) bool {
	if live == nil || ptr.Deref(live.Spec.Replicas, 1) == 0 {
		return true
	}
	template := &live.Spec.Template
	sameImage := slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool {
		return strings.Contains(c.Image, path.Base(image(&in.Spec))) // admission may change the registry, or add a digest
	})
	return !sameImage || template.Annotations[v1alpha1.AnnotationSecretsHash] != in.SecretsHash
}
