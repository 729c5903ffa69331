package cnpg

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// InstanceHealthy is the key under which status.instancesStatus of a Cluster lists the ready instances.
const InstanceHealthy = "healthy"

// PhaseDiskFull is the phase of a Cluster while one of its instances has no disk space left for WAL files. In this
// phase, CloudNativePG does not resize PersistentVolumeClaims and does not fail over.
const PhaseDiskFull = "Not enough disk space"

// phaseApplying is the phase of a Cluster that must restart to apply changed PostgreSQL parameters. CloudNativePG
// begins the restart only when all instances are ready.
const phaseApplying = "Applying configuration"

// restartPhases are the Cluster phases in which CloudNativePG restarts the primary. The status still lists the primary
// as healthy during these phases.
var restartPhases = sets.New(
	"Primary instance is being restarted in-place",
	"Primary instance is being restarted without a switchover",
)

// changePhases are the Cluster phases in which CloudNativePG is creating the Cluster or rolling out a changed spec.
var changePhases = restartPhases.Union(sets.New(
	"Setting up primary",
	"Creating a new replica",
	"Upgrading cluster",
	"Upgrading Postgres major version",
	phaseApplying,
))

// ClusterStatus contains the fields that the operator reads from the status of a CloudNativePG Cluster. The Ready
// condition alone is not a reliable sign of health: it is False while a standby restarts, and it can stay True while a
// standby is not ready.
type ClusterStatus struct {
	Conditions     []metav1.Condition `json:"conditions"`
	Phase          string             `json:"phase"`
	Instances      int                `json:"instances"`
	ReadyInstances int                `json:"readyInstances"`
	CurrentPrimary string             `json:"currentPrimary"`
	// TargetPrimary is the instance that should be the primary. It differs from CurrentPrimary during a switchover or
	// failover.
	TargetPrimary string `json:"targetPrimary"`
	PhaseReason   string `json:"phaseReason"`
	// PrimarySince is the time at which the current primary was promoted. Restarting the primary does not change it.
	PrimarySince metav1.Time `json:"currentPrimaryTimestamp"`
	// InstanceNames lists every instance that has a PersistentVolumeClaim, whether or not its pod exists.
	InstanceNames []string `json:"instanceNames"`
	// InstancesStatus lists the names of the instances whose pod exists, grouped by state, such as "healthy".
	InstancesStatus map[string][]string `json:"instancesStatus"`
	// Image is the image for new pods. It changes before any instance has restarted.
	Image string `json:"image"`
	// Data describes the image and the PostgreSQL major version that last ran on the data directory. It lags behind the
	// spec during a major upgrade.
	Data struct {
		Image        string `json:"image"`
		MajorVersion int    `json:"majorVersion"`
	} `json:"pgDataImageInfo"`
	Certificates Certificates `json:"certificates"`
	// DemotionToken is set once the Cluster has been demoted to a replica.
	DemotionToken string `json:"demotionToken"`
	// LastPromotionToken is the token with which the Cluster was last promoted.
	LastPromotionToken string `json:"lastPromotionToken"`
}

// IsDown reports whether a Cluster is hibernated, or has instances but none that is ready. The Ready condition does not
// show this: it stays True during hibernation, and while the pods start again afterwards.
func (s *ClusterStatus) IsDown() bool {
	return meta.IsStatusConditionTrue(s.Conditions, AnnotationHibernation) || (s.Instances > 0 && s.ReadyInstances == 0)
}

// PrimaryIsReady reports whether the current primary is listed as healthy.
func (s *ClusterStatus) PrimaryIsReady() bool {
	return slices.Contains(s.InstancesStatus[InstanceHealthy], s.CurrentPrimary)
}

// MissingStandbys returns the names of all instances, other than the primary, that are not listed as healthy.
func (s *ClusterStatus) MissingStandbys() []string {
	return slices.DeleteFunc(slices.Clone(s.InstanceNames), func(name string) bool {
		return name == s.CurrentPrimary || slices.Contains(s.InstancesStatus[InstanceHealthy], name)
	})
}

// ChangesPrimary reports whether a switchover or a failover is in progress.
func (s *ClusterStatus) ChangesPrimary() bool {
	return s.CurrentPrimary != "" && s.TargetPrimary != "" && s.TargetPrimary != s.CurrentPrimary
}

// Hibernates reports whether a Cluster is fully hibernated: its hibernation annotation is "on", and all of its pods
// have terminated.
func Hibernates(cluster *Cluster) bool {
	return cluster.Annotations[AnnotationHibernation] == "on" &&
		meta.IsStatusConditionTrue(cluster.Status.Conditions, AnnotationHibernation)
}

// HasStarted reports whether a Cluster has ever had a primary. It returns false if cluster is nil.
func HasStarted(cluster *Cluster) bool {
	return cluster != nil && (cluster.Status.CurrentPrimary != "" || meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready"))
}

// IsUnchecked reports whether a Cluster, which may be nil, has [AnnotationUnchecked].
func IsUnchecked(cluster *Cluster) bool {
	return cluster != nil && cluster.Annotations[AnnotationUnchecked] != ""
}

// IsHeldBack reports whether a Cluster, which may be nil, must not be used even if it is healthy.
func IsHeldBack(cluster *Cluster) bool { return IsUnchecked(cluster) || IsReplica(cluster) }

// IsComplete reports whether a Cluster may be used, and all of its instances are ready.
func IsComplete(cluster *Cluster) bool { return InstancesAreReady(cluster) && !IsHeldBack(cluster) }

// InstancesAreReady reports whether a Cluster is Ready, is not hibernated, and has as many ready instances as its spec
// requests.
func InstancesAreReady(cluster *Cluster) bool {
	status := &cluster.Status
	lacksInstances := status.Instances > 0 && status.ReadyInstances < int(cluster.Spec.Instances)
	return meta.IsStatusConditionTrue(status.Conditions, "Ready") && !status.IsDown() && !lacksInstances
}

// IsChanging reports whether CloudNativePG is creating a Cluster's instances or rolling out a changed spec. A pending
// restart that is blocked by an unready standby does not count, because it stays blocked for as long as the standby is
// broken.
func IsChanging(cluster *Cluster) bool {
	status := &cluster.Status
	awaitsStandby := status.Phase == phaseApplying && status.PrimaryIsReady() && status.ReadyInstances < status.Instances
	return (changePhases.Has(status.Phase) && !awaitsStandby) || status.Instances < int(cluster.Spec.Instances)
}

// AcceptsWrites reports whether a Cluster can currently commit transactions. That does not require all of its instances
// to be ready.
func AcceptsWrites(cluster *Cluster) bool {
	status := &cluster.Status
	isStable := status.PrimaryIsReady() && !status.ChangesPrimary() && !restartPhases.Has(status.Phase)
	return isStable && !LacksStandby(cluster) && !IsHeldBack(cluster)
}

// LacksStandby reports whether the primary is ready but its commits are blocked, because synchronous replication is
// required and no standby is ready.
func LacksStandby(cluster *Cluster) bool {
	return cluster.Spec.WaitsForStandby() && cluster.Status.PrimaryIsReady() && cluster.Status.ReadyInstances == 1
}

// LacksQuorum reports whether the primary is not ready and CloudNativePG cannot fail over. With failover quorum
// enabled, that happens when one of the standbys is not ready either.
func LacksQuorum(cluster *Cluster) bool {
	needsQuorum := cluster.Spec.PostgreSQL.Synchronous.FailoverQuorum
	standbys := int(cluster.Spec.Instances) - 1
	return needsQuorum && !cluster.Status.PrimaryIsReady() && cluster.Status.ReadyInstances < standbys
}

// IsUpgrading reports whether a major upgrade is in progress, which means that the Cluster's spec names a newer
// PostgreSQL major version than its data directory has.
func IsUpgrading(cluster *Cluster) bool {
	data := cluster.Status.Data.MajorVersion
	return data != 0 && data < cluster.Spec.Major()
}
