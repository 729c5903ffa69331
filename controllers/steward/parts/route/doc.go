// Package route exposes an Application under its hostnames. The route is either a Gateway API HTTPRoute or an Ingress.
// Start reading at [Decide], which determines the route's kind, paths and protection, and continue with [Render].
//
// The package uses these terms:
//   - A proxy is the Gateway or the ingress class that serves a route.
//   - A safeguard is one entry of spec.route.filters or spec.route.annotations, such as a login or an IP allowlist. All
//     the safeguards of a route together are its protection.
//   - A sibling is another Application in the same namespace that uses one of the same hostnames.
//   - A handover is the move of a path from this Application to a sibling.
//   - The [Record] stores the route's paths and protection in an annotation of the workload's Service.
//
// Two invariants keep a service from being exposed by accident. First, adding protection and removing a hostname take
// effect immediately, even if the route cannot be applied as a whole (see [Tighten]). Second, if a safeguard is removed
// together with a release or a handover, it stays until that release or handover has finished, because the old pods may
// rely on it. The Record is written before the route, so that this holds even if the operator crashes.
package route

// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=ingresses,verbs=get;list;watch;create;patch;delete
