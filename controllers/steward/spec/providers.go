package spec

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// unnamedServices describes the data services of an Application whose name is empty. Their object and Secret names are
// therefore the suffixes that are appended to the name of any real Application.
var unnamedServices = DataServices(&v1alpha1.Application{})

// Provider returns the name of the Application whose managed database, cache or queue would store its credentials in
// the named Secret. For example, it returns "shop" for the Secret of shop's database. The result is derived from the
// name alone, and is empty if the name does not match any of these patterns.
func Provider(secret string) string {
	for _, s := range unnamedServices {
		if app, found := strings.CutSuffix(secret, s.ManagedSecret); found {
			return app
		}
	}
	return ""
}

// Providers returns the names of the other Applications whose managed database, cache or queue may be used by the
// migration or a scheduled job of app. They are derived from the names of the Secrets involved, so the Applications do
// not necessarily exist.
func Providers(app *v1alpha1.Application) []string {
	secrets := MigrationSecrets(app)
	for _, p := range Processes(app) {
		if p.Kind != kinds.Deployment {
			secrets = secrets.Union(p.Secrets())
		}
	}
	names := sets.New[string]()
	for secret := range secrets {
		names.Insert(Provider(secret))
	}
	return sets.List(names.Delete("", app.Name))
}

// MigrationSecrets returns the names of the Secrets that the migration depends on: the Secrets that its pod reads, and
// the credentials of all data services in the spec. Every process also loads a Secret that is named after the
// Application, which is not included. The result is nil if the spec has no migration.
func MigrationSecrets(app *v1alpha1.Application) sets.Set[string] {
	if app.Spec.Migration == nil {
		return nil
	}
	names := sets.New[string]()
	for _, s := range DataServices(app) {
		names.Insert(s.Secret)
	}
	for _, use := range MigrationOf(app).Uses() {
		if use.Kind == kinds.Secret && use.Name != app.Name {
			names.Insert(use.Name)
		}
	}
	return names
}

// Secrets returns the names of the Secrets that the pods of a process read. If the process still runs an earlier
// revision, the result describes that revision.
func (p Process) Secrets() sets.Set[string] {
	var uses []Use
	if p.Held != nil {
		uses = p.Held.Uses
	} else {
		uses = p.Uses()
	}
	names := sets.New[string]()
	for _, use := range uses {
		if use.Kind == kinds.Secret {
			names.Insert(use.Name)
		}
	}
	return names
}

// IsObservedReady reports whether the given status condition of an Application is True and was observed for the current
// generation.
func IsObservedReady(app *v1alpha1.Application, condition string) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, condition)
	return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == app.Generation
}
