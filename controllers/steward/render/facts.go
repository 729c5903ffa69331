package render

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// CacheFacts are what is read only for the cache.
type CacheFacts struct {
	// Pods has the Deployment of a single cache, and the hash of the password.
	Pods live.Pods
	// Failover is the highly available cache, or nil.
	Failover *LiveFailover
	// Policy has the metadata of the NetworkPolicy, or is nil if there is none.
	Policy metav1.Object
}

// ProcessFacts are what is read only for the processes.
type ProcessFacts struct {
	// PullSecrets are those of the ServiceAccount "default".
	PullSecrets []corev1.LocalObjectReference
}

// BackupFacts are the Backups that we create. Each may be nil.
type BackupFacts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// RequestedBackup is read only while [BacksUpDatabase].
	RequestedBackup *cnpg.Backup
}
