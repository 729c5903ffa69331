package traffic

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Result describes the paths that the route should have in this reconcile.
type Result struct {
	// Paths are the paths of the route. The workload's path comes first.
	Paths []route.Path
	// Waits contains a status message for each path that is waiting for the pods of its new backend.
	Waits []string
	// Unready is the name of a Deployment whose new path is not added yet, because another route may be serving that
	// path and the Deployment's pods are not ready. If there are several, it names the first. It is empty if there is
	// none.
	Unready string
	// Recheck is the delay after which a waiting path may be able to move without any further change in the cluster.
	// It is zero if no path is waiting for time to pass.
	Recheck time.Duration
}

// recheckAfter sets Recheck to the given delay, unless the delay is zero or an earlier recheck is already due.
func (r *Result) recheckAfter(delay time.Duration) {
	if delay > 0 && (r.Recheck == 0 || delay < r.Recheck) {
		r.Recheck = delay
	}
}

// Paths returns the paths that the route should have in this reconcile. A path whose backend changes stays on the old
// backend until the new one has enough ready pods.
//
// The contested parameter lists the URL prefixes that other routes may currently be serving. A new path under one of
// these prefixes is added only when its pods are ready, so that it does not take requests away from a working route.
func Paths(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, contested []string) Result {
	var out Result
	current := CurrentPaths(snap)
	wanted := wantedPaths(snap, running)
	all := slices.Clone(wanted)
	for _, path := range current {
		if !hasPrefix(all, path.Prefix) {
			all = append(all, path)
		}
	}
	hasWorkload := slices.ContainsFunc(current, func(path route.Path) bool { return path.Service == app.Name })
	for _, path := range all {
		from := lookup(current, path.Prefix)
		to := lookup(wanted, path.Prefix)
		// No desired path covers this prefix, so the Application stops serving it.
		if to.Service == "" {
			continue
		}
		target := processOf(running, to)
		// A changed spec.route.path does not count as a new path, so that the change takes effect immediately.
		isNew := !hasPrefix(current, path.Prefix) && (!target.IsWorkload() || !hasWorkload)
		isContested := slices.ContainsFunc(contested, func(prefix string) bool { return route.Covers(prefix, path.Prefix) })
		isEarly := isNew && isContested && !snap.Settled && !takesOver(app, snap, choice, target)
		if isEarly {
			out.Unready = cmp.Or(out.Unready, to.Service)
		}
		stays := staysOnOldBackend(app, snap, choice, from, to, target)
		if isEarly || stays {
			out.recheckAfter(endpointWait(snap.PodsOf(app, target.Ref).Deployment, snap.Now))
		}
		if stays {
			out.Waits = append(out.Waits, fmt.Sprintf("%s stays on %s:%d until the pods of %s:%d are ready",
				path.Prefix, from.Service, from.Port, to.Service, to.Port))
			// Keep the old backend. No entry is needed if the route does not list this exact prefix yet and a shorter
			// prefix in the result already covers it.
			if hasPrefix(current, path.Prefix) || lookup(out.Paths, path.Prefix).Service == "" {
				out.Paths = append(out.Paths, from)
			}
			continue
		}
		if !hasPrefix(wanted, path.Prefix) {
			continue
		}
		if isEarly {
			out.Waits = append(out.Waits, fmt.Sprintf("%s is added once the pods of %s:%d are ready", to.Prefix, to.Service, to.Port))
			continue
		}
		// A worker's path is added only if the worker's Service exists. A worker that is still waiting to be created,
		// or whose name is taken by another object, therefore does not block the route to the workload.
		if target.IsWorkload() || snap.PodsOf(app, target.Ref).Service != nil {
			out.Paths = append(out.Paths, to)
		}
	}
	return out
}

// staysOnOldBackend reports whether a path must keep its current backend, because the pods of its new backend are not
// ready yet. The target parameter is the process behind the new backend.
func staysOnOldBackend(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, from, to route.Path, target spec.Process,
) bool {
	if from == to || !mayStay(app, snap, from) {
		return false
	}
	return !takesOver(app, snap, choice, target) && !turnsBack(app, snap, choice, from, to)
}

// processOf returns the process that serves the given path. The path must come from [wantedPaths].
func processOf(running []spec.Process, path route.Path) spec.Process {
	return running[slices.IndexFunc(running, func(p spec.Process) bool { return p.Name == path.Service })]
}

// AnyTurnsBack reports whether any path of the route is moving back to the port of the old pods, because an unfinished
// rollout is about to be undone.
func AnyTurnsBack(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) bool {
	wanted := wantedPaths(snap, running)
	return slices.ContainsFunc(CurrentPaths(snap), func(from route.Path) bool {
		to := lookup(wanted, from.Prefix)
		return from != to && turnsBack(app, snap, choice, from, to)
	})
}

// CurrentPaths returns the paths of the existing route. If the route was deleted, it returns the paths that were
// recorded for it. It returns nil for a plan that treats all rollouts as complete.
func CurrentPaths(snap *live.Snapshot) []route.Path {
	if len(snap.Routes) == 0 || snap.Settled {
		return nil
	}
	return snap.Routes[0]
}

// PathOf returns the URL prefix that the route should send to a process. It returns an empty string if the process has
// no path.
func PathOf(p spec.Process) string {
	switch {
	case p.IsWorkload():
		return spec.RoutePath(p.Application)
	case p.Workload == nil && p.Held != nil:
		return p.Held.Path
	}
	return p.Path
}

// wantedPaths returns the desired path of each process, which leads to the first port of that process.
//
// While the processes are held at an earlier revision, a worker of that revision and a new worker that has not started
// yet may declare the same prefix. The worker of the earlier revision then keeps the prefix.
func wantedPaths(snap *live.Snapshot, running []spec.Process) (paths []route.Path) {
	for _, p := range running {
		prefix := PathOf(p)
		ports := spec.PortsOf(p)
		isHeld := func(other spec.Process) bool { return other.Held != nil && PathOf(other) == prefix }
		if prefix == "" || len(ports) == 0 || hasPrefix(paths, prefix) {
			continue
		}
		if p.Held == nil && slices.ContainsFunc(running, isHeld) {
			continue
		}
		paths = append(paths, route.Path{Prefix: prefix, Service: p.Name, Port: RoutePort(snap, p.Name, ports).ContainerPort})
	}
	return paths
}

func hasPrefix(paths []route.Path, prefix string) bool {
	return slices.ContainsFunc(paths, func(path route.Path) bool { return path.Prefix == prefix })
}

// lookup finds the backend to which the given paths send requests for a prefix, and returns that backend together with
// the prefix. The longest path that matches whole segments wins. If no path matches, the Service of the result is
// empty.
func lookup(paths []route.Path, prefix string) route.Path {
	var best route.Path
	for _, path := range paths {
		if path.Prefix == prefix {
			return path
		}
		if route.Covers(path.Prefix, prefix) && len(path.Prefix) > len(best.Prefix) {
			best = path
		}
	}
	best.Prefix = prefix
	return best
}

// takesOver reports whether requests can be moved to a process. This is the case when at least half of its pods are
// updated and ready and its Service has had time to list them, or when the spec sets its replicas to zero.
//
// The threshold is a compromise. The first ready pod alone might be overloaded. Waiting for all pods would be too late,
// because a rolling update terminates the last old pod soon after the last new pod becomes ready.
func takesOver(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	if p.Workload != nil && p.Scaling == nil && ptr.Deref(p.Workload.Replicas, 1) == 0 {
		return true
	}
	existing := snap.PodsOf(app, p.Ref)
	port := spec.PortsOf(p)[0]
	d := existing.Deployment
	if !exposes(existing, port.ContainerPort) || !declares(d, port) || !choice.HasRevision(app, snap, p.Ref, choice.Run) {
		return false
	}
	// The status does not count the pods that are both updated and ready. Assuming that all old pods are ready gives a
	// lower bound.
	ready := d.Status.ReadyReplicas - (d.Status.Replicas - d.Status.UpdatedReplicas)
	return isAtLeastHalf(d, ready) && endpointWait(d, snap.Now) == 0
}

// turnsBack reports whether a path should move back to the port of the old pods. This is the case when the route
// already leads to the new pods of an unfinished rollout, that rollout is about to be undone, and at least half of the
// pods are old and ready. The route must change in the same reconcile as the Deployment, because Kubernetes terminates
// the new pods immediately.
func turnsBack(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, from, to route.Path) bool {
	ref := kinds.Deployment.Named(to.Service)
	existing := snap.PodsOf(app, ref)
	hasServed := slices.ContainsFunc(snap.Revisions.History, func(r revision.Record) bool {
		return r.ID == choice.Run.ID && r.HasServed()
	})
	if from.Service != to.Service || !exposes(existing, to.Port) || !hasServed || choice.HasRevision(app, snap, ref, choice.Run) {
		return false
	}
	d := existing.Deployment
	ports := declaredPorts(d)
	isOnNewPort := len(ports) > 0 && RoutePort(snap, to.Service, ports).ContainerPort == from.Port
	return isOnNewPort && isAtLeastHalf(d, d.Status.ReadyReplicas-d.Status.UpdatedReplicas)
}

// isAtLeastHalf reports whether a pod count, taken from the status of a Deployment, is positive and at least half of
// the desired replicas. It returns false if the status does not reflect the current generation yet.
func isAtLeastHalf(d *appsv1.Deployment, pods int32) bool {
	return d.Status.ObservedGeneration >= d.Generation && pods > 0 && 2*pods >= ptr.Deref(d.Spec.Replicas, 1)
}

// mayStay reports whether a backend (a Service port that the route leads to) belongs to the Application and may keep
// serving its path.
//
// The backend's pods do not have to be ready. Otherwise, a restart of the old pod could move the path to a broken
// release. A worker that mounts the volume may not stay if the volume's PersistentVolumeClaim is lost, because the
// creation of a new claim would wait for that worker to stop.
func mayStay(app *v1alpha1.Application, snap *live.Snapshot, backend route.Path) bool {
	ref := kinds.Deployment.Named(backend.Service)
	existing := snap.PodsOf(app, ref)
	isDrift := backend.Prefix == "/" && backend.Service != app.Name
	if isDrift || app.Spec.Suspended || !exposes(existing, backend.Port) || existing.IsScaledToZero() {
		return false
	}
	return !snap.MountsVolumeNow(app, ref) || snap.Claims[spec.Volume(app).Name] != nil
}

// exposes reports whether the Deployment of a process exists and the Service of that process has the given port number.
func exposes(existing live.Pods, number int32) bool {
	return existing.Deployment != nil && existing.Service != nil &&
		slices.ContainsFunc(existing.Service.Spec.Ports, func(port corev1.ServicePort) bool { return port.Port == number })
}

// Backends returns the sorted names of the Deployments that must be kept because a route still sends requests to them.
// This includes workers that are no longer part of any revision.
func Backends(app *v1alpha1.Application, snap *live.Snapshot) []string {
	if snap.Settled {
		return nil
	}
	var names []string
	for _, path := range slices.Concat(snap.Routes...) {
		if mayStay(app, snap, path) {
			names = append(names, path.Service)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
