package spec

import (
	"slices"
	"strconv"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// AnnotationAppProtocol is the prefix of the pod template annotations that store the appProtocol of each port. The name
// of the port follows the prefix. The Service must declare the protocol of the revision that is running, but container
// ports have no appProtocol field to store it in.
const AnnotationAppProtocol = v1alpha1.Domain + "/app-protocol."

// AnnotationServicePort is the prefix of the pod template annotations that store the servicePort of each port, for the
// same reason as [AnnotationAppProtocol].
const AnnotationServicePort = v1alpha1.Domain + "/service-port."

// PortsOf returns the ports that a process and its sidecars serve. If the process still runs an earlier revision that
// declares ports, it returns those ports instead of the ports in the spec.
func PortsOf(p Process) (ports []v1alpha1.Port) {
	if p.Held != nil {
		template := p.Held.Template()
		for _, port := range template.Spec.Containers[0].Ports {
			name := ptr.Deref(port.Name, "")
			// A port without the annotation has no servicePort.
			servicePort, _ := strconv.ParseUint(template.Annotations[AnnotationServicePort+name], 10, 16)
			ports = append(ports, v1alpha1.Port{
				Name:          name,
				ContainerPort: ptr.Deref(port.ContainerPort, 0),
				AppProtocol:   template.Annotations[AnnotationAppProtocol+name],
				ServicePort:   int32(servicePort),
			})
		}
	}
	if len(ports) == 0 {
		return p.Ports
	}
	return ports
}

// HasPortNumber reports whether one of the ports has the given container port number.
func HasPortNumber(ports []v1alpha1.Port, number int32) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.ContainerPort == number })
}

// OffersNumber reports whether the Service for the given ports has a port with the given number, which may be a
// containerPort or a servicePort.
func OffersNumber(ports []v1alpha1.Port, number int32) bool {
	return number != 0 && slices.ContainsFunc(ports, func(p v1alpha1.Port) bool {
		return p.ContainerPort == number || p.ServicePort == number
	})
}

// HasPort reports whether one of the ports has the given name.
func HasPort(ports []v1alpha1.Port, name string) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.Name == name })
}
