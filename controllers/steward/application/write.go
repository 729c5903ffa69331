package application

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// result is what has become of a child.
type result struct {
	render.Child
	// err is why it is not as rendered, or nil.
	err error
	// ours is true if it exists and belongs to the Application.
	ours bool
	// conflict is true if the child, or one that it depends on, exists and is not this Application's.
	conflict bool
}

type results []result

// find returns the result of a child, or nil if it was not rendered.
func (rs results) find(ref kinds.Ref) *result {
	if i := slices.IndexFunc(rs, func(r result) bool { return r.Ref == ref }); i >= 0 {
		return &rs[i]
	}
	return nil
}

// of returns the children of a part that have a kind.
func (rs results) of(condition string, kind *kinds.Kind) (refs []kinds.Ref) {
	for i := range rs {
		if rs[i].Condition == condition && rs[i].Kind == kind {
			refs = append(refs, rs[i].Ref)
		}
	}
	return refs
}

// stale reports whether the Application or a child has changed since it was read.
func (rs results) stale() bool {
	return slices.ContainsFunc(rs, func(r result) bool { return isStale(r.err) })
}

func isStale(err error) bool { return apierrors.IsConflict(err) || errors.Is(err, status.ErrStale) }

// admit returns the result of a child before it is written: with an error if it has to wait.
func (rs results) admit(c render.Child) result {
	out := result{Child: c}
	for _, ref := range slices.Concat(c.Needs, c.After) {
		switch need := rs.find(ref); {
		case need.conflict && !need.ours:
			return result{Child: c, err: need.err, conflict: true}
		case !need.ours, need.err != nil && slices.Contains(c.After, ref):
			out.err = status.Waiting("", v1alpha1.ReasonProgressing, "%s waits for %s", c.Ref, ref)
		}
	}
	if c.SkipApply != nil {
		out.err = c.SkipApply
	}
	return out
}

// apply writes a child if it was admitted, and returns what has become of it.
func (x *executor) apply(ctx context.Context, res result) result {
	switch {
	case res.Obsolete:
		res.err = x.deleteObsolete(ctx, res.Ref)
	case res.err == nil && x.snap.Objects[res.Ref] == nil && (res.Lifecycle == render.Retained || res.Kind == kinds.Job):
		res.err = x.w.CheckFresh(ctx) // an old status may not know of a loss, and an old spec has an old migration
	}
	var change *apply.Change
	if res.err == nil {
		write := func(c render.Child) (*apply.Change, error) { return x.write(ctx, c) }
		change, res.err = x.outdated.write(res.Child, write, x.w.RequeueAfter)
	}
	res.ours = res.err == nil
	if !res.ours && res.Kind != kinds.Secret {
		if existing := inspect(ctx, x.reader, x.app, x.snap, &res); existing != nil {
			res.err = cmp.Or(patchUrgent(ctx, x.w, x.app, res.Child, existing), res.err)
		}
	}
	recordEvents(x.w, x.app, res.Child, change)
	return res.withNotReady()
}

// withNotReady returns the result with the problem for which a process has kept an earlier revision, unless it has another.
func (res result) withNotReady() result {
	if res.err == nil && res.NotReady != nil {
		res.err = res.NotReady
	}
	return res
}

func (x *executor) write(ctx context.Context, c render.Child) (change *apply.Change, err error) {
	switch seen, wasRead := x.snap.Objects[c.Ref]; {
	case x.snap.Foreign.Has(c.Ref):
		return nil, apply.ErrNotOwned
	case c.Kind == kinds.Secret:
		return nil, x.createSecret(ctx, c)
	case c.Lifecycle == render.Once && seen != nil:
		return nil, nil
	case c.Lifecycle == render.Retained:
		return x.batch.ApplyData(ctx, c.Object, seen)
	case wasRead:
		return x.batch.ApplyExact(ctx, c.Object, seen)
	}
	cached, err := x.reader.Get(ctx, x.app, c.Ref, x.reader.Cached)
	if err != nil || !x.reader.Watches.Has(c.Kind) {
		return nil, cmp.Or[error](err, &meta.NoKindMatchError{GroupKind: c.Kind.GroupKind()})
	}
	return x.batch.Apply(ctx, c.Object, cached)
}

// createSecret creates a Secret that does not exist, with a random value.
func (x *executor) createSecret(ctx context.Context, c render.Child) error {
	if x.snap.Keys[c.Ref] != nil {
		return nil
	}
	secret, random := c.Object.(*corev1ac.SecretApplyConfiguration), randomText(c.RandomLength)
	for key, value := range secret.StringData {
		secret.WithData(map[string][]byte{key: []byte(strings.ReplaceAll(value, render.Random, random))})
	}
	secret.StringData = nil
	return x.batch.CreateSecret(ctx, secret)
}

func randomText(length int) (text string) {
	for len(text) < length {
		text += rand.Text()
	}
	return text[:length]
}

// deleteObsolete deletes a child with its pods, and returns that its successor has to wait for that.
func (x *executor) deleteObsolete(ctx context.Context, ref kinds.Ref) error {
	if existing := x.snap.Owned(ref); existing.GetDeletionTimestamp() == nil {
		if err := x.deleteAttempt(ctx, ref); err != nil {
			if x.snap.Retry { // else the request for another attempt is lost
				x.w.KeepForced()
			}
			return err
		}
	}
	if ref == spec.Migration(x.app) && x.snap.Revisions.Warning != "" { // no record has the request until its successor exists
		x.w.KeepForced()
	}
	return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing, "the previous %s is being deleted", ref), live.PollInterval)
}

// deleteAttempt deletes an obsolete child, unless the Application has changed since it was read.
func (x *executor) deleteAttempt(ctx context.Context, ref kinds.Ref) error {
	if err := x.w.CheckFresh(ctx); err != nil {
		return err
	}
	if ref.Kind.HoldsData {
		return retention.Keeper{App: x.app, Status: x.w}.Discard(ctx, ref, x.snap.Owned(ref))
	}
	return deleteObject(ctx, x.w.Client, x.snap.Owned(ref), metav1.DeletePropagationForeground)
}

// deleteObject deletes exactly this object, and no later one of its name.
func deleteObject(ctx context.Context, writer client.Writer, o client.Object, propagation metav1.DeletionPropagation) error {
	err := writer.Delete(ctx, o.DeepCopyObject().(client.Object), client.Preconditions{UID: ptr.To(o.GetUID())}, client.PropagationPolicy(propagation))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete %s: %w", o.GetName(), err)
	}
	return nil
}

// inspect finds out whose a child is that was not applied. It returns the object if that is ours and stays, or nil.
func inspect(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, res *result) client.Object {
	existing, wasRead := snap.Objects[res.Ref]
	var err error
	if !wasRead {
		existing, err = reader.Get(ctx, app, res.Ref, reader.Cached, reader.API)
	}
	switch {
	case err != nil:
		res.err = err
	case apply.NotServed(res.err), !reader.Watches.Has(res.Kind) && (res.SkipApply == nil || !res.SkipApply.Stalled):
		res.err = reader.Watches.Unavailable(res.Ref)
	case existing == nil:
	case !live.IsChild(app, existing):
		res.conflict, res.err = true, nameConflict(ctx, reader, app, snap, res.Ref)
	case res.conflict && isDisposable(res.Child): // it is pruned
	default:
		res.ours = true
		return existing
	}
	return nil
}

// isDisposable reports whether a child has neither pods nor data.
func isDisposable(c render.Child) bool {
	return c.Lifecycle == render.Owned && c.Kind != kinds.Deployment && c.Kind != kinds.CronJob
}

// recordEvents records the warnings about a child, and what was done to it, which may be nil.
func recordEvents(w *status.Writer, app *v1alpha1.Application, c render.Child, change *apply.Change) {
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionReady)
	newSpec := ready == nil || ready.ObservedGeneration != app.Generation
	for _, warning := range c.Warnings {
		if newSpec || change != nil || w.IsNews(c.Condition, warning) { // such as after an upgrade of the operator
			w.Warning(v1alpha1.EventSpecWarning, "%s", warning)
		}
	}
	switch {
	case change == nil:
	case change.Action != apply.Created:
		withoutExpectedDrift(change, newSpec).Tell(w)
	case w.IsApplied() && slices.Contains(app.Status.Children, c.String()):
		w.Warning(v1alpha1.EventDriftCorrected, "%s, which had been deleted", change.Message())
	case ready != nil: // status.children names those of a new Application
		change.Tell(w)
	}
}

// withoutExpectedDrift removes what we have set by a patch, and the replicas that a new spec takes from an autoscaler.
func withoutExpectedDrift(change *apply.Change, newSpec bool) *apply.Change {
	drifted := len(change.Drift) > 0
	change.Drift = slices.DeleteFunc(change.Drift, func(d apply.Drift) bool {
		return d.Manager == apply.FieldManager || newSpec && change.Kind == kinds.Deployment.Kind && d.Path == "spec.replicas"
	})
	if drifted && len(change.Drift) == 0 {
		change.Action = apply.Updated
	}
	return change
}
