package render

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// DataService is what a spec says about its database, cache, queue or volume.
type DataService struct {
	// Ref is the child that runs the service if it is managed.
	kinds.Ref
	// Block is the field of the spec, and Condition reports on it.
	Block, Condition string
	// Managed is true if the spec has the block, without secretRef.
	Managed bool
	// ManagedSecret has the credentials of the managed service.
	ManagedSecret string
	// Secret has the credentials in use. It is "" if the spec does not have the block.
	Secret string

	explicitPolicy, tierPolicy v1alpha1.RetentionPolicy
	// variables are injected into the pods. The first is the URL, whose key is required.
	variables []variable
}

// variable is an environment variable, and the key of the Secret that has its value.
type variable struct{ name, key string }

var (
	databaseVariables = []variable{
		{"DATABASE_URL", "uri"}, {"PGHOST", "host"}, {"PGPORT", "port"},
		{"PGUSER", "username"}, {"PGPASSWORD", "password"}, {"PGDATABASE", "dbname"},
	}
	cacheVariables = []variable{{"REDIS_URL", "uri"}, {"REDIS_HOST", "host"}, {"REDIS_PORT", "port"}, {"REDIS_PASSWORD", "password"}}
	queueVariables = []variable{
		{"AMQP_URL", "connection_string"}, {"RABBITMQ_HOST", "host"}, {"RABBITMQ_PORT", "port"},
		{"RABBITMQ_USER", "username"}, {"RABBITMQ_PASSWORD", "password"},
	}
)

// DataServices returns the database, cache and queue, whether or not the spec has them.
func DataServices(app *v1alpha1.Application) []DataService {
	return []DataService{Database(app), Cache(app), Queue(app)}
}

// Database returns the database of an Application.
func Database(app *v1alpha1.Application) DataService {
	name := v1alpha1.DatabaseName(app.Name)
	s := DataService{
		Ref: kinds.Cluster.Named(name), Block: "database", Condition: v1alpha1.ConditionDatabaseReady, ManagedSecret: name + "-app",
		variables: databaseVariables,
	}
	if d := app.Spec.Database; d != nil {
		return s.configured(app, d.SecretRef, d.DeletionPolicy)
	}
	return s
}

// Cache returns the cache of an Application.
func Cache(app *v1alpha1.Application) DataService {
	name := v1alpha1.CacheName(app.Name)
	s := DataService{
		Ref: kinds.Deployment.Named(name), Block: "cache", Condition: v1alpha1.ConditionCacheReady, ManagedSecret: name,
		variables: cacheVariables,
	}
	if c := app.Spec.Cache; c != nil {
		if c.HighAvailability {
			s.Kind = kinds.RedisFailover
		}
		return s.configured(app, c.SecretRef, v1alpha1.RetentionDelete)
	}
	return s
}

// Queue returns the queue of an Application.
func Queue(app *v1alpha1.Application) DataService {
	name := v1alpha1.QueueName(app.Name)
	s := DataService{
		Ref: kinds.RabbitmqCluster.Named(name), Block: "queue", Condition: v1alpha1.ConditionQueueReady, ManagedSecret: name + "-default-user",
		variables: queueVariables,
	}
	if q := app.Spec.Queue; q != nil {
		return s.configured(app, q.SecretRef, q.DeletionPolicy)
	}
	return s
}

// Volume returns the volume of an Application.
func Volume(app *v1alpha1.Application) DataService {
	s := DataService{Ref: kinds.Claim.Named(v1alpha1.VolumeName(app.Name)), Block: "volume", Condition: v1alpha1.ConditionVolumeReady}
	if v := app.Spec.Volume; v != nil {
		return s.configured(app, nil, v.DeletionPolicy)
	}
	return s
}

// cacheVolumes returns the claim of a single cache, and then those of a highly available one.
func cacheVolumes(app *v1alpha1.Application) []DataService {
	block, names := ptr.Deref(app.Spec.Cache, v1alpha1.Cache{}), []string{v1alpha1.CacheName(app.Name)}
	for i := range failoverInstances { // a StatefulSet uses existing claims that have its names
		names = append(names, fmt.Sprintf("%s-rfr-%s-%d", dataVolume, names[0], i))
	}
	volumes := make([]DataService, 0, len(names))
	for i, name := range names {
		s := DataService{Ref: kinds.Claim.Named(name), Block: "cache", Condition: v1alpha1.ConditionCacheReady}
		if block.Storage != "" && block.HighAvailability == (i > 0) {
			s = s.configured(app, nil, block.DeletionPolicy)
		}
		volumes = append(volumes, s)
	}
	return volumes
}

// Persistent returns all that may hold data and outlive the Application, whether or not the spec has it.
func Persistent(app *v1alpha1.Application) []DataService {
	return append([]DataService{Database(app), Queue(app), Volume(app)}, cacheVolumes(app)...)
}

func (s DataService) configured(app *v1alpha1.Application, own *v1alpha1.SecretRef, policy v1alpha1.RetentionPolicy) DataService {
	if own != nil {
		s.Secret = own.Name
		return s
	}
	s.Managed, s.Secret, s.explicitPolicy, s.tierPolicy = true, s.ManagedSecret, policy, tiers[app.Spec.Tier].policy
	return s
}

// Host returns the name of the Service that the credentials of a managed service lead to.
func (s DataService) Host() string {
	if s.Kind == kinds.Cluster {
		return s.Name + "-rw"
	}
	return s.Name
}

// Policy returns the deletion policy in force, given the annotations of the live object. Only an
// explicit Delete lowers the recorded policy: another tier or a missing block does not.
func (s DataService) Policy(annotations map[string]string) v1alpha1.RetentionPolicy {
	recorded := v1alpha1.RetentionPolicy(annotations[v1alpha1.AnnotationDeletionPolicy])
	if recorded == v1alpha1.RetentionRetain {
		return cmp.Or(s.explicitPolicy, recorded)
	}
	return cmp.Or(s.explicitPolicy, s.tierPolicy, recorded)
}

// unnamedServices are the services of an Application without a name, so that their names are the suffixes of all.
var unnamedServices = DataServices(&v1alpha1.Application{})

// Provider returns the name of the Application whose managed service would have a Secret, or "".
func Provider(secret string) string {
	for _, s := range unnamedServices {
		if app, found := strings.CutSuffix(secret, s.ManagedSecret); found {
			return app
		}
	}
	return ""
}

// LiveCluster is an existing Cluster.
type LiveCluster = kinds.Object[ClusterSpec, ClusterStatus]

// LiveDatabase is an existing Database, which stands for one database within a Cluster.
type LiveDatabase = kinds.Object[struct{}, DatabaseStatus]

// DatabaseStatus says whether a database exists with the extensions of a generation.
type DatabaseStatus struct {
	Applied            bool  `json:"applied"`
	ObservedGeneration int64 `json:"observedGeneration"`
}

// ClusterStatus is what is read from the status of a Cluster.
type ClusterStatus struct {
	Conditions     []metav1.Condition `json:"conditions"`
	Phase          string             `json:"phase"`
	Instances      int                `json:"instances"`
	ReadyInstances int                `json:"readyInstances"`
	CurrentPrimary string             `json:"currentPrimary"`
	TargetPrimary  string             `json:"targetPrimary"`
	PhaseReason    string             `json:"phaseReason"`
	// InstancesStatus has the names of the instances that have a pod, by their state.
	InstancesStatus map[string][]string `json:"instancesStatus"`
	Topology        struct {
		NodesUsed int `json:"nodesUsed"`
	} `json:"topology"`
	Data struct {
		Image        string `json:"image"`
		MajorVersion int    `json:"majorVersion"`
	} `json:"pgDataImageInfo"`
}

// IsDown reports whether a Cluster hibernates or has no ready instance. Its condition Ready stays True
// through a hibernation, and while the pods start afterwards.
func (s *ClusterStatus) IsDown() bool {
	return meta.IsStatusConditionTrue(s.Conditions, AnnotationHibernation) || s.Instances > 0 && s.ReadyInstances == 0
}

// LiveBackup is an existing Backup.
type LiveBackup = kinds.Object[struct{}, BackupStatus]

// BackupStatus says why a Backup has failed, or what its name in the archive is.
type BackupStatus struct {
	Phase    string `json:"phase"`
	Error    string `json:"error"`
	BackupID string `json:"backupId"`
}

// LiveQueue is an existing RabbitmqCluster.
type LiveQueue = kinds.Object[RabbitmqSpec, RabbitmqStatus]

// RabbitmqStatus is what is read from the status of a RabbitmqCluster.
type RabbitmqStatus struct {
	Conditions         []metav1.Condition `json:"conditions"`
	ObservedGeneration int64              `json:"observedGeneration"`
}

// LiveClaim is an existing PersistentVolumeClaim.
type LiveClaim = kinds.Object[corev1.PersistentVolumeClaimSpec, corev1.PersistentVolumeClaimStatus]

// dataMeta returns the labels and annotations of an object with data.
func dataMeta(app *v1alpha1.Application, s DataService, existing metav1.ObjectMeta, d defaults.Set) metav1.ObjectMeta {
	annotations := d.Annotations()
	annotations[v1alpha1.AnnotationDeletionPolicy] = string(s.Policy(existing.Annotations))
	return metav1.ObjectMeta{Labels: dataLabels(app), Annotations: annotations}
}

// LiveFailover is an existing RedisFailover. The kind has no status.
type LiveFailover = kinds.Object[FailoverImage, struct{}]
