package compare

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// service compares how callers reach the pods. An adopted Service keeps the ports and settings that the Application
// does not describe, so their absence only matters if the Service is created again.
func (c *comparer) service() {
	before := c.Before.Service
	if before == nil {
		return
	}
	after := ptr.Deref(c.After.Service, corev1.Service{})
	for _, was := range before.Spec.Ports {
		c.servicePort(was, after.Spec.Ports)
	}
	if c.IsAdoption {
		return
	}
	if kind := cmp.Or(before.Spec.Type, corev1.ServiceTypeClusterIP); kind != corev1.ServiceTypeClusterIP {
		c.Require("Service %s keeps the type %s only if it is adopted. Otherwise keep your own Service under another name.",
			before.Name, kind)
	}
	c.annotations("Unless it is adopted, the Service loses", before.Annotations, after.Annotations)
	// The step above covers the settings that only other types of Service have.
	c.remainder("The Service's spec.", before.Spec, after.Spec, "ports", "selector", "type", "clusterIP", "clusterIPs",
		"ipFamilies", "externalTrafficPolicy", "healthCheckNodePort", "allocateLoadBalancerNodePorts", "loadBalancerIP",
		"loadBalancerClass", "loadBalancerSourceRanges")
}

func (c *comparer) servicePort(was corev1.ServicePort, after []corev1.ServicePort) {
	target := c.Before.Target(was)
	i := slices.IndexFunc(after, func(is corev1.ServicePort) bool {
		return is.Port == was.Port && c.After.Target(is) == target && IsTCP(was)
	})
	switch {
	case target == 0:
		c.Change("Port %d of the Service reaches no container, and is not listed.", was.Port)
	case i < 0 && c.IsAdoption:
		c.Change("Port %d of the Service is lost if the Service is ever created again. Add it as servicePort.", was.Port)
	case i < 0:
		c.Lose("The Service no longer forwards port %d to port %d.", was.Port, target)
	case !ptr.Equal(was.AppProtocol, after[i].AppProtocol):
		c.Change("Port %d of the Service has another appProtocol.", was.Port)
	case was.Name != "" && was.Name != after[i].Name && !c.IsAdoption:
		c.Change("Unless the Service is adopted, its port %d is named %s instead of %s.", was.Port, after[i].Name, was.Name)
	}
}

// IsTCP reports whether a Service port uses TCP, the only protocol that an Application supports.
func IsTCP(port corev1.ServicePort) bool {
	return cmp.Or(port.Protocol, corev1.ProtocolTCP) == corev1.ProtocolTCP
}
