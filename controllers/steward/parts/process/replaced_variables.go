package process

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// An env entry overrides the injected variable of the same name. If a user copies DATABASE_URL from a Compose file or
// an old Deployment, the process keeps connecting to its previous database. Backups and psql then operate on the
// managed database, which is empty. The functions in this file detect such entries.

// replacement is an env entry that overrides an injected credential with a value that does not come from the same data
// service.
type replacement struct {
	corev1.EnvVar
	service spec.DataService
}

// isFixedURL reports whether the entry overrides the URL of a managed data service with the hard-coded address of
// another server.
func (r replacement) isFixedURL() bool {
	isURL := r.Name == r.service.Variables[0].Name
	return r.service.Managed && isURL && r.Value != "" && !strings.Contains(r.Value, "@"+r.service.Name)
}

// fixedURLWarnings returns a warning for each managed data service that a container bypasses with a hard-coded URL. The
// warning never includes the URL.
func fixedURLWarnings(app *v1alpha1.Application, p spec.Process) (warnings []warning.Warning) {
	for _, r := range replacements(app, p) {
		if r.isFixedURL() {
			warnings = append(warnings, warning.Mistake(
				"spec.%s.env[%s] contains a fixed address, so the container connects to that address instead of the "+
					"service that spec.%s provides. To correct this, %s",
				p.Field, r.Name, r.service.Block, howToRestore(p, r.Name)))
		}
	}
	return warnings
}

// howToRestore returns advice on how to make a container use an injected variable again. Removing the override is not
// enough for a sidecar, which receives only the variables that it refers to.
func howToRestore(p spec.Process, name string) string {
	if p.IsSidecar {
		return "write " + spec.VariableReference(name)
	}
	return "remove the variable, or derive its value from " + spec.VariableReference(name)
}

// replacements returns the env entries of a container that override an injected credential. An entry that the process
// inherits from the workload is returned only for the workload.
func replacements(app *v1alpha1.Application, p spec.Process) (found []replacement) {
	for _, service := range spec.InjectedServices(app) {
		injected := injectedNames(service)
		// derived collects the variables whose values come from the data service, directly or through another variable.
		derived := slices.Clone(injected)
		for _, e := range p.Workload.Env {
			switch {
			case comesFrom(e, service.Secret, derived):
				derived = append(derived, e.Name)
			case slices.Contains(injected, e.Name) && !isInherited(app, p, e):
				found = append(found, replacement{EnvVar: e, service: service})
			}
		}
	}
	return found
}

// injectedNames returns the names of all environment variables that the operator injects for a data service.
func injectedNames(service spec.DataService) (names []string) {
	for _, v := range service.Variables {
		names = append(names, v.Name)
	}
	if service.Managed && service.Kind == kinds.RedisFailover {
		names = append(names, "REDIS_SENTINEL_HOST", "REDIS_SENTINEL_PORT", "REDIS_SENTINEL_MASTER")
	}
	return names
}

// comesFrom reports whether an env entry reads its value from the named Secret, or refers to one of the given
// variables.
func comesFrom(e corev1.EnvVar, secret string, variables []string) bool {
	if e.ValueFrom != nil && e.ValueFrom.SecretKeyRef != nil {
		return e.ValueFrom.SecretKeyRef.Name == secret
	}
	return slices.ContainsFunc(namesIn(kubeletReference, e.Value), func(name string) bool {
		return slices.Contains(variables, name)
	})
}

// isInherited reports whether a migration, worker or scheduled job inherits the env entry e from the workload.
func isInherited(app *v1alpha1.Application, p spec.Process, e corev1.EnvVar) bool {
	return !p.IsSidecar && !p.IsWorkload() && slices.Contains(app.Spec.Workload.Env, e)
}
