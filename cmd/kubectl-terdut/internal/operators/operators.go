// Package operators finds the operator's Deployments in a cluster, and reads their configuration from their
// command-line flags.
package operators

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/distribution/reference"
	"github.com/spf13/pflag"
	"golang.org/x/mod/semver"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
)

// Label is the label key that identifies a Deployment of the operator, regardless of the name of its chart. Its value
// is the module that the Deployment runs.
const Label = v1alpha1.Domain + "/module"

// Operator is a Deployment of the operator, together with the settings parsed from its command-line flags.
type Operator struct {
	*appsv1.Deployment
	// Modules are the modules that the operator runs, such as terdut or steward.
	Modules []string
	// Namespaces are the namespaces that the operator watches. An empty list means all namespaces.
	Namespaces []string
	// LeaderElect is true if leader election is enabled.
	LeaderElect bool
	// Lease identifies the Lease that the operator uses for leader election.
	Lease client.ObjectKey
	// StorageClass is the StorageClass for new volumes. It is "" if the cluster's default is used.
	StorageClass string
	// DatabaseStorageClass is the StorageClass for new databases. It is "" if they use StorageClass.
	DatabaseStorageClass string
	// SELinux is true if the operator assigns the same SELinux level to all pods that share a volume.
	SELinux bool
}

// List returns the operator's Deployments in all namespaces. It does not download the Deployments that the operator has
// created.
func List(ctx context.Context, c client.Reader) ([]Operator, error) {
	selector, err := labels.Parse(v1alpha1.LabelName + "," + v1alpha1.LabelManagedBy + "!=" + v1alpha1.ManagedBy)
	if err != nil {
		return nil, err
	}
	list := &appsv1.DeploymentList{}
	err = c.List(ctx, list, client.MatchingLabelsSelector{Selector: selector})
	return Among(list.Items), err
}

// Among returns those of the given Deployments that run the operator.
func Among(deployments []appsv1.Deployment) []Operator {
	var out []Operator
	for i := range deployments {
		if d := &deployments[i]; isOperator(d.Labels) {
			out = append(out, New(d))
		}
	}
	return out
}

// isOperator reports whether a Deployment with the given labels runs the operator. Operator versions up to 0.3 do not
// set [Label]. They are recognized by their name label, or by their chart label if nameOverride is used.
func isOperator(set labels.Set) bool {
	return set[Label] != "" ||
		strings.HasPrefix(set[v1alpha1.LabelName], v1alpha1.ManagedBy) ||
		strings.HasPrefix(set["helm.sh/chart"], v1alpha1.ManagedBy)
}

// New returns the Operator for a Deployment, with the settings parsed from the arguments of its container.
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
	flags.StringVar(&o.DatabaseStorageClass, "steward-database-storage-class", "", "")
	flags.BoolVar(&o.SELinux, "steward-selinux", false, "")
	o.Parse(flags)
	o.Lease.Name = lease.Name(o.Modules, leaseSuffix)
	return o
}

// Parse sets the given flags from the arguments of the operator's container. It skips arguments that are not in the
// flag set.
func (o Operator) Parse(flags *pflag.FlagSet) {
	flags.ParseErrorsAllowlist.UnknownFlags = true
	// Ignore errors: an operator with an invalid flag has no available pod, and doctor reports that.
	_ = flags.Parse(o.Spec.Template.Spec.Containers[0].Args)
}

// Key returns the kind, namespace and name of the Deployment, for use in messages.
func (o Operator) Key() string { return resource.Key("Deployment", o.Namespace, o.Name) }

// Image returns the operator's image from the Deployment's current pod template.
func (o Operator) Image() string { return o.Spec.Template.Spec.Containers[0].Image }

// Version returns the operator version. It is the image tag if that is a semantic version, and otherwise the version
// label that the chart sets. Version returns "" if neither is available.
func (o Operator) Version() string {
	ref, _ := reference.Parse(o.Image())
	if tagged, ok := ref.(reference.Tagged); ok && semver.IsValid(tagged.Tag()) {
		return tagged.Tag()
	}
	return o.Labels["app.kubernetes.io/version"]
}

// Skew returns a warning if the operator version differs from the given plugin version. It returns "" if the versions
// match or the operator version is unknown.
func (o Operator) Skew(plugin string) string {
	if o.Version() == "" || o.Version() == plugin {
		return ""
	}
	return fmt.Sprintf("%s runs operator version %s, but this plugin is version %s. The plugin's results may be "+
		"wrong until the versions match", o.Key(), o.Version(), plugin)
}

// IsRolledOut reports whether all pods of the Deployment use its current pod template.
func (o Operator) IsRolledOut() bool {
	return o.Status.ObservedGeneration >= o.Generation && o.Status.UpdatedReplicas == o.Status.Replicas
}

// Of returns the operators that reconcile the given kind in a namespace. If namespace is "", it returns those that
// reconcile the kind in any namespace.
func Of(all []Operator, kind *resource.Kind, namespace string) []Operator {
	return slices.DeleteFunc(slices.Clone(all), func(o Operator) bool {
		watches := namespace == "" || len(o.Namespaces) == 0 || slices.Contains(o.Namespaces, namespace)
		return !watches || !slices.Contains(o.Modules, kind.Module)
	})
}
