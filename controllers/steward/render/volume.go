package render

import (
	"maps"
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// mountVolume mounts the paths of the volume.
func mountVolume(app *v1alpha1.Application, template *child.PodTemplate) {
	block := app.Spec.Volume
	if block == nil {
		return
	}
	child.AttachVolume(app, template, !block.Shared)
	for _, directory := range slices.Sorted(maps.Keys(block.Paths)) {
		template.Spec.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(spec.DataVolume).WithSubPath(directory).WithMountPath(string(block.Paths[directory])))
	}
}

// hasPinnedPods reports whether the pods of a process stay on the node of the volume, now or with the template of the spec.
func hasPinnedPods(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) bool {
	return spec.IsPinned(&app.Spec) || snap.IsPinnedNow(app, p.Ref) && (!snap.Settled || choice.Held != nil)
}
