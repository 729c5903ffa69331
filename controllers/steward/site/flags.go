package site

import (
	"cmp"
	"flag"
	"fmt"
	"strings"

	imageref "github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
)

// AddFlags defines a command-line flag for each setting. Both the operator and the kubectl plugin use these flags.
func (s *Settings) AddFlags(flags *flag.FlagSet) {
	flags.StringVar(&s.Gateway, "steward-gateway", "",
		"default Gateway for routes, as namespace/name")
	flags.StringVar(&s.GatewayListener, "steward-gateway-listener", "",
		"default listener on --steward-gateway. Empty means all listeners")
	flags.StringVar(&s.IngressClass, "steward-ingress-class", "",
		"default IngressClass for new routes. Used when the route names no Gateway and --steward-gateway is empty")
	flags.StringVar(&s.CertificateIssuer, "steward-certificate-issuer", "",
		"default cert-manager ClusterIssuer for Ingresses. Empty means no certificates")
	flags.Func("steward-ingress-annotation",
		"`annotation` to add to Ingresses, as key=value. If --steward-ingress-class is set, only that class gets it. Can be repeated",
		s.addIngressAnnotation)
	flags.Var(&s.RouteAnnotationKeys, "steward-route-annotation-keys",
		"comma-separated annotation keys that Applications may set in route.annotations. Empty allows none")
	flags.Var(&s.Peers, "steward-peer", peersUsage)
	flags.StringVar(&s.WaitImage, "steward-wait-image", "",
		"the operator's image, used for an init container that delays migrations and jobs until NetworkPolicies admit "+
			"their pods. Empty disables the wait")
	flags.StringVar(&s.ImageCatalog, "steward-image-catalog", "",
		"ClusterImageCatalog of PostgreSQL images. Empty means CloudNativePG's images")
	flags.StringVar(&s.CacheImage, "steward-cache-image", "",
		"Valkey image for new caches. Empty means "+DefaultCacheImage)
	flags.StringVar(&s.RedisOperatorGroup, "steward-redis-operator-group", "",
		"the Redis operator's OPERATOR_GROUP_ID. Highly available caches do not start without it")
	flags.StringVar(&s.BackupStore, "steward-backup-store", "",
		"ObjectStore for backups. Each namespace with a database needs it. Empty sets up no new backups")
	flags.StringVar(&s.BackupServiceAccount, "steward-backup-service-account", "",
		"ServiceAccount that new databases and volume backups use to access the bucket. Each of their namespaces needs it")
	flags.BoolVar(&s.SELinux, "steward-selinux", false,
		"run all pods that share a volume at the same SELinux level. Backups of an existing volume wait until its workload restarts")
	flags.Func("steward-volume-backup-secret",
		"`name` of the Secret with the password for backups of volumes and generated keys (key: password), or none to "+
			"turn them off. Each namespace with either needs it", s.setVolumeBackupSecret)
	flags.StringVar(&s.ResticImage, "steward-restic-image", "",
		"restic image for volume backups. Empty means "+DefaultResticImage)
	flags.StringVar(&s.SharedStorageClass, "steward-shared-storage-class", "",
		"ReadWriteMany storage class for shared volumes. Empty means --steward-storage-class")
	flags.StringVar(&s.DatabaseStorageClass, "steward-database-storage-class", "",
		"storage class for new and restored databases. Empty means --steward-storage-class")
	flags.StringVar(&s.StorageClass, "steward-storage-class", "",
		"storage class for databases, queues and volumes. Empty means the cluster's default")
	flags.StringVar(&s.SecretStoreDriver, "steward-secret-store-driver", "",
		"CSI driver that mounts a secretProviderClass. Empty means "+DefaultSecretStoreDriver)
	flags.Func("steward-data-nodes",
		"nodeSelector and tolerations for new databases, caches and queues, as a `JSON` object. Existing ones keep theirs", s.setDataNodes)
	flags.Func("steward-monitoring-labels",
		"`labels` that Prometheus uses to select ServiceMonitors and PrometheusRules, as key=value,...", s.setMonitoringLabels)
	flags.StringVar(&s.Prober.Address, "steward-prober-address", "",
		"blackbox exporter that probes routes from outside, as host:port. Empty disables the probes")
	flags.StringVar(&s.Prober.Module, "steward-prober-module", "",
		"blackbox exporter module for the probes. It must not follow redirects")
	flags.Var(&s.Prober.Domains, "steward-prober-domains", "comma-separated domains. Only hostnames in them are probed")
}

func (s *Settings) setMonitoringLabels(value string) error {
	parsed, err := labels.ConvertSelectorToLabelsMap(value)
	if err != nil {
		return fmt.Errorf("--steward-monitoring-labels is %q, but must be a list of key=value pairs such as "+
			"release=prometheus: %w", value, err)
	}
	s.MonitoringLabels = parsed
	return nil
}

func (s *Settings) addIngressAnnotation(text string) error {
	key, value, found := strings.Cut(text, "=")
	if !found || len(validation.IsQualifiedName(key)) > 0 {
		return fmt.Errorf("--steward-ingress-annotation is %q, but must have the form key=value, such as "+
			"kubernetes.io/ingress.class=gce", text)
	}
	if key == AnnotationIssuer {
		return fmt.Errorf("--steward-ingress-annotation is %q, but this flag cannot set the issuer. Use "+
			"--steward-certificate-issuer instead", text)
	}
	s.IngressAnnotations = labels.Merge(s.IngressAnnotations, labels.Set{key: value})
	return nil
}

func (s *Settings) setVolumeBackupSecret(name string) error {
	s.NoVolumeBackups = name == "none"
	s.VolumeBackupSecret = name
	if s.NoVolumeBackups {
		s.VolumeBackupSecret = ""
	}
	return nil
}

// Validate returns an error if a setting is invalid. The error message begins with the name of that setting's flag.
func (s *Settings) Validate() error {
	return cmp.Or(
		CheckGateway("--steward-gateway", s.Gateway),
		checkName("--steward-image-catalog", s.ImageCatalog),
		checkName("--steward-backup-store", s.BackupStore),
		checkName("--steward-storage-class", s.StorageClass),
		checkName("--steward-volume-backup-secret", s.VolumeBackupSecret),
		checkName("--steward-database-storage-class", s.DatabaseStorageClass),
		checkName("--steward-shared-storage-class", s.SharedStorageClass),
		checkName("--steward-gateway-listener", s.GatewayListener),
		checkName("--steward-ingress-class", s.IngressClass),
		checkName("--steward-certificate-issuer", s.CertificateIssuer),
		checkName("--steward-secret-store-driver", s.SecretStoreDriver),
		checkImage("--steward-cache-image", s.CacheImage, DefaultCacheImage),
		checkImage("--steward-restic-image", s.ResticImage, DefaultResticImage),
		checkServiceAccount(s.BackupServiceAccount),
		checkOperatorGroup(s.RedisOperatorGroup),
		s.RouteAnnotationKeys.check(),
		s.Prober.Check(),
	)
}

// CheckGateway returns an error if the value of a Gateway flag is neither empty nor in the form namespace/name.
func CheckGateway(flagName, value string) error {
	if namespace, name, _ := strings.Cut(value, "/"); value != "" && (!isName(namespace) || !isName(name)) {
		return fmt.Errorf("%s is %q, but must have the form namespace/name, such as infra/public", flagName, value)
	}
	return nil
}

func isName(text string) bool { return len(validation.IsDNS1123Subdomain(text)) == 0 }

func checkName(flagName, value string) error {
	if value != "" && !isName(value) {
		return fmt.Errorf("%s is %q, which is not a valid Kubernetes object name. Specify only the name", flagName, value)
	}
	return nil
}

func checkImage(flagName, value, example string) error {
	if _, err := imageref.ParseNormalizedNamed(value); err != nil && value != "" {
		return fmt.Errorf("%s is %q, but must be an image reference such as %s", flagName, value, example)
	}
	return nil
}

// checkServiceAccount validates the name of the ServiceAccount for backups. Unlike Kubernetes, it rejects names that
// contain a dot, because CloudNativePG rejects them.
func checkServiceAccount(value string) error {
	if value != "" && len(validation.IsDNS1123Label(value)) > 0 {
		return fmt.Errorf("--steward-backup-service-account is %q, but must be a name of up to 63 lowercase letters, "+
			"digits and dashes", value)
	}
	return nil
}

func checkOperatorGroup(value string) error {
	if len(validation.IsValidLabelValue(value)) > 0 {
		return fmt.Errorf("--steward-redis-operator-group is %q, which is not a valid label value. Set it to the "+
			"OPERATOR_GROUP_ID of the Redis operator", value)
	}
	return nil
}
