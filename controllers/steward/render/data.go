package render

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// LiveCluster is an existing Cluster.
type LiveCluster = kinds.Object[ClusterSpec, ClusterStatus]

// LiveDatabase is an existing Database, which stands for one database within a Cluster.
type LiveDatabase = kinds.Object[struct{}, DatabaseStatus]

// DatabaseStatus says whether a database exists with the extensions of a generation.
type DatabaseStatus struct {
	Applied            bool  `json:"applied"`
	ObservedGeneration int64 `json:"observedGeneration"`
}

// ClusterStatus is what is read from the status of a Cluster.
type ClusterStatus struct {
	Conditions     []metav1.Condition `json:"conditions"`
	Phase          string             `json:"phase"`
	Instances      int                `json:"instances"`
	ReadyInstances int                `json:"readyInstances"`
	CurrentPrimary string             `json:"currentPrimary"`
	TargetPrimary  string             `json:"targetPrimary"`
	PhaseReason    string             `json:"phaseReason"`
	// InstancesStatus has the names of the instances that have a pod, by their state.
	InstancesStatus map[string][]string `json:"instancesStatus"`
	Topology        struct {
		NodesUsed int `json:"nodesUsed"`
	} `json:"topology"`
	Data struct {
		Image        string `json:"image"`
		MajorVersion int    `json:"majorVersion"`
	} `json:"pgDataImageInfo"`
}

// IsDown reports whether a Cluster hibernates or has no ready instance. Its condition Ready stays True
// through a hibernation, and while the pods start afterwards.
func (s *ClusterStatus) IsDown() bool {
	return meta.IsStatusConditionTrue(s.Conditions, AnnotationHibernation) || s.Instances > 0 && s.ReadyInstances == 0
}

// LiveBackup is an existing Backup.
type LiveBackup = kinds.Object[struct{}, BackupStatus]

// BackupStatus says why a Backup has failed, or what its name in the archive is.
type BackupStatus struct {
	Phase    string `json:"phase"`
	Error    string `json:"error"`
	BackupID string `json:"backupId"`
}

// LiveQueue is an existing RabbitmqCluster.
type LiveQueue = kinds.Object[RabbitmqSpec, RabbitmqStatus]

// RabbitmqStatus is what is read from the status of a RabbitmqCluster.
type RabbitmqStatus struct {
	Conditions         []metav1.Condition `json:"conditions"`
	ObservedGeneration int64              `json:"observedGeneration"`
}

// LiveClaim is an existing PersistentVolumeClaim.
type LiveClaim = kinds.Object[corev1.PersistentVolumeClaimSpec, corev1.PersistentVolumeClaimStatus]

// dataMeta returns the labels and annotations of an object with data.
func dataMeta(app *v1alpha1.Application, s spec.DataService, existing metav1.ObjectMeta, d defaults.Set) metav1.ObjectMeta {
	annotations := d.Annotations()
	annotations[v1alpha1.AnnotationDeletionPolicy] = string(s.Policy(existing.Annotations))
	return metav1.ObjectMeta{Labels: dataLabels(app), Annotations: annotations}
}

// LiveFailover is an existing RedisFailover. The kind has no status.
type LiveFailover = kinds.Object[FailoverImage, struct{}]
