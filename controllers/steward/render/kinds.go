package render

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Kind is a kind of object that an Application has or reads.
type Kind struct {
	schema.GroupVersionKind
	// Provider is what has to be installed for it, or "" for a kind of Kubernetes.
	Provider string
}

// Kinds are the kinds of all children but Secrets and Backups. They are watched and pruned.
var Kinds []*Kind

// The table of kinds.
var (
	Deployment         = child("apps/v1", "Deployment", "")
	Service            = child("v1", "Service", "")
	ServiceAccount     = child("v1", "ServiceAccount", "")
	ConfigMap          = child("v1", "ConfigMap", "")
	Autoscaler         = child("autoscaling/v2", "HorizontalPodAutoscaler", "")
	DisruptionBudget   = child("policy/v1", "PodDisruptionBudget", "")
	NetworkPolicy      = child("networking.k8s.io/v1", "NetworkPolicy", "")
	Job                = child("batch/v1", "Job", "")
	CronJob            = child("batch/v1", "CronJob", "")
	Claim              = child("v1", "PersistentVolumeClaim", "")
	HTTPRoute          = child("gateway.networking.k8s.io/v1", "HTTPRoute", "the Gateway API")
	Cluster            = child("postgresql.cnpg.io/v1", "Cluster", "CloudNativePG")
	ScheduledBackup    = child("postgresql.cnpg.io/v1", "ScheduledBackup", "CloudNativePG")
	LogicalDatabase    = child("postgresql.cnpg.io/v1", "Database", "CloudNativePG 1.26 or later")
	RedisFailover      = child("databases.spotahome.com/v1", "RedisFailover", "the Redis operator of Freshworks")
	RabbitmqCluster    = child("rabbitmq.com/v1beta1", "RabbitmqCluster", "the RabbitMQ cluster operator")
	ServiceMonitor     = child("monitoring.coreos.com/v1", "ServiceMonitor", "the Prometheus operator")
	PodMonitor         = child("monitoring.coreos.com/v1", "PodMonitor", "the Prometheus operator")
	PrometheusRule     = child("monitoring.coreos.com/v1", "PrometheusRule", "the Prometheus operator")
	AlertmanagerConfig = child("monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", "the Prometheus operator")
	AlertSource        = child("terdut.ryuvia.com/v1alpha1", "TerdutAlertSource", "module terdut of this operator")

	Secret      = kind("v1", "Secret", "")
	Backup      = kind("postgresql.cnpg.io/v1", "Backup", "CloudNativePG")
	ObjectStore = kind("barmancloud.cnpg.io/v1", "ObjectStore", "the barman-cloud plugin")

	ImageCatalog = kind("postgresql.cnpg.io/v1", "ClusterImageCatalog", "CloudNativePG")
)

func kind(apiVersion, name, provider string) *Kind {
	return &Kind{schema.FromAPIVersionAndKind(apiVersion, name), provider}
}

// child returns a kind, and adds it to Kinds.
func child(apiVersion, name, provider string) *Kind {
	Kinds = append(Kinds, kind(apiVersion, name, provider))
	return Kinds[len(Kinds)-1]
}

// Named returns the reference to an object of the kind.
func (k *Kind) Named(name string) Ref { return Ref{k, name} }

// Ref names an object in the namespace of the Application.
type Ref struct {
	Kind *Kind
	Name string
}

// String returns kind and name, such as "Service shop".
func (r Ref) String() string { return r.Kind.Kind + " " + r.Name }
