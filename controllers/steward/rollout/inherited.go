package rollout

import (
	"encoding/json"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// inherited contains the fields of an Application's spec that affect the migration pod. Its JSON encoding must not
// change. Otherwise every digest would change, and an operator upgrade would rerun failed migrations.
type inherited struct {
	Workload    v1alpha1.Workload `json:"workload"`
	Volume      *v1alpha1.Volume  `json:"volume,omitempty"`
	Credentials []string          `json:"credentials,omitempty"`
}

// InheritedDigest returns a hash of the settings that the migration inherits from the rest of the spec, such as the
// workload's environment. spec.migration must be set. The hash is separate from [MigrationID], because changing these
// settings retries a failed migration but must not repeat a successful one.
func InheritedDigest(app *v1alpha1.Application) string {
	fields := inherited{Workload: *spec.MigrationOf(app).Workload, Credentials: injectedCredentials(app)}
	fields.Workload.Replicas = nil
	fields.Workload.Strategy = ""
	fields.Workload.DrainSeconds = 0
	if volume := app.Spec.Volume; volume != nil {
		fields.Volume = &v1alpha1.Volume{Paths: volume.Paths}
	}
	// Marshaling cannot fail for the field types of a spec.
	content, _ := json.Marshal(fields)
	return spec.Digest(content)
}

// EditedSinceFailure reports whether the migration in the spec has failed, and the settings that it inherits from the
// spec have changed since the failed attempt started. Such a change triggers one more attempt.
func EditedSinceFailure(app *v1alpha1.Application, snap *live.Snapshot) bool {
	id := MigrationID(app, snap)
	last := snap.Revisions.History.LastMigration()
	if snap.Migration.Is(id) {
		last = snap.Migration.Result()
	}
	hasFailed := last.ID == id && last.Result == revision.Failed
	return hasFailed && last.Inherited != "" && last.Inherited != InheritedDigest(app)
}

// IsRetryRequested reports whether the user has requested another attempt at a failed migration, either through the
// `reconcile` annotation or by editing settings that the migration inherits.
func IsRetryRequested(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return snap.Retry || EditedSinceFailure(app, snap)
}
