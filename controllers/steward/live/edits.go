package live

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// EditedImage returns the current image of the named container or sidecar if another field manager has changed it from
// the recorded image. Otherwise it returns "". An image that an admission policy has rewritten does not count as
// edited, because the operator still owns the field.
func EditedImage(d *appsv1.Deployment, container, recorded string) string {
	pod := &d.Spec.Template.Spec
	for list, containers := range map[string][]corev1.Container{"containers": pod.Containers, "initContainers": pod.InitContainers} {
		for i := range containers {
			differs := containers[i].Name == container && recorded != "" && containers[i].Image != recorded
			if differs && apply.SetByOthers(d, "spec", "template", "spec", list, fieldpath.KeyByFields("name", container), "image") {
				return containers[i].Image
			}
		}
	}
	return ""
}
