package spec

import v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"

// RoutePath returns the URL path prefix that is routed to the workload. It defaults to "/".
func RoutePath(app *v1alpha1.Application) string {
	if app.Spec.Route == nil || app.Spec.Route.Path == "" {
		return "/"
	}
	return app.Spec.Route.Path
}
