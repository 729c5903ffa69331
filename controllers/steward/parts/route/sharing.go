package route

import (
	"fmt"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// Handover is a path of the existing route that has moved to the spec of another Application, which does not serve it yet.
type Handover struct {
	route.Path
	// Successor is the name of that Application.
	Successor string
}

// pathsNow returns the paths that the route gets now, and a note on each path that waits for pods or for its successor.
func pathsNow(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts,
) (paths []route.Path, waits []string) {
	paths, waits = traffic.Paths(app, snap, choice, running)
	for _, h := range facts.Handovers {
		if !hasSamePrefix(paths, h.Prefix) && slices.Contains(traffic.Backends(app, snap), h.Service) {
			paths = append(paths, h.Path)
			waits = append(waits, fmt.Sprintf("%s stays on %s:%d until Application %s serves it", h.Prefix, h.Service, h.Port, h.Successor))
		}
	}
	return paths, waits
}

// takesFromOthers reports whether the route is new, and may take requests that another route is serving.
func takesFromOthers(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	return len(snap.Routes) == 0 && (facts.SharesHostname || spec.RoutePath(app) != "/")
}

// waitForPods returns a problem while a new route would take requests that its pods cannot answer, or nil.
func waitForPods(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts,
) *status.Error {
	if !takesFromOthers(app, snap, facts) {
		return nil
	}
	if name := traffic.UnreadyBackend(app, snap, choice, running); name != "" {
		return spec.Progressing("the pods of Deployment %s, before the route takes its requests", name)
	}
	return nil
}

// pathProblem returns a problem if a worker has the path of the workload, or nil.
func pathProblem(app *v1alpha1.Application) *status.Error {
	for _, worker := range app.Spec.GetWorkers() {
		if worker.Path != "" && route.SamePrefix(worker.Path, spec.RoutePath(app)) {
			return status.Stalled("", v1alpha1.ReasonInvalid,
				"spec.workers[%s].path is the same as spec.route.path: change one", worker.Name)
		}
	}
	return nil
}

// claims reports whether the spec of an Application has a prefix, for its workload or for a worker.
func claims(app *v1alpha1.Application, prefix string) bool {
	hasPath := func(worker v1alpha1.Worker) bool { return worker.Path != "" && route.SamePrefix(worker.Path, prefix) }
	return route.SamePrefix(spec.RoutePath(app), prefix) || slices.ContainsFunc(app.Spec.GetWorkers(), hasPath)
}

// maySucceed reports whether another Application with one of the hostnames can take over a prefix.
func maySucceed(app, other *v1alpha1.Application, prefix string) bool {
	return other.Name != app.Name && !other.Spec.Suspended && other.DeletionTimestamp == nil && claims(other, prefix)
}

// hasSamePrefix reports whether one of the paths has a prefix, with or without a final slash.
func hasSamePrefix(paths []route.Path, prefix string) bool {
	return slices.ContainsFunc(paths, func(path route.Path) bool { return route.SamePrefix(path.Prefix, prefix) })
}
