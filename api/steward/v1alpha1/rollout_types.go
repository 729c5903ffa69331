package v1alpha1

// FailurePolicy determines what the operator does when a rollout fails.
//
// +kubebuilder:validation:Enum=Wait;Rollback
type FailurePolicy string

const (
	// FailureWait leaves both the old and the new pods in place.
	FailureWait FailurePolicy = "Wait"
	// FailureRollback rolls back to the last revision that served successfully.
	FailureRollback FailurePolicy = "Rollback"
)

// Rollout defines when the rollout of a new revision counts as failed, and what the operator does in that case.
type Rollout struct {
	// timeout is how long a rollout may make no progress before it counts as failed. The timer starts after the
	// migration has finished. If an old pod must terminate before its replacement starts, the timer only starts once
	// the old pod is gone. The timeout is extended to cover the startupSeconds of a health check. Defaults to 10m.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
	// onFailure determines what happens when a rollout fails. Wait leaves the old and new pods in place. Rollback
	// returns to the last revision that served successfully, provided that the new revision has never served. Do not
	// use Rollback for a program that changes its data when it starts. Defaults to Wait.
	// +optional
	OnFailure FailurePolicy `json:"onFailure,omitempty"`
}

// RevisionStatus compares the revision that the pods run with the revision that the spec describes. A revision is a
// numbered version of the settings of an Application's processes.
type RevisionStatus struct {
	// wanted is the number of the revision that the current spec describes.
	Wanted int64 `json:"wanted"`
	// id is a hash of the spec fields that make up the wanted revision.
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id"`
	// running is the number of the revision that the pods run. During a rollout, it shows the old revision until all of
	// its pods are gone.
	// +optional
	Running int64 `json:"running,omitempty"`
	// image is the workload's container image in the running revision.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Image string `json:"image,omitempty"`
	// newPods is the number of workload pods that run the wanted revision, whether or not they are ready.
	NewPods int32 `json:"newPods"`
	// oldPods is the number of workload pods that run a revision other than the wanted one.
	OldPods int32 `json:"oldPods"`
	// rollback is present while a rollback to an earlier revision is requested, either by a user or by
	// spec.rollout.onFailure.
	// +optional
	Rollback *RollbackStatus `json:"rollback,omitempty"`
}

// RollbackStatus describes a rollback that was requested by a user or by the rollout's failure policy.
type RollbackStatus struct {
	// to is the number of the revision to roll back to.
	To int64 `json:"to"`
	// refusal explains why the target revision cannot run. While it is set, the processes are left unchanged.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Refusal string `json:"refusal,omitempty"`
}
