package database

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"al.essio.dev/pkg/shellescape"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// maxUnlogged is the number of unlogged tables that a warning names. The check reports one more.
const maxUnlogged = 10

// importProblem describes the next step of an import. The state parameter describes the instances of its Cluster.
func importProblem(app *v1alpha1.Application, facts *Facts, cluster *cnpg.Cluster, state string) error {
	name := cluster.Spec.ImportedFrom()
	var problem *status.Error
	switch source := facts.Source; {
	case cluster.Spec.Replica.Token != "":
		problem = spec.Progressing("Cluster %s to replay the last write of Cluster %s and be promoted: %s", cluster.Name, name, state)
	case source == nil:
		problem = status.Stalled("", v1alpha1.ReasonNotReady, "the source Cluster %s was deleted before it was "+
			"demoted to a replica, so the import cannot finish. Cluster %s stays read-only and may lack the source's "+
			"last writes. Ask the platform team to restore %[1]s, or to promote %[2]s by setting its "+
			"spec.replica.enabled to false", name, cluster.Name)
	case cnpg.IsReplica(source.Cluster):
		problem = spec.Progressing("Cluster %s to finish its demotion to a replica of %s", name, cluster.Name)
	case !cnpg.InstancesAreReady(cluster):
		problem = spec.Progressing("Cluster %s to catch up with Cluster %s, which keeps serving: %s", cluster.Name, name, state)
	case cnpg.ArchivingError(source.Cluster) != "":
		problem = spec.Progressing("Cluster %s to archive its WAL again. Until then, a demotion would stop the writes "+
			"and never finish", name)
	case !facts.Check.hasPassed(app, source.Cluster):
		problem = checkProblem(app, &facts.Check, source.Cluster, "Cluster "+name)
	default:
		problem = status.Waiting("", v1alpha1.ReasonWaitingForDemotion, "Cluster %s has caught up with Cluster %s. To "+
			"finish the import, ask the owner of %[2]s or the platform team to apply or commit this change, which "+
			"makes %[2]s read-only: kubectl -n %s patch clusters.postgresql.cnpg.io %[2]s --type=json "+
			"--field-manager=terdut-plugin -p %[4]s",
			cluster.Name, name, app.Namespace, shellescape.Quote(cnpg.DemotionPatch(source.Cluster, cluster)))
	}
	return status.RetryAfter(problem, status.PollInterval)
}

// importWarnings lists what an import loses and changes. After the promotion, it says when the source can go.
func importWarnings(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired *cnpg.ClusterSpec) []warning.Warning {
	source := facts.Source
	switch {
	case sourceName(app, snap) == "":
		return nil
	case snap.Database == nil || cnpg.IsImporting(snap.Database):
		if source == nil {
			return nil
		}
		return slices.Concat(losses(app, source, &facts.Check), changes(source, facts.Check.Names, desired))
	case cnpg.IsReplica(snap.Database):
		return nil
	case source != nil && !cnpg.IsReplica(source.Cluster):
		return []warning.Warning{warning.Data("the source Cluster %s accepts writes again, but those writes do not "+
			"reach the imported database. Stop that Cluster's remaining clients, and ask its owner to delete it",
			source.Name)}
	case source != nil && snap.BackupSchedule(app) != "" && snap.Window.LastBackup == nil:
		return []warning.Warning{warning.Data("the imported database has no backup yet. Keep Cluster %s until "+
			"BackupReady is True", source.Name)}
	}
	return []warning.Warning{warning.Hint("the database was imported from Cluster %s. Remove spec.database.importFrom "+
		"once you are sure that you will not switch back to that Cluster", spec.ImportFrom(app))}
}

// losses describes the data and the clients that do not survive the demotion of the source.
func losses(app *v1alpha1.Application, source *Source, check *Check) (all []warning.Warning) {
	found := check.findings()
	if found == nil && check.Subject != nil {
		all = append(all, warning.Hint("to finish the import, Cluster %s must be demoted to a replica. Any rows in "+
			"unlogged tables and any replication slots are then lost, and the Cluster's other databases become "+
			"read-only. Job %s looks for such tables, slots and databases, and the status will list them",
			source.Name, checkRef(app).Name))
	}
	unlogged := map[string][]string{}
	for _, entry := range found["unlogged"] {
		database, table, _ := strings.Cut(entry, "\t")
		unlogged[database] = append(unlogged[database], table)
	}
	for _, database := range slices.Sorted(maps.Keys(unlogged)) {
		all = append(all, unloggedWarning(app, source, database, unlogged[database]))
	}
	if closed := found["closed"]; closed != nil {
		all = append(all, warning.Data("the import check could not search the databases %s for unlogged tables. Any "+
			"such tables will lose their rows when the source Cluster is demoted to a replica",
			strings.Join(closed, ", ")))
	}
	for _, slots := range found["slots"] {
		all = append(all, warning.Data("the replication slots %s will be lost when the source Cluster is demoted to a "+
			"replica. Their consumers must start again on the new database", slots))
	}
	for _, others := range found["others"] {
		all = append(all, warning.Data("the databases %s are imported too, and will become read-only in Cluster %s. "+
			"Point their clients to %s", others, source.Name, spec.Database(app).Host()))
	}
	if len(source.details.Status.Poolers.PgBouncer.Secrets) > 0 {
		all = append(all, warning.Data("the Poolers of Cluster %s are not imported, so their clients can no longer "+
			"write once that Cluster is demoted to a replica", source.Name))
	}
	return all
}

// unloggedWarning names tables whose rows are not replicated, and the command that makes them ordinary tables. It must
// run before the demotion, because PostgreSQL empties the unlogged tables of a replica.
func unloggedWarning(app *v1alpha1.Application, source *Source, database string, tables []string) warning.Warning {
	named := strings.Join(tables[:min(len(tables), maxUnlogged)], ", ")
	if len(tables) > maxUnlogged {
		named += " and more"
	}
	sql := "ALTER TABLE " + strings.Join(tables, " SET LOGGED; ALTER TABLE ") + " SET LOGGED"
	return warning.Data("the rows of the unlogged tables %s in database %s will be lost when the source Cluster is "+
		"demoted to a replica. To keep the rows, run this command before the demotion: kubectl -n %s exec %s -c "+
		"postgres -- psql -d %s -c %s. Then, to refresh this warning, run %s",
		named, database, app.Namespace, source.Status.CurrentPrimary, shellescape.Quote(database),
		shellescape.Quote(sql), spec.RetryCommand(app))
}

// changes describes how the new Cluster differs from its source, and which objects of the source it still needs.
func changes(source *Source, names cnpg.Names, desired *cnpg.ClusterSpec) []warning.Warning {
	changed := "the host, the CA certificate and the password of " + names.Owner
	before := source.Settings.PostgreSQL.Parameters
	after := apply.As[cnpg.Settings](desired).PostgreSQL.Parameters
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if before[name] != "" && before[name] != after[name] {
			changed += fmt.Sprintf("; %s from %s to %s", name, before[name], after[name])
		}
	}
	all := []warning.Warning{warning.Hint("the import changes %s", changed)}
	if len(source.LeftBehind) > 0 {
		all = append(all, warning.Hint("the import does not copy these fields of Cluster %s: %s",
			source.Name, strings.Join(source.LeftBehind, ", ")))
	}
	var needed []string
	for _, secret := range source.Settings.Secrets() {
		needed = append(needed, "Secret "+secret)
	}
	if source.hasBackups() {
		needed = append(needed, "its backups, because the new database cannot be restored to a time before the import")
	}
	if len(needed) > 0 {
		all = append(all, warning.Hint("when you remove Cluster %s, keep %s", source.Name, strings.Join(needed, ", ")))
	}
	return all
}
