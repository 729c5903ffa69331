package application

import (
	"context"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// rightsInterval is the time between two attempts to list a kind after a refusal.
const rightsInterval = 30 * time.Second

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

func newWatches(mapper meta.RESTMapper, mayList, start func(context.Context, *kinds.Kind) error) *watches {
	return &watches{mapper: mapper, mayList: mayList, start: start, refusals: utilcache.NewExpiring()}
}

func (w *watches) has(kind *kinds.Kind) bool {
	_, found := w.started.Load(kind)
	return found
}

func (w *watches) isRefused(kind *kinds.Kind) bool {
	_, found := w.refusals.Get(kind)
	return found
}

// ensure watches a kind if it is installed and may be listed, and reports whether it does. A cache that is refused
// would never fill, and so stop all reconciles.
func (w *watches) ensure(ctx context.Context, kind *kinds.Kind) (bool, error) {
	if w.has(kind) {
		return true, nil
	}
	w.starting.Lock()
	defer w.starting.Unlock()
	if w.has(kind) || w.isRefused(kind) {
		return w.has(kind), nil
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
		w.refusals.Set(kind, true, rightsInterval)
		return false, nil
	case err != nil:
		return false, fmt.Errorf("watch %s: %w", kind.Kind, err)
	}
	w.started.Store(kind, true)
	return true, nil
}

// unavailable returns the problem of a child whose kind is not installed, or not permitted.
func (w *watches) unavailable(ref kinds.Ref) error {
	if w.isRefused(ref.Kind) || ref.Kind.Provider == "" {
		return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
			"%s cannot be applied, because the operator has no rights for this kind: ask the platform team to update its role", ref)
	}
	return status.Waiting("", v1alpha1.ReasonDependencyNotInstalled,
		"%s needs %s, which is not installed: ask the platform team", ref, ref.Kind.Provider)
}

// mayList lists one object of a kind wherever its cache would, and returns the first error.
func (r *Reconciler) mayList(ctx context.Context, kind *kinds.Kind) error {
	attempt, cancel := context.WithTimeout(ctx, rightsInterval)
	defer cancel()
	namespaces := r.Namespaces
	if r.ClusterWide {
		namespaces = []string{metav1.NamespaceAll}
	}
	for _, namespace := range namespaces {
		list := newList(kind)
		if err := r.Live.List(attempt, list, client.InNamespace(namespace), client.Limit(1)); err != nil {
			return err
		}
	}
	return nil
}
