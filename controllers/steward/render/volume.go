package render

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// volumeGroup owns the files of a volume, unless the spec has runAsUser. Containers get it as a further group.
const volumeGroup = 1000

// liveClaim returns an existing claim, or an empty one.
func (r *renderer) liveClaim(s DataService) *LiveData[corev1.PersistentVolumeClaimSpec] {
	return cmp.Or(r.in.Claims[s.Name], &LiveData[corev1.PersistentVolumeClaimSpec]{})
}

func (r *renderer) volume() []Child {
	s := Volume(r.app)
	if !s.Managed {
		return nil
	}
	claim := r.claim(s, r.app.Spec.Volume.Storage, r.keysRecord(r.liveClaim(s).Annotations))
	claim.Blocked = r.lostVolume()
	return []Child{claim}
}

// claim returns a PersistentVolumeClaim that holds data.
func (r *renderer) claim(s DataService, storage string, annotations map[string]string) Child {
	metadata := r.dataMeta(s, r.liveClaim(s).ObjectMeta, defaults03) // no later default concerns a claim
	spec := r.claimSpec(s, storage)
	claim := Child{Ref: s.Ref, Lifecycle: Retained, Object: corev1ac.PersistentVolumeClaim(s.Name, r.app.Namespace).
		WithLabels(metadata.Labels).WithAnnotations(metadata.Annotations).WithAnnotations(annotations).WithSpec(spec)}
	if size := spec.Resources.Requests.Storage(); size.Value() > bytesOf(storage) {
		claim.Warnings = []string{fmt.Sprintf("%s keeps its %s, because volumes cannot shrink: set spec.%s.storage to that", s.Ref, size, s.Block)}
	}
	return claim
}

// claimSpec returns the spec of a claim. An existing one keeps its class, and only grows.
func (r *renderer) claimSpec(s DataService, storage string) *corev1ac.PersistentVolumeClaimSpecApplyConfiguration {
	size, _ := resource.ParseQuantity(storage) // admission has checked it
	spec := corev1ac.PersistentVolumeClaimSpec().WithAccessModes(corev1.ReadWriteOnce)
	if live := r.in.Claims[s.Name]; live != nil {
		spec.AccessModes, spec.StorageClassName = live.Spec.AccessModes, live.previous().StorageClassName
		if has := live.Spec.Resources.Requests.Storage(); has.Cmp(size) > 0 {
			size = *has
		}
	} else if r.in.Site.StorageClass != "" {
		spec.WithStorageClassName(r.in.Site.StorageClass)
	}
	return spec.WithResources(corev1ac.VolumeResourceRequirements().WithRequests(corev1.ResourceList{corev1.ResourceStorage: size}))
}

// mountVolume mounts the paths of the volume, and keeps its pods together: only one node can attach it.
// A single pod has the affinity too. It waits for its predecessor, which not all storage would make it do.
func (r *renderer) mountVolume(template *podTemplate) {
	spec := r.app.Spec.Volume
	if spec == nil {
		return
	}
	claim := Volume(r.app).Name
	addClaim(template, claim, cmp.Or(r.app.Spec.Workload.RunAsUser, volumeGroup))
	for _, directory := range slices.Sorted(maps.Keys(spec.Paths)) {
		template.Spec.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(dataVolume).WithSubPath(directory).WithMountPath(string(spec.Paths[directory])))
	}
	together := map[string]string{v1alpha1.LabelVolume: claim}
	template.WithLabels(together).Spec.WithAffinity(corev1ac.Affinity().WithPodAffinity(corev1ac.PodAffinity().WithRequiredDuringSchedulingIgnoredDuringExecution(
		corev1ac.PodAffinityTerm().WithTopologyKey(corev1.LabelHostname).WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(together)))))
}

// mountsVolume reports whether the pods of a process mount the volume, now or with the template of the spec.
func (r *renderer) mountsVolume(p Process) bool {
	return r.app.Spec.Volume != nil || r.mountsVolumeNow(p.Ref)
}

// mountsVolumeNow reports whether a Deployment exists and mounts the volume.
func (r *renderer) mountsVolumeNow(ref Ref) bool {
	live := r.pods(ref).Live
	return live != nil && live.Spec.Template.Labels[v1alpha1.LabelVolume] != ""
}

// dataVolume is the name of a claim within a pod.
const dataVolume = "data"

// addClaim adds a claim to the volumes of a pod, writable for a group.
func addClaim(template *podTemplate, claim string, group int64) {
	template.Spec.WithVolumes(corev1ac.Volume().WithName(dataVolume).WithPersistentVolumeClaim(corev1ac.PersistentVolumeClaimVolumeSource().WithClaimName(claim))).
		SecurityContext.WithFSGroup(group).WithFSGroupChangePolicy(corev1.FSGroupChangeOnRootMismatch)
}
