package database

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// cause returns the explanation for the Event that applying the Cluster records. It returns "" for an ordinary change.
func cause(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired *cnpg.ClusterSpec) string {
	if snap.Database == nil {
		if source := guard.DatabaseSource(app, snap); source != nil {
			return "start of the restore from " + describeSource(source)
		}
		if source := spec.ImportFrom(app); source != "" {
			return "start of the import from Cluster " + source
		}
		return "new, empty database"
	}
	if desired.Replica.Token != snap.Database.Spec.Replica.Token && desired.Replica.Token != "" {
		return fmt.Sprintf("promotion, because Cluster %s was demoted", desired.ImportedFrom())
	}
	upgrade := PendingUpgrade(app, snap, facts)
	if upgrade == nil {
		return ""
	}
	current := currentMajor(snap.Database)
	switch {
	case StopsForUpgrade(app, snap, facts):
		return fmt.Sprintf("stop before the major upgrade from PostgreSQL %d to %d", current, upgrade.Major)
	case desired.Major() == upgrade.Major:
		return fmt.Sprintf("major upgrade from PostgreSQL %d to %d", current, upgrade.Major)
	}
	return ""
}

// Announce records an Event when a restore has just finished, that is, when the restored database has started and
// status.database does not show that yet.
func Announce(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) {
	if !cnpg.HasStarted(snap.Database) || meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionDatabaseReady) {
		return
	}
	before := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{}).Restored
	after := ptr.Deref(Summary(app, snap), v1alpha1.DatabaseStatus{}).Restored
	if after != nil && !ptr.Equal(before, after) {
		w.Event(v1alpha1.EventRestored, "%s has been restored from %s", spec.Database(app).Ref, describeSource(after))
	}
}

func describeSource(source *v1alpha1.Restore) string {
	text := "archive " + source.Archive
	if source.Backup != "" {
		text += ", backup " + source.Backup
	}
	if source.Time != "" {
		text += ", as of " + source.Time
	}
	return text
}
