package v1alpha1

// FailurePolicy says what happens to a rollout that has failed.
//
// +kubebuilder:validation:Enum=Wait;Rollback
type FailurePolicy string

const (
	// FailureWait leaves old and new pods as they are.
	FailureWait FailurePolicy = "Wait"
	// FailureRollback returns to the revision that served last.
	FailureRollback FailurePolicy = "Rollback"
)

// Rollout says when a new revision has failed, and what happens then.
type Rollout struct {
	// timeout is the time without progress after which a rollout has failed. It starts after the migration, and after an old
	// pod that has to end first. Default 10m.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
	// onFailure is Wait or Rollback. Rollback returns to the revision that served last, if the new one never has. It does
	// not suit a program that changes its data when it starts. Default Wait.
	// +optional
	OnFailure FailurePolicy `json:"onFailure,omitempty"`
}

// RevisionStatus compares what runs with what is wanted. A revision is one version of the processes of an Application.
type RevisionStatus struct {
	// wanted is the number of the revision that the spec describes.
	Wanted int64 `json:"wanted"`
	// id is a hash of the fields of the spec that make up the wanted revision.
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id"`
	// running is the number of the revision that the pods run. During a rollout, it is the old one until its pods are gone.
	// +optional
	Running int64 `json:"running,omitempty"`
	// image is that of the workload in the running revision.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Image string `json:"image,omitempty"`
	// newPods is the number of pods of the workload that have the wanted revision, ready or not.
	NewPods int32 `json:"newPods"`
	// oldPods is the number of those that have another.
	OldPods int32 `json:"oldPods"`
	// rollback is present while an earlier revision is asked for in place of the wanted one.
	// +optional
	Rollback *RollbackStatus `json:"rollback,omitempty"`
}

// RollbackStatus describes a rollback that a person or the failure policy has asked for.
type RollbackStatus struct {
	// to is the number of the revision.
	To int64 `json:"to"`
	// refusal is why it cannot run. The processes stay as they are then.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Refusal string `json:"refusal,omitempty"`
}
