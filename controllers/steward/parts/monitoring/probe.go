package monitoring

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// probeSpec contains the fields of a Prometheus operator Probe spec that the operator sets.
type probeSpec struct {
	JobName  string       `json:"jobName"`
	Interval string       `json:"interval"`
	Module   string       `json:"module"`
	Prober   proberSpec   `json:"prober"`
	Targets  probeTargets `json:"targets"`
}

type proberSpec struct {
	URL  string `json:"url"`
	Path string `json:"path"`
}

type probeTargets struct {
	StaticConfig staticTargets `json:"staticConfig"`
}

type staticTargets struct {
	Static []string `json:"static"`
}

// ProbeRef returns the reference to the Probe that checks an Application's route from outside.
func ProbeRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Probe.Named(alerts.ProbeName(app.Name))
}

// renderProbe returns the Probe that checks the Application's route from outside. The Probe does not depend on the
// HTTPRoute or Ingress, because it must keep running to detect that the route is missing.
func renderProbe(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process, address string) []child.Child {
	hosts, _ := probedHosts(app, snap)
	if len(hosts) == 0 {
		return nil
	}
	scheme, _, _ := strings.Cut(address, ":")
	request := healthPath(snap, running)
	// If the health check path is outside the route's prefix, another Application may serve it. Probe the prefix itself
	// in that case.
	if prefix := spec.RoutePath(app); !isBelow(prefix, request) {
		request = prefix
	}
	var targets []string
	for _, host := range hosts {
		targets = append(targets, probedURL(scheme, host, request))
	}
	ref := ProbeRef(app)
	prober := snap.Site.Prober
	return []child.Child{child.Custom(app, ref, objectMeta(app, snap), probeSpec{
		JobName:  ref.Name,
		Interval: spec.Effective(app).ScrapeInterval,
		Module:   prober.Module,
		Prober:   proberSpec{URL: prober.Address, Path: "/probe"},
		Targets:  probeTargets{StaticConfig: staticTargets{Static: targets}},
	})}
}

// probedHosts returns the route's hostnames that the blackbox exporter checks from outside, and warnings about
// hostnames that it cannot check.
func probedHosts(app *v1alpha1.Application, snap *live.Snapshot) (hosts []string, warnings []warning.Warning) {
	prober := &snap.Site.Prober
	if app.Spec.Route == nil || prober.Address == "" || spec.Effective(app).Replicas == 0 {
		return nil, nil
	}
	var internal, unlisted []string
	for _, host := range app.Spec.Route.Hostnames {
		if strings.HasPrefix(host, "*") || slices.Contains(hosts, host) {
			continue
		}
		switch {
		case !site.IsOutsideName(host):
			internal = append(internal, host)
		case !prober.MayProbe(host):
			unlisted = append(unlisted, host)
		default:
			hosts = append(hosts, host)
		}
	}
	if len(unlisted) > 0 {
		warnings = append(warnings, warning.Hint("no external probe checks %s. Ask the platform team to add the "+
			"domain to modules.steward.site.prober.domains", strings.Join(unlisted, ", ")))
	}
	if len(internal) > 0 {
		warnings = append(warnings, warning.Hint("no external probe checks %s, because IP addresses and "+
			"cluster-internal names are never probed", strings.Join(internal, ", ")))
	}
	if len(hosts) == 0 && len(warnings) == 0 {
		warnings = append(warnings,
			warning.Hint("no external probe checks the route, because all of its hostnames are wildcards. Add a "+
				"hostname without a wildcard to spec.route.hostnames"))
	}
	return hosts, warnings
}

// healthPath returns the path of the workload's first HTTP health check that targets the port to which the route sends
// requests. It returns "/" if there is no such health check.
func healthPath(snap *live.Snapshot, running []spec.Process) string {
	workload := running[0]
	ports := spec.PortsOf(workload)
	if len(ports) == 0 {
		return "/"
	}
	port := traffic.RoutePort(snap, workload.Name, ports)
	routed := []intstr.IntOrString{intstr.FromInt32(port.ContainerPort), intstr.FromString(port.Name)}
	for _, check := range readinessProbes(workload) {
		if check != nil && check.HTTPGet != nil && slices.Contains(routed, ptr.Deref(check.HTTPGet.Port, intstr.IntOrString{})) {
			return cmp.Or(ptr.Deref(check.HTTPGet.Path, ""), "/")
		}
	}
	return "/"
}

// isBelow reports whether the path of a health check request falls under a route's path prefix.
func isBelow(prefix, request string) bool {
	if parsed, err := url.Parse(request); err == nil {
		request = parsed.Path
	}
	return route.Covers(prefix, path.Clean("/"+request))
}

// readinessProbes returns the readiness probes of a process's containers, taken from the revision that currently runs.
// The result may contain nil entries.
func readinessProbes(p spec.Process) (probes []*corev1ac.ProbeApplyConfiguration) {
	if p.Held != nil {
		pod := p.Held.Template().Spec
		containers := slices.Concat(pod.Containers, pod.InitContainers)
		for i := range containers {
			probes = append(probes, containers[i].ReadinessProbe)
		}
		return probes
	}
	for _, c := range p.Containers() {
		if process.HasHealthCheck(c) {
			probes = append(probes, process.HealthProbe(c))
		}
	}
	return probes
}

// probedURL builds the URL for a health check path on a host. Like the kubelet, it uses only the path and the query
// from the path argument, and ignores any scheme or host in it.
func probedURL(scheme, host, path string) string {
	target := url.URL{Scheme: scheme, Host: host, Path: path}
	if parsed, err := url.Parse(path); err == nil {
		target.Path = parsed.Path
		target.RawPath = parsed.RawPath
		target.RawQuery = parsed.Query().Encode()
	}
	// Escape "$". The Prometheus operator treats $(NAME) in the configuration that all teams share as an environment
	// variable, and either substitutes it or fails.
	return strings.ReplaceAll(target.String(), "$", "%24")
}
