package render

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// clusterIsReady reports whether the database serves, with no major upgrade ahead.
func clusterIsReady(app *v1alpha1.Application, snap *live.Snapshot) bool {
	data := snap.ClusterOrEmpty().Status.Data.MajorVersion
	return snap.ClusterServes() && (data == 0 || data >= wantedMajor(app))
}
