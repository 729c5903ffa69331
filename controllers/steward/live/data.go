package live

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Queue is a RabbitmqCluster as read from the cluster.
type Queue = kinds.Object[RabbitmqSpec, RabbitmqStatus]

// RabbitmqSpec contains the fields of a RabbitmqCluster's spec that the operator sets or reads.
type RabbitmqSpec struct {
	Replicas    int32                       `json:"replicas"`
	Resources   corev1.ResourceRequirements `json:"resources"`
	Persistence struct {
		Storage          resource.Quantity `json:"storage"`
		StorageClassName string            `json:"storageClassName,omitempty"`
	} `json:"persistence"`
	TerminationGracePeriodSeconds int64                                `json:"terminationGracePeriodSeconds"`
	Affinity                      *corev1ac.AffinityApplyConfiguration `json:"affinity,omitempty"`
	Tolerations                   []corev1.Toleration                  `json:"tolerations,omitempty"`
	TLS                           struct {
		SecretName string `json:"secretName"`
	} `json:"tls,omitzero"`
}

// RabbitmqStatus contains the fields of a RabbitmqCluster's status that the operator reads.
type RabbitmqStatus struct {
	Conditions         []metav1.Condition `json:"conditions"`
	ObservedGeneration int64              `json:"observedGeneration"`
}

// Manages reports whether the operator manages a data service. The spec must request a managed service, and the name of
// its object must not be taken by an object with a different owner.
func (snap *Snapshot) Manages(s spec.DataService) bool { return s.Managed && !snap.Foreign.Has(s.Ref) }

// DataNodes returns the node placement for a new database, cache or queue, as configured in the site settings. It
// returns an empty placement in a sandbox, because sandboxes must not use the nodes that are dedicated to data
// services.
func (snap *Snapshot) DataNodes() site.Placement {
	if snap.Network.Sandbox || snap.Site.DataNodes.IsEmpty() {
		return site.Placement{}
	}
	return snap.Site.DataNodes
}

// AnyDataNode returns the node placement for a data service that reuses existing PersistentVolumeClaims whose original
// placement is unknown. Their disks may be bound to a dedicated data node or to any other node, so the placement
// tolerates the data nodes but does not require them.
func (snap *Snapshot) AnyDataNode() site.Placement {
	return site.Placement{Tolerations: snap.DataNodes().Tolerations}
}

// ClusterOrEmpty returns the Application's CloudNativePG Cluster, or an empty Cluster if it does not exist.
func (snap *Snapshot) ClusterOrEmpty() *cnpg.Cluster {
	return cmp.Or(snap.Database, &cnpg.Cluster{})
}

// ClusterServes reports whether the CloudNativePG Cluster is available and is not in the middle of an upgrade or
// another change. A Cluster that is only missing a standby counts as available, so that it does not delay migrations or
// backups.
func (snap *Snapshot) ClusterServes() bool {
	cluster := snap.ClusterOrEmpty()
	lacksInstances := cluster.Status.ReadyInstances < int(cluster.Spec.Instances)
	degraded := cnpg.AcceptsWrites(cluster) && lacksInstances && !cnpg.IsChanging(cluster)
	return !cnpg.IsUpgrading(cluster) && (cnpg.IsComplete(cluster) || degraded)
}

// StopsData reports whether the database and the cache should be stopped because the Application is suspended. They
// keep running until a migration that is in progress has finished.
func (snap *Snapshot) StopsData(app *v1alpha1.Application) bool {
	return app.Spec.Suspended && !snap.Migration.Running()
}
