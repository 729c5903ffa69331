package kinds

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const (
	cloudNativePG      = "CloudNativePG"
	prometheusOperator = "the Prometheus operator"
)

// Kind is a kind of object that an Application has or reads, with all that the reconciler needs to know of it.
type Kind struct {
	schema.GroupVersionKind
	// Provider is what has to be installed for it, or "" for a kind of Kubernetes.
	Provider string
	Form     Form
	// Unfiltered is true if the cache also has the objects without our label. For a kind with a Provider it always does.
	Unfiltered bool
	// NewRight is true if the role of an earlier release has no rights for it. It is watched only once it may be listed.
	NewRight bool
	// HoldsData is true if its objects have no owner reference, and are left to package retention.
	HoldsData bool
	// RestartsOn are the fields for which its controller restarts pods.
	RestartsOn []string
}

// Form says what is read and cached of the objects of a kind.
type Form int

const (
	// Metadata is enough to find drift.
	Metadata Form = iota
	// Typed is the whole object as a type of Kubernetes.
	Typed
	// Unstructured is the whole object, which is decoded into a [Object].
	Unstructured
)

// The table of kinds.
var (
	Deployment       = child("apps/v1", "Deployment", Kind{Form: Typed, RestartsOn: []string{"spec.template"}})
	Service          = child("v1", "Service", Kind{Form: Typed})
	ServiceAccount   = child("v1", "ServiceAccount", Kind{})
	ConfigMap        = child("v1", "ConfigMap", Kind{})
	Autoscaler       = child("autoscaling/v2", "HorizontalPodAutoscaler", Kind{Form: Typed, Unfiltered: true})
	DisruptionBudget = child("policy/v1", "PodDisruptionBudget", Kind{})
	NetworkPolicy    = child("networking.k8s.io/v1", "NetworkPolicy", Kind{})
	Job              = child("batch/v1", "Job", Kind{Form: Typed})
	CronJob          = child("batch/v1", "CronJob", Kind{Form: Typed})
	Claim            = child("v1", "PersistentVolumeClaim", Kind{Form: Unstructured, HoldsData: true})
	HTTPRoute        = child("gateway.networking.k8s.io/v1", "HTTPRoute", Kind{Provider: "the Gateway API", Form: Unstructured})
	Ingress          = child("networking.k8s.io/v1", "Ingress", Kind{Form: Typed, NewRight: true})

	Cluster = child("postgresql.cnpg.io/v1", "Cluster", Kind{
		Provider: cloudNativePG, Form: Unstructured, HoldsData: true,
		RestartsOn: []string{
			"spec.imageName", "spec.imageCatalogRef", "spec.resources", "spec.plugins", "spec.affinity",
			"spec.postgresql.parameters.shared_buffers", "spec.postgresql.parameters.max_connections",
			"spec.postgresql.parameters.pg_stat_statements",
		},
	})
	ScheduledBackup = child("postgresql.cnpg.io/v1", "ScheduledBackup", Kind{Provider: cloudNativePG})
	LogicalDatabase = child("postgresql.cnpg.io/v1", "Database", Kind{
		Provider: cloudNativePG + " 1.26 or later", Form: Unstructured,
	})

	RedisFailover = child("databases.spotahome.com/v1", "RedisFailover", Kind{
		Provider: "the Redis operator of Freshworks", Form: Unstructured,
		RestartsOn: []string{"spec.redis.resources", "spec.redis.command", "spec.redis.image"},
	})
	RabbitmqCluster = child("rabbitmq.com/v1beta1", "RabbitmqCluster", Kind{
		Provider: "the RabbitMQ cluster operator", Form: Unstructured, HoldsData: true,
		RestartsOn: []string{"spec.resources", "spec.affinity"},
	})

	ServiceMonitor     = child("monitoring.coreos.com/v1", "ServiceMonitor", Kind{Provider: prometheusOperator})
	PodMonitor         = child("monitoring.coreos.com/v1", "PodMonitor", Kind{Provider: prometheusOperator})
	Probe              = child("monitoring.coreos.com/v1", "Probe", Kind{Provider: prometheusOperator, NewRight: true})
	PrometheusRule     = child("monitoring.coreos.com/v1", "PrometheusRule", Kind{Provider: prometheusOperator})
	AlertmanagerConfig = child("monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", Kind{Provider: prometheusOperator})

	AlertSource = child("terdut.ryuvia.com/v1alpha1", "TerdutAlertSource", Kind{
		Provider: "module terdut of this operator", Form: Unstructured,
	})

	Secret       = kind("v1", "Secret", Kind{})
	LimitRange   = kind("v1", "LimitRange", Kind{Form: Typed, NewRight: true})
	Revision     = kind("apps/v1", "ControllerRevision", Kind{NewRight: true})
	Backup       = kind("postgresql.cnpg.io/v1", "Backup", Kind{Provider: cloudNativePG, Form: Unstructured})
	ObjectStore  = kind("barmancloud.cnpg.io/v1", "ObjectStore", Kind{Provider: "the barman-cloud plugin", Form: Unstructured})
	ScaledObject = kind("keda.sh/v1alpha1", "ScaledObject", Kind{Provider: "KEDA", Form: Unstructured})
	ImageCatalog = kind("postgresql.cnpg.io/v1", "ClusterImageCatalog", Kind{Provider: cloudNativePG})
)

// Children are the kinds of all children but Secrets, Backups and revisions. They are watched from the start.
var Children []*Kind

// Routes are the kinds that a route can have.
var Routes = []*Kind{HTTPRoute, Ingress}

// kind completes a row of the table with its API version and name.
func kind(apiVersion, name string, row Kind) *Kind {
	row.GroupVersionKind = schema.FromAPIVersionAndKind(apiVersion, name)
	return &row
}

// child completes a row of the table, and adds it to [Children].
func child(apiVersion, name string, row Kind) *Kind {
	Children = append(Children, kind(apiVersion, name, row))
	return Children[len(Children)-1]
}
