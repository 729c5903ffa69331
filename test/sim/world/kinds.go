package world

import (
	"reflect"
	"strings"
	"sync"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	clientac "k8s.io/client-go/applyconfigurations"

	"git.ryuvia.com/niklas/terdut-operator/config/crd"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// group is a space-separated list of kinds that share an API version and a scope.
type group struct {
	apiVersion, kinds string
	clusterScoped     bool
}

// served lists the third-party and built-in kinds that the World serves in addition to this project's CRDs and the
// kinds from builtInChildren. The kinds of the Prometheus operator are discoverable only through the REST mapper that
// [WithMonitoring] returns.
var served = []group{
	{"v1", "Namespace Node", true},
	{"v1", "Secret Pod ResourceQuota LimitRange", false},
	{"apps/v1", "ControllerRevision", false},
	{"rbac.authorization.k8s.io/v1", "RoleBinding", false},
	{"rbac.authorization.k8s.io/v1", "ClusterRole", true},
	{"scheduling.k8s.io/v1", "PriorityClass", true},
	{"apiextensions.k8s.io/v1", "CustomResourceDefinition", true},
	{"acid.zalan.do/v1", "postgresql", false},
	{"argoproj.io/v1alpha1", "AppProject Application", false},
	{"gateway.networking.k8s.io/v1", "HTTPRoute", false},
	{"postgresql.cnpg.io/v1", "Cluster ScheduledBackup Backup Database", false},
	{"postgresql.cnpg.io/v1", "ClusterImageCatalog", true},
	{"databases.spotahome.com/v1", "RedisFailover", false},
	{"keda.sh/v1alpha1", "ScaledObject", false},
	{"barmancloud.cnpg.io/v1", "ObjectStore", false},
	{"rabbitmq.com/v1beta1", "RabbitmqCluster", false},
	{"tekton.dev/v1", "PipelineRun", false},
	{monitoringGroup + "/v1", "PrometheusRule ServiceMonitor PodMonitor Probe", false},
}

// builtInChildren returns the built-in Kubernetes kinds that the operator can create for an Application.
func builtInChildren() (groups []group) {
	for _, child := range kinds.Children {
		if child.Provider == "" {
			groups = append(groups, group{child.GroupVersion().String(), child.Kind, false})
		}
	}
	return groups
}

// kind describes one kind that the in-memory API server serves.
type kind struct {
	schema.GroupVersionKind
	namespaced bool
	// defaults contains the default values from the CRD. It is set only for this project's custom resources.
	defaults *defaults
	// validator returns the validator for the spec of one of this project's custom resources. The field is nil for all
	// other kinds.
	validator func() *validator
	// object is the field manager for the main resource, and status is the field manager for the status subresource.
	object, status *managedfields.FieldManager
}

type catalogue struct {
	scheme *runtime.Scheme
	mapper *meta.DefaultRESTMapper
	kinds  map[schema.GroupKind]*kind
	// types maps the Go pointer type of an object or a list to its kind.
	types map[reflect.Type]*kind
}

// allKinds returns the catalogue of all served kinds. The catalogue is built only once, because parsing the Kubernetes
// schemas is slow.
var allKinds = sync.OnceValue(func() *catalogue {
	c := &catalogue{controllers.Scheme(), meta.NewDefaultRESTMapper(nil), map[schema.GroupKind]*kind{}, map[reflect.Type]*kind{}}
	builtIn, deduced := clientac.NewTypeConverter(c.scheme), managedfields.NewDeducedTypeConverter()
	for _, s := range append(builtInChildren(), served...) {
		for name := range strings.FieldsSeq(s.kinds) {
			k := &kind{GroupVersionKind: schema.FromAPIVersionAndKind(s.apiVersion, name), namespaced: !s.clusterScoped}
			if c.scheme.Recognizes(k.GroupVersionKind) {
				c.add(k, builtIn)
			} else {
				c.add(k, deduced)
			}
		}
	}
	crds, err := crd.All()
	must(err)
	for _, u := range crds {
		d := &apiextensionsv1.CustomResourceDefinition{}
		must(runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, d))
		version := d.Spec.Versions[0]
		c.add(&kind{
			GroupVersionKind: schema.GroupVersionKind{Group: d.Spec.Group, Version: version.Name, Kind: d.Spec.Names.Kind},
			namespaced:       d.Spec.Scope == apiextensionsv1.NamespaceScoped, defaults: defaultsOf(version.Schema.OpenAPIV3Schema),
			validator: sync.OnceValue(func() *validator { return newValidator(version.Schema.OpenAPIV3Schema.Properties["spec"]) }),
		}, deduced)
	}
	return c
})

func (c *catalogue) add(k *kind, converter managedfields.TypeConverter) {
	c.kinds[k.GroupKind()] = k
	for _, name := range []string{k.Kind, k.Kind + "List"} {
		if typed, err := c.scheme.New(k.GroupVersion().WithKind(name)); err == nil {
			c.types[reflect.TypeOf(typed)] = k
		}
	}
	converter = objectConverter{converter}
	scope := meta.RESTScopeRoot
	if k.namespaced {
		scope = meta.RESTScopeNamespace
	}
	if k.Group != monitoringGroup {
		c.mapper.Add(k.GroupVersionKind, scope)
	}
	for sub, manager := range map[string]**managedfields.FieldManager{"": &k.object, "status": &k.status} {
		var err error
		*manager, err = managedfields.NewDefaultFieldManager(converter, noConversion{}, noConversion{}, noConversion{},
			k.GroupVersionKind, k.GroupVersion(), sub, nil)
		must(err)
	}
}

// noConversion is a converter and defaulter that leaves objects unchanged. No conversion is needed, because the
// World serves only one version of each kind.
type noConversion struct{ runtime.ObjectConvertor }

// ConvertToVersion implements runtime.ObjectConvertor.
func (noConversion) ConvertToVersion(in runtime.Object, _ runtime.GroupVersioner) (runtime.Object, error) {
	return in, nil
}

// Default implements runtime.ObjectDefaulter.
func (noConversion) Default(runtime.Object) {}

// New implements runtime.ObjectCreater.
func (noConversion) New(gvk schema.GroupVersionKind) (runtime.Object, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u, nil
}

// must panics if err is not nil. Use it for errors that can only result from a programming mistake.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
