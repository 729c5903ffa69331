package cutover

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// provided describes the database that a credentials Secret belongs to. Both fields are nil if the operator did not
// create that database.
type provided struct {
	cluster *cnpg.Cluster
	// owner is the Application that manages the database. It is nil if no Application does.
	owner *v1alpha1.Application
}

// readProtection sets facts.usesRetained and facts.losesBackups, which cause warnings about a database without alerts
// or backups. It reads only from the cache.
func readProtection(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, facts *Facts) error {
	if database := spec.Database(app); !database.Managed {
		referenced, err := readProvided(ctx, reader, app, database.Secret)
		if err != nil {
			return err
		}
		facts.usesRetained = referenced.cluster != nil && referenced.owner == nil
	}
	from, err := readProvided(ctx, reader, app, facts.move.from)
	if err != nil || from.cluster == nil || from.cluster.Spec.Archiver() == nil {
		return err
	}
	to, err := readProvided(ctx, reader, app, facts.move.to)
	if to.owner != nil {
		facts.losesBackups = spec.Effective(to.owner).BackupSchedule == ""
	} else {
		facts.losesBackups = to.cluster != nil && to.cluster.Spec.Archiver() == nil
	}
	return err
}

// readProvided looks up the CloudNativePG Cluster and the Application that a database Secret belongs to, based on the
// Secret's name.
func readProvided(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, secret string) (provided, error) {
	var found provided
	name := spec.Provider(secret)
	if name == "" {
		return found, nil
	}
	owner := app
	if name != app.Name {
		owner = &v1alpha1.Application{}
		if err := reader.Cached.Get(ctx, live.Key(app, name), owner); err != nil && !apierrors.IsNotFound(err) {
			return found, fmt.Errorf("read Application %s: %w", name, err)
		}
	}
	if spec.Database(owner).Managed {
		found.owner = owner
	}
	cluster, err := reader.Get(ctx, app, kinds.Cluster.Named(v1alpha1.DatabaseName(name)), reader.Cached)
	if cluster == nil || cluster.GetAnnotations()[apply.OwnerAnnotation] == "" {
		return found, err
	}
	err = live.Decode(cluster, &found.cluster)
	return found, err
}
