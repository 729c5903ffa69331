package kinds

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const (
	cloudNativePG      = "CloudNativePG"
	prometheusOperator = "the Prometheus operator"
)

// Kind describes a kind of Kubernetes object that the operator creates or reads for an Application.
type Kind struct {
	schema.GroupVersionKind
	// Provider names the software that must be installed for the kind to exist, such as CloudNativePG. It is empty for
	// built-in kinds.
	Provider string
	// Form determines how much of each object is read and cached.
	Form Form
	// Unfiltered is true if the informer cache also contains the objects of this kind that lack the operator's label.
	// Kinds with a Provider are always cached unfiltered, regardless of this field.
	Unfiltered bool
	// NeedsNewPermission is true if the RBAC role of an earlier operator version lacks permissions for this kind. The operator
	// starts watching the kind only after it has checked that it may list it.
	NeedsNewPermission bool
	// HoldsData is true if objects of this kind store data. They have no owner reference, and package retention is
	// responsible for deleting them.
	HoldsData bool
	// RestartsOn lists the fields whose change causes the kind's controller to restart pods.
	RestartsOn []string
}

// Form determines how the objects of a kind are read and cached.
type Form int

const (
	// Metadata means that only the object's metadata is read, which is enough to detect drift.
	Metadata Form = iota
	// Typed means that the whole object is read into its Kubernetes Go type.
	Typed
	// Unstructured means that the whole object is read as unstructured data, and then decoded into an [Object].
	Unstructured
)

// These are all the kinds that the operator uses for an Application. The kinds declared with child are also added to
// [Children].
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
	Ingress          = child("networking.k8s.io/v1", "Ingress", Kind{Form: Typed, NeedsNewPermission: true})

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
		Provider: "the Freshworks Redis operator", Form: Unstructured,
		RestartsOn: []string{"spec.redis.resources", "spec.redis.command", "spec.redis.image"},
	})
	RabbitmqCluster = child("rabbitmq.com/v1beta1", "RabbitmqCluster", Kind{
		Provider: "the RabbitMQ cluster operator", Form: Unstructured, HoldsData: true,
		RestartsOn: []string{"spec.resources", "spec.affinity"},
	})

	ServiceMonitor     = child("monitoring.coreos.com/v1", "ServiceMonitor", Kind{Provider: prometheusOperator})
	PodMonitor         = child("monitoring.coreos.com/v1", "PodMonitor", Kind{Provider: prometheusOperator})
	Probe              = child("monitoring.coreos.com/v1", "Probe", Kind{Provider: prometheusOperator, NeedsNewPermission: true})
	PrometheusRule     = child("monitoring.coreos.com/v1", "PrometheusRule", Kind{Provider: prometheusOperator})
	AlertmanagerConfig = child("monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", Kind{Provider: prometheusOperator})

	AlertSource = child("terdut.ryuvia.com/v1alpha1", "TerdutAlertSource", Kind{
		Provider: "the terdut module of this operator", Form: Unstructured,
	})

	Secret       = kind("v1", "Secret", Kind{})
	LimitRange   = kind("v1", "LimitRange", Kind{Form: Typed, NeedsNewPermission: true})
	Revision     = kind("apps/v1", "ControllerRevision", Kind{NeedsNewPermission: true})
	Backup       = kind("postgresql.cnpg.io/v1", "Backup", Kind{Provider: cloudNativePG, Form: Unstructured})
	ObjectStore  = kind("barmancloud.cnpg.io/v1", "ObjectStore", Kind{Provider: "the barman-cloud plugin", Form: Unstructured})
	ScaledObject = kind("keda.sh/v1alpha1", "ScaledObject", Kind{Provider: "KEDA", Form: Unstructured})
	ImageCatalog = kind("postgresql.cnpg.io/v1", "ClusterImageCatalog", Kind{Provider: cloudNativePG, Form: Unstructured})
)

// Children lists the kinds that the operator creates for an Application, except for Secrets, Backups and
// ControllerRevisions. The operator watches these kinds from startup if they are available.
var Children []*Kind

// Routes lists the kinds that can implement an Application's spec.route.
var Routes = []*Kind{HTTPRoute, Ingress}

// kind returns row with its API version and kind name filled in.
func kind(apiVersion, name string, row Kind) *Kind {
	row.GroupVersionKind = schema.FromAPIVersionAndKind(apiVersion, name)
	return &row
}

// child returns row with its API version and kind name filled in, and adds it to [Children].
func child(apiVersion, name string, row Kind) *Kind {
	Children = append(Children, kind(apiVersion, name, row))
	return Children[len(Children)-1]
}
