package guard

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// UnsharedClaim returns a problem if spec.volume.shared is set but the existing PersistentVolumeClaim is not
// ReadWriteMany. Otherwise it returns nil.
func UnsharedClaim(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if app.Spec.Volume == nil || !app.Spec.Volume.Shared {
		return nil
	}
	s := spec.Volume(app)
	if claim := snap.Claims[s.Name]; claim == nil || slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteMany) {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonInvalid, "spec.volume.shared: %s is not ReadWriteMany, and its access "+
		"mode cannot be changed. Remove spec.volume.shared, or restore a backup into a new claim", s.Ref)
}

// UnboundHint returns troubleshooting advice if the volume's PersistentVolumeClaim is ReadWriteMany and is not bound.
// The caller appends the advice to a status message. For any other claim it returns "".
func UnboundHint(app *v1alpha1.Application, snap *live.Snapshot) string {
	claim := snap.ClaimOrEmpty(spec.Volume(app))
	if claim.Status.Phase == corev1.ClaimBound || !slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteMany) {
		return ""
	}
	return fmt.Sprintf(". If the claim's storage class does not support ReadWriteMany, remove spec.volume.shared or "+
		"ask the platform team to configure a sharedStorageClass. Then delete the empty claim so that it is "+
		"recreated: kubectl -n %s delete pvc %s", claim.Namespace, claim.Name)
}

// VolumeInDeletion returns a problem if the volume's PersistentVolumeClaim is being deleted, because new pods cannot
// mount a terminating claim. Otherwise it returns nil.
func VolumeInDeletion(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	volume := spec.Volume(app)
	if claim := snap.Claims[volume.Name]; !volume.Managed || claim == nil || claim.DeletionTimestamp == nil {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonNotReady,
		"%s is being deleted, and will be removed when the last pod that uses it terminates. Copy its files now, and "+
			"then suspend and resume the Application",
		volume.Ref)
}

// CheckClaims returns a problem for the first of the named claims from spec.workload.mounts that pods cannot mount.
func CheckClaims(snap *live.Snapshot, names []string) *status.Error {
	for _, name := range names {
		ref := kinds.Claim.Named(name)
		switch claim, isUnusable := snap.UnusableClaims[name]; {
		case claim.Owner != "":
			return status.Stalled("", v1alpha1.ReasonInvalid, "spec.workload.mounts: %s belongs to %s, and cannot be "+
				"mounted. To share files, create a separate claim", ref, claim.Owner)
		case claim.Terminating:
			return status.Waiting("", v1alpha1.ReasonClaimMissing, "spec.workload.mounts: %s is being deleted, so new "+
				"pods cannot mount it. Use another claim, or create it again once it is gone", ref)
		case isUnusable:
			return status.Waiting("", v1alpha1.ReasonClaimMissing, "spec.workload.mounts: %s does not exist. Create it", ref)
		}
	}
	return nil
}
