// Package optional watches kinds that may be installed, or permitted, only after the operator has started.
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

// refusalInterval is the time between two attempts to watch a kind after a refusal.
const refusalInterval = 30 * time.Second

// Kind is a schema.GroupVersionKind, or a type that embeds one.
type Kind interface {
	comparable
	GroupKind() schema.GroupKind
	GroupVersion() schema.GroupVersion
}

// Watches starts the watch of each kind once, at its first use after it is installed. Several workers may use it at once.
type Watches[K Kind] struct {
	mapper meta.RESTMapper
	start  func(context.Context, K) error

	starting sync.Mutex
	started  sync.Map
	// refusals has the kinds whose start was forbidden a moment ago.
	refusals *utilcache.Expiring
}

// NewWatches returns watches of which none has started. start may return Forbidden for a kind that must not be watched yet.
func NewWatches[K Kind](mapper meta.RESTMapper, start func(context.Context, K) error) *Watches[K] {
	return &Watches[K]{mapper: mapper, start: start, refusals: utilcache.NewExpiring()}
}

// Has reports whether a kind is watched.
func (w *Watches[K]) Has(kind K) bool {
	_, found := w.started.Load(kind)
	return found
}

// IsRefused reports whether the watch of a kind was forbidden a moment ago.
func (w *Watches[K]) IsRefused(kind K) bool {
	_, found := w.refusals.Get(kind)
	return found
}

// Ensure watches a kind if it is installed and permitted, and reports whether the kind is watched.
func (w *Watches[K]) Ensure(ctx context.Context, kind K) (bool, error) {
	if w.Has(kind) {
		return true, nil
	}
	// The mapper may send a request, for which the other workers must not wait.
	_, err := w.mapper.RESTMapping(kind.GroupKind(), kind.GroupVersion().Version)
	if err == nil {
		err = w.startOnce(ctx, kind)
	}
	if err != nil && !meta.IsNoMatchError(err) && !apierrors.IsForbidden(err) {
		return false, fmt.Errorf("watch %s: %w", kind.GroupKind().Kind, err)
	}
	return w.Has(kind), nil
}

// EnsureAll calls Ensure for each kind.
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
	if w.Has(kind) || w.IsRefused(kind) {
		return nil
	}
	err := w.start(ctx, kind)
	switch {
	case err == nil:
		w.started.Store(kind, true)
	case apierrors.IsForbidden(err):
		w.refusals.Set(kind, true, refusalInterval)
	}
	return err
}
