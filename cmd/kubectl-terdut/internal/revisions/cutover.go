package revisions

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// planCutover builds the Rollback for the target revision, including its effect on which database the pods use. If the
// rollback would move the pods to another database, the user must have chosen the revision explicitly, now or in an
// identical earlier request. Otherwise planCutover returns an error.
func (r *Revisions) planCutover(ctx context.Context, c client.Reader, to int64, chosen bool) (Rollback, error) {
	current, err := databaseOfPods(ctx, c, r.app)
	if err != nil {
		return Rollback{}, err
	}
	target := r.databaseSecret(to)
	named := spec.WorkloadOf(r.app).DatabaseSecret()
	rollback := Rollback{To: to, Protection: r.keptProtection(ctx, c, to)}
	switch {
	case spec.IsCutover(current, target):
		if !chosen && revision.RollbackOf(r.app) != r.requestFor(to) {
			return Rollback{}, rollbackRejected(to, rollout.CutoverRejection(r.app, to, target, current))
		}
		if err = checkAwake(ctx, c, r.app, to, target); err != nil {
			return Rollback{}, err
		}
		rollback.CutoverNotice = cutoverNotice(to, current, target)
	case spec.IsCutover(target, named):
		rollback.Warning = fmt.Sprintf("revision %d writes to the database in Secret %s. That data will not reach the "+
			"database that the spec selects (Secret %s)", to, target, named)
	}
	return rollback, nil
}

// cutoverNotice returns the text that warns a user of a cutover. The text says that the pods will connect to the
// database of the given revision. It adds that rows written to the current database since the previous cutover are not
// copied.
func cutoverNotice(number int64, current, target string) string {
	return fmt.Sprintf("Revision %d uses the database of Secret %s. All pods will be stopped, and the rows written "+
		"since the last cutover stay behind in the database of Secret %s.", number, target, current)
}

// databaseOfPods returns the name of the database Secret that the workload's Deployment uses. If the Deployment is
// missing, may not be read or has no database, it returns the Secret that the spec selects.
func databaseOfPods(ctx context.Context, c client.Reader, app *steward.Application) (string, error) {
	workload := &appsv1.Deployment{}
	err := c.Get(ctx, client.ObjectKeyFromObject(app), workload)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return "", err
	}
	return cmp.Or(spec.DatabaseSecretOf(&workload.Spec.Template.Spec), spec.WorkloadOf(app).DatabaseSecret()), nil
}

// checkAwake returns an error if the given Secret belongs to a hibernated database of another Application. A rollback
// to that database would not work, because the operator only wakes up the Application's own database. If the
// CloudNativePG Cluster cannot be read, the check passes, and any problem shows up in the Application's status later.
func checkAwake(ctx context.Context, c client.Reader, app *steward.Application, to int64, secret string) error {
	provider := spec.Provider(secret)
	if provider == "" || provider == app.Name || app.Spec.Suspended {
		return nil
	}
	cluster := live.MetadataOf(kinds.Cluster)
	name := steward.DatabaseName(provider)
	if c.Get(ctx, live.Key(app, name), cluster) == nil && live.IsStopped(cluster) {
		return rollbackRejected(to, fmt.Sprintf("its database, Cluster %s, is hibernated. Resume Application %s first",
			name, provider))
	}
	return nil
}
