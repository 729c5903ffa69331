package main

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

// checkSwitch reports whether a rollback moves the pods to another database, and says what that does to the rows. It returns an
// error for such a rollback unless the user has chosen the revision.
func (p *plugin) checkSwitch(ctx context.Context, c client.Reader, app *steward.Application, to int64, chosen bool) (bool, error) {
	current, err := databaseOfPods(ctx, c, app)
	if err != nil {
		return false, err
	}
	target, err := databaseOfRevision(ctx, c, app, to)
	if err != nil {
		return false, err
	}
	if !spec.IsSwitch(current, target) {
		if named := spec.WorkloadOf(app).DatabaseSecret(); spec.IsSwitch(target, named) {
			p.warn(fmt.Sprintf("revision %d runs on the database of Secret %s, and what it writes does not reach Secret %s, "+
				"which the spec names", to, target, named))
		}
		return false, nil
	}
	if !chosen && revision.RollbackOf(app) != rollbackRequest(app, to) {
		return true, refusedRollback(to, rollout.SwitchRefusal(app, to, target, current))
	}
	if err = checkAwake(ctx, c, app, to, target); err != nil {
		return true, err
	}
	p.announceSwitch(to, current, target)
	return true, nil
}

// announceSwitch says which rows stay behind. It uses the standard error, so that it also precedes the output for programs.
func (p *plugin) announceSwitch(number int64, current, target string) {
	p.complain("Revision %d has the database of Secret %s. All pods stop, and the rows written since the switch "+
		"stay behind in the database of Secret %s.", number, target, current)
}

// databaseOfPods returns the Secret of the database that the workload has. If that cannot be seen, it is the spec's.
func databaseOfPods(ctx context.Context, c client.Reader, app *steward.Application) (string, error) {
	workload := &appsv1.Deployment{}
	err := c.Get(ctx, client.ObjectKeyFromObject(app), workload)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return "", err
	}
	return cmp.Or(spec.DatabaseSecretOf(&workload.Spec.Template.Spec), spec.WorkloadOf(app).DatabaseSecret()), nil
}

// contentOf returns the processes of a revision, or none if its record cannot be read, which the operator refuses. It lists
// the records, which needs no other right than history does.
func contentOf(ctx context.Context, c client.Reader, app *steward.Application, number int64) ([]revision.Process, error) {
	list := &appsv1.ControllerRevisionList{}
	if err := c.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels{steward.LabelApplication: app.Name}); err != nil {
		return nil, err
	}
	for i := range list.Items {
		if record := &list.Items[i]; record.Name == revision.Name(app.Name, number) {
			if content, err := revision.Decode(app.Name, record.Data.Raw); err == nil {
				return content.Processes, nil
			}
		}
	}
	return nil, nil
}

// databaseOfRevision returns the Secret of the database that the workload of a revision has, or "".
func databaseOfRevision(ctx context.Context, c client.Reader, app *steward.Application, number int64) (string, error) {
	processes, err := contentOf(ctx, c, app, number)
	if len(processes) == 0 {
		return "", err
	}
	return spec.RecordedDatabaseSecret(&processes[0]), nil
}

// checkAwake returns an error if a Secret leads to the hibernated database of another Application. The operator wakes only the
// Application's own. A Cluster that cannot be read is left to the status.
func checkAwake(ctx context.Context, c client.Reader, app *steward.Application, to int64, secret string) error {
	provider := spec.Provider(secret)
	if provider == "" || provider == app.Name || app.Spec.Suspended {
		return nil
	}
	cluster := live.MetadataOf(kinds.Cluster)
	name := steward.DatabaseName(provider)
	if c.Get(ctx, live.Key(app, name), cluster) == nil && live.IsStopped(cluster) {
		return refusedRollback(to, fmt.Sprintf("its database, Cluster %s, is hibernated: resume Application %s first", name, provider))
	}
	return nil
}
