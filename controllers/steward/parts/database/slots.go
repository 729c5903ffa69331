package database

import (
	"cmp"
	"fmt"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// While a standby is down, its replication slot makes the other instances retain all WAL that the standby has not
// received, until their disks are full. If the database has a WAL archive, the operator limits the amount that a slot
// retains.
//
// The limit is safe, because PostgreSQL never removes WAL before archiving it, so the standby can catch up from the
// archive. Commits are still confirmed by the other standby in the meantime. Changing these settings only reloads the
// configuration and does not restart the database.

const (
	// slotShare limits the WAL that a replication slot may retain to 1/slotShare of the database's storage.
	slotShare = 4
	// noSlotsSince is the first PostgreSQL major version in which a standby can never resume streaming after its
	// replication slot has exceeded the WAL limit. CloudNativePG does not replace an invalidated slot, so from this
	// version on the operator disables slots when it sets the limit.
	noSlotsSince = 18
)

// limitSlots limits the amount of WAL that is retained for a standby that is down. It applies only to a database with
// standbys and backups. The storage size and the image must already be set in the desired spec.
func limitSlots(app *v1alpha1.Application, snap *live.Snapshot, desired, previous *cnpg.ClusterSpec) {
	if !hasStandbys(app) || !HasArchive(app, snap) {
		return
	}
	cluster := snap.ClusterOrEmpty()
	if !hasOwnLimit(cluster, previous) {
		megabytes := spec.QuantityBytes(desired.Storage.Size) / slotShare >> 20
		desired.PostgreSQL.Parameters.MaxSlotWAL = fmt.Sprintf("%dMB", megabytes)
	}
	if cmp.Or(desired.Major(), cluster.Status.Data.MajorVersion) >= noSlotsSince {
		desired.ReplicationSlots.HighAvailability.Enabled = new(false)
	}
}

// hasOwnLimit reports whether an administrator has set the Cluster's WAL limit, for example to protect a logical slot
// whose consumer lags.
func hasOwnLimit(cluster *cnpg.Cluster, previous *cnpg.ClusterSpec) bool {
	limit := cluster.Spec.PostgreSQL.Parameters.MaxSlotWAL
	isRendered := cluster.Annotations[apply.RenderedAnnotation] != "" && limit == previous.PostgreSQL.Parameters.MaxSlotWAL
	return limit != "" && !isRendered
}

// rebuildAdvice returns a message that points the user to the instructions for rebuilding the named standbys.
func rebuildAdvice(missing []string) string {
	return fmt.Sprintf("if %s does not recover, rebuild it as described in docs/operate/availability.md",
		strings.Join(missing, " or "))
}

// unlimitedWALWarning returns a warning that the disks will fill up, because the Cluster retains an unlimited amount of
// WAL for the given unavailable standbys.
func unlimitedWALWarning(cluster *cnpg.Cluster, missing []string) warning.Warning {
	remedy := "Set the parameter max_slot_wal_keep_size in the Cluster"
	if cluster.Spec.Archiver() == nil {
		remedy = "The operator limits the WAL only if the database is backed up: see spec.database.backup.enabled"
	}
	return warning.Data(
		"the database keeps an unlimited amount of WAL for %s, so that an unavailable standby can catch up later. If "+
			"the WAL fills the disks, the database will stop. %s",
		strings.Join(missing, " and "), remedy)
}
