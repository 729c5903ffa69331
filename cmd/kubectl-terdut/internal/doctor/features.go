package doctor

import (
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// Presence describes whether a dependency, such as CloudNativePG, was found in the cluster.
type Presence string

// The possible results of looking for a dependency.
const (
	Yes        Presence = "yes"
	No         Presence = "no"
	NotRunning Presence = "not running"
	// APIOnly means that the dependency's CRDs are installed, but its controller was not found.
	APIOnly Presence = "API only"
	// Configured means that a dependency that runs outside the cluster is configured.
	Configured Presence = "configured"
	// Unknown means that doctor cannot tell, for example because the user lacks a permission.
	Unknown Presence = "unknown"
)

// Feature is a row in doctor's table of dependencies: a feature, a project that it requires, and whether that project
// was found.
type Feature struct {
	Name, Project string
	Found         Presence
	// Source is the URL or documentation page that explains how to install the project.
	Source string
}

// project is a dependency that one of the operator's features requires.
type project struct {
	feature, name, source string
	find                  detector
	// neededBy reports whether the given Application depends on the project.
	neededBy func(*resource.Resource) bool
}

// detector determines whether a dependency is present in the cluster.
type detector func(*cluster) Presence

// These detectors are used by individual checks as well as by the table of dependencies.
var (
	prometheus       = objects("Prometheus", hasAvailablePod)
	alertmanager     = objects("Alertmanager", hasAvailablePod)
	kubeStateMetrics = image("kube-state-metrics")
	vmalert          = image("vmalert")
	// metrics-server serves this API itself, so the API is available only while it runs.
	metricsServer = api("metrics.k8s.io", "PodMetrics")
)

// projects lists the dependencies that doctor looks for, in the order of its table.
var projects = []project{
	{"on-call", "module terdut", "docs/operate/install.md", module(resource.Server), none},
	{"Applications", "module steward", "docs/operate/install.md", module(resource.Application), none},
	{"sandboxes", "module tend", "docs/operate/install.md", module(resource.App), none},
	{"all data", "a StorageClass", "https://kubernetes.io/docs/concepts/storage/storage-classes/", storageClass, none},
	{
		"database", "CloudNativePG", "https://cloudnative-pg.io/docs",
		program("postgresql.cnpg.io", "Cluster", "cloudnative-pg"), manages("database"),
	},
	{
		"backups", "barman-cloud plugin", "https://cloudnative-pg.io/plugin-barman-cloud",
		program("barmancloud.cnpg.io", "ObjectStore", "plugin-barman-cloud"), relies(steward.ConditionBackupReady),
	},
	{"backups", "an ObjectStore", "docs/start/production.md", objects("ObjectStore", exists), none},
	{
		"backups, queue, TLS", "cert-manager", "https://cert-manager.io",
		program("cert-manager.io", "Certificate", "cert-manager-controller"), none,
	},
	{
		"cache.highAvailability", "Redis operator", "https://github.com/freshworks-oss/redis-operator",
		program("databases.spotahome.com", "RedisFailover", "redis-operator"), enables("cache", "highAvailability"),
	},
	{
		"queue", "RabbitMQ operator", "https://github.com/rabbitmq/cluster-operator",
		program("rabbitmq.com", "RabbitmqCluster", "cluster-operator"), manages("queue"),
	},
	{"route", "a Gateway", "https://gateway-api.sigs.k8s.io", objects("Gateway", isProgrammed), none},
	{"route, as Ingress", "an IngressClass", "docs/services/routes.md", objects("IngressClass", exists), none},
	{"scaling", "metrics-server", "https://github.com/kubernetes-sigs/metrics-server", metricsServer, scales},
	{
		"alerts", "Prometheus operator", "https://prometheus-operator.dev",
		program(monitoringGroup, "PrometheusRule", "prometheus-operator"), relies(steward.ConditionMonitoringReady),
	},
	{"alerts", "a Prometheus", "docs/start/production.md", prometheus, none},
	{"alerts", "kube-state-metrics", "https://github.com/kubernetes/kube-state-metrics", kubeStateMetrics, none},
	{"onCall", "an Alertmanager", "docs/start/production.md", alertmanager, none},
	{"pages", "ntfy", "https://ntfy.sh", ntfy, none},
	{"budgets of sandboxes", "OpenCost", "https://opencost.io", image("opencost"), none},
}

func (s *cluster) features() []Feature {
	var out []Feature
	for _, p := range projects {
		out = append(out, Feature{p.feature, p.name, p.find(s), p.source})
	}
	return out
}

// Table formats the dependencies as a human-readable table. For each dependency that was not found, it shows where to
// get it.
func (r *Report) Table() string {
	var rows [][]string
	for _, f := range r.Features {
		if f.Found == Yes || f.Found == Configured {
			f.Source = "-"
		}
		rows = append(rows, []string{f.Name, f.Project, string(f.Found), f.Source})
	}
	return terminal.Table([]string{"FEATURE", "PROJECT", "FOUND", "WHERE TO GET IT"}, rows)
}

// stopped returns a finding for each dependency that Applications need and that is installed but not running. The
// statuses of the dependency's objects do not reveal this, because nothing updates them any more.
func (s *cluster) stopped() []Finding {
	var out []Finding
	for _, p := range projects {
		if s.uses(p) && p.find(s) == NotRunning {
			problem := "none of its pods are available, but Applications need it for this feature: " + p.feature
			out = append(out, Finding{p.name, problem, "kubectl get deployments -A" + forPlatform})
		}
	}
	return out
}

func (s *cluster) uses(p project) bool {
	return slices.ContainsFunc(s.resources, func(r *resource.Resource) bool { return r.Is(resource.Application) && p.neededBy(r) })
}

// none is the neededBy function for a project that has a dedicated check, or whose absence the operator already reports
// in the status.
func none(*resource.Resource) bool { return false }

// manages returns a predicate that matches Applications for which the operator runs the given data service, such as
// "database". It does not match if the Application uses an existing service through secretRef.
func manages(block string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool {
		return resource.At(app.Object, "spec", block) != nil && resource.At(app.Object, "spec", block, "secretRef") == nil
	}
}

func enables(block, field string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool { return resource.At(app.Object, "spec", block, field) == true }
}

// relies returns a predicate that matches Applications whose given condition is True.
func relies(condition string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool { return app.TrueCondition(condition) != nil }
}

// api returns a detector that checks whether the cluster serves a kind. A discovery error counts as NotRunning, because
// discovery of an aggregated API fails while its server is down.
func api(group, kind string) detector {
	return func(s *cluster) Presence {
		switch _, err := s.discovery.RESTMapping(schema.GroupKind{Group: group, Kind: kind}); {
		case meta.IsNoMatchError(err):
			return No
		case err != nil:
			return NotRunning
		}
		return Yes
	}
}

// image returns a detector that looks for a Deployment or StatefulSet that uses an image with the given name, from any
// registry.
func image(name string) detector {
	pattern := regexp.MustCompile(`(^|/)` + name + `(-testing)?([:@][^/]*)?$`)
	return func(s *cluster) Presence {
		found := No
		if s.isForbidden("Deployment") || s.isForbidden("StatefulSet") {
			found = Unknown
		}
		for reference, isAvailable := range s.images {
			if !pattern.MatchString(reference) {
				continue
			}
			if isAvailable {
				return Yes
			}
			found = NotRunning
		}
		return found
	}
}

// program returns a detector that looks for both a CRD and the image of its controller. The CRD alone is not
// sufficient, because CRDs remain after their controller is uninstalled.
func program(group, kind, imageName string) detector {
	return both(api(group, kind), image(imageName))
}

func both(crds, controller detector) detector {
	return func(s *cluster) Presence {
		if found := crds(s); found != Yes {
			return found
		}
		if found := controller(s); found == Yes || found == NotRunning {
			return found
		}
		return APIOnly
	}
}

// module returns a detector that looks for the CRD of one of the operator's kinds, and for an operator that reconciles
// that kind.
func module(kind *resource.Kind) detector {
	return both(api(kind.Group, kind.Kind), func(s *cluster) Presence {
		return among(operators.Of(s.operators, kind, ""), func(o operators.Operator) bool { return o.Status.AvailableReplicas > 0 })
	})
}

// objects returns a detector that looks for a working object of a third-party kind, such as a Gateway. The `works`
// function decides whether an object counts as working.
func objects(kind string, works func(unstructured.Unstructured) bool) detector {
	return func(s *cluster) Presence {
		if s.isForbidden(kind) {
			return Unknown
		}
		return among(s.others[kind], works)
	}
}

func among[T any](all []T, works func(T) bool) Presence {
	switch {
	case len(all) == 0:
		return No
	case slices.ContainsFunc(all, works):
		return Yes
	}
	return NotRunning
}

func exists(unstructured.Unstructured) bool { return true }

func hasAvailablePod(o unstructured.Unstructured) bool {
	return resource.Number(&o, "status", "availableReplicas") > 0
}

func isProgrammed(gateway unstructured.Unstructured) bool {
	return resource.New(&gateway).TrueCondition("Programmed") != nil
}

// storageClass checks that the StorageClass in the operator's site settings exists. If the settings name none, it looks
// for a default StorageClass.
func storageClass(s *cluster) Presence {
	if s.isForbidden("StorageClass") {
		return Unknown
	}
	isUsed := isDefaultClass
	if i := slices.IndexFunc(s.operators, func(o operators.Operator) bool { return o.StorageClass != "" }); i >= 0 {
		isUsed = func(class unstructured.Unstructured) bool { return class.GetName() == s.operators[i].StorageClass }
	}
	if slices.ContainsFunc(s.others["StorageClass"], isUsed) {
		return Yes
	}
	return No
}

// ntfy checks whether any TerdutServer is configured with an ntfy server. When doctor checks a single namespace, it
// reads servers in other namespaces only if a team refers to them. Finding no server can therefore result in Unknown.
func ntfy(s *cluster) Presence {
	var found []Presence
	for _, r := range s.resources {
		if r.Is(resource.Server) {
			found = append(found, ntfyOf(r))
		}
	}
	mayBeElsewhere := s.namespace != "" || s.isForbidden(resource.Server.Kind)
	switch {
	case slices.Contains(found, Configured):
		return Configured
	case slices.Contains(found, Unknown), len(found) == 0 && mayBeElsewhere && module(resource.Server)(s) != No:
		return Unknown
	}
	return No
}
