package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// runtimeCapabilities are the capabilities that both containerd and CRI-O grant by default.
var runtimeCapabilities = []string{
	"CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "NET_BIND_SERVICE", "SETGID", "SETPCAP", "SETUID",
}

// PodSecurity returns the security context of the pod, which is empty if there is none.
func (w *Workload) PodSecurity() corev1.PodSecurityContext {
	return ptr.Deref(w.Template.Spec.SecurityContext, corev1.PodSecurityContext{})
}

// Security returns the security context of a container, including the settings that it inherits from its pod.
func (w *Workload) Security(c *corev1.Container) corev1.SecurityContext {
	own, pod := ptr.Deref(c.SecurityContext, corev1.SecurityContext{}), w.PodSecurity()
	own.RunAsUser = cmp.Or(own.RunAsUser, pod.RunAsUser)
	own.RunAsGroup = cmp.Or(own.RunAsGroup, pod.RunAsGroup)
	own.SeccompProfile = cmp.Or(own.SeccompProfile, pod.SeccompProfile)
	own.SELinuxOptions = cmp.Or(own.SELinuxOptions, pod.SELinuxOptions)
	own.AppArmorProfile = cmp.Or(own.AppArmorProfile, pod.AppArmorProfile)
	own.WindowsOptions = cmp.Or(own.WindowsOptions, pod.WindowsOptions)
	own.RunAsNonRoot = new(ptr.Deref(own.RunAsUser, 0) > 0 || ptr.Deref(cmp.Or(own.RunAsNonRoot, pod.RunAsNonRoot), false))
	own.Capabilities = cmp.Or(own.Capabilities, &corev1.Capabilities{})
	return own
}

// DropsAll reports whether a result of [Workload.Security] drops all capabilities.
func DropsAll(s corev1.SecurityContext) bool {
	isAll := func(c corev1.Capability) bool { return strings.EqualFold(string(c), "ALL") }
	return slices.ContainsFunc(s.Capabilities.Drop, isAll)
}

// podSecurity compares the security settings that containers cannot override.
func (c *comparer) podSecurity() {
	before, after := c.Before.PodSecurity(), c.After.PodSecurity()
	isClaim := func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil }
	hasClaim := slices.ContainsFunc(c.Before.Template.Spec.Volumes, isClaim)
	isEager := ptr.Deref(before.FSGroupChangePolicy, corev1.FSGroupChangeAlways) == corev1.FSGroupChangeAlways
	if hasClaim && isEager && before.FSGroup != nil && after.FSGroup != nil {
		c.Change("The group of a claim's files is corrected only if its top directory has the wrong group.")
	}
	// The containers are already members of fsGroup.
	before.SupplementalGroups = slices.DeleteFunc(slices.Clone(before.SupplementalGroups), func(group int64) bool {
		return ptr.Equal(&group, after.FSGroup)
	})
	c.remainder("The pod's securityContext.", before, after, "runAsUser", "runAsGroup", "runAsNonRoot", "seccompProfile",
		"seLinuxOptions", "appArmorProfile", "windowsOptions", "fsGroupChangePolicy")
}

// security compares the user, the privileges and the hardening of a container.
func (c *comparer) security(p pair) {
	name := p.before.Name
	before, after := c.Before.Security(p.before), c.After.Security(p.after)
	c.id(name, "user", before.RunAsUser, after.RunAsUser)
	c.id(name, "group", before.RunAsGroup, after.RunAsGroup)
	for _, added := range before.Capabilities.Add {
		if DropsAll(after) || !slices.Contains(runtimeCapabilities, strings.TrimPrefix(string(added), "CAP_")) {
			c.Lose("Container %s loses the capability %s.", name, added)
		}
	}
	escalates := func(s corev1.SecurityContext) bool { return ptr.Deref(s.AllowPrivilegeEscalation, true) }
	isReadOnly := func(s corev1.SecurityContext) bool { return ptr.Deref(s.ReadOnlyRootFilesystem, false) }
	var weaker, stricter []string
	for _, rule := range []struct {
		name    string
		was, is bool
	}{
		{"runAsNonRoot", *before.RunAsNonRoot, *after.RunAsNonRoot},
		{"allowPrivilegeEscalation: false", !escalates(before), !escalates(after)},
		{"dropped capabilities", DropsAll(before) || (len(before.Capabilities.Drop) > 0 && !DropsAll(after)), DropsAll(after)},
		{"readOnlyRootFilesystem", isReadOnly(before), isReadOnly(after)},
	} {
		if rule.was && !rule.is {
			weaker = append(weaker, rule.name)
		} else if rule.is && !rule.was {
			stricter = append(stricter, rule.name)
		}
	}
	if len(weaker) > 0 {
		c.Change("Container %s loses this hardening: %s.", name, strings.Join(weaker, ", "))
	}
	if len(stricter) > 0 {
		c.Change("Container %s gains this hardening: %s.", name, strings.Join(stricter, ", "))
	}
	if before.SeccompProfile == nil {
		c.Change("The pods use the container runtime's default seccomp profile.")
		before.SeccompProfile = after.SeccompProfile
	}
	c.remainder("Container "+name+": securityContext.", before, after,
		"runAsUser", "runAsGroup", "runAsNonRoot", "capabilities", "allowPrivilegeEscalation", "readOnlyRootFilesystem")
}

// id compares the user or group of a container. A nil ID means that the image decides.
func (c *comparer) id(container, kind string, before, after *int64) {
	describe := func(id *int64) string {
		if id == nil {
			return "the " + kind + " of its image"
		}
		return fmt.Sprint(kind, " ", *id)
	}
	if !ptr.Equal(before, after) {
		c.Lose("Container %s runs as %s instead of %s.", container, describe(after), describe(before))
	}
}
