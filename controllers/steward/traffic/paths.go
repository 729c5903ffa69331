package traffic

import (
	"cmp"
	"fmt"
	"slices"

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

// Result has the paths that the route gets now.
type Result struct {
	// Paths has the workload's path first.
	Paths []route.Path
	// Waits has a note on each path that waits for its new backend.
	Waits []string
	// Unready is the first Deployment whose path is left to another route until its pods are ready, or "".
	Unready string
}

// Paths returns the paths that the route gets now. contested are the prefixes under which other routes may be serving requests.
func Paths(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, contested []string) Result {
	var out Result
	current := CurrentPaths(snap)
	wanted := wantedPaths(running)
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
		if to.Service == "" { // the Application gives up these requests
			continue
		}
		target := processOf(running, to)
		isNew := !hasPrefix(current, path.Prefix) && (!target.IsWorkload() || !hasWorkload) // route.path changes at once
		isContested := slices.ContainsFunc(contested, func(prefix string) bool { return route.Covers(prefix, path.Prefix) })
		isEarly := isNew && isContested && !snap.Settled && !takesOver(app, snap, choice, target)
		if isEarly {
			out.Unready = cmp.Or(out.Unready, to.Service)
		}
		switch {
		case from != to && mayStay(app, snap, from) && !takesOver(app, snap, choice, target) && !turnsBack(app, snap, choice, from, to):
			out.Waits = append(out.Waits, fmt.Sprintf("%s stays on %s:%d until the pods of %s:%d are ready",
				path.Prefix, from.Service, from.Port, to.Service, to.Port))
			if hasPrefix(current, path.Prefix) || lookup(out.Paths, path.Prefix).Service == "" { // else a shorter prefix still covers it
				out.Paths = append(out.Paths, from)
			}
		case !hasPrefix(wanted, path.Prefix):
		case isEarly:
			out.Waits = append(out.Waits, fmt.Sprintf("%s is added once the pods of %s:%d are ready", to.Prefix, to.Service, to.Port))
		// A worker that waits, or whose name is taken, does not hold back the route of the workload.
		case target.IsWorkload(), snap.PodsOf(app, target.Ref).Service != nil:
			out.Paths = append(out.Paths, to)
		}
	}
	return out
}

// processOf returns the process behind one of the wanted paths.
func processOf(running []spec.Process, path route.Path) spec.Process {
	return running[slices.IndexFunc(running, func(p spec.Process) bool { return p.Name == path.Service })]
}

// AnyTurnsBack reports whether a path returns to the old pods of a rollout that is about to be undone.
func AnyTurnsBack(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) bool {
	wanted := wantedPaths(running)
	return slices.ContainsFunc(CurrentPaths(snap), func(from route.Path) bool {
		to := lookup(wanted, from.Prefix)
		return from != to && turnsBack(app, snap, choice, from, to)
	})
}

// CurrentPaths returns the paths that the route has, or had before it was deleted.
func CurrentPaths(snap *live.Snapshot) []route.Path {
	if len(snap.Routes) == 0 || snap.Settled {
		return nil
	}
	return snap.Routes[0]
}

// PathOf returns the prefix that a route should send to a process, or "".
func PathOf(p spec.Process) string {
	switch {
	case p.IsWorkload():
		return spec.RoutePath(p.Application)
	case p.Workload == nil && p.Earlier != nil:
		return p.Earlier.Path
	}
	return p.Path
}

// wantedPaths returns the path of each process, to its first port. A worker of a held revision keeps its path from a
// successor that has not started.
func wantedPaths(running []spec.Process) (paths []route.Path) {
	for _, p := range running {
		prefix := PathOf(p)
		ports := spec.PortsOf(p)
		isHeld := func(other spec.Process) bool { return other.Earlier != nil && PathOf(other) == prefix }
		if prefix == "" || len(ports) == 0 || hasPrefix(paths, prefix) || p.Earlier == nil && slices.ContainsFunc(running, isHeld) {
			continue
		}
		paths = append(paths, route.Path{Prefix: prefix, Service: p.Name, Port: ports[0].ContainerPort})
	}
	return paths
}

func hasPrefix(paths []route.Path, prefix string) bool {
	return slices.ContainsFunc(paths, func(path route.Path) bool { return path.Prefix == prefix })
}

// lookup returns a prefix with the backend that the paths give it: the longest match of whole segments. Without a match,
// the Service is "".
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

// takesOver reports whether a process can have its requests: half of its pods are new and ready, or the spec stops it.
// The first pod alone might be overrun, and a rolling update ends the last old pod soon after the last new one is ready.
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
	ready := d.Status.ReadyReplicas - (d.Status.Replicas - d.Status.UpdatedReplicas) // as if all old pods were ready
	return isHalf(d, ready)
}

// turnsBack reports whether the route has followed an unfinished rollout that is about to be undone, while half of the
// pods are old and ready. The route then returns in the same reconcile, because Kubernetes ends the new pods at once.
func turnsBack(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, from, to route.Path) bool {
	ref := kinds.Deployment.Named(to.Service)
	existing := snap.PodsOf(app, ref)
	hasServed := slices.ContainsFunc(snap.Revisions.History, func(r revision.Record) bool { return r.ID == choice.Run.ID && r.HasServed() })
	if from.Service != to.Service || !exposes(existing, to.Port) || !hasServed || choice.HasRevision(app, snap, ref, choice.Run) {
		return false
	}
	d := existing.Deployment
	ports := declaredPorts(d)
	return len(ports) > 0 && ports[0].ContainerPort == from.Port && isHalf(d, d.Status.ReadyReplicas-d.Status.UpdatedReplicas)
}

// isHalf reports whether a number from the status of a Deployment is current, and at least half of its pods.
func isHalf(d *appsv1.Deployment, pods int32) bool {
	return d.Status.ObservedGeneration >= d.Generation && pods > 0 && 2*pods >= ptr.Deref(d.Spec.Replicas, 1)
}

// mayStay reports whether a backend is ours and may go on serving. It need not be ready: a restart of its pod must not
// hand its path to a bad release. A worker whose volume is lost has to go, because a new claim would wait for it.
func mayStay(app *v1alpha1.Application, snap *live.Snapshot, backend route.Path) bool {
	ref := kinds.Deployment.Named(backend.Service)
	existing := snap.PodsOf(app, ref)
	isDrift := backend.Prefix == "/" && backend.Service != app.Name
	if isDrift || app.Spec.Suspended || !exposes(existing, backend.Port) || existing.IsScaledToZero() {
		return false
	}
	return !snap.MountsVolumeNow(app, ref) || snap.Claims[spec.Volume(app).Name] != nil
}

// exposes reports whether a Deployment exists, and its Service has a port.
func exposes(existing live.Pods, number int32) bool {
	return existing.Deployment != nil && existing.Service != nil &&
		slices.ContainsFunc(existing.Service.Spec.Ports, func(port corev1.ServicePort) bool { return port.Port == number })
}

// Backends returns the sorted Deployments that stay because a route leads to them, whether or not a revision has them.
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
