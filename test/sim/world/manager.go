package world

import (
	"context"
	"fmt"
	"net/http"
	"reflect"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

// Manager is one process of the operator. It runs nothing by itself: the test says what is reconciled.
type Manager struct {
	manager.Manager // what is not implemented here is not called before the start
	// Controllers has the controllers by their names, such as terdutteam.
	Controllers map[string]reconcile.Reconciler
	// Cached and Live are the clients of the controllers.
	Cached, Live *Client

	// A test may change the following before Register.
	Mapper           meta.RESTMapper
	Log              logr.Logger
	ReconcileTimeout time.Duration
	Event            func(about runtime.Object, text string)
}

// cacheOptions are those of the operator. They are made once, because they come with a new scheme.
var cacheOptions = controllers.ManagerOptions().Cache

// NewManager returns a process without controllers, whose requests go through send, as in [Client]. It sets the operator's
// label selectors in view.
func (w *World) NewManager(view *Cache, send func(context.Context, string, func() error) error) *Manager {
	view.Labels = map[string]labels.Selector{}
	for object, selected := range cacheOptions.ByObject {
		view.Labels[known().types[reflect.TypeOf(object)].Kind] = selected.Label
	}
	live := &Client{World: w, Send: send}
	return &Manager{
		Controllers: map[string]reconcile.Reconciler{},
		Cached:      &Client{World: w, Cache: view, Send: send, Manager: "terdut-operator"},
		Live:        live,
		Mapper:      live.RESTMapper(),
		Log:         logr.Discard(),
	}
}

// Register adds the operator's controllers.
func (m *Manager) Register(ctx context.Context, options controllers.Options) {
	options.Unlabeled = &Client{World: m.Cached.World, Cache: m.Cached.Cache, Unlabeled: true}
	must(controllers.Register(ctx, m, options))
}

// Start returns a process of the operator with a cache that is never stale. Its Events go to event.
func (w *World) Start(
	ctx context.Context, options controllers.Options, send func(context.Context, string, func() error) error, event func(text string),
) *Manager {
	m := w.NewManager(&Cache{}, send)
	m.Event = func(_ runtime.Object, text string) { event(text) }
	m.Register(ctx, options)
	return m
}

// Add implements manager.Manager. Only a field has the name of a controller.
func (m *Manager) Add(r manager.Runnable) error {
	if controller, ok := r.(reconcile.Reconciler); ok {
		m.Controllers[reflect.ValueOf(controller).Elem().FieldByName("Name").String()] = controller
	}
	return nil
}

// GetClient implements manager.Manager.
func (m *Manager) GetClient() client.Client { return m.Cached }

// GetAPIReader implements manager.Manager.
func (m *Manager) GetAPIReader() client.Reader { return m.Live }

// GetFieldIndexer implements manager.Manager.
func (m *Manager) GetFieldIndexer() client.FieldIndexer { return m.Live }

// GetScheme implements manager.Manager.
func (m *Manager) GetScheme() *runtime.Scheme { return m.Live.Scheme() }

// GetRESTMapper implements manager.Manager.
func (m *Manager) GetRESTMapper() meta.RESTMapper { return m.Mapper }

// GetCache implements manager.Manager.
func (*Manager) GetCache() cache.Cache { return nil }

// GetConfig implements manager.Manager.
func (*Manager) GetConfig() *rest.Config { return &rest.Config{Host: "http://kubernetes.invalid"} }

// GetHTTPClient implements manager.Manager.
func (*Manager) GetHTTPClient() *http.Client { return &http.Client{} }

// GetLogger implements manager.Manager.
func (m *Manager) GetLogger() logr.Logger { return m.Log }

// GetControllerOptions implements manager.Manager.
func (m *Manager) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: new(true), RecoverPanic: new(false), ReconciliationTimeout: m.ReconcileTimeout}
}

// GetEventRecorder implements manager.Manager.
func (m *Manager) GetEventRecorder(string) recorder.EventRecorder { return m }

// Eventf implements events.EventRecorder.
func (m *Manager) Eventf(about, _ runtime.Object, kind, reason, _, note string, args ...any) {
	m.Event(about, fmt.Sprintf("%s %s: %s", kind, reason, fmt.Sprintf(note, args...)))
}

// AnnotatedEventf implements events.AnnotatedEventRecorder.
func (m *Manager) AnnotatedEventf(about, related runtime.Object, _ map[string]string, kind, reason, action, note string, args ...any) {
	m.Eventf(about, related, kind, reason, action, note, args...)
}
