package application

import (
	"cmp"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// databaseStatus returns what can be restored. That of a lost database stays until another has started.
func databaseStatus(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.DatabaseStatus {
	if !spec.Database(app).Managed {
		return app.Status.Database
	}
	out := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	if cluster := snap.Database; cnpg.HasStarted(cluster) {
		before := out.Archive
		setArchive(&out, cluster, snap.Window)
		if out.Archive != before {
			out.MaxConnections = 0
		}
		out.MaxConnections = max(out.MaxConnections, cluster.Spec.MaxConnections())
		if !cnpg.IsUpgrading(cluster) {
			out.Image = cluster.Spec.ImageName
		}
		out.Version = int32(cluster.Status.Data.MajorVersion)
		out.Restored = cmp.Or(cluster.Spec.RestoredFrom(), out.Restored)
	}
	if !ptr.Equal(out.Restored, app.Spec.Database.Restore) {
		out.Restored = nil
	}
	if out == (v1alpha1.DatabaseStatus{}) {
		return nil
	}
	return &out
}

// setArchive sets the archive that a Cluster writes to, and its window. If the Cluster has moved on to
// another archive, the one with its last backup stays until the new one has a backup.
func setArchive(out *v1alpha1.DatabaseStatus, cluster *cnpg.Cluster, window cnpg.RecoveryWindow) {
	_, archive := cnpg.Archive(cluster)
	if archive != out.Archive && out.LastSuccessfulBackup != nil {
		sameDatabase := !out.LastSuccessfulBackup.Before(&cluster.CreationTimestamp)
		if sameDatabase && archive != "" && window.LastBackup == nil {
			out.ArchiveVersion = cmp.Or(out.ArchiveVersion, out.Version)
			return
		}
		out.PreviousArchive = out.Archive
	}
	out.Archive = archive
	out.ArchiveVersion = 0
	out.FirstRecoverabilityPoint = window.First
	out.LastSuccessfulBackup = window.LastBackup
}
