package spec

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// unnamedServices are the services of an Application without a name, so that their names are the suffixes of all.
var unnamedServices = DataServices(&v1alpha1.Application{})

// Provider returns the name of the Application whose managed service would have a Secret, or "".
func Provider(secret string) string {
	for _, s := range unnamedServices {
		if app, found := strings.CutSuffix(secret, s.ManagedSecret); found {
			return app
		}
	}
	return ""
}

// Providers returns the names of the other Applications whose managed services would have a Secret of the migration or
// a job.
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

// MigrationSecrets returns the names of the Secrets that the migration reads, and of the Secrets of all data services.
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

// Secrets returns the names of the Secrets that the pods of a process read.
func (p Process) Secrets() sets.Set[string] {
	var uses []Use
	if p.Earlier != nil {
		uses = p.Earlier.Uses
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

// IsObservedReady reports whether the status of an Application says that a condition is True for the present spec.
func IsObservedReady(app *v1alpha1.Application, condition string) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, condition)
	return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == app.Generation
}
