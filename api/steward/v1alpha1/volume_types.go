package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// VolumeBackup configures the backups of a volume, which restic writes to the backup store as snapshots.
type VolumeBackup struct {
	// enabled turns volume backups on or off. Defaults to true if this backup block is present. Without the block,
	// volumes are backed up in the critical and standard tiers, provided that the operator's site settings enable
	// volume backups. Existing backups continue in every tier.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`
	// schedule is the cron schedule of the volume backups, in UTC. Defaults to "0 2 * * *".
	// +optional
	Schedule Schedule `json:"schedule,omitempty"`
	// keep is the number of volume snapshots to keep in the backup store. Defaults to 14.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	Keep int32 `json:"keep,omitempty"`
}

// VolumeRestore selects the volume snapshot to restore from the backup store.
type VolumeRestore struct {
	// repository is the folder in the backup store to restore from, as shown in status.volume.repository of the
	// original Application, such as restic_payments.shop-data-20261203t091200-3fa9c1.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9][-A-Za-z0-9_.]*$`
	Repository string `json:"repository"`
	// time selects the last snapshot that was started by the given time, such as "2026-12-20T10:00:00Z". By default,
	// the latest snapshot is restored.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$') && timestamp(self) > timestamp('2000-01-01T00:00:00Z')",message="time must include a date, a time and a time zone, such as \"2026-12-20T10:00:00Z\""
	Time string `json:"time,omitempty"`
}

// VolumeStatus describes the backups of a volume.
type VolumeStatus struct {
	// repository is the folder in the backup store that contains the snapshots of the volume.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Repository string `json:"repository,omitempty"`
	// previousRepository is the most recent folder that the volume used before the current repository and that
	// contained a backup.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	PreviousRepository string `json:"previousRepository,omitempty"`
	// snapshots is the number of volume snapshots that can be restored.
	// +optional
	Snapshots int32 `json:"snapshots,omitempty"`
	// firstRecoverabilityPoint is the time of the oldest snapshot that can be restored.
	// +optional
	FirstRecoverabilityPoint *metav1.Time `json:"firstRecoverabilityPoint,omitempty"`
	// lastSuccessfulBackup is when the last successful backup of the volume ended.
	// +optional
	LastSuccessfulBackup *metav1.Time `json:"lastSuccessfulBackup,omitempty"`
	// restored is a copy of spec.volume.restore, recorded after the operator has used it. If a volume that is listed
	// in status.protected is lost, the operator reports the loss instead of repeating this restore. Any other volume is
	// restored again.
	// +optional
	Restored *VolumeRestore `json:"restored,omitempty"`
}
