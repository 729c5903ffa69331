package controllers

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
)

// applicationsPerPage limits the memory of a list. An Application may have a megabyte of files.
const applicationsPerPage = 20

var watchErrors = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_operator_watch_errors_total", Help: "Failed attempts to list and watch a type of object.",
}, []string{"type"})

// countWatchError counts and logs a failed list or watch. No reconcile fails for it: the cache only gets older.
func countWatchError(ctx context.Context, r *toolscache.Reflector, err error) {
	watchErrors.WithLabelValues(strings.TrimPrefix(r.TypeDescription(), "*")).Inc()
	toolscache.DefaultWatchErrorHandler(ctx, r, err)
}

// newInformer returns the usual informer, except that Applications are listed in pages. An API server that cannot stream a
// list would else send all of them at once, and none could be trimmed before the last has arrived.
func newInformer(
	source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers,
) toolscache.SharedIndexInformer {
	if _, isApplication := example.(*steward.Application); isApplication {
		whole := toolscache.ToListerWatcherWithContext(source)
		source = &toolscache.ListWatch{
			WatchFuncWithContext: whole.WatchWithContext,
			ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
				return listApplications(ctx, whole)
			},
		}
	}
	return toolscache.NewSharedIndexInformer(source, example, resync, indexers)
}

// listApplications returns the most recent version of all Applications, trimmed.
func listApplications(ctx context.Context, source toolscache.ListerWithContext) (*steward.ApplicationList, error) {
	all := &steward.ApplicationList{}
	options := metav1.ListOptions{Limit: applicationsPerPage}
	for {
		answer, err := source.ListWithContext(ctx, options)
		if err != nil {
			return nil, fmt.Errorf("list a page of Applications: %w", err)
		}
		page := answer.(*steward.ApplicationList)
		for i := range page.Items {
			application.Trim(&page.Items[i])
		}
		all.Items = append(all.Items, page.Items...)
		all.ResourceVersion = page.ResourceVersion
		if page.Continue == "" {
			return all, nil
		}
		options.Continue = page.Continue
	}
}
