package render

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// annotationAppProtocol, followed by the name of a port, has its appProtocol in a pod template. A container has no such field,
// and the Service must say what the running revision speaks.
const annotationAppProtocol = v1alpha1.Domain + "/app-protocol."

// recordAppProtocols adds these annotations to a template.
func recordAppProtocols(template *podTemplate, ports []v1alpha1.Port) {
	for _, port := range ports {
		if port.AppProtocol != "" {
			template.WithAnnotations(map[string]string{annotationAppProtocol + port.Name: port.AppProtocol})
		}
	}
}

// portsOf returns the ports that a process and its sidecars serve.
func portsOf(p Process) (ports []v1alpha1.Port) {
	if p.earlier != nil {
		template := p.earlier.Template()
		for _, port := range template.Spec.Containers[0].Ports {
			name := ptr.Deref(port.Name, "")
			ports = append(ports, v1alpha1.Port{
				Name: name, ContainerPort: ptr.Deref(port.ContainerPort, 0), AppProtocol: template.Annotations[annotationAppProtocol+name],
			})
		}
	}
	if len(ports) == 0 {
		return p.ports
	}
	return ports
}

func hasPortNumber(ports []v1alpha1.Port, number int32) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.ContainerPort == number })
}
