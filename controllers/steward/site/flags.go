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

// AddFlags defines a flag for each setting. The operator and the plugin both have these flags.
func (s *Settings) AddFlags(flags *flag.FlagSet) {
	flags.StringVar(&s.Gateway, "steward-gateway", "",
		"Gateway for the routes of Applications that name none, as namespace/name")
	flags.StringVar(&s.GatewayListener, "steward-gateway-listener", "",
		"listener of that Gateway for routes that name none; all listeners when empty")
	flags.StringVar(&s.IngressClass, "steward-ingress-class", "",
		"IngressClass of new routes, if neither they nor --steward-gateway name a Gateway")
	flags.StringVar(&s.CertificateIssuer, "steward-certificate-issuer", "",
		"ClusterIssuer of cert-manager for Ingresses that name none; no certificates when empty")
	flags.Func("steward-ingress-annotation",
		"`annotation` for the Ingresses of --steward-ingress-class, or for all without it, as key=value; may be repeated",
		s.addIngressAnnotation)
	flags.Var(&s.RouteAnnotationKeys, "steward-route-annotation-keys",
		"annotations that Applications may set in route.annotations, separated by commas; none when empty")
	flags.Var(&s.Peers, "steward-peer", peersUsage)
	flags.StringVar(&s.WaitImage, "steward-wait-image", "",
		"image of the operator, with which migrations and jobs wait until NetworkPolicies admit them; they do not wait when empty")
	flags.StringVar(&s.ImageCatalog, "steward-image-catalog", "",
		"ClusterImageCatalog with the images of PostgreSQL; CloudNativePG's images when empty")
	flags.StringVar(&s.CacheImage, "steward-cache-image", "",
		"image of Valkey for new caches; "+DefaultCacheImage+" when empty")
	flags.StringVar(&s.RedisOperatorGroup, "steward-redis-operator-group", "",
		"OPERATOR_GROUP_ID of the Redis operator; a highly available cache gets no pods without it")
	flags.StringVar(&s.BackupStore, "steward-backup-store", "",
		"ObjectStore for backups, which must exist in each namespace with a database; no backups when empty")
	flags.StringVar(&s.BackupServiceAccount, "steward-backup-service-account", "",
		"ServiceAccount with which new databases and restic reach the bucket, which must exist in each namespace with either")
	flags.BoolVar(&s.SELinux, "steward-selinux", false,
		"give all pods of a volume one SELinux level, from the next restart of its workload; its backups wait until then")
	flags.StringVar(&s.VolumeBackupSecret, "steward-volume-backup-secret", "",
		"Secret with the key password for the backups of volumes, which must exist in each namespace with one; "+
			"no such backups when empty")
	flags.StringVar(&s.ResticImage, "steward-restic-image", "",
		"image that backs up volumes; "+DefaultResticImage+" when empty")
	flags.StringVar(&s.SharedStorageClass, "steward-shared-storage-class", "",
		"storage class with ReadWriteMany for shared volumes; --steward-storage-class when empty")
	flags.StringVar(&s.StorageClass, "steward-storage-class", "",
		"storage class of databases and queues; the default class when empty")
	flags.Func("steward-monitoring-labels",
		"`labels` by which Prometheus selects ServiceMonitors and PrometheusRules, as key=value,...", s.setMonitoringLabels)
	flags.StringVar(&s.Prober.Address, "steward-prober-address", "",
		"blackbox exporter that checks routes from outside, as host:port; no checks when empty")
	flags.StringVar(&s.Prober.Module, "steward-prober-module", "",
		"module of that exporter, which must not follow redirects")
	flags.Var(&s.Prober.Domains, "steward-prober-domains", "domains whose names may be probed, separated by commas")
}

func (s *Settings) setMonitoringLabels(value string) error {
	parsed, err := labels.ConvertSelectorToLabelsMap(value)
	if err != nil {
		return fmt.Errorf("--steward-monitoring-labels is %q: write key=value,..., such as release=prometheus: %w", value, err)
	}
	s.MonitoringLabels = parsed
	return nil
}

func (s *Settings) addIngressAnnotation(text string) error {
	key, value, found := strings.Cut(text, "=")
	if !found || len(validation.IsQualifiedName(key)) > 0 {
		return fmt.Errorf("--steward-ingress-annotation is %q: write key=value, such as kubernetes.io/ingress.class=gce", text)
	}
	if key == "cert-manager.io/cluster-issuer" {
		return fmt.Errorf("--steward-ingress-annotation is %q: set --steward-certificate-issuer instead", text)
	}
	s.IngressAnnotations = labels.Merge(s.IngressAnnotations, labels.Set{key: value})
	return nil
}

// Validate returns an error that begins with the flag whose value cannot be used.
func (s *Settings) Validate() error {
	return cmp.Or(
		CheckGateway("--steward-gateway", s.Gateway),
		checkName("--steward-image-catalog", s.ImageCatalog),
		checkName("--steward-backup-store", s.BackupStore),
		checkName("--steward-storage-class", s.StorageClass),
		checkName("--steward-volume-backup-secret", s.VolumeBackupSecret),
		checkName("--steward-shared-storage-class", s.SharedStorageClass),
		checkName("--steward-gateway-listener", s.GatewayListener),
		checkName("--steward-ingress-class", s.IngressClass),
		checkName("--steward-certificate-issuer", s.CertificateIssuer),
		checkImage("--steward-cache-image", s.CacheImage, DefaultCacheImage),
		checkImage("--steward-restic-image", s.ResticImage, DefaultResticImage),
		checkServiceAccount(s.BackupServiceAccount),
		checkOperatorGroup(s.RedisOperatorGroup),
		s.RouteAnnotationKeys.check(),
		s.Prober.Check(),
	)
}

// CheckGateway returns an error unless the value of a flag is empty or namespace/name.
func CheckGateway(flagName, value string) error {
	if namespace, name, _ := strings.Cut(value, "/"); value != "" && (!isName(namespace) || !isName(name)) {
		return fmt.Errorf("%s is %q: write namespace/name, such as infra/public", flagName, value)
	}
	return nil
}

func isName(text string) bool { return len(validation.IsDNS1123Subdomain(text)) == 0 }

func checkName(flagName, value string) error {
	if value != "" && !isName(value) {
		return fmt.Errorf("%s is %q, which no object can be called: write the name alone", flagName, value)
	}
	return nil
}

func checkImage(flagName, value, example string) error {
	if _, err := imageref.ParseNormalizedNamed(value); err != nil && value != "" {
		return fmt.Errorf("%s is %q: write an image such as %s", flagName, value, example)
	}
	return nil
}

// checkServiceAccount refuses a name with a dot too, as CloudNativePG does.
func checkServiceAccount(value string) error {
	if value != "" && len(validation.IsDNS1123Label(value)) > 0 {
		return fmt.Errorf("--steward-backup-service-account is %q: write a name of up to 63 lowercase letters, digits and dashes", value)
	}
	return nil
}

func checkOperatorGroup(value string) error {
	if len(validation.IsValidLabelValue(value)) > 0 {
		return fmt.Errorf("--steward-redis-operator-group is %q, which no label can have: "+
			"write the OPERATOR_GROUP_ID of the Redis operator", value)
	}
	return nil
}
