package render

import (
	"fmt"
	"maps"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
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

// checkMounts returns a problem if a path of scratch or of a sidecar's files is mounted twice in a container, or nil.
func (p Process) checkMounts() *status.Error {
	if len(p.workload.Scratch)+len(p.sidecars) == 0 {
		return nil
	}
	for _, c := range p.containers() {
		var paths []string
		if volume := p.application.Spec.Volume; volume != nil {
			for _, mounted := range volume.Paths {
				paths = append(paths, string(mounted))
			}
		}
		for _, scratch := range p.workload.Scratch {
			paths = append(paths, scratch.Path)
		}
		paths = slices.AppendSeq(slices.AppendSeq(paths, maps.Keys(c.workload.Files)), maps.Keys(c.workload.SecretFiles))
		for i := range paths {
			paths[i] = path.Clean(paths[i])
		}
		slices.Sort(paths)
		for i := 1; i < len(paths); i++ {
			if paths[i] == paths[i-1] {
				return status.Stalled("", v1alpha1.ReasonInvalid,
					"spec.%s mounts %s twice: keep it in one of volume.paths, scratch, files and secretFiles",
					c.fieldOf(!c.isSidecar), paths[i])
			}
		}
	}
	return nil
}

// scratchWarnings returns a warning for each directory in memory that can fill the memory limit of a process by itself.
func scratchWarnings(p Process) (warnings []string) {
	if p.workload.Resources == nil || len(p.workload.Scratch) == 0 {
		return nil
	}
	field := p.fieldOf(p.workload.Resources == p.application.Spec.Workload.Resources)
	limit := p.workload.Resources.Limits.Memory()
	for _, scratch := range p.workload.Scratch {
		if scratch.Memory && !limit.IsZero() && quantityBytes(scratch.Size) >= limit.Value() {
			warnings = append(warnings, fmt.Sprintf("spec.workload.scratch[%s] has %s of memory, which counts for "+
				"spec.%s.resources.limits.memory of %s: raise that, or lower its size", scratch.Name, scratch.Size, field, limit))
		}
	}
	return warnings
}
