package history

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// refreshRecords reads from the API server the ControllerRevisions that may be missing or outdated in the cache. It
// gets each one by name, because a list request makes the API server scan the whole namespace.
func refreshRecords(
	ctx context.Context, api client.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice,
) error {
	numbers := decidingNumbers(snap.Revisions.History, choice)
	for _, number := range numbers {
		if err := refreshRecord(ctx, api, app, snap, number); err != nil {
			return err
		}
	}
	// Revision numbers are consecutive, so look for newer revisions until one is missing.
	for last := numbers[len(numbers)-1]; snap.Revisions.History.Has(last); last++ {
		if err := refreshRecord(ctx, api, app, snap, last+1); err != nil {
			return err
		}
	}
	return nil
}

// decidingNumbers returns, in ascending order, the numbers of the revisions whose ControllerRevisions may have been
// written since they were cached. It skips revisions older than the last one that served (had all its pods ready).
// These no longer change, unless a rollback returns to them.
func decidingNumbers(cached revision.History, choice *rollout.Choice) []int64 {
	wanted := choice.Wanted.Number
	numbers := sets.New(wanted, choice.Applied.Number, choice.RollbackTo)
	lastServed := cached.LastServed().Number
	for _, record := range cached {
		if record.Number >= lastServed {
			numbers.Insert(record.Number)
		}
	}
	firstUncached := max(cached.Latest().Number+1, wanted-revision.Limit)
	for number := firstUncached; number < wanted; number++ {
		numbers.Insert(number)
	}
	return sets.List(numbers.Delete(0))
}

// refreshRecord reads one ControllerRevision from the API server, and updates or removes it in the snapshot.
func refreshRecord(ctx context.Context, api client.Reader, app *v1alpha1.Application, snap *live.Snapshot, number int64) error {
	ref := rollout.RecordRef(app, number)
	object := live.MetadataOf(kinds.Revision)
	switch err := api.Get(ctx, live.Key(app, ref.Name), object); {
	case apierrors.IsNotFound(err):
		removeRecord(app, snap, number)
	case err != nil:
		return fmt.Errorf("read %s: %w", ref, err)
	default:
		removeRecord(app, snap, number)
		addRecord(app, snap, object)
	}
	return nil
}
