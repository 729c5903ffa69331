package histories

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// This file checks what happens after a migration exits with an error (invariant 3). The release must stall, with two
// exceptions. A revert to a revision that was already migrated may continue, and an edit that changes the migration's
// pod causes a retry.

// failingMigrations makes every migration in the simulated cluster exit with an error.
const failingMigrations = "failing-migrations"

// migrationKey identifies a migration by its image, its spec.migration block, and the data that it runs against.
type migrationKey struct{ image, block, data string }

func jsonOf(values ...any) string {
	text, err := json.Marshal(values)
	must(err)
	return string(text)
}

// wantedMigration returns the key of the migration in the current spec, or the zero value if the spec has no migration.
func (o *oracle) wantedMigration() migrationKey {
	spec := &o.app().Spec
	if spec.Migration == nil {
		return migrationKey{}
	}
	key := migrationKey{image: spec.Workload.Image, block: jsonOf(spec.Migration)}
	database := o.find("Cluster shop-db")
	claim := o.find(volumeClaim)
	switch {
	case spec.Database != nil && spec.Database.SecretRef != nil:
		key.data = spec.Database.SecretRef.Name
	case spec.Database != nil && database != nil:
		key.data = string(database.GetUID())
	case spec.Database == nil && spec.Volume != nil && claim != nil:
		key.data = string(claim.GetUID())
	}
	return key
}

// migrationInputs serializes the spec fields that affect the migration's pod, so that two specs can be compared.
func migrationInputs(spec *steward.ApplicationSpec) string {
	if spec.Migration == nil {
		return ""
	}
	workload := *spec.Workload
	workload.Replicas = nil
	workload.Strategy = ""
	workload.Args = nil
	workload.Ports = nil
	workload.HealthCheck = nil
	workload.PreStop = nil
	workload.Sidecars = nil
	own := spec.Migration
	if own.Resources != nil {
		workload.Resources = nil
	}
	if own.Image != "" || len(own.Command) > 0 {
		workload.Command = nil
	}
	if own.RunAsUser != 0 {
		workload.RunAsUser = 0
	}
	if own.RunAsGroup != 0 {
		workload.RunAsGroup = 0
	}
	if own.ReadOnlyRootFilesystem != nil {
		workload.ReadOnlyRootFilesystem = nil
	}
	if own.PriorityClassName != "" {
		workload.PriorityClassName = ""
	}
	if len(own.NodeSelector) > 0 {
		workload.NodeSelector = nil
	}
	if len(own.Tolerations) > 0 {
		workload.Tolerations = nil
	}
	inputs := jsonOf(workload, own, ptr.Deref(spec.Volume, steward.Volume{}).Paths)
	if spec.Database != nil {
		inputs += jsonOf("database", spec.Database.SecretRef)
	}
	isInjected := ptr.Deref(workload.InjectCredentials, true)
	if isInjected && spec.Cache != nil {
		inputs += jsonOf("cache", spec.Cache.SecretRef)
	}
	if isInjected && spec.Queue != nil {
		inputs += jsonOf("queue", spec.Queue.SecretRef)
	}
	return inputs
}

// countEdit counts a spec change as a request to retry the migration if the change affects the migration's pod.
func (o *oracle) countEdit() {
	if inputs := migrationInputs(&o.app().Spec); inputs != o.inputs {
		o.inputs = inputs
		o.retryRequests++
	}
}

// isRevert reports whether a migration belongs to a release that goes back to an earlier revision. All of the following
// must be true:
//   - The migration is older than that of the running revision, judged by the order of their first successes.
//   - Both migrations ran against the same database or volume.
//   - A ControllerRevision with this migration still exists, and all of its pods were ready at some point.
func (o *oracle) isRevert(key migrationKey) bool {
	running := o.runningMigration()
	first := slices.Index(o.successes, key)
	if first < 0 || first >= slices.Index(o.successes, running) || running.data != key.data {
		return false
	}
	for _, id := range o.world.IDs("ControllerRevision") {
		record := revision.RecordOf(o.world.Object(id))
		if id.Name == revision.Name("shop", record.Number) && record.HasServed() && o.migrationByRevision[record.Number] == key {
			return true
		}
	}
	return false
}

// runningMigration identifies the migration of the currently deployed revision. It returns the zero value if there is
// none.
func (o *oracle) runningMigration() migrationKey {
	workload := o.find("Deployment shop")
	if workload == nil {
		return migrationKey{}
	}
	return o.migrationByRevision[revision.KeyOf(workload.GetAnnotations()).Number]
}

// checkFailedAttempt checks the MigrationReady condition after the last migration attempt has failed:
//   - The condition may be True only if the release reverts to an earlier revision.
//   - It must not report MigrationFailed for such a revert while the failed pod still exists.
//   - It must not report MigrationFailed after an edit has changed the migration's inputs.
func (o *oracle) checkFailedAttempt() {
	app := o.app()
	reported := o.condition("MigrationReady")
	if app.Status.Revision == nil || reported.Status == "" {
		return
	}
	current := o.currentAttempt()
	if reported.Status == metav1.ConditionTrue {
		o.migrationByRevision[app.Status.Revision.Wanted] = current.key
	}
	if rollback := app.Status.Revision.Rollback; rollback != nil && o.migrationByRevision[rollback.To] == o.lastAttempt.key {
		o.lastAttempt.skipped = true
	}
	if !o.lastAttempt.failed || o.lastAttempt.key != current.key || o.lastAttempt.skipped || o.recordsLost {
		return
	}
	isStalled := reported.Reason == "MigrationFailed"
	switch {
	case reported.Status == metav1.ConditionTrue && !o.lastAttempt.isRevert:
		o.violate("3 goes ahead after a failed migration", "the migration of %s has failed, and is no revert", current.image)
	case isStalled && o.lastAttempt.isRevert && !o.lastAttempt.pod.gone:
		o.violate("3 stalls a revert", "the migration of %s has succeeded before the running one", current.image)
	case isStalled && o.lastAttempt.inputs != current.inputs:
		o.violate("3 ignores a correction", "what the migration of %s inherits has changed since it failed", current.image)
	}
}
