package faults

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"reflect"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// process is one process of the operator. It is the manager to which controllers.Register adds the controllers, and runs
// nothing by itself: the run says what is reconciled, and waits for the end.
type process struct {
	manager.Manager // what is not implemented here is not called before the start
	run             *run
	cached, live    *world.Client
	controllers     map[string]reconcile.Reconciler
	// reconciling is the object of the latest reconcile.
	reconciling world.ID
	// ended is true after a crash. Nothing passes send any more.
	ended bool
	// life is cancelled by terminate.
	life      context.Context
	terminate context.CancelFunc
}

// start starts a process of the operator in place of the one that runs.
func (r *run) start() {
	p := &process{run: r, controllers: map[string]reconcile.Reconciler{}}
	p.cached = &world.Client{World: r.world, Cache: &r.cache, Send: p.kubernetes, Manager: "terdut-operator"}
	p.live = &world.Client{World: r.world, Send: p.kubernetes}
	p.life, p.terminate = context.WithCancel(context.Background())
	must(controllers.Register(p.life, p, controllers.Options{
		Modules: []string{"terdut", "steward", "tend"}, Resync: resync, Transport: p, ServerQPS: 1000, ServerBurst: 1000,
		Unlabeled: &world.Client{World: r.world, Cache: &r.cache, Unlabeled: true},
		Site:      r.site,
	}))
	r.operator = p
	r.wake()
}

func (p *process) reconcile(id world.ID) (reconcile.Result, error) {
	p.reconciling = id
	log := p.GetLogger().WithValues("object", id)
	ending, cancel := context.WithCancel(logf.IntoContext(p.life, log))
	defer cancel()
	result, err := p.controllers[strings.ToLower(id.Kind)].Reconcile(ending, reconcile.Request{NamespacedName: id.NamespacedName})
	if id.Kind == "App" { // it has more controllers, whose writes are events for the first
		before := p.run.world.Revision
		for _, name := range []string{"app_cost", "app_review"} {
			next, nextErr := p.controllers[name].Reconcile(ending, reconcile.Request{NamespacedName: id.NamespacedName})
			err = errors.Join(err, nextErr)
			result.RequeueAfter = min(result.RequeueAfter, cmp.Or(next.RequeueAfter, resync))
		}
		if p.run.world.Revision != before {
			result.RequeueAfter = 0
		}
	}
	if err != nil {
		log.Error(err, "Reconciler error")
	}
	return result, err
}

// Add implements manager.Manager. Only a field has the name of a controller.
func (p *process) Add(r manager.Runnable) error {
	if c, ok := r.(reconcile.Reconciler); ok {
		p.controllers[reflect.ValueOf(c).Elem().FieldByName("Name").String()] = c
	}
	return nil
}

// GetClient implements manager.Manager, as all below.
func (p *process) GetClient() client.Client { return p.cached }

func (p *process) GetAPIReader() client.Reader { return p.live }

func (p *process) GetFieldIndexer() client.FieldIndexer { return p.live }

func (p *process) GetScheme() *runtime.Scheme { return p.live.Scheme() }

func (p *process) GetRESTMapper() meta.RESTMapper { return p.run.mapper }

func (*process) GetCache() cache.Cache { return nil }

func (*process) GetConfig() *rest.Config { return &rest.Config{Host: "http://kubernetes.invalid"} }

func (*process) GetHTTPClient() *http.Client { return &http.Client{} }

func (p *process) GetEventRecorder(string) recorder.EventRecorder { return p.run }

func (p *process) GetLogger() logr.Logger {
	return funcr.New(func(prefix, args string) { p.run.log.WriteString(prefix + args + "\n") }, funcr.Options{Verbosity: 10})
}

func (*process) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: ptr.To(true), RecoverPanic: ptr.To(false), ReconciliationTimeout: 2 * time.Minute}
}
