package spec

import v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"

// RoutePath returns the prefix of the requests that go to the workload.
func RoutePath(app *v1alpha1.Application) string {
	if app.Spec.Route == nil || app.Spec.Route.Path == "" {
		return "/"
	}
	return app.Spec.Route.Path
}
