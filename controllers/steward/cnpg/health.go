package cnpg

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// InstanceHealthy is the state of the instances that are ready.
const InstanceHealthy = "healthy"

// PhaseDiskFull is the phase of a Cluster while an instance has no room for WAL. CloudNativePG then neither grows a claim
// nor fails over.
const PhaseDiskFull = "Not enough disk space"

// phaseApplying is the phase of a Cluster whose new parameters need a restart. That begins once all instances are ready.
const phaseApplying = "Applying configuration"

// restartPhases are the phases in which CloudNativePG restarts the primary. It goes on listing the primary as healthy.
var restartPhases = sets.New(
	"Primary instance is being restarted in-place",
	"Primary instance is being restarted without a switchover",
)

// changePhases are the phases in which CloudNativePG brings a Cluster to a new spec.
var changePhases = restartPhases.Union(sets.New(
	"Setting up primary",
	"Creating a new replica",
	"Upgrading cluster",
	"Upgrading Postgres major version",
	phaseApplying,
))

// ClusterStatus is what is read from the status of a Cluster. Its condition Ready says little: it is False while a
// standby restarts, and can stay True while a standby is not ready.
type ClusterStatus struct {
	Conditions     []metav1.Condition `json:"conditions"`
	Phase          string             `json:"phase"`
	Instances      int                `json:"instances"`
	ReadyInstances int                `json:"readyInstances"`
	CurrentPrimary string             `json:"currentPrimary"`
	TargetPrimary  string             `json:"targetPrimary"`
	PhaseReason    string             `json:"phaseReason"`
	// PrimarySince is when the current primary was promoted. A restart does not change it.
	PrimarySince metav1.Time `json:"currentPrimaryTimestamp"`
	// InstanceNames has the instances that have a claim, with or without a pod.
	InstanceNames []string `json:"instanceNames"`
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

// PrimaryIsReady reports whether the current primary is listed as healthy.
func (s *ClusterStatus) PrimaryIsReady() bool {
	return slices.Contains(s.InstancesStatus[InstanceHealthy], s.CurrentPrimary)
}

// MissingStandbys returns the names of the instances that are not healthy, except for the primary.
func (s *ClusterStatus) MissingStandbys() []string {
	return slices.DeleteFunc(slices.Clone(s.InstanceNames), func(name string) bool {
		return name == s.CurrentPrimary || slices.Contains(s.InstancesStatus[InstanceHealthy], name)
	})
}

// ChangesPrimary reports whether a switchover or a failover is under way.
func (s *ClusterStatus) ChangesPrimary() bool {
	return s.CurrentPrimary != "" && s.TargetPrimary != "" && s.TargetPrimary != s.CurrentPrimary
}

// Hibernates reports whether a Cluster is told to hibernate, and all its pods have ended.
func Hibernates(cluster *Cluster) bool {
	return cluster.Annotations[AnnotationHibernation] == "on" &&
		meta.IsStatusConditionTrue(cluster.Status.Conditions, AnnotationHibernation)
}

// HasStarted reports whether a Cluster has ever had a primary. It may be nil.
func HasStarted(cluster *Cluster) bool {
	return cluster != nil && (cluster.Status.CurrentPrimary != "" || meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready"))
}

// IsComplete reports whether a Cluster is ready with all its instances.
func IsComplete(cluster *Cluster) bool {
	status := &cluster.Status
	lacksInstances := status.Instances > 0 && status.ReadyInstances < int(cluster.Spec.Instances)
	return meta.IsStatusConditionTrue(status.Conditions, "Ready") && !status.IsDown() && !lacksInstances
}

// IsChanging reports whether a Cluster is on its way to a new spec. A restart that waits for a standby does not count,
// because it waits for as long as the standby is broken.
func IsChanging(cluster *Cluster) bool {
	status := &cluster.Status
	awaitsStandby := status.Phase == phaseApplying && status.PrimaryIsReady() && status.ReadyInstances < status.Instances
	return changePhases.Has(status.Phase) && !awaitsStandby || status.Instances < int(cluster.Spec.Instances)
}

// AcceptsWrites reports whether a Cluster acknowledges commits, with however many instances.
func AcceptsWrites(cluster *Cluster) bool {
	status := &cluster.Status
	return status.PrimaryIsReady() && !status.ChangesPrimary() && !restartPhases.Has(status.Phase) && !LacksStandby(cluster)
}

// LacksStandby reports whether the commits of a ready primary wait, because no standby is ready.
func LacksStandby(cluster *Cluster) bool {
	return cluster.Spec.WaitsForStandby() && cluster.Status.PrimaryIsReady() && cluster.Status.ReadyInstances == 1
}

// LacksQuorum reports whether a primary that is not ready is not replaced, because a standby is not ready either.
func LacksQuorum(cluster *Cluster) bool {
	needsQuorum := cluster.Spec.PostgreSQL.Synchronous.FailoverQuorum
	standbys := int(cluster.Spec.Instances) - 1
	return needsQuorum && !cluster.Status.PrimaryIsReady() && cluster.Status.ReadyInstances < standbys
}

// IsUpgrading reports whether a Cluster has the image of a later major version than its data.
func IsUpgrading(cluster *Cluster) bool {
	data := cluster.Status.Data.MajorVersion
	return data != 0 && data < cluster.Spec.Major()
}
