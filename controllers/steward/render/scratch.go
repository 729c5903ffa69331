package render

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// mountScratch gives the main container of a pod its empty directories.
func mountScratch(pod *corev1ac.PodSpecApplyConfiguration, all []v1alpha1.Scratch) {
	for _, scratch := range all {
		directory := corev1ac.EmptyDirVolumeSource()
		if scratch.Memory {
			directory.WithMedium(corev1.StorageMediumMemory)
		}
		if size, err := resource.ParseQuantity(scratch.Size); err == nil {
			directory.WithSizeLimit(size)
		}
		name := "scratch-" + scratch.Name
		pod.WithVolumes(corev1ac.Volume().WithName(name).WithEmptyDir(directory))
		pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(scratch.Path))
	}
}

// scratchWarnings returns a warning for each directory in memory that can fill the memory limit of a process by itself.
func scratchWarnings(p spec.Process) (warnings []string) {
	if p.Workload.Resources == nil || len(p.Workload.Scratch) == 0 {
		return nil
	}
	field := p.FieldOf(p.Workload.Resources == p.Application.Spec.Workload.Resources)
	limit := p.Workload.Resources.Limits.Memory()
	for _, scratch := range p.Workload.Scratch {
		if scratch.Memory && !limit.IsZero() && spec.QuantityBytes(scratch.Size) >= limit.Value() {
			warnings = append(warnings, fmt.Sprintf("spec.workload.scratch[%s] has %s of memory, which counts for "+
				"spec.%s.resources.limits.memory of %s: raise that, or lower its size", scratch.Name, scratch.Size, field, limit))
		}
	}
	return warnings
}
