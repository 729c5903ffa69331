package main

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// settings are the flags of the operator that change what it renders.
type settings struct {
	application.Settings
	gateway string
}

func (s *settings) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	flags.StringVar(&s.Site.Gateway, "steward-gateway", "", "default Gateway of Applications, as namespace/name")
	flags.StringVar(&s.Site.GatewayListener, "steward-gateway-listener", "", "default listener of that Gateway")
	flags.StringVar(&s.Site.IngressClass, "steward-ingress-class", "", "IngressClass of new routes without a Gateway")
	flags.StringVar(&s.Site.CertificateIssuer, "steward-certificate-issuer", "", "default ClusterIssuer of Ingresses")
	flags.Var(&s.Site.Peers, "steward-peer", render.PeersUsage)
	flags.StringVar(&s.Site.WaitImage, "steward-wait-image", "", "image with which migrations and jobs wait for NetworkPolicies")
	flags.StringVar(&s.Site.ImageCatalog, "steward-image-catalog", "", "ClusterImageCatalog with the images of PostgreSQL")
	flags.StringVar(&s.Site.CacheImage, "steward-cache-image", "", "image of new caches")
	flags.StringVar(&s.Site.RedisOperatorGroup, "steward-redis-operator-group", "", "OPERATOR_GROUP_ID of the Redis operator")
	flags.StringVar(&s.Site.BackupStore, "steward-backup-store", "", "ObjectStore for backups")
	flags.StringVar(&s.Site.VolumeBackupSecret, "steward-volume-backup-secret", "", "Secret with the password for the backups of volumes")
	flags.StringVar(&s.Site.ResticImage, "steward-restic-image", "", "image that backs up volumes")
	flags.StringVar(&s.Site.SharedStorageClass, "steward-shared-storage-class", "", "storage class of new shared volumes")
	flags.StringVar(&s.Site.StorageClass, "steward-storage-class", "", "storage class of new data")
	flags.StringToStringVar(&s.Site.MonitoringLabels, "steward-monitoring-labels", nil, "labels of monitors and rules, as key=value,...")
	flags.StringVar(&s.Site.Prober.Address, "steward-prober-address", "", "blackbox exporter that checks routes, as host:port")
	flags.StringVar(&s.Site.Prober.Module, "steward-prober-module", "", "module of that exporter")
	flags.Var(&s.Site.Prober.Domains, "steward-prober-domains", "domains whose names may be probed, separated by commas")
}

// operator is a Deployment of the operator, with its flags.
type operator struct {
	*appsv1.Deployment
	settings
	modules                     []string
	leaderElect                 bool
	leaseNamespace, leaseSuffix string
}

// listOperators returns the Deployments of the operator in all namespaces.
func listOperators(ctx context.Context, c client.Reader) (operators []operator, err error) {
	list := &appsv1.DeploymentList{}
	err = c.List(ctx, list, client.HasLabels{v1alpha1.LabelName})
	for i := range list.Items {
		// The name ends in that of a module, or is the nameOverride of the chart.
		if d := &list.Items[i]; strings.HasPrefix(d.Labels[v1alpha1.LabelName], v1alpha1.ManagedBy) || strings.HasPrefix(d.Labels["helm.sh/chart"], v1alpha1.ManagedBy) {
			operators = append(operators, newOperator(d))
		}
	}
	return operators, err
}

func newOperator(d *appsv1.Deployment) operator {
	o, flags := operator{Deployment: d}, pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	flags.StringSliceVar(&o.modules, "modules", []string{"terdut"}, "")
	flags.StringSliceVar(&o.Namespaces, "watch-namespaces", nil, "")
	flags.BoolVar(&o.leaderElect, "leader-elect", false, "")
	flags.StringVar(&o.leaseNamespace, "leader-election-namespace", d.Namespace, "")
	flags.StringVar(&o.leaseSuffix, "lease-suffix", "", "")
	o.addFlags(flags)
	_ = flags.Parse(d.Spec.Template.Spec.Containers[0].Args) // with a wrong flag it has no pod, which doctor reports
	return o
}

// operatorsOf returns the operators that reconcile a kind in a namespace.
func operatorsOf(all []operator, kind, namespace string) []operator {
	return slices.DeleteFunc(slices.Clone(all), func(o operator) bool {
		return !slices.Contains(o.modules, kindOf(kind).module) || namespace != "" && len(o.Namespaces) > 0 && !slices.Contains(o.Namespaces, namespace)
	})
}
