package rollout

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ReadHeld adds an earlier revision to the snapshot if it may have to run instead of the revision in the spec. It
// reads the ControllerRevision, the Deployments and CronJobs listed in it, and the Secrets, ConfigMaps and claims that
// their pods use.
func ReadHeld(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	choice := Choose(app, snap)
	// The status will suggest a rollback, and the suggestion depends on which database the last serving revision used.
	if choice.advisesRollback(app, snap) {
		return readContent(ctx, reader, app, snap, snap.Revisions.History.LastServed().Number)
	}
	number, isHeld := choice.heldRevision(app, snap)
	if !isHeld {
		return nil
	}
	if err := readContent(ctx, reader, app, snap, number); err != nil {
		return err
	}
	// Also read the applied revision, which keeps running if the rollback is delayed or rejected.
	if number != choice.Applied.Number {
		applied, err := readRecord(ctx, reader, app, snap, choice.Applied.Number)
		if err != nil {
			return err
		}
		snap.Revisions.Applied = applied
	}
	for _, ref := range snap.Revisions.Processes() {
		if _, loaded := snap.Objects[ref]; !loaded {
			if err := reader.ReadProcess(ctx, app, snap, ref, reader.Cached, reader.API); err != nil {
				return err
			}
		}
	}
	for _, content := range []*revision.Content{snap.Revisions.Content, snap.Revisions.Applied} {
		if content == nil {
			continue
		}
		// All processes of a revision mount the same claims.
		if err := reader.ReadClaims(ctx, app, snap, spec.ClaimsOf(&content.Processes[0])); err != nil {
			return err
		}
	}
	return reader.ReadValues(ctx, app, snap, HeldUses(app, snap))
}

// ReadHeldHashes hashes the Secret and ConfigMap values that are read by each Deployment that runs an earlier
// revision. It stores the hashes in the snapshot.
func ReadHeldHashes(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *Choice,
) error {
	var all []live.Hashed
	for _, p := range choice.RunningProcesses(app, snap) {
		if p.Held != nil && p.Kind == kinds.Deployment {
			all = append(all, live.Hashed{Deployment: p.Name, Uses: p.Held.HashedUses()})
		}
	}
	hashes, err := reader.HashWithSecrets(ctx, app, snap, all)
	for i := range hashes {
		ref := kinds.Deployment.Named(all[i].Deployment)
		existing := snap.PodsOf(app, ref)
		existing.HeldHashes = hashes[i]
		snap.SetPods(app, ref, existing)
	}
	return err
}

// readContent reads the ControllerRevision with the given number into snap.Revisions.Content.
func readContent(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, number int64,
) (err error) {
	snap.Revisions.Content, err = readRecord(ctx, reader, app, snap, number)
	return err
}

// readRecord fetches a ControllerRevision from the API server and decodes its data. It returns nil without an error if
// the object does not exist, may not be read, or cannot be decoded.
func readRecord(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, number int64,
) (*revision.Content, error) {
	if !snap.Revisions.History.Has(number) {
		return nil, nil
	}
	ref := RecordRef(app, number)
	object := &appsv1.ControllerRevision{}
	switch err := reader.API.Get(ctx, live.Key(app, ref.Name), object); {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", ref, err)
	}
	content, err := revision.Decode(app.Name, object.Data.Raw)
	if err != nil {
		logf.FromContext(ctx).Info("a revision cannot be read", "revision", number)
	}
	return content, nil
}

// RecordRef returns a reference to the ControllerRevision that stores the given revision of an Application.
func RecordRef(app *v1alpha1.Application, number int64) kinds.Ref {
	return kinds.Revision.Named(revision.Name(app.Name, number))
}
