// Package controllers is the list of everything that the operator runs.
package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/discovery"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/scope"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/app"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/opencost"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/review"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/alertsource"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/deadman"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/escalation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/team"
)

const (
	// workers is the number of objects of a kind that are reconciled at the same time.
	workers = 10
	// reconcileTimeout ends a reconcile that hangs.
	reconcileTimeout = 2 * time.Minute
)

// Options of the controllers.
type Options struct {
	// Modules to run; terdut if empty.
	Modules []string
	// Resync is the time between two reconciles of a settled object.
	Resync time.Duration
	// Namespaces to watch; all if empty. The manager needs the same ones.
	Namespaces []string
	// Unreadable are the further namespaces that [NamespaceCheck] has skipped.
	Unreadable []string
	// ServerQPS and ServerBurst limit the requests to one terdut-server. Default 200 and 400.
	ServerQPS   float64
	ServerBurst int
	// ServerFailures in a row open the circuit breaker of a server, and ServerProbePause later
	// one request is let through. Default 3 and 1s.
	ServerFailures   int
	ServerProbePause time.Duration
	// DefaultGateway, as namespace/name, is for TerdutServers that name only a listener.
	DefaultGateway string
	// Proxy is the forward proxy for calls to servers; nil means none.
	Proxy *url.URL
	// Site are the settings of module steward.
	Site site.Settings
	// Now, AllowLoopback and Transport are for tests: the clock, servers on loopback
	// addresses, and what replaces the network towards servers.
	Now           func() time.Time
	AllowLoopback bool
	Transport     http.RoundTripper
	// Unlabeled is for tests whose caches do not run: it replaces reads from the second cache.
	Unlabeled client.Reader
	// DiscoveryInterval is for tests that install a kind: it replaces the time for which a missing kind is remembered.
	DiscoveryInterval time.Duration
}

// modules has a function for each module that adds its controllers to the manager. allSecrets is
// a cache with the metadata of all Secrets.
var modules = map[string]func(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error{
	"terdut": registerTerdut, "steward": registerSteward, "tend": registerTend,
}

// kindsByModule are the resources of each module whose conditions are exported as metrics.
var kindsByModule = map[string]map[string]client.ObjectList{
	"terdut": {
		"TerdutServer":         &v1alpha1.TerdutServerList{},
		"TerdutTeam":           &v1alpha1.TerdutTeamList{},
		"TerdutEscalationRule": &v1alpha1.TerdutEscalationRuleList{},
		"TerdutDeadmanSwitch":  &v1alpha1.TerdutDeadmanSwitchList{},
		"TerdutAlertSource":    &v1alpha1.TerdutAlertSourceList{},
	},
	"steward": {"Application": &stewardv1alpha1.ApplicationList{}},
	"tend":    {"App": &tendv1alpha1.AppList{}},
}

// CheckModules returns an error for a module that does not exist.
func CheckModules(names []string) error {
	for _, name := range names {
		if modules[name] == nil {
			return fmt.Errorf("no module %q: choose from %s", name, strings.Join(slices.Sorted(maps.Keys(modules)), ", "))
		}
	}
	return nil
}

// Register adds the controllers of all modules to the manager.
func Register(ctx context.Context, mgr ctrl.Manager, o Options) error {
	if len(o.Modules) == 0 {
		o.Modules = []string{"terdut"}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if err := CheckModules(o.Modules); err != nil {
		return err
	}
	if m, ok := mgr.GetRESTMapper().(*mapper); ok && o.DiscoveryInterval != 0 {
		m.interval = o.DiscoveryInterval
	}
	allSecrets, err := unlabeled(mgr, o.Namespaces)
	if err != nil {
		return err
	}
	exported := &status.Metrics{Client: mgr.GetClient(), Kinds: map[string]client.ObjectList{}}
	for _, name := range o.Modules {
		if err = modules[name](ctx, mgr, o, allSecrets); err != nil {
			return fmt.Errorf("set up module %s: %w", name, err)
		}
		maps.Copy(exported.Kinds, kindsByModule[name])
	}
	return errors.Join(export(exported), export(apply.DriftCorrected), export(watchErrors))
}

func registerTerdut(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error {
	if err := errors.Join(record.Index(ctx, mgr.GetFieldIndexer()), export(terdut.Requests), export(lifecycle.Released)); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, v1alpha1.ManagedBy, v1alpha1.Domain)
	if err != nil {
		return err
	}
	c, live := mgr.GetClient(), mgr.GetAPIReader()
	clients := terdut.New(terdut.Options{
		Reader: c, Live: live, Resync: o.Resync, QPS: o.ServerQPS, Burst: o.ServerBurst, Now: o.Now,
		Failures: o.ServerFailures, ProbePause: o.ServerProbePause,
		Proxy: o.Proxy, APIServers: apiServers(mgr.GetConfig()), AllowLoopback: o.AllowLoopback, Transport: o.Transport,
	})
	resolver := &access.Resolver{Cache: c, Live: live, Servers: clients, Scope: o.Namespaces, Unreadable: o.Unreadable}
	watches := &lifecycle.Watches{Cache: c, Scope: o.Namespaces}

	servers := &server.Reconciler{
		Client: c, Live: live, Access: resolver, Servers: clients, Teams: watches, Status: reporter, DefaultGateway: o.DefaultGateway,
		Applier: &apply.Applier{Client: c, Live: live, Resync: o.Resync, Now: o.Now},
		Keys:    &operatorkey.Keeper{Client: c, Live: resolver.Scope.Reader(live), Servers: clients, Now: o.Now},
	}
	teams := &team.Reconciler{Access: resolver, Status: reporter, Keys: team.Keys{
		Outbox: &secrets.Outbox{Client: c, Live: live, Condition: v1alpha1.ConditionCredentialsReady},
		Access: resolver, Unlabeled: cmp.Or[client.Reader](o.Unlabeled, allSecrets),
	}}
	rules := &escalation.Kind{}
	switches := &deadman.Kind{}
	sources := &alertsource.Kind{Secrets: &secrets.Outbox{Client: c, Live: live, Condition: v1alpha1.ConditionSynced}}
	return errors.Join(
		servers.SetupWithManager(ctx, mgr, allSecrets),
		watches.ForTeams(mgr).Owns(&corev1.Secret{}).Complete(logging.Reconciles(teams)),
		watches.ForMembers(mgr, rules.New()).
			Complete(logging.Reconciles(lifecycle.NewReconciler(rules, resolver, reporter))),
		watches.ForMembers(mgr, switches.New()).
			Complete(logging.Reconciles(lifecycle.NewReconciler(switches, resolver, reporter))),
		watches.ForMembers(mgr, sources.New()).
			// With deletionPolicy Orphan, the webhook Secret has no owner reference.
			Watches(&corev1.Secret{}, apply.EnqueueOwner("TerdutAlertSource", false)).
			Complete(logging.Reconciles(lifecycle.NewReconciler(sources, resolver, reporter))),
	)
}

func registerSteward(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error {
	c, live := mgr.GetClient(), mgr.GetAPIReader()
	if err := export(&application.Metrics{Client: c}); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, "steward", stewardv1alpha1.Domain)
	if err != nil {
		return err
	}
	apps := &application.Reconciler{
		Client: c, Live: live, Applier: &apply.Applier{Client: c, Live: live, Resync: o.Resync, Now: o.Now}, Site: o.Site,
		Unlabeled: cmp.Or[client.Reader](o.Unlabeled, allSecrets), ClusterWide: len(o.Namespaces) == 0, Namespaces: o.Namespaces,
		Status: reporter,
	}
	return apps.SetupWithManager(ctx, mgr, allSecrets)
}

func registerTend(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error {
	if len(o.Namespaces) > 0 {
		return errors.New("its Apps are namespaces of their own: watch all namespaces")
	}
	c, live := mgr.GetClient(), mgr.GetAPIReader()
	if err := export(&app.Metrics{Client: c}); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, "tend", tendv1alpha1.Domain)
	if err != nil {
		return err
	}
	apps := &app.Reconciler{
		Client: c, Live: live, Applier: &apply.Applier{Client: c, Live: live, Resync: o.Resync, Now: o.Now},
		Status: reporter,
	}
	openCost := &opencost.Cache{HTTP: &http.Client{Timeout: app.CostTimeout, Transport: o.Transport}, Now: o.Now}
	costs := &app.CostReconciler{Client: c, Status: apps.Status, Costs: openCost}
	reviews := &review.Reconciler{
		Client: c, Live: live, Secrets: cmp.Or[client.Reader](o.Unlabeled, allSecrets), Status: apps.Status,
		Git: gitprovider.NewClients(o.Transport, o.Now), Polls: utilcache.NewExpiring(),
	}
	return errors.Join(apps.SetupWithManager(ctx, mgr, allSecrets), costs.SetupWithManager(mgr), app.SetupReviews(mgr, allSecrets, reviews))
}

// newReporter returns the Reporter of a module. name is the source of its Events.
func newReporter(mgr ctrl.Manager, o Options, name, domain string) (*status.Reporter, error) {
	served, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("set up discovery: %w", err)
	}
	reporter := &status.Reporter{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Recorder: mgr.GetEventRecorder(name),
		Resync: o.Resync, Domain: domain, Now: o.Now,
		Namespaced: len(o.Namespaces) > 0, Discovery: served.RESTClient(),
	}
	if !reporter.Namespaced { // else there is no right to watch Namespaces
		reporter.Recorder = namespaceRecorder{next: reporter.Recorder, cache: reporter.Client}
	}
	// The log also has the Events that namespaceRecorder drops.
	reporter.Recorder = logging.Recorder{Next: reporter.Recorder, Scheme: mgr.GetScheme(), Log: mgr.GetLogger()}
	return reporter, nil
}

// export adds metrics to those of the manager. The registry is global: with several managers in a
// process, as in tests, one of them counts.
func export(collector prometheus.Collector) error {
	metrics.Registry.Unregister(collector)
	err := metrics.Registry.Register(collector)
	if errors.As(err, &prometheus.AlreadyRegisteredError{}) {
		return nil
	}
	return err
}

// Scheme has every type that the operator reads and writes.
func Scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	utilruntime.Must(stewardv1alpha1.AddToScheme(s))
	utilruntime.Must(tendv1alpha1.AddToScheme(s))
	return s
}

// NewManager returns a manager that logs its writes at the debug level. An object that cannot be decoded does not stop
// its clients and caches.
func NewManager(cfg *rest.Config, options ctrl.Options) (ctrl.Manager, error) {
	cfg = decode.Config(cfg, options.Scheme, ctrl.Log.WithName("decode"))
	cfg.Wrap(logging.KubernetesWrites)
	return ctrl.NewManager(cfg, options)
}

// ManagerOptions returns the options of a manager that Register can be called with; the
// caller adds addresses and leader election. Without namespaces, all are watched.
//
// Of all kinds that the operator applies, the cache has the objects with its label. What
// it does not show is read live before its absence means anything. It has all autoscalers, and all
// objects of other operators. Children keep their managedFields, by which drift is found.
func ManagerOptions(namespaces ...string) ctrl.Options {
	scheme := Scheme()
	return ctrl.Options{
		Scheme:         scheme,
		MapperProvider: newMapper,
		Client:         client.Options{FieldOwner: apply.FieldManager, Cache: &client.CacheOptions{Unstructured: true}},
		Cache: cache.Options{
			DefaultNamespaces:        scope.Namespaces(namespaces).Cached(),
			NewInformer:              newInformer,
			DefaultWatchErrorHandler: countWatchError,
			// Not an entry in ByObject: with one, the manager does not start where HTTPRoutes are not installed.
			DefaultTransform: trim,
			ByObject:         onlyOurs(scheme),
		},
		Controller: config.Controller{MaxConcurrentReconciles: workers, ReconciliationTimeout: reconcileTimeout},
	}
}

// onlyOurs returns the options of the kinds whose objects are cached only with our label.
func onlyOurs(scheme *runtime.Scheme) map[client.Object]cache.ByObject {
	ours := labels.SelectorFromSet(labels.Set{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
	// The other modules share most of their kinds with Applications. These are the rest.
	objects := []client.Object{&corev1.Secret{}, &corev1.ResourceQuota{}, &corev1.LimitRange{}, &rbacv1.RoleBinding{}}
	for _, kind := range kinds.Children {
		if kind.Provider == "" && !kind.Unfiltered {
			object, err := scheme.New(kind.GroupVersionKind)
			utilruntime.Must(err)
			objects = append(objects, object.(client.Object))
		}
	}
	options := map[client.Object]cache.ByObject{&appsv1.ControllerRevision{}: {Label: ours, Transform: trimRevision}}
	for _, object := range objects {
		options[object] = cache.ByObject{Label: ours, Transform: trim}
	}
	return options
}

// unlabeled returns a second cache, with the metadata of all Secrets and ConfigMaps, the default ServiceAccounts
// and the pods of highly available caches: they do not have our label, and a cache has one filter for a kind.
// Of the metadata it keeps names, versions and the hostnames and issuers of certificates only; kubectl puts whole values
// into an annotation.
func unlabeled(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	ofCaches, err := labels.Parse(spec.LabelFailover)
	if err != nil {
		return nil, err
	}
	all, err := cluster.New(mgr.GetConfig(), func(o *cluster.Options) {
		o.Scheme = mgr.GetScheme()
		o.HTTPClient = mgr.GetHTTPClient()
		o.Cache = cache.Options{DefaultNamespaces: scope.Namespaces(namespaces).Cached(), DefaultTransform: func(o any) (any, error) {
			if obj, ok := o.(client.Object); ok {
				obj.SetAnnotations(route.CachedAnnotations(obj))
				obj.SetLabels(nil)
				obj.SetOwnerReferences(nil)
				obj.SetManagedFields(nil)
			}
			return o, nil
		}}
		o.Cache.NewInformer = newInformer
		o.Cache.DefaultWatchErrorHandler = countWatchError
		o.Cache.ByObject = map[client.Object]cache.ByObject{
			&corev1.ServiceAccount{}: {Field: fields.OneTermEqualSelector("metadata.name", "default")},
			&corev1.Pod{}:            {Label: ofCaches, Transform: cache.TransformStripManagedFields()},
		}
		o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mgr.GetRESTMapper(), nil }
	})
	if err == nil {
		err = mgr.Add(all)
	}
	if err != nil {
		return nil, fmt.Errorf("set up the cache of Secrets: %w", err)
	}
	return all.GetCache(), nil
}

// apiServers returns host:port of the API server, as the operator and as pods reach it.
func apiServers(cfg *rest.Config) []string {
	host := cfg.Host
	if !strings.Contains(host, "://") {
		host = "https://" + host
	}
	var out []string
	if u, err := url.Parse(host); err == nil && u.Host != "" {
		port := u.Port()
		if port == "" {
			port = "443"
		}
		out = append(out, net.JoinHostPort(u.Hostname(), port))
	}
	if host := os.Getenv("KUBERNETES_SERVICE_HOST"); host != "" {
		out = append(out, net.JoinHostPort(host, os.Getenv("KUBERNETES_SERVICE_PORT")))
	}
	return slices.Compact(out)
}
