// Package optional starts watches on demand, for kinds whose CRDs or RBAC permissions may only be installed after the
// operator has started.
package optional

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
)

// PollInterval is how often a controller checks again while it waits for something that may not be watched, such as an
// object whose CRD is not installed yet.
const PollInterval = 30 * time.Second

// forbiddenRetryInterval is how long to wait before trying again to watch a kind after a Forbidden error.
const forbiddenRetryInterval = 30 * time.Second

// Kind identifies a kind of Kubernetes object. It is satisfied by schema.GroupVersionKind and by types that embed it.
type Kind interface {
	comparable
	GroupKind() schema.GroupKind
	GroupVersion() schema.GroupVersion
}

// Watches starts at most one watch per kind, the first time that the kind is needed after it has been installed. It is
// safe for concurrent use.
type Watches[K Kind] struct {
	mapper meta.RESTMapper
	start  func(context.Context, K) error

	starting sync.Mutex
	started  sync.Map
	// forbidden contains the kinds whose watch recently failed to start with a Forbidden error.
	forbidden *utilcache.Expiring
}

// NewWatches returns a Watches that calls the start function to begin watching a kind. That function may return a
// Forbidden error if the operator is not yet permitted to watch the kind.
func NewWatches[K Kind](mapper meta.RESTMapper, start func(context.Context, K) error) *Watches[K] {
	return &Watches[K]{mapper: mapper, start: start, forbidden: utilcache.NewExpiring()}
}

// Has reports whether the watch for a kind has been started.
func (w *Watches[K]) Has(kind K) bool {
	_, found := w.started.Load(kind)
	return found
}

// IsForbidden reports whether a recent attempt to watch the kind failed with a Forbidden error.
func (w *Watches[K]) IsForbidden(kind K) bool {
	_, found := w.forbidden.Get(kind)
	return found
}

// Ensure starts the watch for a kind unless it is already running, and reports whether the kind is now watched. It
// returns false without an error if the kind is not installed or the operator is not permitted to watch it.
func (w *Watches[K]) Ensure(ctx context.Context, kind K) (bool, error) {
	if w.Has(kind) {
		return true, nil
	}
	// Look up the kind before taking the lock. The REST mapper may send a discovery request, which must not block other
	// workers.
	_, err := w.mapper.RESTMapping(kind.GroupKind(), kind.GroupVersion().Version)
	if err == nil {
		err = w.startOnce(ctx, kind)
	}
	if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsForbidden(err) {
		return false, fmt.Errorf("watch %s: %w", kind.GroupKind().Kind, err)
	}
	return w.Has(kind), nil
}

// EnsureAll calls [Watches.Ensure] for each kind, and joins the errors.
func (w *Watches[K]) EnsureAll(ctx context.Context, kinds ...K) (errs error) {
	for _, kind := range kinds {
		_, err := w.Ensure(ctx, kind)
		errs = errors.Join(errs, err)
	}
	return errs
}

func (w *Watches[K]) startOnce(ctx context.Context, kind K) error {
	w.starting.Lock()
	defer w.starting.Unlock()
	if w.Has(kind) || w.IsForbidden(kind) {
		return nil
	}
	err := w.start(ctx, kind)
	switch {
	case err == nil:
		w.started.Store(kind, true)
	case apierrors.IsForbidden(err):
		w.forbidden.Set(kind, true, forbiddenRetryInterval)
	}
	return err
}
