package application

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// apply writes one child and returns the completed result. If res already contains an error, for example because a
// dependency is missing, the child receives only the urgent changes of patchUrgent.
func (x *executor) apply(ctx context.Context, res child.Result) child.Result {
	switch {
	case res.Obsolete:
		res.Err = x.deleteObsolete(ctx, res.Ref)
	case res.Err == nil && x.snap.Objects[res.Ref] == nil && (res.Lifecycle == child.Retained || res.Kind == kinds.Job):
		// Confirm that the cached Application is current before creating data or a Job. A stale status may not show
		// that the data was lost, and a stale spec would run an old migration.
		res.Err = x.w.CheckFresh(ctx)
	}
	var change *apply.Change
	if res.Err == nil {
		write := func(c child.Child) (*apply.Change, error) { return x.write(ctx, c) }
		change, res.Err = x.outdated.write(res.Child, write, x.w.RequeueAfter)
	}
	if res.Err == nil {
		res.Err = x.patchStopGate(ctx, res.Child)
	}
	if change != nil && change.Action != apply.Created && len(res.Warnings) > 0 {
		// Reconcile again soon, because the write may have removed the cause of a warning.
		x.w.RequeueAfter(time.Second)
	}
	if change != nil && res.Cause != "" {
		change.Cause = res.Cause
	}
	res.Ours = res.Err == nil
	if !res.Ours && res.Kind != kinds.Secret {
		if existing := Inspect(ctx, x.reader, x.app, x.snap, &res); existing != nil {
			res.Err = cmp.Or(x.patchUrgent(ctx, res.Child, existing), res.Err)
		}
	}
	x.warnOfDrift(&res)
	recordEvents(x.w, x.app, res.Child, change)
	return res.WithNotReady()
}

// warnOfDrift adds a warning about manual edits that remain in the pod template of a child. Edits remain if the child
// could not be applied, or if its drift corrections are rate-limited. There is no warning if the write failed because
// of stale data, since such a write is retried immediately.
func (x *executor) warnOfDrift(res *child.Result) {
	existing := x.snap.Owned(res.Ref)
	hasPodTemplate := res.Kind == kinds.Deployment || res.Kind == kinds.CronJob
	if existing == nil || child.IsStale(res.Err) || !hasPodTemplate {
		return
	}
	if isBlocked := res.Err != nil; isBlocked || x.batch.IsContested(existing) {
		drift := x.batch.Uncorrected(res.Object, existing)
		res.Warnings = slices.Concat(res.Warnings, process.UncorrectedWarnings(res.Ref, drift, isBlocked))
	}
}

func (x *executor) write(ctx context.Context, c child.Child) (change *apply.Change, err error) {
	switch seen, wasRead := x.snap.Objects[c.Ref]; {
	case x.snap.Foreign.Has(c.Ref):
		return nil, apply.ErrNotOwned
	case c.Kind == kinds.Secret:
		return nil, x.createSecret(ctx, c)
	case c.Lifecycle == child.Once && seen != nil:
		return nil, nil
	case c.Lifecycle == child.Retained:
		return x.batch.ApplyData(ctx, c.Object, seen)
	case c.Undone:
		if err = x.batch.ClaimUndone(ctx, c.Object, seen, v1alpha1.AnnotationRevision); err != nil {
			return nil, err
		}
		return x.batch.ApplyExact(ctx, c.Object, seen)
	case wasRead:
		return x.batch.ApplyExact(ctx, c.Object, seen)
	}
	cached, err := x.reader.Get(ctx, x.app, c.Ref, x.reader.Cached)
	if err != nil || !x.reader.Watches.Has(c.Kind) {
		return nil, cmp.Or[error](err, &meta.NoKindMatchError{GroupKind: c.Kind.GroupKind()})
	}
	return x.batch.Apply(ctx, c.Object, cached)
}

// createSecret creates a Secret unless it already exists. It replaces each child.Random placeholder with a generated
// value.
func (x *executor) createSecret(ctx context.Context, c child.Child) error {
	if x.snap.Keys[c.Ref] != nil {
		return nil
	}
	secret := c.Object.(*corev1ac.SecretApplyConfiguration)
	random := randomText(c.RandomLength, c.RandomFormat)
	for key, value := range secret.StringData {
		secret.WithData(map[string][]byte{key: []byte(strings.ReplaceAll(value, child.Random, random))})
	}
	secret.StringData = nil
	return x.batch.CreateSecret(ctx, secret)
}

// randomText returns a random string of the given length, using the alphabet of the given format.
func randomText(length int, format v1alpha1.KeyFormat) (text string) {
	if format == v1alpha1.KeyFormatHex {
		random := make([]byte, length)
		_, _ = rand.Read(random) // never fails
		return hex.EncodeToString(random)[:length]
	}
	for len(text) < length {
		text += rand.Text()
	}
	return text[:length]
}

// deleteObsolete deletes a child that cannot be updated in place, together with its pods. It always returns an error,
// because the replacement can be created only after the deletion has finished.
func (x *executor) deleteObsolete(ctx context.Context, ref kinds.Ref) error {
	if existing := x.snap.Owned(ref); existing.GetDeletionTimestamp() == nil {
		if err := x.deleteAttempt(ctx, ref); err != nil {
			// Keep the user's retry request pending, or it would be lost with this failed deletion.
			if x.snap.Retry {
				x.w.KeepForced()
			}
			return err
		}
	}
	// The revision could not be recorded, so only the new migration Job can store the retry request. Keep the request
	// pending until that Job exists.
	if ref == spec.MigrationJob(x.app) && x.snap.Revisions.Warning != "" {
		x.w.KeepForced()
	}
	problem := status.Waiting("", v1alpha1.ReasonProgressing, "the previous %s is being deleted", ref)
	return status.RetryAfter(problem, status.PollInterval)
}

// deleteAttempt deletes an obsolete child, unless the Application has changed since it was read.
func (x *executor) deleteAttempt(ctx context.Context, ref kinds.Ref) error {
	if err := x.w.CheckFresh(ctx); err != nil {
		return err
	}
	if ref.Kind.HoldsData {
		return retention.Keeper{App: x.app, Status: x.w}.Discard(ctx, ref, x.snap.Owned(ref))
	}
	return apply.Delete(ctx, x.w.Client, x.snap.Owned(ref), apply.Foreground)
}

// Inspect determines who owns the existing object of a child that was not applied, and updates res accordingly. It
// returns the object if it belongs to the Application and is not about to be pruned. Otherwise it returns nil.
func Inspect(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, res *child.Result,
) client.Object {
	existing, wasRead := snap.Objects[res.Ref]
	var err error
	if !wasRead {
		existing, err = reader.Get(ctx, app, res.Ref, reader.Cached, reader.API)
	}
	switch {
	case err != nil:
		res.Err = err
	case apply.NotServed(res.Err), !reader.Watches.Has(res.Kind) && (res.SkipApply == nil || !res.SkipApply.Stalled):
		res.Err = reader.Unavailable(res.Ref)
	case existing == nil:
		return nil
	case !live.IsChild(app, existing):
		res.Conflict = true
		res.Err = adoption.NameConflict(ctx, reader, app, snap, res.Ref)
	case res.Conflict && child.IsDisposable(res.Child):
		// The child belongs to the Application, but executeSteps is about to prune it.
		return nil
	default:
		res.Ours = true
		return existing
	}
	return nil
}

// recordEvents records an Event for the change that was made to a child. A nil change means that nothing was written.
func recordEvents(w *status.Writer, app *v1alpha1.Application, c child.Child, change *apply.Change) {
	if change == nil {
		return
	}
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionReady)
	newSpec := ready == nil || ready.ObservedGeneration != app.Generation
	switch {
	case change.Action != apply.Created:
		withoutExpectedDrift(change, newSpec).RecordEvent(w)
	case w.IsApplied() && slices.Contains(app.Status.Children, c.String()):
		w.Warning(v1alpha1.EventDriftCorrected, "%s, which had been deleted", change.Message())
	// A new Application, which has no Ready condition yet, gets an Event only for its database. The other children
	// are listed in status.children.
	case ready != nil, c.Kind == kinds.Cluster:
		change.RecordEvent(w)
	}
}

// withoutExpectedDrift removes the entries from change.Drift that are not manual edits. These are fields that the
// operator itself has patched, and the replica count when a new spec takes it over from an autoscaler.
func withoutExpectedDrift(change *apply.Change, newSpec bool) *apply.Change {
	drifted := len(change.Drift) > 0
	change.Drift = slices.DeleteFunc(change.Drift, func(d apply.Drift) bool {
		isReplicas := change.Kind == kinds.Deployment.Kind && d.Path == "spec.replicas"
		return d.Manager == apply.FieldManager || (newSpec && isReplicas)
	})
	if drifted && len(change.Drift) == 0 {
		change.Action = apply.Updated
	}
	return change
}
