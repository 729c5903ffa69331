package live

import (
	"context"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	utilcache "k8s.io/apimachinery/pkg/util/cache"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// RightsInterval is the time between two attempts to list a kind after a refusal.
const RightsInterval = 30 * time.Second

// watches knows which kinds are watched. One that is installed or permitted later is watched from its first use.
type watches struct {
	mapper meta.RESTMapper
	// mayList returns the error of a list, and start begins the watch.
	mayList, start func(context.Context, *kinds.Kind) error

	starting sync.Mutex
	started  sync.Map
	// refusals has the kinds that the operator was not allowed to list a moment ago.
	refusals *utilcache.Expiring
}

func NewWatches(mapper meta.RESTMapper, mayList, start func(context.Context, *kinds.Kind) error) *watches {
	return &watches{mapper: mapper, mayList: mayList, start: start, refusals: utilcache.NewExpiring()}
}

func (w *watches) Has(kind *kinds.Kind) bool {
	_, found := w.started.Load(kind)
	return found
}

func (w *watches) isRefused(kind *kinds.Kind) bool {
	_, found := w.refusals.Get(kind)
	return found
}

// Ensure watches a kind if it is installed and may be listed, and reports whether it does. A cache that is refused
// would never fill, and so stop all reconciles.
func (w *watches) Ensure(ctx context.Context, kind *kinds.Kind) (bool, error) {
	if w.Has(kind) {
		return true, nil
	}
	w.starting.Lock()
	defer w.starting.Unlock()
	if w.Has(kind) || w.isRefused(kind) {
		return w.Has(kind), nil
	}
	_, err := w.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if err == nil && kind.NewRight {
		err = w.mayList(ctx, kind)
	}
	if err == nil {
		err = w.start(ctx, kind)
	}
	switch {
	case meta.IsNoMatchError(err):
		return false, nil
	case apierrors.IsForbidden(err):
		w.refusals.Set(kind, true, RightsInterval)
		return false, nil
	case err != nil:
		return false, fmt.Errorf("watch %s: %w", kind.Kind, err)
	}
	w.started.Store(kind, true)
	return true, nil
}

// Unavailable returns the problem of a child whose kind is not installed, or not permitted.
func (w *watches) Unavailable(ref kinds.Ref) error {
	if w.isRefused(ref.Kind) || ref.Kind.Provider == "" {
		return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
			"%s cannot be applied, because the operator has no rights for this kind: ask the platform team to update its role", ref)
	}
	return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
		"%s needs %s, which is not installed: ask the platform team", ref, ref.Kind.Provider)
}
