package spec

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// AnnotationAppProtocol, followed by the name of a port, has its appProtocol in a pod template. A container has no such
// field, and the Service must say what the running revision speaks.
const AnnotationAppProtocol = v1alpha1.Domain + "/app-protocol."

// PortsOf returns the ports that a process and its sidecars serve.
func PortsOf(p Process) (ports []v1alpha1.Port) {
	if p.Earlier != nil {
		template := p.Earlier.Template()
		for _, port := range template.Spec.Containers[0].Ports {
			name := ptr.Deref(port.Name, "")
			ports = append(ports, v1alpha1.Port{
				Name:          name,
				ContainerPort: ptr.Deref(port.ContainerPort, 0),
				AppProtocol:   template.Annotations[AnnotationAppProtocol+name],
			})
		}
	}
	if len(ports) == 0 {
		return p.Ports
	}
	return ports
}

// HasPortNumber reports whether one of the ports has this number.
func HasPortNumber(ports []v1alpha1.Port, number int32) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.ContainerPort == number })
}

// HasPort reports whether one of the ports has this name.
func HasPort(ports []v1alpha1.Port, name string) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.Name == name })
}
