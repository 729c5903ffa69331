package live

import (
	"cmp"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ResticInterval is the polling interval while a restic backup or restore is running. Polling is needed because the
// operator does not watch those pods.
const ResticInterval = 15 * time.Second

// Claim is a PersistentVolumeClaim as read from the cluster.
type Claim = kinds.Object[corev1.PersistentVolumeClaimSpec, corev1.PersistentVolumeClaimStatus]

// Volume contains the cluster state that the backups and the restore of the Application's volume depend on.
type Volume struct {
	// Store is the backup location from the namespace's ObjectStore, or nil if the namespace has none. HasPassword is
	// true if the namespace contains the Secret with the password of the restic repositories.
	Store       *restic.Store
	HasPassword bool
	// StoreDigest is the [PlaceDigest] of the ObjectStore that the volume backups are written to.
	StoreDigest string
	// LimitRanges contains the limits of all LimitRanges in the namespace. LimitRangesHidden is true if the operator
	// lacks the permission to read them.
	LimitRanges       []corev1.LimitRangeItem
	LimitRangesHidden bool
	// Schedule is the CronJob for scheduled backups, Backup is the Job for an unscheduled backup, and Restore is the
	// Job that restores the volume. Each may be nil.
	Schedule        *batchv1.CronJob
	Backup, Restore *batchv1.Job
	// Pods are the pods that are labeled as users of the volume's PersistentVolumeClaim. They are read only while a
	// backup or a restore depends on them.
	Pods []corev1.Pod
}

// VolumeSite returns the site settings that apply to the volume backups. If the ObjectStore has been removed from the
// operator's configuration, the database and the volume each continue with the ObjectStore that they already use. The
// volume must not inherit the database's ObjectStore, so BackupStore is replaced with the volume's own, which may be
// empty.
func (snap *Snapshot) VolumeSite() site.Settings {
	settings := snap.Site
	if snap.Kept.DatabaseStore || snap.Kept.VolumeStore != "" {
		settings.BackupStore = snap.Kept.VolumeStore
	}
	return settings
}

// ClaimOrEmpty returns the PersistentVolumeClaim of a data service, or an empty claim if it does not exist.
func (snap *Snapshot) ClaimOrEmpty(s spec.DataService) *Claim {
	return cmp.Or(snap.Claims[s.Name], &Claim{})
}

// PodsWithLabel returns those pods in v.Pods that have the given label, ordered from oldest to newest.
func (v *Volume) PodsWithLabel(key, value string) []corev1.Pod {
	runs := slices.DeleteFunc(slices.Clone(v.Pods), func(pod corev1.Pod) bool { return pod.Labels[key] != value })
	slices.SortStableFunc(runs, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return runs
}

// AssumeStore marks the restic password as present, and sets a placeholder for the backup location unless one is
// already known. `kubectl terdut plan` uses it when the user may not read the real objects.
func (v *Volume) AssumeStore() {
	v.Store = cmp.Or(v.Store, &restic.Store{DestinationPath: "s3://unknown"})
	v.HasPassword = true
}

// HasVolume reports whether a pod template mounts the Application's volume, as indicated by its labels.
func HasVolume(template *corev1.PodTemplateSpec) bool {
	return template.Labels[v1alpha1.LabelVolume] != ""
}

// IsPinnedNow reports whether the given Deployment exists, mounts the volume, and has the pod affinity that keeps its
// pods on the node to which the volume is attached.
func (snap *Snapshot) IsPinnedNow(app *v1alpha1.Application, ref kinds.Ref) bool {
	if !snap.MountsVolumeNow(app, ref) {
		return false
	}
	affinity := snap.PodsOf(app, ref).Deployment.Spec.Template.Spec.Affinity
	return affinity != nil && affinity.PodAffinity != nil
}

// MountsVolumeNow reports whether the given Deployment exists and currently mounts the Application's volume.
func (snap *Snapshot) MountsVolumeNow(app *v1alpha1.Application, ref kinds.Ref) bool {
	deployment := snap.PodsOf(app, ref).Deployment
	return deployment != nil && HasVolume(&deployment.Spec.Template)
}
