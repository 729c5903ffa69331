package site

// Settings holds the site settings, which apply to all Applications in a cluster. Every field is optional.
type Settings struct {
	// Gateway is the default Gateway, in the form "namespace/name", for routes that do not specify one.
	Gateway string
	// GatewayListener is the default listener for routes that attach to the default Gateway and do not specify a
	// listener.
	GatewayListener string
	// IngressClass is the default ingress class. A new route becomes an Ingress of this class if neither the
	// Application nor the site settings specify a Gateway.
	IngressClass string
	// CertificateIssuer is the default cert-manager ClusterIssuer for Ingresses whose Application does not specify one.
	CertificateIssuer string
	// IngressAnnotations are added to the Ingresses that use the default IngressClass. If IngressClass is empty, they
	// are added to Ingresses of any class.
	IngressAnnotations map[string]string
	// RouteAnnotationKeys lists the annotation keys that Applications may set on their Ingresses.
	RouteAnnotationKeys AnnotationKeys
	// Peers identifies the infrastructure pods, such as the gateway and Prometheus, that may connect to Applications
	// that use network isolation.
	Peers Peers
	// WaitImage is the operator's own image. Migrations and jobs run it as an init container, which waits until
	// NetworkPolicies admit the new pod.
	WaitImage string
	// ImageCatalog is the name of the CloudNativePG ClusterImageCatalog that provides the PostgreSQL images.
	ImageCatalog string
	// CacheImage is the Valkey image for new caches. It defaults to [DefaultCacheImage].
	CacheImage string
	// RedisOperatorGroup is the OPERATOR_GROUP_ID of the Redis operator. That operator ignores any RedisFailover that
	// is not labeled with this ID.
	RedisOperatorGroup string
	// BackupStore is the name of the barman-cloud ObjectStore that backups are written to. It is looked up in each
	// Application's namespace.
	BackupStore string
	// BackupServiceAccount is the name of the ServiceAccount that new databases and restic use to access the backup
	// bucket. It is looked up in each Application's namespace.
	BackupServiceAccount string
	// SELinux makes all pods that mount the same volume run at the same SELinux level.
	SELinux bool
	// VolumeBackupSecret is the name of the Secret in each namespace that contains the restic password. Setting it
	// enables the volume backups that an Application's tier prescribes.
	VolumeBackupSecret string
	// NoVolumeBackups is true if the platform team has decided against volume backups. Otherwise a missing
	// VolumeBackupSecret is reported for each volume that its tier would back up.
	NoVolumeBackups bool
	// ResticImage is the image that backs up and restores volumes. It defaults to [DefaultResticImage].
	ResticImage string
	// SharedStorageClass is the storage class for new shared (ReadWriteMany) volumes. It defaults to StorageClass.
	SharedStorageClass string
	// DatabaseStorageClass is the storage class for new and restored databases. It defaults to StorageClass.
	DatabaseStorageClass string
	// StorageClass is the storage class for new databases, queues, caches and volumes.
	StorageClass string
	// DataNodes is the node selector and the tolerations for new databases, caches and queues.
	DataNodes Placement
	// MonitoringLabels are added to the generated monitoring resources, so that Prometheus and Alertmanager select
	// those resources.
	MonitoringLabels map[string]string
	// Prober configures the blackbox exporter that probes routes from outside.
	Prober Prober
	// SecretStoreDriver is the name of the CSI driver that mounts a SecretProviderClass. It defaults to
	// [DefaultSecretStoreDriver].
	SecretStoreDriver string
}

const (
	// DefaultCacheImage is the image for new caches if [Settings.CacheImage] is empty.
	DefaultCacheImage = "docker.io/valkey/valkey:9.1"
	// DefaultResticImage is the image for volume backups and restores if [Settings.ResticImage] is empty. It contains
	// restic and the BusyBox shell and tools.
	DefaultResticImage = "docker.io/restic/restic:0.18.1"
	// DefaultSecretStoreDriver is the name under which the Secrets Store CSI driver is usually installed.
	DefaultSecretStoreDriver = "secrets-store.csi.k8s.io"
	// ResticPasswordKey is the key under which the Secret named by [Settings.VolumeBackupSecret] stores the restic
	// password.
	ResticPasswordKey = "password"
)
