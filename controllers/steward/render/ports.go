package render

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// recordAppProtocols adds these annotations to a template.
func recordAppProtocols(template *child.PodTemplate, ports []v1alpha1.Port) {
	for _, port := range ports {
		if port.AppProtocol != "" {
			template.WithAnnotations(map[string]string{spec.AnnotationAppProtocol + port.Name: port.AppProtocol})
		}
	}
}
