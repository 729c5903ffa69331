package convert

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
)

// These are the defaults of Kubernetes for a probe, which apply where the operator has none.
const (
	defaultTimeout  = 1
	defaultFailures = 3
)

// mainCheck returns the health check of the workload. If the main container has no suitable readiness probe, the probe
// of a proxy takes its place, because all containers share their ports.
func (d *draft) mainCheck() *steward.HealthCheck {
	candidates := []*corev1.Probe{d.main.ReadinessProbe}
	for _, c := range d.others() {
		if c.ReadinessProbe != nil && c.ReadinessProbe.Exec == nil {
			candidates = append(candidates, c.ReadinessProbe)
		}
	}
	var first int32
	if ports := d.load.AllPorts(); len(ports) > 0 {
		first = ports[0].ContainerPort
	}
	return d.healthCheck(d.main, first, append(candidates, d.main.LivenessProbe, d.main.StartupProbe)...)
}

// healthCheck merges the probes of a container into one check, which is based on the first candidate that a check can
// express. It returns nil if there is none. The container is never restarted sooner than before.
func (d *draft) healthCheck(c *corev1.Container, defaultPort int32, candidates ...*corev1.Probe) *steward.HealthCheck {
	i := slices.IndexFunc(candidates, func(p *corev1.Probe) bool { return checkOf(d.original.Probe(p)) != nil })
	if i < 0 {
		return nil
	}
	base := d.original.Probe(candidates[i])
	check := checkOf(base)
	if candidates[i] == c.StartupProbe {
		// The threshold of a startup probe measures the start, and would keep a failing pod ready for as long.
		base.FailureThreshold = defaultFailures
	}
	check.PeriodSeconds = base.PeriodSeconds
	check.TimeoutSeconds = base.TimeoutSeconds
	check.FailureThreshold = base.FailureThreshold
	// The delay of another probe only protects a slow start, which startupSeconds does without holding back requests.
	if candidates[i] != c.LivenessProbe && candidates[i] != c.StartupProbe {
		check.InitialDelaySeconds = base.InitialDelaySeconds
	}
	hasLiveness := addLiveness(check, base, d.original.Probe(c.LivenessProbe))
	allowed := d.original.StartSeconds(c) - check.InitialDelaySeconds
	hasLimit := hasLiveness || c != d.main
	if (hasLimit && allowed > process.DefaultStartupSeconds) || (!hasLimit && base.ChecksSame(d.original.Probe(c.StartupProbe))) {
		check.StartupSeconds = max(allowed, 1)
	}
	if check.Port == defaultPort {
		check.Port = 0
	}
	omitDefaults(check)
	return check
}

// checkOf returns a check that sends the same request as a probe. It returns nil if the probe is nil, or if a check
// cannot express it.
func checkOf(p *compare.Probe) *steward.HealthCheck {
	switch {
	case p == nil:
		return nil
	case p.Exec != nil:
		return &steward.HealthCheck{Command: p.Exec.Command}
	case p.GRPC != nil && p.GRPC.Service == nil:
		return &steward.HealthCheck{GRPC: true, Port: p.GRPC.Port}
	case p.HTTPGet == nil || p.HTTPGet.Scheme != corev1.URISchemeHTTP || p.HTTPGet.Host != "" || p.HTTPGet.Port.IntVal == 0:
		return nil
	}
	check := &steward.HealthCheck{Path: p.HTTPGet.Path, Port: p.HTTPGet.Port.IntVal}
	for _, header := range p.HTTPGet.HTTPHeaders {
		if header.Name != "Host" {
			return nil
		}
		check.Host = header.Value
	}
	return check
}

// addLiveness adds a liveness probe to a check, if both differ at most in their path. It reports whether it did.
func addLiveness(check *steward.HealthCheck, base, live *compare.Probe) bool {
	own := checkOf(live)
	switch {
	case base.ChecksSame(live):
		check.Liveness = true
	case own != nil && own.Path != "" && check.Path != "" && own.Port == check.Port && own.Host == check.Host:
		check.LivenessPath = own.Path
	default:
		return false
	}
	check.TimeoutSeconds = max(check.TimeoutSeconds, live.TimeoutSeconds)
	if live.Window() != base.Window() {
		// This field alone turns the probe on.
		check.Liveness, check.LivenessSeconds = false, live.Window()
	}
	return true
}

// omitDefaults clears the timings that equal the operator's defaults, which are not those of Kubernetes.
func omitDefaults(check *steward.HealthCheck) {
	period, timeout := process.DefaultTimings(check)
	if check.PeriodSeconds == period {
		check.PeriodSeconds = 0
	}
	if check.TimeoutSeconds == cmp.Or(timeout, defaultTimeout) {
		check.TimeoutSeconds = 0
	}
	if check.FailureThreshold == defaultFailures {
		check.FailureThreshold = 0
	}
}
