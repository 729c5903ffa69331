// Package operators finds the Deployments of the operator, and reads their flags.
package operators

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/mod/semver"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
)

// Label stands on each Deployment of the operator, whatever the name of its chart. Its value is the module.
const Label = v1alpha1.Domain + "/module"

// Operator is a Deployment of the operator, with its flags.
type Operator struct {
	*appsv1.Deployment
	Modules []string
	// Namespaces are those that it watches; none means all.
	Namespaces  []string
	LeaderElect bool
	Lease       client.ObjectKey
	// StorageClass is that of new data, or "" for the default one.
	StorageClass string
	// SELinux is true if the pods of a volume get one SELinux level.
	SELinux bool
}

// List returns the operators in all namespaces.
func List(ctx context.Context, c client.Reader) ([]Operator, error) {
	list := &appsv1.DeploymentList{}
	err := c.List(ctx, list, client.HasLabels{v1alpha1.LabelName})
	return Among(list.Items), err
}

// Among returns the Deployments that are operators.
func Among(deployments []appsv1.Deployment) []Operator {
	var out []Operator
	for i := range deployments {
		if d := &deployments[i]; isOperator(d.Labels) {
			out = append(out, New(d))
		}
	}
	return out
}

// isOperator also knows releases up to 0.3, which lack Label: by their name, or with a nameOverride by their chart.
func isOperator(labels map[string]string) bool {
	return labels[Label] != "" ||
		strings.HasPrefix(labels[v1alpha1.LabelName], v1alpha1.ManagedBy) ||
		strings.HasPrefix(labels["helm.sh/chart"], v1alpha1.ManagedBy)
}

// New returns the operator of a Deployment.
func New(d *appsv1.Deployment) Operator {
	o := Operator{Deployment: d}
	var leaseSuffix string
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.StringSliceVar(&o.Modules, "modules", []string{"terdut"}, "")
	flags.StringSliceVar(&o.Namespaces, "watch-namespaces", nil, "")
	flags.BoolVar(&o.LeaderElect, "leader-elect", false, "")
	flags.StringVar(&o.Lease.Namespace, "leader-election-namespace", d.Namespace, "")
	flags.StringVar(&leaseSuffix, "lease-suffix", "", "")
	flags.StringVar(&o.StorageClass, "steward-storage-class", "", "")
	flags.BoolVar(&o.SELinux, "steward-selinux", false, "")
	o.Parse(flags)
	o.Lease.Name = lease.Name(o.Modules, leaseSuffix)
	return o
}

// Parse sets flags from the arguments of the operator, and skips the others.
func (o Operator) Parse(flags *pflag.FlagSet) {
	flags.ParseErrorsAllowlist.UnknownFlags = true
	_ = flags.Parse(o.Spec.Template.Spec.Containers[0].Args) // with a wrong flag it has no pod, which doctor reports
}

// Key returns kind, namespace and name of the Deployment.
func (o Operator) Key() string { return resource.Key("Deployment", o.Namespace, o.Name) }

// Image returns the image of the current pod template.
func (o Operator) Image() string { return o.Spec.Template.Spec.Containers[0].Image }

// Version returns the tag of the image if that is a version, or else the version of the chart, or "".
func (o Operator) Version() string {
	name, _, _ := strings.Cut(o.Image(), "@")
	if tag := name[strings.LastIndex(name, ":")+1:]; semver.IsValid(tag) {
		return tag
	}
	return o.Labels["app.kubernetes.io/version"]
}

// Skew returns a warning if the operator is known to have another version than the plugin, or "".
func (o Operator) Skew(plugin string) string {
	if o.Version() == "" || o.Version() == plugin {
		return ""
	}
	return fmt.Sprintf("%s is %s, and this plugin %s: its results may be wrong until both are the same", o.Key(), o.Version(), plugin)
}

// IsRolledOut reports whether all its pods have the current template.
func (o Operator) IsRolledOut() bool {
	return o.Status.ObservedGeneration >= o.Generation && o.Status.UpdatedReplicas == o.Status.Replicas
}

// Of returns the operators that reconcile a kind in a namespace, or in any.
func Of(all []Operator, kind *resource.Kind, namespace string) []Operator {
	return slices.DeleteFunc(slices.Clone(all), func(o Operator) bool {
		watches := namespace == "" || len(o.Namespaces) == 0 || slices.Contains(o.Namespaces, namespace)
		return !watches || !slices.Contains(o.Modules, kind.Module)
	})
}
