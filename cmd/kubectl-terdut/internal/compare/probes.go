package compare

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Probe is a probe with Kubernetes' defaults filled in, and with its port given as a number.
type Probe struct{ corev1.Probe }

// Probe normalizes one of the workload's probes. It returns nil for nil.
func (w *Workload) Probe(written *corev1.Probe) *Probe {
	if written == nil {
		return nil
	}
	p := &Probe{*written.DeepCopy()}
	p.PeriodSeconds = cmp.Or(p.PeriodSeconds, 10)
	p.TimeoutSeconds = cmp.Or(p.TimeoutSeconds, 1)
	p.FailureThreshold = cmp.Or(p.FailureThreshold, 3)
	p.SuccessThreshold = cmp.Or(p.SuccessThreshold, 1)
	if get := p.HTTPGet; get != nil {
		get.Port = intstr.FromInt32(w.PortNumber(get.Port))
		get.Path = "/" + strings.TrimPrefix(get.Path, "/")
		get.Scheme = cmp.Or(get.Scheme, corev1.URISchemeHTTP)
		for i := range get.HTTPHeaders {
			get.HTTPHeaders[i].Name = http.CanonicalHeaderKey(get.HTTPHeaders[i].Name)
		}
	}
	if p.TCPSocket != nil {
		p.TCPSocket.Port = intstr.FromInt32(w.PortNumber(p.TCPSocket.Port))
	}
	if p.GRPC != nil && p.GRPC.Service != nil && *p.GRPC.Service == "" {
		p.GRPC.Service = nil
	}
	return p
}

// Window returns for how many seconds the probe must keep failing before it takes effect.
func (p *Probe) Window() int32 { return p.PeriodSeconds * p.FailureThreshold }

// ChecksSame reports whether both probes send the same request or run the same command. The other probe may be nil.
func (p *Probe) ChecksSame(other *Probe) bool {
	return other != nil && equality.Semantic.DeepEqual(p.ProbeHandler, other.ProbeHandler)
}

// String describes what the probe checks. It omits commands and query strings, which can contain secrets.
func (p *Probe) String() string {
	switch {
	case p.HTTPGet != nil:
		path, _, _ := strings.Cut(p.HTTPGet.Path, "?")
		return fmt.Sprintf("%s on port %d", path, p.HTTPGet.Port.IntVal)
	case p.TCPSocket != nil:
		return fmt.Sprintf("a connection to port %d", p.TCPSocket.Port.IntVal)
	case p.GRPC != nil:
		return fmt.Sprintf("gRPC on port %d", p.GRPC.Port)
	}
	return "a command"
}

// StartSeconds returns how long a container may take to start before it is restarted, or 0 if there is no limit.
func (w *Workload) StartSeconds(c *corev1.Container) int32 {
	p := w.Probe(cmp.Or(c.StartupProbe, c.LivenessProbe))
	if p == nil {
		return 0
	}
	return p.InitialDelaySeconds + p.Window()
}

// readinessProbes returns the readiness probes of all containers. A pod is ready when all of them pass, so it does not
// matter which container declares a probe.
func (w *Workload) readinessProbes() (all []*Probe) {
	for _, c := range w.Containers() {
		if c.ReadinessProbe != nil {
			all = append(all, w.Probe(c.ReadinessProbe))
		}
	}
	return all
}

// readiness compares when the pods receive requests.
func (c *comparer) readiness() {
	before, after := c.Before.readinessProbes(), c.After.readinessProbes()
	checksHealth := slices.ContainsFunc(after, func(p *Probe) bool { return p.TCPSocket == nil })
	for _, was := range before {
		switch i := slices.IndexFunc(after, was.ChecksSame); {
		case i >= 0 && was.timing() != after[i].timing():
			c.Change("The readiness check of %s runs %s, instead of %s.", was, after[i].timing(), was.timing())
		case i < 0 && was.TCPSocket == nil && !checksHealth:
			c.Lose("Readiness no longer depends on %s, so a pod can receive requests that it cannot serve. "+
				"A healthCheck supports neither HTTPS nor headers other than Host.", was)
		case i < 0:
			c.Change("Readiness no longer depends on %s.", was)
		}
	}
	for _, is := range after {
		if !slices.ContainsFunc(before, is.ChecksSame) {
			c.Change("Readiness now depends on %s. If nothing answers that check, the pods never become ready.", is)
		}
	}
}

func (p *Probe) timing() string {
	text := fmt.Sprintf("every %ds with a timeout of %ds and %d attempts",
		p.PeriodSeconds, p.TimeoutSeconds, p.FailureThreshold)
	if p.InitialDelaySeconds > 0 {
		text += fmt.Sprintf(" after a delay of %ds", p.InitialDelaySeconds)
	}
	if p.SuccessThreshold > 1 {
		text += fmt.Sprintf(" until it has passed %d times", p.SuccessThreshold)
	}
	return text
}

// restarts compares when the kubelet restarts a container. An earlier restart is a loss, because it can turn a slow
// start or a peak of load into an outage.
func (c *comparer) restarts(p pair) {
	name := p.before.Name
	was, is := c.Before.Probe(p.before.LivenessProbe), c.After.Probe(p.after.LivenessProbe)
	switch {
	case was != nil && is == nil:
		c.Change("Container %s loses its liveness check of %s, so it is not restarted if it hangs.", name, was)
	case is != nil && !is.ChecksSame(was):
		c.Change("Container %s is now restarted if a check of %s fails.", name, is)
	}
	if was != nil && is != nil {
		c.livenessTiming(name, was, is)
	}
	was, is = c.Before.Probe(p.before.StartupProbe), c.After.Probe(p.after.StartupProbe)
	if was != nil && !was.ChecksSame(is) {
		c.Change("Container %s loses its startup check of %s.", name, was)
	}
	if !p.isMain && is != nil && was == nil {
		c.Lose("The main container now starts only after %s has passed its check of %s. It never starts if that check "+
			"depends on it.", name, is)
	}
	if had, has := c.Before.StartSeconds(p.before), c.After.StartSeconds(p.after); has != 0 && has < had {
		c.Lose("Container %s has %d seconds to start, instead of %d.", name, has, had)
	}
}

func (c *comparer) livenessTiming(container string, was, is *Probe) {
	const text = "Container %s is restarted after its liveness check has failed for %ds with a timeout of %ds, " +
		"instead of %ds and %ds."
	args := []any{container, is.Window(), is.TimeoutSeconds, was.Window(), was.TimeoutSeconds}
	if is.Window() < was.Window() || is.TimeoutSeconds < was.TimeoutSeconds {
		c.Lose(text, args...)
	} else if is.Window() >= was.Window()+is.PeriodSeconds || is.TimeoutSeconds > was.TimeoutSeconds {
		c.Change(text, args...)
	}
	if was.TerminationGracePeriodSeconds != nil {
		c.Change("After a failed liveness check, container %s has the pod's grace period to stop.", container)
	}
}
