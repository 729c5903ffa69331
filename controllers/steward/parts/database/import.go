package database

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// An import has four steps. A Job checks the source. The new Cluster clones the source and follows it as a replica. The
// source's owner demotes the source, which is the consent to the move. The operator promotes the replica, and package
// cutover moves the pods to it.

// maximumLag is how far an instance of a replica may be behind its source and still count as ready.
const maximumLag = "16Mi"

// settlingTime is how long a promoted Cluster must stay Ready before a migration starts. The promotion is followed by a
// restart, during which CloudNativePG briefly reports Ready.
const settlingTime = 10 * time.Second

// setImport configures a new Cluster as a replica of its source, and promotes it once the source has been demoted.
func setImport(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired, previous *cnpg.ClusterSpec) {
	source := cmp.Or(facts.Source, &Source{Cluster: &cnpg.Cluster{}})
	switch {
	case snap.Database == nil && spec.ImportFrom(app) != "":
		desired.CloneFrom(spec.ImportFrom(app), source.Status.Certificates)
	case previous.ImportedFrom() != "":
		desired.Bootstrap = previous.Bootstrap
		desired.ExternalClusters = previous.ExternalClusters
		desired.Replica = previous.Replica
	default:
		return
	}
	if snap.Database != nil && !cnpg.IsImporting(snap.Database) {
		desired.Detach(snap.Database)
		return
	}
	if token := cnpg.DemotionToken(source.Cluster, spec.Database(app).Name); token != "" && cnpg.HasStarted(snap.Database) {
		desired.Promote(token)
	}
	// A replica cannot replay WAL with fewer connections than its source allows.
	desired.SetMaxConnections(max(desired.MaxConnections(), source.Spec.MaxConnections(), previous.MaxConnections()))
	if desired.Replica.Token == "" {
		desired.Probes.Readiness.Type = "streaming"
		desired.Probes.Readiness.MaximumLag = maximumLag
	}
}

// defersStandbys reports whether an imported database still runs as a single instance. A promotion restarts every
// instance, and with standbys it would stop the writes for more than a minute. The standbys are cloned after the
// cutover, because a migration would wait for them.
func defersStandbys(app *v1alpha1.Application, snap *live.Snapshot, previous *cnpg.ClusterSpec) bool {
	switch {
	case snap.Database == nil:
		return spec.ImportFrom(app) != ""
	case cnpg.IsImporting(snap.Database):
		return true
	case spec.ImportFrom(app) == "", previous.ImportedFrom() == "", previous.Instances > 1:
		return false
	}
	workload := snap.Workload.Deployment
	awaitsCutover := workload != nil && spec.IsCutover(spec.DatabaseSecretOf(&workload.Spec.Template.Spec), spec.Database(app).Secret)
	return awaitsCutover || !cnpg.IsComplete(snap.Database)
}

// AwaitPromotion returns a problem while an imported database may still be restarting after its promotion.
func AwaitPromotion(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	ready := meta.FindStatusCondition(snap.ClusterOrEmpty().Status.Conditions, "Ready")
	if spec.ImportFrom(app) == "" || ready == nil || snap.Now.Sub(ready.LastTransitionTime.Time) >= settlingTime {
		return nil
	}
	problem := spec.Progressing("the database to restart after its promotion")
	problem.After = time.Second
	return problem
}

// importedSettings returns the value of [cnpg.AnnotationSettings], which is decided when the Cluster is created.
func importedSettings(snap *live.Snapshot, facts *Facts) string {
	switch {
	case snap.Database != nil:
		return snap.Database.Annotations[cnpg.AnnotationSettings]
	case facts.Source != nil:
		return facts.Source.Settings.String()
	case facts.Origin != nil:
		return facts.Origin.Settings
	}
	return ""
}

// checksSource reports whether the source is checked now, or the result of that check is still needed for the status.
func checksSource(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	if facts.Source == nil || cnpg.IsReplica(facts.Source.Cluster) {
		return false
	}
	return cnpg.IsImporting(snap.Database) || (snap.Database == nil && importObstacle(app, snap, facts.Source) == nil)
}

// checkImport returns the reason why the Cluster for an import cannot be created yet, or nil if there is none.
func checkImport(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	if snap.Database != nil || sourceName(app, snap) == "" {
		return nil
	}
	if obstacle := importObstacle(app, snap, facts.Source); obstacle != nil {
		return obstacle
	}
	if source := facts.Source.Cluster; !facts.Check.hasPassed(app, source) {
		return checkProblem(app, &facts.Check, source, "Cluster "+source.Name)
	}
	return nil
}

// importObstacle returns an error if the source, which may be nil, cannot be imported with the Application's spec.
func importObstacle(app *v1alpha1.Application, snap *live.Snapshot, source *Source) *status.Error {
	invalid := func(format string, args ...any) *status.Error {
		return status.Stalled("", v1alpha1.ReasonInvalid, "Cluster %s cannot be imported, because %s",
			spec.ImportFrom(app), fmt.Sprintf(format, args...))
	}
	const dump = "Load a dump instead, as described in docs/services/database.md"
	if source == nil {
		return status.Waiting("", v1alpha1.ReasonDatabaseNotFound, "Cluster %s does not exist in this namespace. Correct "+
			"spec.database.importFrom", spec.ImportFrom(app))
	}
	major := source.Status.Data.MajorVersion
	switch {
	case cnpg.IsReplica(source.Cluster):
		return invalid("it is a read-only replica, whose data may be out of date. Import its primary Cluster, or " +
			"replace spec.database.importFrom with spec.database.restore")
	case !cnpg.AcceptsWrites(source.Cluster) || cnpg.IsUpgrading(source.Cluster):
		return spec.Progressing("Cluster %s to accept writes before it is imported", source.Name)
	case len(source.details.Spec.Tablespaces) > 0:
		return invalid("it has tablespaces. %s", dump)
	case len(source.Spec.PostgreSQL.Extensions) > 0:
		return invalid("it mounts extensions from images of their own. %s", dump)
	case cnpg.MajorOf(staging.RunningImage(source.Cluster)) != major || major == 0:
		return invalid("the tag of its image does not begin with the PostgreSQL version. %s", dump)
	case wantedMajor(app) != 0 && wantedMajor(app) != major:
		return invalid("it runs PostgreSQL %d. Set spec.database.version to \"%[1]d\", and upgrade after the import", major)
	}
	if reductions := reductions(app, snap, source); len(reductions) > 0 {
		return invalid("the defaults would give the database less than it has. Set %s. An explicit lower value "+
			"accepts the reduction", strings.Join(reductions, ", "))
	}
	return nil
}

// reductions names the omitted fields whose defaults are lower than what the source has.
func reductions(app *v1alpha1.Application, snap *live.Snapshot, source *Source) (fields []string) {
	add := func(isReduced bool, field, has string, args ...any) {
		if isReduced {
			fields = append(fields, fmt.Sprintf("spec.database.%s (it has %s)", field, fmt.Sprintf(has, args...)))
		}
	}
	database := app.Spec.Database
	memory := source.Spec.Resources.Limits.Memory()
	add(database.Size == "" && memory.IsZero(), "size", "no memory limit")
	add(database.Size == "" && memory.Value() > spec.QuantityBytes(spec.Sizes[""].Memory), "size", "%s of memory", memory)

	storage := spec.QuantityBytes(source.Spec.Storage.Size) + spec.QuantityBytes(source.details.Spec.WALStorage.Size)
	isSmaller := storage == 0 || storage > spec.QuantityBytes(spec.DatabaseStorage(database))
	add(database.Storage == "" && isSmaller, "storage", "%s", describeStorage(source))

	connections := source.Spec.MaxConnections()
	add(database.MaxConnections == 0 && connections > DefaultConnections, "maxConnections", "%d", connections)

	instances := source.Spec.Instances
	isFewer := instances > spec.Effective(app).DatabaseInstances
	add(database.HighAvailability == nil && isFewer, "highAvailability", "%d instances", instances)

	if source.hasBackups() && !HasArchive(app, snap) && ptr.Deref(ptr.Deref(database.Backup, v1alpha1.Backup{}).Enabled, true) {
		add(snap.BackupStoreExists, "backup.enabled", "backups")
		add(!snap.BackupStoreExists, "backup.enabled", "backups, but this namespace has no backup store for Applications")
	}
	return fields
}

func describeStorage(source *Source) string {
	size := cmp.Or(source.Spec.Storage.Size, "a claim template")
	if wal := source.details.Spec.WALStorage.Size; wal != "" {
		return size + " and " + wal + " for WAL"
	}
	return size
}

func (s *Source) hasBackups() bool {
	backup := s.details.Spec.Backup
	return s.Spec.Archiver() != nil || backup.Barman != nil || backup.Snapshots != nil
}
