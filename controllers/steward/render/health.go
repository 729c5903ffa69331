package render

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// This file reads how a Cluster is from its status. Its condition Ready says little: it is False while
// one standby restarts, and can stay True while one is not ready.

// InstanceHealthy is the state of the instances that are ready.
const InstanceHealthy = "healthy"

// restartPhases are the phases in which CloudNativePG restarts the primary. It goes on listing that as healthy.
var restartPhases = sets.New(
	"Primary instance is being restarted in-place", "Primary instance is being restarted without a switchover",
)

// changePhases are the phases in which CloudNativePG brings a Cluster to a new spec.
var changePhases = restartPhases.Union(sets.New(
	"Setting up primary", "Creating a new replica", "Upgrading cluster", "Upgrading Postgres major version", "Applying configuration",
))

// HasStarted reports whether a Cluster has ever had a primary. It may be nil.
func HasStarted(cluster *LiveCluster) bool {
	return cluster != nil && (cluster.Status.CurrentPrimary != "" || meta.IsStatusConditionTrue(cluster.Status.Conditions, "Ready"))
}

// IsComplete reports whether a Cluster is ready with all its instances.
func IsComplete(cluster *LiveCluster) bool {
	status := &cluster.Status
	lacksInstances := status.Instances > 0 && status.ReadyInstances < int(cluster.Spec.Instances)
	return meta.IsStatusConditionTrue(status.Conditions, "Ready") && !status.IsDown() && !lacksInstances
}

// IsChanging reports whether a Cluster is on its way to a new spec.
func IsChanging(cluster *LiveCluster) bool {
	return changePhases.Has(cluster.Status.Phase) || cluster.Status.Instances < int(cluster.Spec.Instances)
}

// AcceptsWrites reports whether a Cluster acknowledges commits, with however many instances.
func AcceptsWrites(cluster *LiveCluster) bool {
	status := &cluster.Status
	switching := status.TargetPrimary != "" && status.TargetPrimary != status.CurrentPrimary
	return status.PrimaryIsReady() && !switching && !restartPhases.Has(status.Phase) && !LacksStandby(cluster)
}

// LacksStandby reports whether the commits of a ready primary wait, because no standby is ready.
func LacksStandby(cluster *LiveCluster) bool {
	return cluster.Spec.WaitsForStandby() && cluster.Status.PrimaryIsReady() && cluster.Status.ReadyInstances == 1
}

// LacksQuorum reports whether a primary that is not ready is not replaced, because a standby is not ready either.
func LacksQuorum(cluster *LiveCluster) bool {
	desired, status := &cluster.Spec, &cluster.Status
	return desired.PostgreSQL.Synchronous.FailoverQuorum && !status.PrimaryIsReady() && status.ReadyInstances < int(desired.Instances)-1
}

func (s *ClusterStatus) PrimaryIsReady() bool {
	return slices.Contains(s.InstancesStatus[InstanceHealthy], s.CurrentPrimary)
}

// WaitsForStandby reports whether a commit is never acknowledged without a standby.
func (s *ClusterSpec) WaitsForStandby() bool {
	return s.PostgreSQL.Synchronous.DataDurability == required
}

// clusterServes reports whether the database serves, and is not in the middle of a change. A lost standby holds back
// no migration and no backup.
func clusterServes(snap *Inputs) bool {
	cluster := liveCluster(snap)
	degraded := AcceptsWrites(cluster) && cluster.Status.ReadyInstances < int(cluster.Spec.Instances) && !IsChanging(cluster)
	return !IsUpgrading(cluster) && (IsComplete(cluster) || degraded)
}

// clusterIsReady reports whether the database serves, with no major upgrade ahead.
func clusterIsReady(app *v1alpha1.Application, snap *Inputs) bool {
	data := liveCluster(snap).Status.Data.MajorVersion
	return clusterServes(snap) && (data == 0 || data >= wantedMajor(app))
}
