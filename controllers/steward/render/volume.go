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
	claim.Blocked = cmp.Or(r.lostVolume(), claim.Blocked)
	return []Child{claim}
}

// claim returns a PersistentVolumeClaim that holds data.
func (r *renderer) claim(s DataService, storage string, annotations map[string]string) Child {
	metadata := r.dataMeta(s, r.liveClaim(s).ObjectMeta, defaults03) // no later default concerns a claim
	spec := r.claimSpec(s, storage)
	claim := Child{Ref: s.Ref, Lifecycle: Retained, Object: corev1ac.PersistentVolumeClaim(s.Name, r.app.Namespace).
		WithLabels(metadata.Labels).WithAnnotations(metadata.Annotations).WithAnnotations(annotations).WithSpec(spec)}
	claim.Blocked = r.unrestored(s)
	claim.Warnings = r.claimWarnings(s, spec.Resources.Requests.Storage(), storage)
	return claim
}

// claimWarnings returns a warning if a claim asks for more than the spec does.
func (r *renderer) claimWarnings(s DataService, size *resource.Quantity, storage string) []string {
	live := r.liveClaim(s)
	switch capacity := live.Status.Capacity.Storage(); {
	case size.Value() <= bytesOf(storage):
		return nil
	case live.Status.Phase == string(corev1.ClaimPending):
		return []string{fmt.Sprintf("%s keeps its %s, because a claim that is not bound cannot change: "+
			"if it never binds, delete it", s.Ref, size)}
	case !capacity.IsZero() && capacity.Cmp(*size) < 0:
		return []string{fmt.Sprintf("%s still asks for %s, which can be lowered only to more than the %s that it has: "+
			"set spec.%s.storage above that", s.Ref, size, capacity, s.Block)}
	}
	return []string{fmt.Sprintf("%s keeps its %s, because volumes cannot shrink: set spec.%s.storage to that", s.Ref, size, s.Block)}
}

// claimSpec returns the spec of a claim. An existing one keeps its class, which a restore may have changed.
func (r *renderer) claimSpec(s DataService, storage string) *corev1ac.PersistentVolumeClaimSpecApplyConfiguration {
	size, _ := resource.ParseQuantity(storage) // admission has checked it
	spec := corev1ac.PersistentVolumeClaimSpec().WithAccessModes(corev1.ReadWriteOnce)
	if live := r.in.Claims[s.Name]; live != nil {
		size = nextSize(live, size)
		spec.AccessModes = live.Spec.AccessModes
		if live.previous().StorageClassName != nil {
			spec.StorageClassName = live.Spec.StorageClassName
		}
	} else if r.in.Site.StorageClass != "" {
		spec.WithStorageClassName(r.in.Site.StorageClass)
	}
	return spec.WithResources(corev1ac.VolumeResourceRequirements().WithRequests(corev1.ResourceList{corev1.ResourceStorage: size}))
}

// nextSize returns the wanted size if the API server accepts it for a claim, and otherwise the size that it asks for now.
// Only a bound claim can change: it can grow, and a growth that has not happened can be lowered.
func nextSize(live *LiveData[corev1.PersistentVolumeClaimSpec], wanted resource.Quantity) resource.Quantity {
	requested := live.Spec.Resources.Requests.Storage()
	capacity := live.Status.Capacity.Storage()
	exceedsCapacity := !capacity.IsZero() && wanted.Cmp(*capacity) > 0
	if live.Status.Phase == string(corev1.ClaimBound) && (wanted.Cmp(*requested) >= 0 || exceedsCapacity) {
		return wanted
	}
	return *requested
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
	return r.app.Spec.Volume != nil || r.mountsVolumeNow(p.Ref) && (!r.in.settled || r.choice.Held != nil)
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
