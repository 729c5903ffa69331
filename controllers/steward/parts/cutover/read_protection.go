package cutover

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// provided describes the database that a credentials Secret belongs to. All fields are nil if the operator did not
// create that database.
type provided struct {
	cluster *cnpg.Cluster
	object  client.Object
	// owner is the Application that manages the database. It is nil if no Application does.
	owner *v1alpha1.Application
}

// lacksBackups reports whether the operator has created the database without backups, although its Application does not
// turn them off explicitly.
func (p provided) lacksBackups() bool {
	if p.cluster == nil || p.cluster.Spec.Archiver() != nil {
		return false
	}
	return p.owner == nil || (spec.BackupSchedule(p.owner, true) != "" && spec.BackupSchedule(p.owner, false) == "")
}

// readProtection finds out whether the database in secretRef, and the target of a cutover, have alerts and backups. It
// reads only from the cache.
func readProtection(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts,
) error {
	if database := spec.Database(app); !database.Managed {
		referenced, err := readProvided(ctx, reader, app, database.Secret)
		if err != nil {
			return err
		}
		facts.usesRetained = referenced.cluster != nil && referenced.owner == nil
		snap.UsesDatabaseWithoutBackups = facts.move.to == "" && referenced.lacksBackups()
	}
	to, err := readProvided(ctx, reader, app, facts.move.to)
	if err != nil || to.owner == nil || to.cluster == nil {
		return err
	}
	if to.owner.Spec.Database.DeletionPolicy == "" && spec.Database(to.owner).Policy(to.cluster.Annotations) == v1alpha1.RetentionDelete {
		facts.temporary = to.object
	}
	from, err := readProvided(ctx, reader, app, facts.move.from)
	isProtected := from.cluster != nil && from.cluster.Spec.Archiver() != nil
	if isProtected && cnpg.AcceptsWrites(from.cluster) && to.lacksBackups() && !choice.IsRolledBack() {
		facts.unprotected = to.owner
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
	found.object = cluster
	err = live.Decode(cluster, &found.cluster)
	return found, err
}
