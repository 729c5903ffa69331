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

// Page sizes limit the memory of a list.
const (
	objectsPerPage = 250
	// An Application may have a megabyte of files.
	applicationsPerPage = 20
)

var watchErrors = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_operator_watch_errors_total", Help: "Failed attempts to list and watch a type of object.",
}, []string{"type"})

// countWatchError counts and logs a failed list or watch. No reconcile fails for it: the cache only gets older.
func countWatchError(ctx context.Context, r *toolscache.Reflector, err error) {
	watchErrors.WithLabelValues(strings.TrimPrefix(r.TypeDescription(), "*")).Inc()
	toolscache.DefaultWatchErrorHandler(ctx, r, err)
}

// pagingInformer is an informer that lists in pages, and transforms each page before it asks for the next. An API server that
// cannot stream a list would else send all objects at once, and none could be trimmed before the last has arrived.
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

// SetTransform implements toolscache.SharedInformer. A transform is required, and sees each listed object twice.
func (p *pagingInformer) SetTransform(transform toolscache.TransformFunc) error {
	p.transform = transform
	return p.SharedIndexInformer.SetTransform(transform)
}

// list returns the most recent version of all objects, transformed. It ignores the informer's options, because the API
// server ignores a limit with resourceVersion 0.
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
