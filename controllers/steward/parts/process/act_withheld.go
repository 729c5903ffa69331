package process

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// ReplaceOutdatedPods records for each Deployment of the workload and the workers whether a restart is being withheld.
// Once the release is no longer held, it restarts a Deployment that has a pod with values that were taken back. If that
// is not safe, it adds a warning to the Deployment's result instead. See withheld.go for the background.
func ReplaceOutdatedPods(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, results child.Results,
) error {
	var trackers []*tracker
	var hashed []live.Hashed
	for i := range results {
		res := &results[i]
		isProcess := res.Condition == v1alpha1.ConditionWorkloadReady || res.Condition == v1alpha1.ConditionWorkersReady
		if res.Kind != kinds.Deployment || !isProcess || child.IsStale(res.Err) {
			continue
		}
		deployment := snap.OwnedDeployment(res.Name)
		isHeld := res.Err != nil || choice.AwaitsSuccessor()
		if deployment == nil || (!isHeld && deployment.Annotations[annotationWithheld] == "") {
			continue
		}
		t := &tracker{reader: reader, w: w, app: app, snap: snap, result: res, deployment: deployment, isHeld: isHeld}
		trackers = append(trackers, t)
		uses := rollout.LiveUses(app, snap, res.Ref)
		hashed = append(hashed, live.Hashed{Deployment: res.Name, Uses: uses})
	}
	hashes, errs := reader.HashWithSecrets(ctx, app, snap, hashed)
	if errs != nil {
		return errs
	}
	for i, t := range trackers {
		errs = errors.Join(errs, t.track(ctx, hashes[i], hashed[i].Uses))
	}
	return errs
}

// tracker maintains annotationWithheld on one Deployment during one reconcile.
type tracker struct {
	reader     *live.Reader
	w          *status.Writer
	app        *v1alpha1.Application
	snap       *live.Snapshot
	result     *child.Result
	deployment *appsv1.Deployment
	isHeld     bool
}

func (t *tracker) track(ctx context.Context, current live.Hashes, uses []spec.Use) error {
	recorded := periodOf(t.deployment)
	rolledOut := t.deployment.Spec.Template.Annotations[v1alpha1.AnnotationSecretsHash]
	isUnchanged := rolledOut == current.All || rolledOut == t.snap.PodsOf(t.app, t.result.Ref).Hash
	switch {
	case t.isHeld && !isUnchanged:
		return t.record(ctx, recorded.through(period{Values: current, From: metav1.NewTime(t.snap.Now)}))
	// A rollout replaces the pods anyway. The period is kept in case it is rolled back.
	case t.isHeld, isRollingOut(t.deployment), recorded.From.IsZero():
		return t.record(ctx, recorded.ended(t.snap.Now))
	}
	return t.settle(ctx, recorded.ended(t.snap.Now), current, uses)
}

// settle handles the period of a Deployment whose release is no longer held. It removes it once no pod is outdated.
func (t *tracker) settle(ctx context.Context, recorded period, current live.Hashes, uses []spec.Use) error {
	members, err := live.ListPods(ctx, t.app, t.reader.API, t.deployment.Spec.Selector.MatchLabels)
	if err != nil {
		return err
	}
	outdated := recorded.outdatedPods(members, current)
	if len(outdated) == 0 {
		if wait := recorded.Until.Add(startDelay).Sub(t.snap.Now); wait > 0 {
			t.w.RequeueAfter(wait)
			return t.record(ctx, recorded)
		}
		return t.record(ctx, period{})
	}

	// If only ConfigMap values have differed, no pod can hold the last copy of a Secret's value.
	empty := slices.IndexFunc(uses, func(use spec.Use) bool { return use.Kind == kinds.Secret && t.snap.Keys[use.Ref].Len() == 0 })
	if recorded.Values.Secrets != current.Secrets && empty >= 0 {
		t.result.Warnings = append(t.result.Warnings, warning.Hint("these pods still use a temporary value, which "+
			"was written to a Secret or ConfigMap and then reverted: %s. They are not replaced automatically, "+
			"because %s is missing or empty. The pods may hold the last copy of that Secret's data. To replace them "+
			"anyway, run kubectl terdut restart -n %s %s",
			strings.Join(outdated, ", "), uses[empty].Ref, t.app.Namespace, t.app.Name))
		t.w.RequeueAfter(status.PollInterval)
		return t.record(ctx, recorded)
	}
	return t.restart(ctx, outdated[0])
}

// restart starts a rolling restart in the same way as `kubectl rollout restart`, and removes the period.
func (t *tracker) restart(ctx context.Context, outdatedPod string) error {
	err := apply.Patch(ctx, t.w.Client, t.deployment, func(d *appsv1.Deployment) {
		period{}.recordOn(d)
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, spec.AnnotationRestartedAt, t.snap.Now.UTC().Format(time.RFC3339))
	})
	if err == nil {
		change := apply.Change{Kind: kinds.Deployment.Kind, Name: t.deployment.Name, Action: apply.Updated}
		change.Cause = "restart because pod " + outdatedPod + " has read a value that was later reverted"
		change.RecordEvent(t.w)
	}
	return err
}

func (t *tracker) record(ctx context.Context, p period) error {
	return apply.Patch(ctx, t.w.Client, t.deployment, p.recordOn)
}

// isRollingOut reports whether a Deployment may still have pods of an earlier pod template.
func isRollingOut(d *appsv1.Deployment) bool {
	return d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas < d.Status.Replicas
}
