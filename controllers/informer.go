package controllers

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// These page sizes limit how many untrimmed objects are in memory while an informer lists a kind.
const (
	objectsPerPage = 250
	// applicationsPerPage is smaller than the page size for other kinds, because the spec of one Application can
	// contain a megabyte of files.
	applicationsPerPage = 20
)

var watchErrors = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_operator_watch_errors_total", Help: "Failed attempts to list and watch a type of object.",
}, []string{"type"})

// countWatchError logs a failed list or watch, and counts it in a metric. Such a failure would otherwise be hard to
// notice, because reconciles continue to succeed with an increasingly stale cache.
func countWatchError(ctx context.Context, r *toolscache.Reflector, err error) {
	watchErrors.WithLabelValues(strings.TrimPrefix(r.TypeDescription(), "*")).Inc()
	toolscache.DefaultWatchErrorHandler(ctx, r, err)
}

// pagingInformer is an informer that lists objects in pages, and applies the cache's transform to each page before it
// requests the next one. This limits memory use if the API server does not support streaming lists. Such a server would
// otherwise send all objects in one response, and no object could be trimmed until the whole response had arrived.
type pagingInformer struct {
	toolscache.SharedIndexInformer
	source    toolscache.ListerWatcherWithContext
	pageSize  int64
	transform toolscache.TransformFunc
}

func newInformer(
	source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers,
) toolscache.SharedIndexInformer {
	p := &pagingInformer{source: toolscache.ToListerWatcherWithContext(source), pageSize: objectsPerPage}
	if _, isApplication := example.(*steward.Application); isApplication {
		p.pageSize = applicationsPerPage
	}
	paged := &toolscache.ListWatch{ListWithContextFunc: p.list, WatchFuncWithContext: p.source.WatchWithContext}
	p.SharedIndexInformer = toolscache.NewSharedIndexInformer(paged, example, resync, indexers)
	return p
}

// SetTransform implements toolscache.SharedInformer. A pagingInformer requires a transform. The transform must be
// idempotent, because it is applied to each listed object twice: once per page, and again by the embedded informer.
func (p *pagingInformer) SetTransform(transform toolscache.TransformFunc) error {
	p.transform = transform
	return p.SharedIndexInformer.SetTransform(transform)
}

// list returns the most recent version of all objects, with the transform applied to each. It does not use the
// informer's list options, because they can request resourceVersion 0, for which the API server ignores the page size.
func (p *pagingInformer) list(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
	all := &internalversion.List{}
	keep := func(item runtime.Object) error {
		trimmed, err := p.transform(item)
		if err == nil {
			all.Items = append(all.Items, trimmed.(runtime.Object))
		}
		return err
	}
	options := metav1.ListOptions{Limit: p.pageSize}
	for {
		page, err := p.source.ListWithContext(ctx, options)
		if err == nil {
			err = meta.EachListItemWithAlloc(page, keep)
		}
		if err != nil {
			return nil, fmt.Errorf("list a page: %w", err)
		}
		position := page.(metav1.ListInterface)
		all.ResourceVersion = position.GetResourceVersion()
		options.Continue = position.GetContinue()
		if options.Continue == "" {
			return all, nil
		}
	}
}
