package convert_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// behavior is a simple model of what a Deployment does. It shares no code with package compare. Building it applies the
// equivalences that the reference page lists, so that equivalent Deployments have equal models.
type behavior struct {
	Deployment appsv1.DeploymentSpec
	Pod        corev1.PodSpec
	// Readiness maps each check to its timing.
	Readiness  map[string]string
	Containers map[string]containerBehavior
}

type containerBehavior struct {
	corev1.Container
	Variables, Mounts map[string]string
	// SecondsToStop excludes a sleep in the preStop hook.
	SecondsToStop int64
	// Liveness and Startup describe the checks, and SecondsToFail and SecondsToStart how long they may fail.
	Liveness, Startup             string
	SecondsToFail, SecondsToStart int32
	Timeout                       int32
}

func behaviorOf(d *appsv1.Deployment) behavior {
	d = d.DeepCopy()
	pod := d.Spec.Template.Spec
	b := behavior{Deployment: d.Spec, Pod: pod, Readiness: map[string]string{}, Containers: map[string]containerBehavior{}}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		b.Containers[strings.TrimSuffix(c.Image, ":1")] = containerBehaviorOf(&pod, c)
		if p := c.ReadinessProbe; p != nil {
			b.Readiness[action(p)] = fmt.Sprint(window(p), max(p.TimeoutSeconds, 1), p.InitialDelaySeconds,
				max(p.SuccessThreshold, 1))
		}
	}
	b.Deployment.Template, b.Deployment.Selector, b.Deployment.RevisionHistoryLimit = corev1.PodTemplateSpec{}, nil, nil
	b.Deployment.Strategy = appsv1.DeploymentStrategy{Type: cmp.Or(d.Spec.Strategy.Type, "RollingUpdate")}
	b.Pod.Containers, b.Pod.InitContainers, b.Pod.Volumes, b.Pod.TerminationGracePeriodSeconds = nil, nil, nil, nil
	security := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{})
	b.Pod.SecurityContext = &corev1.PodSecurityContext{FSGroup: security.FSGroup,
		SupplementalGroups: security.SupplementalGroups}
	b.Pod.AutomountServiceAccountToken = cmp.Or(pod.AutomountServiceAccountToken, new(true))
	b.Pod.EnableServiceLinks = cmp.Or(pod.EnableServiceLinks, new(true))
	b.Pod.HostUsers = cmp.Or(pod.HostUsers, new(true))
	return b
}

func containerBehaviorOf(pod *corev1.PodSpec, c corev1.Container) containerBehavior {
	b := containerBehavior{Variables: map[string]string{}, Mounts: map[string]string{},
		SecondsToStop: ptr.Deref(pod.TerminationGracePeriodSeconds, 30)}
	for _, e := range c.Env {
		source, _ := json.Marshal(e.ValueFrom)
		b.Variables[e.Name] = strings.ReplaceAll(e.Value, "$(A)", cmp.Or(b.Variables["A"], "$(A)")) + string(source)
	}
	for _, m := range c.VolumeMounts {
		b.Mounts[m.MountPath] = mounted(pod, m)
	}
	if p := c.LivenessProbe; p != nil {
		b.Liveness, b.SecondsToFail, b.Timeout = action(p), window(p), max(p.TimeoutSeconds, 1)
	}
	if p := cmp.Or(c.StartupProbe, c.LivenessProbe); p != nil {
		b.Startup, b.SecondsToStart = action(p), p.InitialDelaySeconds+window(p)
	}
	if c.Lifecycle != nil && c.Lifecycle.PreStop != nil && c.Lifecycle.PreStop.Sleep != nil {
		b.SecondsToStop -= c.Lifecycle.PreStop.Sleep.Seconds
		c.Lifecycle = nil
	}
	security, inherited := ptr.Deref(c.SecurityContext, corev1.SecurityContext{}), ptr.Deref(pod.SecurityContext,
		corev1.PodSecurityContext{})
	security.RunAsUser, security.SeccompProfile = cmp.Or(security.RunAsUser, inherited.RunAsUser), inherited.SeccompProfile
	security.RunAsNonRoot = new(ptr.Deref(cmp.Or(security.RunAsNonRoot, inherited.RunAsNonRoot),
		false) || ptr.Deref(security.RunAsUser, 0) > 0)
	security.ReadOnlyRootFilesystem = cmp.Or(security.ReadOnlyRootFilesystem, new(false))
	if *security.ReadOnlyRootFilesystem {
		b.Mounts["/tmp"] = "temporary"
	}
	if c.Resources.Requests == nil {
		c.Resources.Requests = c.Resources.Limits
	}
	c.EnvFrom = slices.DeleteFunc(c.EnvFrom, func(from corev1.EnvFromSource) bool {
		return strings.Contains(from.String(),
			"Name:shop,")
	})
	c.SecurityContext, c.Name, c.Ports, c.Env, c.VolumeMounts, c.RestartPolicy = &security, "", nil, nil, nil, nil
	c.ReadinessProbe, c.LivenessProbe, c.StartupProbe = nil, nil, nil
	b.Container = c
	return b
}

func mounted(pod *corev1.PodSpec, m corev1.VolumeMount) string {
	switch v := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })]; {
	case v.EmptyDir != nil:
		return "temporary"
	case v.PersistentVolumeClaim != nil:
		return fmt.Sprint("claim ", v.PersistentVolumeClaim.ClaimName, m.SubPath, m.ReadOnly)
	case v.Secret != nil:
		return fmt.Sprint("secret ", v.Secret.SecretName, m.SubPath, ptr.Deref(v.Secret.DefaultMode, 0o644))
	case v.ConfigMap != nil:
		return fmt.Sprint("configMap ", v.ConfigMap.Name, m.SubPath, ptr.Deref(v.ConfigMap.DefaultMode, 0o644))
	default:
		return v.String()
	}
}

func window(p *corev1.Probe) int32 {
	return cmp.Or(p.PeriodSeconds, 10) * cmp.Or(p.FailureThreshold, 3)
}

func action(p *corev1.Probe) string {
	number := func(port intstr.IntOrString) string { return strings.Replace(port.String(), "http", "8080", 1) }
	switch {
	case p.HTTPGet != nil:
		return string(p.HTTPGet.Scheme) + p.HTTPGet.Path + ":" + number(p.HTTPGet.Port)
	case p.TCPSocket != nil:
		return "tcp:" + number(p.TCPSocket.Port)
	}
	return "exec"
}
