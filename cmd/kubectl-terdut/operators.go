package main

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// settings are the flags of the operator that change what it renders.
type settings struct {
	site    render.Site
	gateway string
}

func (s *settings) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&s.gateway, "default-gateway", "", "default Gateway of TerdutServers, as namespace/name")
	flags.StringVar(&s.site.Gateway, "steward-gateway", "", "default Gateway of Applications, as namespace/name")
	flags.StringVar(&s.site.GatewayListener, "steward-gateway-listener", "", "default listener of that Gateway")
	flags.StringVar(&s.site.ImageCatalog, "steward-image-catalog", "", "ClusterImageCatalog with the images of PostgreSQL")
	flags.StringVar(&s.site.BackupStore, "steward-backup-store", "", "ObjectStore for backups")
	flags.StringVar(&s.site.StorageClass, "steward-storage-class", "", "storage class of new data")
	flags.StringToStringVar(&s.site.MonitoringLabels, "steward-monitoring-labels", nil, "labels of monitors and rules, as key=value,...")
}

// operator is a Deployment of the operator, with its flags.
type operator struct {
	*appsv1.Deployment
	settings
	modules, namespaces []string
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
	flags.StringSliceVar(&o.namespaces, "watch-namespaces", nil, "")
	o.addFlags(flags)
	_ = flags.Parse(d.Spec.Template.Spec.Containers[0].Args) // with a wrong flag it has no pod, which doctor reports
	return o
}

// operatorsOf returns the operators that reconcile a kind in a namespace.
func operatorsOf(all []operator, kind, namespace string) []operator {
	return slices.DeleteFunc(slices.Clone(all), func(o operator) bool {
		return !slices.Contains(o.modules, kindOf(kind).module) || namespace != "" && len(o.namespaces) > 0 && !slices.Contains(o.namespaces, namespace)
	})
}
