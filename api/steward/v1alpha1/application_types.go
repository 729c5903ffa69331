package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Application is a service with its database, cache and queue, credentials, scaling and
// alerts.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=sapp
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`,priority=1
// +kubebuilder:printcolumn:name="Tier",type=string,JSONPath=`.spec.tier`
// +kubebuilder:printcolumn:name="Image",type=string,JSONPath=`.spec.workload.image`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",message="metadata.name becomes the name of Services: use at most 40 lower case letters, digits and '-', beginning with a letter"
type Application struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec ApplicationSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status ApplicationStatus `json:"status,omitempty"`
}

// ApplicationList is a list of Applications.
//
// +kubebuilder:object:root=true
type ApplicationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Application `json:"items"`
}

// Tier says how important an application is. It sets replicas, database instances, backups,
// alerts, and whether data outlives its Application.
//
// +kubebuilder:validation:Enum=critical;standard;development
type Tier string

const (
	TierCritical    Tier = "critical"
	TierStandard    Tier = "standard"
	TierDevelopment Tier = "development"
)

// ApplicationSpec is the desired state of an Application.
//
// +kubebuilder:validation:XValidation:rule="has(self.workload) || !(has(self.scaling) || has(self.route) || has(self.observability))",message="scaling, route and observability need workload: add it, or remove them"
// +kubebuilder:validation:XValidation:rule="!has(self.onCall) || has(self.workload) || has(self.database) && !has(self.database.secretRef) || has(self.cache) && !has(self.cache.secretRef) || has(self.queue) && !has(self.queue.secretRef)",message="onCall has nothing to watch: add workload, database, cache or queue"
// +kubebuilder:validation:XValidation:rule="!has(self.scaling) || !has(self.workload) || !has(self.workload.replicas)",message="with scaling, the number of pods is between minReplicas and maxReplicas: remove workload.replicas"
// +kubebuilder:validation:XValidation:rule="!has(self.route) || !has(self.workload) || has(self.workload.ports) && size(self.workload.ports) > 0",message="route leads to the first port of the workload: add workload.ports"
// +kubebuilder:validation:XValidation:rule="!has(self.observability) || !has(self.observability.metrics) || !has(self.observability.metrics.port) || !has(self.workload) || has(self.workload.ports) && self.workload.ports.exists(p, p.name == self.observability.metrics.port)",message="observability.metrics.port is the name of a port: choose one of workload.ports, or add it there"
// +kubebuilder:validation:XValidation:rule="self.tier != 'critical' || !has(self.database) || !has(self.database.highAvailability) || self.database.highAvailability",message="tier critical has a highly available database: remove database.highAvailability, or choose another tier"
// +kubebuilder:validation:XValidation:rule="self.tier != 'critical' || !has(self.database) || !has(self.database.backup) || !has(self.database.backup.enabled) || self.database.backup.enabled",message="tier critical has backups: remove database.backup.enabled, or choose another tier"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.database) || !has(self.database) || has(oldSelf.database.secretRef) == has(self.database.secretRef)",message="a database of the operator and one of your own do not change into each other: remove the block first, and apply the new one after that"
type ApplicationSpec struct {
	// team that the application belongs to.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Team string `json:"team"`
	// owner is a person or a mailing list to ask about the application.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Owner string `json:"owner"`
	// tier sets everything that the spec leaves open. status.effective shows the result.
	// +optional
	// +kubebuilder:default=standard
	Tier Tier `json:"tier,omitempty"`
	// suspended stops the pods of workload and cache, and hibernates the database. Data stays.
	// +optional
	Suspended bool `json:"suspended,omitempty"`
	// workload is what runs. Without it, the Application is its data services.
	// +optional
	Workload *Workload `json:"workload,omitempty"`
	// scaling sets the number of pods by load.
	// +optional
	Scaling *Scaling `json:"scaling,omitempty"`
	// route makes the first port of the workload reachable from outside.
	// +optional
	Route *Route `json:"route,omitempty"`
	// database is a PostgreSQL of CloudNativePG, or one of your own.
	// +optional
	Database *Database `json:"database,omitempty"`
	// cache is one Valkey pod, which may be empty after a restart, or a cache of your own.
	// +optional
	Cache *Cache `json:"cache,omitempty"`
	// queue is a RabbitMQ of its cluster operator, or one of your own.
	// +optional
	Queue *Queue `json:"queue,omitempty"`
	// observability configures metrics and alerts.
	// +optional
	Observability *Observability `json:"observability,omitempty"`
	// onCall sends the alerts to a team's escalation.
	// +optional
	OnCall *OnCall `json:"onCall,omitempty"`
}

// Workload is one container with its configuration.
type Workload struct {
	// image of the container.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('[ \\t\\n]')",message="image is a name such as ghcr.io/org/app:v1.0.0, without spaces"
	Image string `json:"image"`
	// replicas is the number of pods. Default: by tier.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	Replicas *int32 `json:"replicas,omitempty"`
	// strategy is how pods are replaced. Recreate stops the old ones first, for a program that
	// must not run twice. Default RollingUpdate.
	// +optional
	// +kubebuilder:validation:Enum=RollingUpdate;Recreate
	Strategy string `json:"strategy,omitempty"`
	// command replaces the entrypoint of the image.
	// +optional
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Command []string `json:"command,omitempty"`
	// args are the arguments of the command.
	// +optional
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=32768
	// +listType=atomic
	Args []string `json:"args,omitempty"`
	// env are environment variables. They win over injected credentials of the same name.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=256
	Env []corev1.EnvVar `json:"env,omitempty"`
	// envFrom are Secrets and ConfigMaps whose values become environment variables.
	// +optional
	// +kubebuilder:validation:MaxItems=32
	// +listType=atomic
	EnvFrom []corev1.EnvFromSource `json:"envFrom,omitempty"`
	// resources of the container. Default: requests of 100m CPU, and of the memory limit or 128Mi.
	// +optional
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
	// imagePullSecrets are Secrets for a private registry.
	// +optional
	// +kubebuilder:validation:MaxItems=16
	// +listType=atomic
	ImagePullSecrets []corev1.LocalObjectReference `json:"imagePullSecrets,omitempty"`
	// ports that the container listens on. The Service has the same ports.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(p, self.exists_one(q, q.containerPort == p.containerPort)) || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="two ports have the same containerPort: remove one"
	Ports []Port `json:"ports,omitempty"`
	// healthCheck says when a pod is ready. Default: when its first port accepts connections.
	// +optional
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`
	// files are mounted into the container: a path, and the content. A change restarts the
	// pods. Files are visible to everybody who can read ConfigMaps.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Files map[string]string `json:"files,omitempty"`
	// injectCredentials sets DATABASE_URL, REDIS_URL, AMQP_URL and others. Default true.
	// +optional
	// +kubebuilder:default=true
	InjectCredentials *bool `json:"injectCredentials,omitempty"`
	// securityProfile is the Pod Security Standard that the pods comply with. Baseline runs
	// ordinary images, which start as root.
	// +optional
	// +kubebuilder:default=Baseline
	// +kubebuilder:validation:Enum=Baseline;Restricted
	SecurityProfile string `json:"securityProfile,omitempty"`
}

// Port is a port of the container and of the Service.
type Port struct {
	// name of the port.
	// +kubebuilder:validation:MaxLength=15
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self.matches('[a-z]') && !self.contains('--') || oldSelf.hasValue()",optionalOldSelf=true,message="the name of a port has a letter and no '--': use a name such as http"
	Name string `json:"name"`
	// containerPort is its number.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	ContainerPort int32 `json:"containerPort"`
}

// HealthCheck is an HTTP request that a ready pod answers with success.
type HealthCheck struct {
	// path of the request.
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/`
	Path string `json:"path"`
	// port of the request. Default: the first port.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`
	// host is the Host header, for a server that answers only to its own names. Default: the
	// address of the pod.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Host string `json:"host,omitempty"`
	// timeoutSeconds is how long an answer may take. Default 1.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
	// periodSeconds is the time between two requests. Default 5.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	PeriodSeconds int32 `json:"periodSeconds,omitempty"`
	// initialDelaySeconds is the time before the first request.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=3600
	InitialDelaySeconds int32 `json:"initialDelaySeconds,omitempty"`
	// failureThreshold is how many requests in a row must fail. Default 3.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	FailureThreshold int32 `json:"failureThreshold,omitempty"`
	// liveness also restarts a container that fails the check. It gets ten minutes to start.
	// +optional
	Liveness bool `json:"liveness,omitempty"`
}

// Scaling sets the number of pods by load.
//
// +kubebuilder:validation:XValidation:rule="self.minReplicas <= self.maxReplicas",message="minReplicas is larger than maxReplicas"
type Scaling struct {
	// minReplicas is the least number of pods.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MinReplicas int32 `json:"minReplicas"`
	// maxReplicas is the largest number of pods.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	MaxReplicas int32 `json:"maxReplicas"`
	// metrics that are kept at their target. Default: CPU at 70 %.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=2
	Metrics []ScalingMetric `json:"metrics,omitempty"`
}

// ScalingMetric is the use of a resource, as a percentage of its request.
type ScalingMetric struct {
	// type is the resource.
	// +kubebuilder:validation:Enum=cpu;memory
	Type string `json:"type"`
	// target in percent.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1000
	Target int32 `json:"target"`
}

// Route is an HTTPRoute to the first port of the workload.
type Route struct {
	// hostnames that are routed.
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	// +listType=atomic
	Hostnames []string `json:"hostnames"`
	// gateway that routes them. Default: the one that the operator is configured with.
	// +optional
	Gateway *GatewayRef `json:"gateway,omitempty"`
	// listener of the Gateway that the route joins, such as https. Default: the one that the
	// operator is configured with for its Gateway, else all.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Listener string `json:"listener,omitempty"`
}

// GatewayRef names a Gateway.
type GatewayRef struct {
	// name of the Gateway.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// namespace of the Gateway. Default: that of the Application.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`
}

// RetentionPolicy is what happens to data when its block or its Application goes.
//
// +kubebuilder:validation:Enum=Retain;Delete
type RetentionPolicy string

const (
	RetentionRetain RetentionPolicy = "Retain"
	RetentionDelete RetentionPolicy = "Delete"
)

// Size is the CPU and memory of a data service.
//
// +kubebuilder:validation:Enum=small;medium;large
type Size string

// SecretRef names a Secret in the namespace of the Application.
type SecretRef struct {
	// name of the Secret.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// Database is a PostgreSQL of CloudNativePG, or one of your own.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !(has(self.version) || has(self.size) || has(self.storage) || has(self.highAvailability) || has(self.backup) || has(self.deletionPolicy))",message="secretRef is a database of your own, which the operator does not manage: remove the other fields"
// +kubebuilder:validation:XValidation:rule="quantity(has(self.storage) ? self.storage : '10Gi').compareTo(quantity(has(oldSelf.storage) ? oldSelf.storage : '10Gi')) >= 0",message="storage cannot shrink: keep its size, or move the data into a new database"
type Database struct {
	// type is the engine.
	// +optional
	// +kubebuilder:default=postgres
	// +kubebuilder:validation:Enum=postgres
	Type string `json:"type,omitempty"`
	// secretRef is a database of your own: a Secret with the keys uri, host, port, username,
	// password and dbname.
	// +optional
	SecretRef *SecretRef `json:"secretRef,omitempty"`
	// version is the major version. Default: that of the existing database, else the default
	// of CloudNativePG.
	// +optional
	// +kubebuilder:validation:Pattern=`^[1-9][0-9]$`
	// +kubebuilder:validation:MaxLength=8
	Version string `json:"version,omitempty"`
	// size is CPU and memory of each instance. Default small.
	// +optional
	Size Size `json:"size,omitempty"`
	// storage of each instance. It can grow. Default 10Gi.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))",message="storage is a size such as 20Gi"
	Storage string `json:"storage,omitempty"`
	// highAvailability runs three instances. Default: true for tier critical.
	// +optional
	HighAvailability *bool `json:"highAvailability,omitempty"`
	// backup configures backups, for which the site sets a store.
	// +optional
	Backup *Backup `json:"backup,omitempty"`
	// deletionPolicy is what happens to the data when this block or the Application goes.
	// Default: Delete for tier development, else Retain.
	// +optional
	DeletionPolicy RetentionPolicy `json:"deletionPolicy,omitempty"`
}

// Backup configures the backups of a database.
type Backup struct {
	// enabled turns backups on. Default: by tier.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`
	// schedule in cron format with five fields. Default "0 3 * * *".
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-0-9*/,A-Za-z]+( [-0-9*/,A-Za-z]+){4}$')",message="schedule has five fields, such as \"0 3 * * *\" for every night at three"
	Schedule string `json:"schedule,omitempty"`
}

// Cache is one Valkey pod, or a cache of your own.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !(has(self.size) || has(self.evictionPolicy))",message="secretRef is a cache of your own, which the operator does not manage: remove size and evictionPolicy"
type Cache struct {
	// type is the protocol.
	// +optional
	// +kubebuilder:default=redis
	// +kubebuilder:validation:Enum=redis
	Type string `json:"type,omitempty"`
	// secretRef is a cache of your own: a Secret with the keys uri, host, port and password.
	// +optional
	SecretRef *SecretRef `json:"secretRef,omitempty"`
	// size is CPU and memory. Default small.
	// +optional
	Size Size `json:"size,omitempty"`
	// evictionPolicy says which keys a full cache drops: any (allkeys-lru, the default), those
	// that expire (volatile-lru), or none (noeviction), which job queues need.
	// +optional
	// +kubebuilder:validation:Enum=allkeys-lru;volatile-lru;noeviction
	EvictionPolicy string `json:"evictionPolicy,omitempty"`
}

// Queue is a RabbitMQ of its cluster operator, or one of your own.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !(has(self.size) || has(self.highAvailability) || has(self.deletionPolicy))",message="secretRef is a queue of your own, which the operator does not manage: remove the other fields"
type Queue struct {
	// type is the engine.
	// +optional
	// +kubebuilder:default=rabbitmq
	// +kubebuilder:validation:Enum=rabbitmq
	Type string `json:"type,omitempty"`
	// secretRef is a queue of your own: a Secret with the keys connection_string, host, port,
	// username and password.
	// +optional
	SecretRef *SecretRef `json:"secretRef,omitempty"`
	// size is CPU and memory of each instance. Default small.
	// +optional
	Size Size `json:"size,omitempty"`
	// highAvailability runs three instances. Default: true for tier critical.
	// +optional
	HighAvailability *bool `json:"highAvailability,omitempty"`
	// deletionPolicy is as for the database.
	// +optional
	DeletionPolicy RetentionPolicy `json:"deletionPolicy,omitempty"`
}

// Observability configures metrics and alerts.
type Observability struct {
	// metrics says where Prometheus finds them.
	// +optional
	Metrics *Metrics `json:"metrics,omitempty"`
	// objectives are what the alerts watch.
	// +optional
	Objectives *Objectives `json:"objectives,omitempty"`
}

// Metrics says where Prometheus finds metrics.
//
// +kubebuilder:validation:XValidation:rule="!has(self.statusLabel) || has(self.requestCounter)",message="statusLabel is a label of requestCounter: set that, too"
type Metrics struct {
	// enabled turns on the scraping of the workload, and the alerts on its requests. Those on
	// pods and data do not depend on it. Default true.
	// +optional
	// +kubebuilder:default=true
	Enabled *bool `json:"enabled,omitempty"`
	// port by name. Default: "metrics", else the first port.
	// +optional
	// +kubebuilder:validation:MaxLength=15
	Port string `json:"port,omitempty"`
	// path of the metrics. Default /metrics.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^/`
	Path string `json:"path,omitempty"`
	// requestCounter is the metric that counts requests. Default: those of common libraries.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^[a-zA-Z_:][a-zA-Z0-9_:]*$`
	RequestCounter string `json:"requestCounter,omitempty"`
	// statusLabel is the label of requestCounter with the HTTP status, such as 503 or 5xx. Default code.
	// +optional
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^[a-zA-Z_][a-zA-Z0-9_]*$`
	StatusLabel string `json:"statusLabel,omitempty"`
	// durationHistogram is the histogram of the durations of requests, in seconds. Default: those
	// of common libraries.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:Pattern=`^[a-zA-Z_:][a-zA-Z0-9_:]*$`
	DurationHistogram string `json:"durationHistogram,omitempty"`
}

// Objectives are what the alerts watch.
type Objectives struct {
	// availability is the percentage of requests that succeed, from 95 to 99.99, such as
	// "99.9". Default: by tier.
	// +optional
	// +kubebuilder:validation:MaxLength=6
	// +kubebuilder:validation:XValidation:rule="self.matches('^9[5-9]([.][0-9]{1,3})?$') && double(self) <= 99.99",message="availability is a percentage from 95 to 99.99, such as \"99.9\""
	Availability string `json:"availability,omitempty"`
	// latencyP99 is the time within which 99 % of the requests are answered, such as 300ms.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9]{1,5}([.][0-9]{1,3})?(ms|s)$') && duration(self) > duration('0s')",message="latencyP99 is a time such as 300ms or 1.5s"
	LatencyP99 string `json:"latencyP99,omitempty"`
}

// OnCall sends the alerts of an application to a team's escalation.
type OnCall struct {
	// teamRef is a TerdutTeam in the namespace of the Application.
	TeamRef SecretRef `json:"teamRef"`
}

// ApplicationStatus is the observed state of an Application.
type ApplicationStatus struct {
	// conditions are Ready, and one for each block of the spec.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was applied; -1 before the first.
	// +optional
	// +kubebuilder:default=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// reconciled is the last value of the annotation platform.steward.sh/reconcile that was
	// handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reconciled string `json:"reconciled,omitempty"`
	// phase sums up the conditions: Provisioning, Ready, Failed, Suspended or Deleting.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Phase string `json:"phase,omitempty"`
	// effective is what the spec and its tier result in.
	// +optional
	Effective *Effective `json:"effective,omitempty"`
	// retained names databases and queues that were kept when their block was removed, such
	// as "Cluster payments-db".
	// +optional
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=128
	// +listType=atomic
	Retained []string `json:"retained,omitempty"`
	// children names the objects that the operator maintains, such as "Service payments".
	// +optional
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=128
	// +listType=atomic
	Children []string `json:"children,omitempty"`
}

// Effective is what a spec and its tier result in.
type Effective struct {
	// replicas of the workload.
	// +optional
	Replicas int32 `json:"replicas,omitempty"`
	// databaseInstances is the number of PostgreSQL instances.
	// +optional
	DatabaseInstances int32 `json:"databaseInstances,omitempty"`
	// backupSchedule is when the database is backed up; absent without backups.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	BackupSchedule string `json:"backupSchedule,omitempty"`
	// scrapeInterval of Prometheus.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	ScrapeInterval string `json:"scrapeInterval,omitempty"`
	// availability is the objective that alerts watch.
	// +optional
	// +kubebuilder:validation:MaxLength=6
	Availability string `json:"availability,omitempty"`
	// dataDeletionPolicy is what happens to the database when it is not wanted any more.
	// +optional
	DataDeletionPolicy RetentionPolicy `json:"dataDeletionPolicy,omitempty"`
}

// StatusFields returns what all kinds have in their status.
func (a *Application) StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string) {
	return &a.Status.Conditions, &a.Status.ObservedGeneration, &a.Status.Reconciled
}
