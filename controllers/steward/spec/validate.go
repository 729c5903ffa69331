package spec

import (
	"slices"

	imageref "github.com/distribution/reference"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// The checks in this file validate values that the API server cannot validate at admission. They use the same parsers
// as Kubernetes.

// CheckImage returns an error if the kubelet would reject the image reference of the process. The API server accepts
// any image name, so without this check a Deployment with the Recreate strategy would stop its running pods for a
// replacement that can never start.
func (p Process) CheckImage() *status.Error {
	if _, err := imageref.ParseNormalizedNamed(p.Workload.Image); err == nil || p.Workload.Image == "" {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonInvalid,
		"spec.%s.image is not an image reference. Use the form registry.example.com/name:tag, with the name in lower case",
		p.FieldOf(p.Workload.Image == p.Application.Spec.Workload.Image))
}

// CheckSidecars returns an error if a sidecar of the process has an invalid image reference, or if its name or one of
// its ports is already in use in the pod.
func (p Process) CheckSidecars() *status.Error {
	taken := slices.Clip(p.Workload.Ports)
	for _, s := range p.Sidecars {
		if s.Name == p.Name || s.Name == WaitContainer {
			return status.Stalled("", v1alpha1.ReasonInvalid,
				"spec.%s has a name that the operator uses for another container in the pod. Choose another name", s.Field)
		}
		for _, port := range s.Ports {
			if HasPort(taken, port.Name) || HasPortNumber(taken, port.ContainerPort) {
				return status.Stalled("", v1alpha1.ReasonInvalid,
					"spec.%s.ports[%s] has the same name or number as another port in the pod. List each port only "+
						"once, under the container that listens on it",
					s.Field, port.Name)
			}
			if OffersNumber(taken, port.ContainerPort) || OffersNumber(taken, port.ServicePort) {
				return status.Stalled("", v1alpha1.ReasonInvalid,
					"spec.%s.ports[%s] would use the same port number on the Service as another port in the pod. "+
						"Choose another servicePort", s.Field, port.Name)
			}
			taken = append(taken, port)
		}
		if problem := s.CheckImage(); problem != nil {
			return problem
		}
	}
	return nil
}

// HasMovingTag reports whether an image reference resolves to the tag "latest", either explicitly or because it has no
// tag, and is not pinned by a digest. It returns false for an invalid reference.
func HasMovingTag(image string) bool {
	ref, _ := imageref.ParseDockerRef(image)
	tagged, ok := ref.(imageref.Tagged)
	return ok && tagged.Tag() == "latest"
}
