package world

import (
	"context"
	"fmt"
	"net/http"
	"reflect"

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

	cached, live *Client
	event        func(text string)
}

// cacheOptions are those of the operator. They are made once, because they come with a new scheme.
var cacheOptions = controllers.ManagerOptions().Cache

// Start returns a process of the operator with a cache that is never stale. Its requests go through send, as in [Client], and its
// Events to event.
func (w *World) Start(
	ctx context.Context, options controllers.Options, send func(context.Context, string, func() error) error, event func(text string),
) *Manager {
	labeled := &Cache{Labels: map[string]labels.Selector{}}
	for object, selected := range cacheOptions.ByObject {
		labeled.Labels[known().types[reflect.TypeOf(object)].Kind] = selected.Label
	}
	m := &Manager{
		Controllers: map[string]reconcile.Reconciler{},
		cached:      &Client{World: w, Cache: labeled, Send: send, Manager: "terdut-operator"},
		live:        &Client{World: w, Send: send},
		event:       event,
	}
	options.Unlabeled = &Client{World: w, Cache: labeled, Unlabeled: true}
	must(controllers.Register(ctx, m, options))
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
func (m *Manager) GetClient() client.Client { return m.cached }

// GetAPIReader implements manager.Manager.
func (m *Manager) GetAPIReader() client.Reader { return m.live }

// GetFieldIndexer implements manager.Manager.
func (m *Manager) GetFieldIndexer() client.FieldIndexer { return m.live }

// GetScheme implements manager.Manager.
func (m *Manager) GetScheme() *runtime.Scheme { return m.live.Scheme() }

// GetRESTMapper implements manager.Manager.
func (m *Manager) GetRESTMapper() meta.RESTMapper { return m.live.RESTMapper() }

// GetCache implements manager.Manager.
func (*Manager) GetCache() cache.Cache { return nil }

// GetConfig implements manager.Manager.
func (*Manager) GetConfig() *rest.Config { return &rest.Config{Host: "http://kubernetes.invalid"} }

// GetHTTPClient implements manager.Manager.
func (*Manager) GetHTTPClient() *http.Client { return &http.Client{} }

// GetLogger implements manager.Manager.
func (*Manager) GetLogger() logr.Logger { return logr.Discard() }

// GetControllerOptions implements manager.Manager.
func (*Manager) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: new(true), RecoverPanic: new(false)}
}

// GetEventRecorder implements manager.Manager.
func (m *Manager) GetEventRecorder(string) recorder.EventRecorder { return m }

// Eventf implements events.EventRecorder.
func (m *Manager) Eventf(_, _ runtime.Object, kind, reason, _, note string, args ...any) {
	m.event(fmt.Sprintf("%s %s: %s", kind, reason, fmt.Sprintf(note, args...)))
}

// AnnotatedEventf implements events.AnnotatedEventRecorder.
func (m *Manager) AnnotatedEventf(about, related runtime.Object, _ map[string]string, kind, reason, action, note string, args ...any) {
	m.Eventf(about, related, kind, reason, action, note, args...)
}
