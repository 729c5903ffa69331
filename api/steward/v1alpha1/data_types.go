package v1alpha1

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
// +kubebuilder:validation:Enum=small;medium;large;xlarge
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
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !(has(self.version) || has(self.size) || has(self.storage) || has(self.highAvailability) || has(self.backup) || has(self.deletionPolicy) || has(self.extensions) || has(self.restore) || has(self.locale) || has(self.antiAffinity) || has(self.maxConnections) || has(self.additionalDatabases))",message="secretRef is a database of your own, which the operator does not manage: remove the other fields"
// +kubebuilder:validation:XValidation:rule="has(self.secretRef) || has(oldSelf.secretRef) || quantity(has(self.storage) ? self.storage : '10Gi').compareTo(quantity(has(oldSelf.storage) ? oldSelf.storage : '10Gi')) >= 0",message="storage cannot shrink: keep its size, or move the data into a new database"
type Database struct {
	// type is the engine.
	// +optional
	// +kubebuilder:default=postgres
	// +kubebuilder:validation:Enum=postgres
	Type string `json:"type,omitempty"`
	// secretRef is a database of your own: a Secret with the keys uri, host, port, username,
	// password and dbname. A change to or from a database of the operator stops all pods before
	// the new ones start, and retains that database.
	// +optional
	SecretRef *SecretRef `json:"secretRef,omitempty"`
	// version is the major version. Default: that of the existing database, else the default
	// of CloudNativePG. Raising it stops the database until the upgrade has ended.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:Type=""
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self >= 10 && self <= 99 : self.matches('^[1-9][0-9]$')",message="version is the major version alone, such as 16 for PostgreSQL 16.4"
	// +kubebuilder:validation:MaxLength=8
	Version string `json:"version,omitempty"`
	// locale decides how text is sorted and which letters have a case. It applies only when an empty
	// database is created, and the image must have it. Default C.UTF-8.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^(C|POSIX|[A-Za-z]+(_[A-Z]+)?[.](UTF-8|utf8)(@[a-z]+)?)$')",message="locale is C, or a locale with the encoding UTF-8, such as en_US.UTF-8"
	Locale string `json:"locale,omitempty"`
	// size is CPU and memory of each instance. Default small.
	// +optional
	Size Size `json:"size,omitempty"`
	// storage of each instance. It can grow. Default 10Gi.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))",message="storage is a size such as 20Gi, and at least 100Mi"
	Storage string `json:"storage,omitempty"`
	// maxConnections is how many connections each instance accepts. A change restarts the database. Default 100.
	// +optional
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=5000
	MaxConnections int32 `json:"maxConnections,omitempty"`
	// highAvailability runs three instances. Default: true for tier critical.
	// +optional
	HighAvailability *bool `json:"highAvailability,omitempty"`
	// antiAffinity says whether the instances of a highly available database must be on different
	// nodes. A change restarts them in turn. Default: Required if the cluster has three nodes when the
	// database first gets standbys, else Preferred. That choice stays.
	// +optional
	AntiAffinity AntiAffinity `json:"antiAffinity,omitempty"`
	// backup configures backups, for which the site sets a store.
	// +optional
	Backup *Backup `json:"backup,omitempty"`
	// extensions are installed before a migration starts. Removing one from the list drops nothing.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	Extensions *[]Extension `json:"extensions,omitempty"`
	// additionalDatabases are created beside the database app, with the same owner and extensions,
	// before a migration starts. Removing one from the list drops nothing.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	AdditionalDatabases *[]LogicalDatabaseName `json:"additionalDatabases,omitempty"`
	// restore fills a new database from a backup. It changes nothing in one that exists.
	// +optional
	Restore *Restore `json:"restore,omitempty"`
	// deletionPolicy is what happens to the data when this block or the Application goes.
	// Default: Delete for tier development, else Retain.
	// +optional
	DeletionPolicy RetentionPolicy `json:"deletionPolicy,omitempty"`
}

// AntiAffinity says how strictly instances are kept on different nodes.
//
// +kubebuilder:validation:Enum=Required;Preferred
type AntiAffinity string

const (
	AntiAffinityRequired  AntiAffinity = "Required"
	AntiAffinityPreferred AntiAffinity = "Preferred"
)

// LogicalDatabaseName is the name of a database within PostgreSQL, such as job_queue: lower-case letters, digits
// and underscores.
//
// +kubebuilder:validation:MaxLength=40
// +kubebuilder:validation:Pattern=`^[a-z]([a-z0-9_]*[a-z0-9])?$`
// +kubebuilder:validation:XValidation:rule="!(self in ['app', 'postgres', 'template0', 'template1'])",message="PostgreSQL already has the databases app, postgres, template0 and template1: choose another name"
type LogicalDatabaseName string

// Extension is an extension of PostgreSQL. The list is fixed, because a superuser installs them.
//
// +kubebuilder:validation:Enum=btree_gin;btree_gist;citext;cube;earthdistance;fuzzystrmatch;hstore;intarray;ltree;pg_stat_statements;pg_trgm;pgcrypto;postgis;tablefunc;unaccent;uuid-ossp;vector
type Extension string

// Restore names a state of a database in the backup store.
//
// +kubebuilder:validation:XValidation:rule="!has(self.backup) || !has(self.time)",message="backup and time each say where the restore ends: remove one"
type Restore struct {
	// archive is a folder of the store, as status.database.archive names it, such as
	// payments.shop-db-20261203t091200-17.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9][-A-Za-z0-9_.]*$`
	Archive string `json:"archive"`
	// time up to which changes are restored, such as "2026-12-20T10:00:00Z". Default: all that were archived.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$') && timestamp(self) > timestamp('2000-01-01T00:00:00Z')",message="time has a date, a time and a zone, such as \"2026-12-20T10:00:00Z\""
	Time string `json:"time,omitempty"`
	// backup is the ID of a full backup, as kubectl terdut backup prints it, such as 20261220T100000. The restore ends
	// where that has ended. Unlike a time, it needs no later transaction in the archive.
	// +optional
	// +kubebuilder:validation:MaxLength=15
	// +kubebuilder:validation:Pattern=`^[0-9]{8}T[0-9]{6}$`
	Backup string `json:"backup,omitempty"`
}

// Volume is a PersistentVolumeClaim that all pods of the Application mount. Unless it is shared, they run on one node.
type Volume struct {
	// storage is its size. It can grow if the storage class permits that.
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))",message="storage is a size such as 20Gi, and at least 100Mi"
	Storage string `json:"storage"`
	// paths says where directories of the volume are mounted, such as {uploads: /app/uploads}. A path can change; the
	// key names the data.
	// +kubebuilder:validation:MinProperties=1
	// +kubebuilder:validation:MaxProperties=16
	// +kubebuilder:validation:XValidation:rule="self.all(k, k.matches('^[A-Za-z0-9][-A-Za-z0-9_.]{0,62}$') && self[k].startsWith('/') && self.exists_one(l, self[l] == self[k]))",message="each key is a name, and each value another absolute path, as in media: /app/media"
	Paths map[string]MountPath `json:"paths"`
	// shared makes a new claim ReadWriteMany, so that the workload can have several pods, on any node.
	// The storage class must offer that. An existing claim cannot become shared.
	// +optional
	Shared bool `json:"shared,omitempty"`
	// backup configures backups, for which the site sets a store and a password.
	// +optional
	Backup *VolumeBackup `json:"backup,omitempty"`
	// restore fills a new claim from a backup, before any pod starts. It changes nothing in one that has had files.
	// +optional
	Restore *VolumeRestore `json:"restore,omitempty"`
	// deletionPolicy is as for the database.
	// +optional
	DeletionPolicy RetentionPolicy `json:"deletionPolicy,omitempty"`
}

// MountPath is an absolute path in a container.
//
// +kubebuilder:validation:MinLength=2
// +kubebuilder:validation:MaxLength=256
type MountPath string

// Backup configures the backups of a database.
type Backup struct {
	// enabled turns backups on. Default: by tier.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`
	// schedule of the backups. Default "0 3 * * *".
	// +optional
	Schedule Schedule `json:"schedule,omitempty"`
	// drill proves on a schedule that the backups can be restored. It needs room for one more instance.
	// +optional
	Drill *Drill `json:"drill,omitempty"`
}

// Cache is a Valkey, or a cache of your own.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !(has(self.size) || has(self.evictionPolicy) || has(self.storage) || has(self.highAvailability) || has(self.deletionPolicy))",message="secretRef is a cache of your own, which the operator does not manage: remove the other fields"
// +kubebuilder:validation:XValidation:rule="!has(self.storage) && !has(oldSelf.storage) || (has(self.highAvailability) && self.highAvailability ? has(oldSelf.highAvailability) && oldSelf.highAvailability && has(self.storage) == has(oldSelf.storage) : !has(oldSelf.highAvailability) || !oldSelf.highAvailability)",message="stored keys do not move into or out of a highly available cache: let the jobs finish, remove the block, and apply the new one after that"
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
	// that expire (volatile-lru), or none (noeviction), which job queues need and which is the
	// default with storage.
	// +optional
	// +kubebuilder:validation:Enum=allkeys-lru;volatile-lru;noeviction
	EvictionPolicy string `json:"evictionPolicy,omitempty"`
	// storage is the size of a volume on which the keys survive a restart.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))",message="storage is a size such as 20Gi, and at least 100Mi"
	Storage string `json:"storage,omitempty"`
	// highAvailability runs three instances and three Sentinels as a RedisFailover. No tier turns it on.
	// +optional
	HighAvailability bool `json:"highAvailability,omitempty"`
	// deletionPolicy is for the storage, as for the database.
	// +optional
	DeletionPolicy RetentionPolicy `json:"deletionPolicy,omitempty"`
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
