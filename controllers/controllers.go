// Package controllers assembles the operator. It configures the controller-runtime manager and its caches, and
// registers the controllers of the enabled modules. There are three modules: terdut manages terdut-servers and their
// on-call configuration, steward runs Applications, and tend manages sandboxes (Apps).
//
// Start reading at [ManagerOptions], which configures the caches, and [Register], which creates the reconcilers and
// their dependencies. A caller passes the result of ManagerOptions to [NewManager], and that manager to Register.
//
// Two properties of the caches matter to every controller:
//   - For most built-in kinds, the manager's cache only contains objects with the operator's label. An object that is
//     missing from the cache may still exist, so a controller must read it from the API server before it acts on its
//     absence.
//   - Cached objects are trimmed to save memory, and may share their label maps. They must never be modified in place.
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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/app"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/opencost"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/review"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/alertsource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/announce"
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
	// workers is the number of objects of one kind that are reconciled concurrently.
	workers = 10
	// reconcileTimeout is the time after which the context of a reconcile is canceled.
	reconcileTimeout = 2 * time.Minute
)

// Options configures the controllers that [Register] adds to a manager.
type Options struct {
	// Modules lists the modules to run. If it is empty, only the terdut module runs.
	Modules []string
	// Resync is the interval at which an object is reconciled again when nothing has changed.
	Resync time.Duration
	// Namespaces lists the namespaces to watch. If it is empty, all namespaces are watched. The same list must be
	// passed to [ManagerOptions].
	Namespaces []string
	// Unreadable lists the namespaces that the operator was configured to watch, but that [NamespaceCheck] skipped
	// because the operator may not read them. They are not included in Namespaces.
	Unreadable []string
	// ServerQPS and ServerBurst limit the rate of requests to each terdut-server. They default to 200 and 400.
	ServerQPS   float64
	ServerBurst int
	// ServerFailures is the number of consecutive failed requests that opens the circuit breaker of a terdut-server.
	// ServerProbePause is how long the breaker stays open before it allows one trial request. They default to 3 and one
	// second.
	ServerFailures   int
	ServerProbePause time.Duration
	// DefaultGateway is the Gateway, as namespace/name, for TerdutServers that specify a listener but no Gateway.
	DefaultGateway string
	// Proxy is the forward proxy for requests to terdut-servers. If it is nil, no proxy is used.
	Proxy *url.URL
	// Site contains the site settings, which configure the steward module for this cluster.
	Site site.Settings
	// Now, AllowLoopback and Transport are only set by tests. Now replaces the clock, and AllowLoopback permits
	// terdut-servers on loopback addresses. Transport replaces the HTTP transport for requests to terdut-servers,
	// OpenCost and Git servers.
	Now           func() time.Time
	AllowLoopback bool
	Transport     http.RoundTripper
	// Unlabeled is only set by tests that do not start the caches. It replaces reads from the cache that contains
	// objects without the operator's label.
	Unlabeled client.Reader
	// DiscoveryInterval overrides how long the REST mapper remembers whether a kind is installed. It is only set by
	// tests that install a CRD while the operator is running.
	DiscoveryInterval time.Duration
}

// modules maps the name of each module to the function that adds its controllers to the manager. The allSecrets
// parameter is a cache that contains the metadata of all Secrets.
var modules = map[string]func(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error{
	"terdut": registerTerdut, "steward": registerSteward, "tend": registerTend,
}

// kindsByModule lists, for each module, the custom resource kinds whose conditions are exported as metrics.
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

// CheckModules returns an error if one of the names is not the name of a module.
func CheckModules(names []string) error {
	for _, name := range names {
		if modules[name] == nil {
			return fmt.Errorf("unknown module %q: choose from %s",
				name, strings.Join(slices.Sorted(maps.Keys(modules)), ", "))
		}
	}
	return nil
}

// Register adds the controllers of the modules listed in o.Modules to the manager, and registers their metrics.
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
	allSecrets, err := newUnlabeledCache(mgr, o.Namespaces)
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
	if err := errors.Join(record.Index(ctx, mgr.GetFieldIndexer()), export(terdut.Requests), export(lifecycle.SkippedCleanups)); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, v1alpha1.ManagedBy, v1alpha1.Domain, announce.Conditions)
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
			// Watch the webhook Secret through its owner annotation, because it has no owner reference if the alert
			// source's deletionPolicy is Orphan.
			Watches(&corev1.Secret{}, apply.EnqueueOwner("TerdutAlertSource", false)).
			Complete(logging.Reconciles(lifecycle.NewReconciler(sources, resolver, reporter))),
	)
}

func registerSteward(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error {
	c, live := mgr.GetClient(), mgr.GetAPIReader()
	if err := export(&application.Metrics{Client: c}); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, "steward", stewardv1alpha1.Domain, application.Announcements)
	if err != nil {
		return err
	}
	apps := &application.Reconciler{
		Client: c, Live: live, Applier: &apply.Applier{Client: c, Live: live, Resync: o.Resync, Now: o.Now}, Site: o.Site,
		Unlabeled: cmp.Or[client.Reader](o.Unlabeled, allSecrets), ClusterWide: len(o.Namespaces) == 0, Namespaces: o.Namespaces,
		Status: reporter,
	}
	if err = apps.SetupWithManager(ctx, mgr, allSecrets); err != nil {
		return err
	}
	images := &staging.Reconciler{Client: c, Reader: apps.Reader(), Recorder: reporter.Recorder, Namespaces: o.Namespaces}
	return errors.Join(export(images), images.SetupWithManager(mgr))
}

func registerTend(ctx context.Context, mgr ctrl.Manager, o Options, allSecrets cache.Cache) error {
	if len(o.Namespaces) > 0 {
		return errors.New("each App has its own namespace, so this module must watch all namespaces. Remove " +
			"--watch-namespaces")
	}
	c, live := mgr.GetClient(), mgr.GetAPIReader()
	if err := export(&app.Metrics{Client: c}); err != nil {
		return err
	}
	reporter, err := newReporter(mgr, o, "tend", tendv1alpha1.Domain, app.Announcements)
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

// newReporter returns the status.Reporter for a module. The name parameter is reported as the source of the module's
// Events, and domain is the prefix of its annotations and finalizer.
func newReporter(
	mgr ctrl.Manager, o Options, name, domain string, announcements status.Announcements,
) (*status.Reporter, error) {
	served, err := discovery.NewDiscoveryClientForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, fmt.Errorf("set up discovery: %w", err)
	}
	reporter := &status.Reporter{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Recorder: mgr.GetEventRecorder(name),
		Resync: o.Resync, Domain: domain, Now: o.Now, Announce: announcements,
		Namespaced: len(o.Namespaces) > 0, Discovery: served.RESTClient(),
	}
	// namespaceRecorder watches Namespaces, which the operator is only permitted to do if it runs cluster-wide.
	if !reporter.Namespaced {
		reporter.Recorder = namespaceRecorder{next: reporter.Recorder, cache: reporter.Client}
	}
	// Wrap the recorder for logging last, so that the log also contains the Events that namespaceRecorder drops.
	reporter.Recorder = logging.Recorder{Next: reporter.Recorder, Scheme: mgr.GetScheme(), Log: mgr.GetLogger()}
	return reporter, nil
}

// export registers a collector in controller-runtime's metrics registry. That registry is global. If a process runs
// several managers, as tests do, only the collector of one manager is exported.
func export(collector prometheus.Collector) error {
	metrics.Registry.Unregister(collector)
	err := metrics.Registry.Register(collector)
	if errors.As(err, &prometheus.AlreadyRegisteredError{}) {
		return nil
	}
	return err
}

// Scheme returns a new scheme that contains the built-in Kubernetes types and the operator's custom resources.
func Scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	utilruntime.Must(stewardv1alpha1.AddToScheme(s))
	utilruntime.Must(tendv1alpha1.AddToScheme(s))
	return s
}

// NewManager returns a manager with two additions. It logs writes to the API server at the debug level. Its clients and
// caches also keep working if a custom resource contains a value that cannot be decoded, and they mark a resource whose
// spec has an unknown field, so that the controllers leave it alone.
func NewManager(cfg *rest.Config, options ctrl.Options) (ctrl.Manager, error) {
	cfg = decode.StrictConfig(cfg, options.Scheme, ctrl.Log.WithName("decode"))
	cfg.Wrap(logging.KubernetesWrites)
	return ctrl.NewManager(cfg, options)
}

// ManagerOptions returns the manager options that [Register] requires. The caller still has to configure bind addresses
// and leader election. If no namespaces are given, all namespaces are watched.
//
// For most built-in kinds that the operator applies, the cache only contains objects with the operator's label. A
// controller must therefore read from the API server before it concludes that an object does not exist. Namespaces,
// HorizontalPodAutoscalers and the custom resources of third-party operators are cached regardless of their labels.
//
// The objects that the operator creates keep their managedFields in the cache, because drift detection uses them.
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
			// Third-party kinds such as HTTPRoute are trimmed by this default transform. An entry for them in ByObject
			// would prevent the manager from starting in a cluster that does not have their CRD.
			DefaultTransform: trim,
			ByObject:         labelFilteredKinds(scheme),
		},
		Controller: config.Controller{MaxConcurrentReconciles: workers, ReconciliationTimeout: reconcileTimeout},
	}
}

// labelFilteredKinds returns the cache options for the kinds that are only cached if an object has the operator's
// managed-by label.
func labelFilteredKinds(scheme *runtime.Scheme) map[client.Object]cache.ByObject {
	ours := labels.SelectorFromSet(labels.Set{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
	// kinds.Children lists the kinds that are created for Applications, which includes most kinds that the terdut and
	// tend modules create. This list contains the remaining kinds.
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

// newUnlabeledCache adds a second cache to the manager, for objects that do not have the operator's label. The
// manager's own cache cannot contain them, because a cache supports only one filter per kind. The second cache
// contains:
//   - the metadata of all Secrets and ConfigMaps,
//   - the ServiceAccounts named "default", and
//   - the pods of highly available Redis caches.
//
// Except on pods, labels, owner references and annotations are dropped. Annotations matter most, because kubectl copies
// an object's complete data into one. The only annotations that are kept are those with the hostnames and the issuer of
// a certificate Secret.
func newUnlabeledCache(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	redisPods, err := labels.Parse(spec.LabelFailover)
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
			&corev1.Pod{}:            {Label: redisPods, Transform: cache.TransformStripManagedFields()},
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

// apiServers returns the addresses of the Kubernetes API server as host:port. It includes the address that the operator
// connects to, and the Service address that pods use.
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
