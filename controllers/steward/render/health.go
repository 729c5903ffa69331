package render

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// clusterServes reports whether the database serves, and is not in the middle of a change. A lost standby holds back
// no migration and no backup.
func clusterServes(snap *Inputs) bool {
	cluster := liveCluster(snap)
	degraded := cnpg.AcceptsWrites(cluster) && cluster.Status.ReadyInstances < int(cluster.Spec.Instances) && !cnpg.IsChanging(cluster)
	return !cnpg.IsUpgrading(cluster) && (cnpg.IsComplete(cluster) || degraded)
}

// clusterIsReady reports whether the database serves, with no major upgrade ahead.
func clusterIsReady(app *v1alpha1.Application, snap *Inputs) bool {
	data := liveCluster(snap).Status.Data.MajorVersion
	return clusterServes(snap) && (data == 0 || data >= wantedMajor(app))
}
