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

// Presence is what was seen of a project.
type Presence string

// The presences.
const (
	Yes        Presence = "yes"
	No         Presence = "no"
	NotRunning Presence = "not running"
	// APIOnly means that its kinds are served, and its program was not seen.
	APIOnly Presence = "API only"
	// Configured is for what runs outside of the cluster.
	Configured Presence = "configured"
	// Unknown means that you may not look.
	Unknown Presence = "unknown"
)

// Feature is a row of the table.
type Feature struct {
	Name, Project string
	Found         Presence
	// Source says where to get the project.
	Source string
}

// project is something that a feature needs.
type project struct {
	feature, name, source string
	find                  detector
	// neededBy reports whether an Application depends on it.
	neededBy func(*resource.Resource) bool
}

// detector looks for a project.
type detector func(*cluster) Presence

// The detectors that checks use too.
var (
	prometheus       = objects("Prometheus", hasAvailablePod)
	alertmanager     = objects("Alertmanager", hasAvailablePod)
	kubeStateMetrics = image("kube-state-metrics")
	vmalert          = image("vmalert")
	metricsServer    = api("metrics.k8s.io", "PodMetrics") // it is served by the program itself
)

// projects are the rows of the table.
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

// Table returns the features for people. It says where to get what was not found.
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

// stopped finds projects that Applications depend on, and that do not run. The status of their objects stays as it was.
func (s *cluster) stopped() []Finding {
	var out []Finding
	for _, p := range projects {
		if s.uses(p) && p.find(s) == NotRunning {
			problem := "no pod of it is available, and Applications need it for " + p.feature
			out = append(out, Finding{p.name, problem, "kubectl get deployments -A" + forPlatform})
		}
	}
	return out
}

func (s *cluster) uses(p project) bool {
	return slices.ContainsFunc(s.resources, func(r *resource.Resource) bool { return r.Is(resource.Application) && p.neededBy(r) })
}

// none is for a project that has a check of its own, or whose absence the status reports.
func none(*resource.Resource) bool { return false }

// manages matches Applications that have a data service which is not their own.
func manages(block string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool {
		return resource.At(app.Object, "spec", block) != nil && resource.At(app.Object, "spec", block, "secretRef") == nil
	}
}

func enables(block, field string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool { return resource.At(app.Object, "spec", block, field) == true }
}

// relies matches Applications for which a condition is True.
func relies(condition string) func(*resource.Resource) bool {
	return func(app *resource.Resource) bool { return app.TrueCondition(condition) != nil }
}

// api looks for a kind. The discovery of a group fails while the server behind it is down.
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

// image looks for a Deployment or StatefulSet with an image of a name, in any registry.
func image(name string) detector {
	pattern := regexp.MustCompile(`(^|/)` + name + `(-testing)?([:@][^/]*)?$`)
	return func(s *cluster) Presence {
		found := No
		if s.isForbidden("Deployment") || s.isForbidden("StatefulSet") {
			found = Unknown
		}
		for reference, isAvailable := range s.images {
			switch {
			case !pattern.MatchString(reference):
			case isAvailable:
				return Yes
			default:
				found = NotRunning
			}
		}
		return found
	}
}

// program looks for a kind, and for the image of its controller. Definitions outlive their program.
func program(group, kind, imageName string) detector {
	return both(api(group, kind), image(imageName))
}

func both(definitions, controller detector) detector {
	return func(s *cluster) Presence {
		if found := definitions(s); found != Yes {
			return found
		}
		if found := controller(s); found == Yes || found == NotRunning {
			return found
		}
		return APIOnly
	}
}

// module looks for the definitions and the operator of a kind.
func module(kind *resource.Kind) detector {
	return both(api(kind.Group, kind.Kind), func(s *cluster) Presence {
		return among(operators.Of(s.operators, kind, ""), func(o operators.Operator) bool { return o.Status.AvailableReplicas > 0 })
	})
}

// objects looks for an object of one of the other kinds that works.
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

// storageClass looks for the class that the site names, or else for a default one.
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

// ntfy looks at what the servers are told. Those that no team of the namespace refers to are not read.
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
