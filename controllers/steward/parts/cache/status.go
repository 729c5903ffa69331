package cache

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/labels"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Status returns the message for the CacheReady condition, or an error that explains why the cache is not ready.
func Status(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	message, err := serversStatus(ctx, reader, app, snap, choice, rep)
	if err != nil {
		return "", err
	}
	for _, claim := range spec.CacheVolumes(app) {
		if claim.Managed {
			err = cmp.Or(err, rep.ClaimGrowth(app, snap, claim, app.Spec.Cache.Storage))
		}
	}
	return message, err
}

func serversStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	switch service := spec.Cache(app); {
	case !service.Managed:
		return "", report.SuspendedProvider(ctx, reader, app, spec.Cache)
	case service.Kind == kinds.RedisFailover:
		return failoverStatus(ctx, reader, app, snap, rep, service.Ref)
	default:
		message, err := rep.Deployment(ctx, reader, app, snap, choice, service.Condition, service.Ref)
		return message, report.PrefixProblem(service.Name, err)
	}
}

// failoverStatus determines the status of a highly available cache from its pods, because a RedisFailover has no status
// of its own.
func failoverStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	rep *report.Report, ref kinds.Ref,
) (string, error) {
	members, err := live.ListPods(ctx, app, reader.Unlabeled, spec.FailoverPods(app))
	if err != nil {
		return "", err
	}
	isMaster := masterLabels(app).AsSelector()
	ready := report.CountReady(members)
	masters := 0
	for i := range members {
		if pod := &members[i]; pods.IsReady(pod) && isMaster.Matches(labels.Set(pod.Labels)) {
			masters++
		}
	}
	message := fmt.Sprintf("%d of %d servers and Sentinels are ready, with %d master", ready, failoverSize, masters)
	if ready >= failoverSize && masters == 1 {
		return message, nil
	}
	switch {
	case len(members) == 0:
		message += "; " + whyNoFailoverPods(snap.Site)
	case masters == 0 && ready > 0:
		message += "; the Redis operator assigns a master to the Service only while all servers and Sentinels are running"
	}
	return rep.ClassifyShortage(app, report.Shortage{
		Condition: v1alpha1.ConditionCacheReady,
		Serves:    masters == 1,
		State:     ref.String() + ": " + message,
		Cause:     pods.Problem(members),
	})
}
