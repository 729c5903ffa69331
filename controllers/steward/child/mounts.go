package child

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// VolumeGroup owns the files of a volume, unless the spec has runAsUser. Containers get it as a further group.
const VolumeGroup = 1000

// AttachVolume adds the claim to a pod. Pinned pods stay together, because only one node can attach it.
// A single pod has the affinity too. It waits for its predecessor, which not all storage would make it do.
func AttachVolume(app *v1alpha1.Application, template *PodTemplate, pinned bool) {
	claim := spec.Volume(app).Name
	AddClaim(template, claim, cmp.Or(app.Spec.Workload.RunAsUser, VolumeGroup))
	together := map[string]string{v1alpha1.LabelVolume: claim}
	template.WithLabels(together)
	if pinned {
		template.Spec.WithAffinity(corev1ac.Affinity().WithPodAffinity(
			corev1ac.PodAffinity().WithRequiredDuringSchedulingIgnoredDuringExecution(
				corev1ac.PodAffinityTerm().WithTopologyKey(corev1.LabelHostname).
					WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(together)))))
	}
}

// AddClaim adds a claim to the volumes of a pod, writable for a group.
func AddClaim(template *PodTemplate, claim string, group int64) {
	template.Spec.WithVolumes(corev1ac.Volume().WithName(spec.DataVolume).WithPersistentVolumeClaim(corev1ac.PersistentVolumeClaimVolumeSource().WithClaimName(claim))).
		SecurityContext.WithFSGroup(group).WithFSGroupChangePolicy(corev1.FSGroupChangeOnRootMismatch)
}
