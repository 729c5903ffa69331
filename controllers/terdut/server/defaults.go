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

// currentDefaults is the value of the `defaults` annotation on pod templates that use the defaults introduced in
// operator version 0.4. With these defaults, a pod is evicted quickly from an unreachable node, and reads the user name
// for a Zalando database from the password Secret. Earlier operator versions did not write the annotation.
const currentDefaults = "2"

// keepsOldDefaults reports whether the pods should keep the defaults of operator versions before 0.4, to avoid a
// restart. An old Deployment receives the current defaults with the next change that restarts its pods anyway. It
// receives them immediately if Zalando has rotated the database user and the pods need the new user name. live may be
// nil.
func keepsOldDefaults(live *appsv1.Deployment, in *Inputs) bool {
	if restartsAnyway(live, in) {
		return false
	}
	if needsRotatedUser(live, in) {
		return false
	}
	return live.Spec.Template.Annotations[v1alpha1.AnnotationDefaults] == ""
}

// keepsWrittenMatchers reports whether the pods should keep receiving spec.deadman.matchers verbatim, as they did with
// operator versions before 0.7. The matchers are converted to the unquoted syntax with the next change that restarts
// the pods anyway. live may be nil.
func keepsWrittenMatchers(live *appsv1.Deployment, in *Inputs) bool {
	if in.Spec.Deadman == nil || restartsAnyway(live, in) {
		return false
	}
	written := corev1.EnvVar{Name: wire.EnvDeadmanMatchers, Value: in.Spec.Deadman.Matchers}
	return slices.ContainsFunc(live.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return slices.Contains(c.Env, written) })
}

// restartsAnyway reports whether applying the spec starts new pods regardless of any change in the operator's defaults.
// That is the case if the Deployment does not exist or is scaled to zero, if the image changes, or if the value of a
// Secret changes.
func restartsAnyway(live *appsv1.Deployment, in *Inputs) bool {
	if live == nil || ptr.Deref(live.Spec.Replicas, 1) == 0 {
		return true
	}
	template := &live.Spec.Template
	sameImage := slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool {
		// Compare only the last path element of the image, because an admission webhook may have changed the registry
		// or added a digest.
		return strings.Contains(c.Image, path.Base(image(&in.Spec)))
	})
	return !sameImage || template.Annotations[v1alpha1.AnnotationSecretsHash] != in.SecretsHash
}
