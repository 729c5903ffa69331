package spec

import (
	"cmp"
	"slices"
	"strconv"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// These are the ports that the managed database, cache and queue listen on.
const (
	PostgresPort       = 5432
	PostgresStatusPort = 8000
	CachePort          = 6379
	AMQPPort           = 5672
)

// FailoverInstances is the number of cache servers in a highly available cache. The cache has the same number of
// Sentinels.
const FailoverInstances = 3

// DataService describes the database, cache, queue or volume of an Application, as configured in its spec.
type DataService struct {
	// Ref identifies the Kubernetes object that provides the service if the operator manages it, such as the
	// CloudNativePG Cluster.
	kinds.Ref
	// Block is the name of the spec field that configures the service, such as "database". Condition is the type of the
	// status condition that reports the health of the service.
	Block, Condition string
	// Managed is true if the operator provisions the service, which means that the spec configures the service and does
	// not set its secretRef.
	Managed bool
	// ManagedSecret is the name of the Secret that contains the credentials if the operator provisions the service. The
	// name is set even if Managed is false.
	ManagedSecret string
	// Secret is the name of the Secret with the credentials that the Application uses: either ManagedSecret or the
	// Secret named by secretRef. It is empty if the spec does not configure the service.
	Secret string
	// Variables are the environment variables through which pods receive the credentials. The first variable is the
	// connection URL, and its key is the only one that the Secret must contain.
	Variables []Variable

	explicitPolicy, defaultPolicy v1alpha1.RetentionPolicy
}

// Variable maps the name of an environment variable to the Secret key that contains its value.
type Variable struct{ Name, Key string }

var (
	databaseVariables = []Variable{
		{"DATABASE_URL", "uri"}, {"PGHOST", "host"}, {"PGPORT", "port"},
		{"PGUSER", "username"}, {"PGPASSWORD", "password"}, {"PGDATABASE", "dbname"},
	}
	cacheVariables = []Variable{
		{"REDIS_URL", "uri"}, {"REDIS_HOST", "host"}, {"REDIS_PORT", "port"}, {"REDIS_PASSWORD", "password"},
	}
	queueVariables = []Variable{
		{"AMQP_URL", "connection_string"}, {"RABBITMQ_HOST", "host"}, {"RABBITMQ_PORT", "port"},
		{"RABBITMQ_USER", "username"}, {"RABBITMQ_PASSWORD", "password"},
	}
)

// DataServices returns the database, cache and queue of an Application. It always returns all three, even if the spec
// does not configure them.
func DataServices(app *v1alpha1.Application) []DataService {
	return []DataService{Database(app), Cache(app), Queue(app)}
}

// Database describes the database of an Application. The result is valid even if spec.database is not set.
func Database(app *v1alpha1.Application) DataService {
	name := v1alpha1.DatabaseName(app.Name)
	s := DataService{
		Ref:           kinds.Cluster.Named(name),
		Block:         "database",
		Condition:     v1alpha1.ConditionDatabaseReady,
		ManagedSecret: name + "-app",
		Variables:     databaseVariables,
	}
	if d := app.Spec.Database; d != nil {
		// Retain the old Cluster if a secretRef has replaced a managed database. If the database is still managed, the
		// call below overwrites this policy with the one from the spec.
		s.explicitPolicy = v1alpha1.RetentionRetain
		return s.configured(app, d.SecretRef, d.DeletionPolicy)
	}
	return s
}

// Cache describes the cache of an Application. The result is valid even if spec.cache is not set.
func Cache(app *v1alpha1.Application) DataService {
	name := v1alpha1.CacheName(app.Name)
	s := DataService{
		Ref:           kinds.Deployment.Named(name),
		Block:         "cache",
		Condition:     v1alpha1.ConditionCacheReady,
		ManagedSecret: name,
		Variables:     cacheVariables,
	}
	if c := app.Spec.Cache; c != nil {
		if c.HighAvailability {
			s.Kind = kinds.RedisFailover
		}
		return s.configured(app, c.SecretRef, v1alpha1.RetentionDelete)
	}
	return s
}

// Queue describes the message queue of an Application. The result is valid even if spec.queue is not set.
func Queue(app *v1alpha1.Application) DataService {
	name := v1alpha1.QueueName(app.Name)
	s := DataService{
		Ref:           kinds.RabbitmqCluster.Named(name),
		Block:         "queue",
		Condition:     v1alpha1.ConditionQueueReady,
		ManagedSecret: name + "-default-user",
		Variables:     queueVariables,
	}
	if q := app.Spec.Queue; q != nil {
		return s.configured(app, q.SecretRef, q.DeletionPolicy)
	}
	return s
}

// Volume describes the persistent volume of an Application. The result is valid even if spec.volume is not set.
func Volume(app *v1alpha1.Application) DataService {
	s := DataService{
		Ref:       kinds.Claim.Named(v1alpha1.VolumeName(app.Name)),
		Block:     "volume",
		Condition: v1alpha1.ConditionVolumeReady,
	}
	if v := app.Spec.Volume; v != nil {
		return s.configured(app, nil, v.DeletionPolicy)
	}
	return s
}

// CacheVolumes describes every PersistentVolumeClaim that the cache could use. The first element is the claim of a
// single-instance cache, and the others are the claims of a highly available cache. Only the claims that the current
// spec needs are marked as managed.
func CacheVolumes(app *v1alpha1.Application) (volumes [1 + FailoverInstances]DataService) {
	cache := ptr.Deref(app.Spec.Cache, v1alpha1.Cache{})
	single := v1alpha1.CacheName(app.Name)
	for i := range volumes {
		name := single
		// These names follow the naming scheme of the cache's StatefulSet, so that the StatefulSet uses the existing
		// claims.
		if i > 0 {
			name = DataVolume + "-rfr-" + single + "-" + strconv.Itoa(i-1)
		}
		s := DataService{Ref: kinds.Claim.Named(name), Block: "cache", Condition: v1alpha1.ConditionCacheReady}
		if cache.Storage != "" && cache.HighAvailability == (i > 0) {
			s = s.configured(app, nil, cache.DeletionPolicy)
		}
		volumes[i] = s
	}
	return volumes
}

// DatabaseStorage returns the disk size that a database, which may be nil, requests for each instance.
func DatabaseStorage(database *v1alpha1.Database) string {
	if database == nil || database.Storage == "" {
		return "10Gi"
	}
	return database.Storage
}

// ImportFrom returns the name of the Cluster in spec.database.importFrom, or "" if there is none.
func ImportFrom(app *v1alpha1.Application) string {
	if app.Spec.Database == nil {
		return ""
	}
	return app.Spec.Database.ImportFrom
}

// Persistent returns the data services that can store data and outlive the Application: the database, the queue, the
// volume and the claims of the cache. It includes services that the spec does not configure.
func Persistent(app *v1alpha1.Application) []DataService {
	volumes := CacheVolumes(app)
	return slices.Concat([]DataService{Database(app), Queue(app), Volume(app)}, volumes[:])
}

// configured fills in the remaining fields of a data service that is present in the spec. The service is marked as
// managed unless secretRef is set.
func (s DataService) configured(
	app *v1alpha1.Application, secretRef *v1alpha1.SecretRef, policy v1alpha1.RetentionPolicy,
) DataService {
	if secretRef != nil {
		s.Secret = secretRef.Name
		return s
	}
	s.Managed = true
	s.Secret = s.ManagedSecret
	s.explicitPolicy = policy
	s.defaultPolicy = v1alpha1.RetentionRetain
	if s.Kind == kinds.Cluster && isTemporaryCopy(app) {
		s.defaultPolicy = v1alpha1.RetentionDelete
	}
	return s
}

// isTemporaryCopy reports whether the plugin has restored the Application's database for inspection, and nobody has
// prepared it for production since.
func isTemporaryCopy(app *v1alpha1.Application) bool {
	return app.Annotations[v1alpha1.AnnotationTemporaryCopy] == "true" && app.Spec.Tier == v1alpha1.TierDevelopment
}

// Host returns the name of the Kubernetes Service that clients of a managed data service connect to. This is the host
// in the generated credentials.
func (s DataService) Host() string {
	if s.Kind == kinds.Cluster {
		return s.Name + "-rw"
	}
	return s.Name
}

// Policy returns the effective deletion policy of a data service. The caller passes the annotations of the service's
// existing object, in which the operator has recorded the previous policy.
//
// A policy that is set explicitly in the spec always wins. Otherwise data that the spec declares is retained, except for
// a temporary copy on which no cutover has recorded Retain. Data that the spec no longer declares has its recorded
// policy.
func (s DataService) Policy(annotations map[string]string) v1alpha1.RetentionPolicy {
	recorded := v1alpha1.RetentionPolicy(annotations[v1alpha1.AnnotationDeletionPolicy])
	if recorded == v1alpha1.RetentionRetain {
		return cmp.Or(s.explicitPolicy, recorded)
	}
	return cmp.Or(s.explicitPolicy, s.defaultPolicy, recorded)
}
