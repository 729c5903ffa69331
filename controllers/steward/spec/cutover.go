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

// AnnotationOldDatabase is set on the workload's Deployment during a cutover from one database to another. Its value is
// the name of the Secret of the old database. The operator sets it when it starts to stop the processes. It removes the
// annotation when no pod uses the old database any more, or if the cutover is no longer due.
const AnnotationOldDatabase = v1alpha1.Domain + "/old-database"

// IsCutover reports whether a change from one credentials Secret to another is a cutover to a different database. At
// least one of the two Secrets must belong to a database that the operator manages. A change between two user-provided
// Secrets is not a cutover, because they are usually two versions of the same credentials.
func IsCutover(from, to string) bool {
	return from != to && from != "" && to != "" && (Provider(from) != "" || Provider(to) != "")
}

// IsStoppedForCutover reports whether the operator has started to stop the processes for a database cutover, and the
// workload's pod template still refers to the old database.
func IsStoppedForCutover(workload *appsv1.Deployment) bool {
	old := workload.Annotations[AnnotationOldDatabase]
	return old != "" && old == DatabaseSecretOf(&workload.Spec.Template.Spec)
}

// DatabaseSecretOf returns the name of the Secret from which a pod reads its database variables, such as DATABASE_URL.
// It returns "" if the pod has no such variable.
func DatabaseSecretOf(pod *corev1.PodSpec) string {
	for i := range pod.Containers {
		if secret := databaseSecretIn(pod.Containers[i].Env); secret != "" {
			return secret
		}
	}
	return ""
}

// RecordedDatabaseSecret returns the name of the Secret with the database credentials of a process that is stored in a
// revision. It returns "" if the process does not read database credentials from a Secret.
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

// DatabaseSecret returns the name of the Secret with the database credentials that the spec assigns to a process, or ""
// if there is none. This is normally the Secret of spec.database. If the operator does not inject these credentials, a
// database variable in the env of the process takes precedence.
func (p Process) DatabaseSecret() string {
	named := Database(p.Application).Secret
	isInjected := named != "" && len(InjectedServices(p.Application)) > 0
	if own := databaseSecretIn(p.Workload.Env); own != "" && !isInjected {
		return own
	}
	return named
}

// HasLeftDatabase reports whether the spec no longer connects a process to the database whose credentials are in the
// given Secret. This is the case if either of the following holds:
//   - The spec assigns a different database to the process.
//   - The spec assigns no database to the process, the given Secret belongs to a managed database, and the process no
//     longer reads that Secret.
func (p Process) HasLeftDatabase(secret string) bool {
	if named := p.DatabaseSecret(); named != "" {
		return IsCutover(secret, named)
	}
	return Provider(secret) != "" && !slices.ContainsFunc(p.Uses(), func(use Use) bool { return use.Name == secret })
}
