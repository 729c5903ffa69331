package spec

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// AnnotationOldDatabase on the Deployment of the workload names the Secret of the database that a switch leaves. It is set
// when the stop begins, and removed when no pod has that database any more.
const AnnotationOldDatabase = v1alpha1.Domain + "/old-database"

// IsSwitch reports whether two Secrets lead to different databases. Two Secrets of the team's own do not, because they are
// usually two versions of the same credentials.
func IsSwitch(from, to string) bool {
	return from != to && from != "" && to != "" && (Provider(from) != "" || Provider(to) != "")
}

// IsStoppedForSwitch reports whether the stop of a switch has begun, and the workload still has the old database.
func IsStoppedForSwitch(workload *appsv1.Deployment) bool {
	old := workload.Annotations[AnnotationOldDatabase]
	return old != "" && old == DatabaseSecretOf(&workload.Spec.Template.Spec)
}

// DatabaseSecretOf returns the Secret from which a pod gets the variables of its database, or "".
func DatabaseSecretOf(pod *corev1.PodSpec) string {
	for i := range pod.Containers {
		if secret := databaseSecretIn(pod.Containers[i].Env); secret != "" {
			return secret
		}
	}
	return ""
}

// RecordedDatabaseSecret returns the Secret of the database of a process in a revision, or "".
func RecordedDatabaseSecret(p *revision.Process) string {
	return DatabaseSecretOf(apply.As[corev1.PodSpec](p.Template().Spec))
}

func databaseSecretIn(variables []corev1.EnvVar) string {
	for _, env := range variables {
		name := strings.TrimPrefix(env.Name, AliasPrefix)
		isOfDatabase := slices.ContainsFunc(databaseVariables, func(v Variable) bool { return v.Name == name })
		if isOfDatabase && env.ValueFrom != nil && env.ValueFrom.SecretKeyRef != nil {
			return env.ValueFrom.SecretKeyRef.Name
		}
	}
	return ""
}

// DatabaseSecret returns the Secret of the database that the spec names for one of its processes, or "". Without injected
// credentials, the variables of the process count before spec.database.
func (p Process) DatabaseSecret() string {
	named := Database(p.Application).Secret
	isInjected := named != "" && len(InjectedServices(p.Application)) > 0
	if own := databaseSecretIn(p.Workload.Env); own != "" && !isInjected {
		return own
	}
	return named
}

// HasLeftDatabase reports whether the spec has moved one of its processes away from the database of a Secret, or has dropped
// that database.
func (p Process) HasLeftDatabase(secret string) bool {
	if named := p.DatabaseSecret(); named != "" {
		return IsSwitch(secret, named)
	}
	return Provider(secret) != "" && !slices.ContainsFunc(p.Uses(), func(use Use) bool { return use.Name == secret })
}
