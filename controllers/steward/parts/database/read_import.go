package database

import (
	"cmp"
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Source is the Cluster that a database is imported from. The operator only ever reads it.
type Source struct {
	*cnpg.Cluster
	// Settings are the parts of its spec that the import copies, and LeftBehind names the other fields that are set.
	Settings   *cnpg.Settings
	LeftBehind []string
	// ownerSecret has the password of the database's owner, if that is one of the source's managed roles.
	ownerSecret string
	details     *sourceDetails
}

// sourceDetails contains the fields of a Cluster that the operator reads only from the source of an import.
type sourceDetails struct {
	Spec struct {
		Tablespaces []json.RawMessage `json:"tablespaces"`
		WALStorage  struct {
			Size string `json:"size"`
		} `json:"walStorage"`
		Backup struct {
			Barman    json.RawMessage `json:"barmanObjectStore"`
			Snapshots json.RawMessage `json:"volumeSnapshot"`
		} `json:"backup"`
	} `json:"spec"`
	Status struct {
		Poolers struct {
			PgBouncer struct {
				Secrets []string `json:"secrets"`
			} `json:"pgBouncerIntegration"`
		} `json:"poolerIntegrations"`
	} `json:"status"`
}

// sourceName returns the name of the Cluster that the database is imported from, or "" if there is none. An import
// that has begun keeps its source until the promotion, whatever the spec says.
func sourceName(app *v1alpha1.Application, snap *live.Snapshot) string {
	if !spec.Database(app).Managed || snap.Foreign.Has(spec.Database(app).Ref) {
		return ""
	}
	name := spec.ImportFrom(app)
	if snap.Database != nil && (name != "" || cnpg.IsImporting(snap.Database)) {
		return snap.Database.Spec.ImportedFrom()
	}
	return name
}

// readSource sets facts.Source if the source of an import exists.
func readSource(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	name := sourceName(app, snap)
	if name == "" {
		return nil
	}
	object, err := reader.Get(ctx, app, kinds.Cluster.Named(name), reader.Cached)
	content, found := object.(*unstructured.Unstructured)
	if !found {
		return err
	}
	sourceSpec, _ := content.Object["spec"].(map[string]any)
	facts.Source = &Source{LeftBehind: cnpg.LeftBehind(sourceSpec)}
	facts.Source.Settings, facts.Source.ownerSecret = cnpg.SettingsOf(sourceSpec, wantedNames(app, snap, facts).Owner)
	return cmp.Or(live.Decode(object, &facts.Source.Cluster), live.Decode(object, &facts.Source.details))
}
