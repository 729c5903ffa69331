package main

import (
	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// settings are the flags of the operator that change what it renders.
type settings struct {
	plan.Settings
	gateway string
}

func (s *settings) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	flags.StringVar(&s.Site.Gateway, "steward-gateway", "", "default Gateway of Applications, as namespace/name")
	flags.StringVar(&s.Site.GatewayListener, "steward-gateway-listener", "", "default listener of that Gateway")
	flags.StringVar(&s.Site.IngressClass, "steward-ingress-class", "", "IngressClass of new routes without a Gateway")
	flags.StringVar(&s.Site.CertificateIssuer, "steward-certificate-issuer", "", "default ClusterIssuer of Ingresses")
	flags.Var(&s.Site.Peers, "steward-peer", site.PeersUsage)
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

// settingsOf returns the settings of an operator.
func settingsOf(o operators.Operator) *settings {
	s := &settings{}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	s.addFlags(flags)
	o.Parse(flags)
	return s
}
