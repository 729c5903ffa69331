package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// finding is a mistake, with the command that mends it or shows more.
type finding struct {
	Resource string `json:"resource"`
	Problem  string `json:"problem"`
	Command  string `json:"command"`
}

func (p *plugin) doctor() *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Args: cobra.NoArgs,
		Short: "Look for common mistakes, and print what mends them",
		Long: "Look for common mistakes in a namespace and in the installation, and print for each the command that mends it or shows\n" +
			"more. It names what you may not read. Exit code 2: there are some.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, namespace, err := p.connect()
			if err != nil {
				return err
			}
			s, err := observe(cmd.Context(), c, namespace)
			if err != nil {
				return err
			}
			findings := s.diagnose()
			switch {
			case len(findings)+len(s.resources)+len(s.operators) == 0:
				return errors.New("found neither a resource nor an operator that you may read: check --namespace and --context")
			case len(s.resources) == 0:
				p.complain("warning: found no resources, and checked only the installation: see --namespace and --all-namespaces")
			}
			if len(s.forbidden) > 0 {
				p.complain("warning: not checked, because you may not read them: %s", strings.Join(s.forbidden, ", "))
			}
			for _, kind := range s.unselectable() {
				p.complain("warning: not checked, because the cluster has no %s object: whether alerts are evaluated and delivered", kind)
			}
			return p.print(findings, len(findings) > 0, func() {
				for _, f := range findings {
					p.say("%s\n  %s\n  $ %s\n", p.red(f.Resource), f.Problem, f.Command)
				}
				p.say("%d findings", len(findings))
			})
		},
	}
}

// cluster is what the checks look at.
type cluster struct {
	resources []*resource
	// others are objects of other kinds. A kind that is not served, or may not be read, is missing.
	others map[string][]unstructured.Unstructured
	// definitions are the metadata of all custom resource definitions.
	definitions metav1.PartialObjectMetadataList
	// metrics is true if the API server has the use of CPU and memory.
	metrics   bool
	operators []operator
	// forbidden are the kinds and the objects that you may not read.
	forbidden []string
}

var ofOperator = client.MatchingLabels{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}

// looked are the other kinds. Those with the label of the operator are read in one namespace, the others everywhere.
var looked = []struct {
	apiVersion, kind string
	labels           client.MatchingLabels
}{
	{"postgresql.cnpg.io/v1", "Cluster", ofOperator},
	{"monitoring.coreos.com/v1", "PrometheusRule", ofOperator},
	{"monitoring.coreos.com/v1", "ServiceMonitor", ofOperator},
	{"monitoring.coreos.com/v1", "Probe", ofOperator},
	{"monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", ofOperator},
	{"monitoring.coreos.com/v1", "Prometheus", nil},
	{"monitoring.coreos.com/v1", "Alertmanager", nil},
	{"v1", "Namespace", nil},
	{"storage.k8s.io/v1", "StorageClass", nil},
}

// observe reads what the checks look at.
func observe(ctx context.Context, c client.Client, namespace string) (s *cluster, err error) {
	s = &cluster{others: map[string][]unstructured.Unstructured{}}
	if s.resources, s.forbidden, err = listReadable(ctx, c, namespace); err != nil {
		return nil, err
	}
	for _, k := range looked {
		options := []client.ListOption{k.labels}
		if k.labels[v1alpha1.LabelManagedBy] != "" {
			options = append(options, client.InNamespace(namespace))
		}
		var objects []unstructured.Unstructured
		if objects, err = read(ctx, c, schema.FromAPIVersionAndKind(k.apiVersion, k.kind), options...); err == nil {
			s.others[k.kind] = objects
		} else if err = s.tolerate(k.kind, err); err != nil {
			return nil, err
		}
	}
	if all, known := s.others["Namespace"]; known && namespace != "" && !slices.ContainsFunc(all, func(o unstructured.Unstructured) bool { return o.GetName() == namespace }) {
		return nil, fmt.Errorf("namespace %s does not exist: see kubectl get namespaces", namespace)
	}
	_, err = c.RESTMapper().RESTMapping(schema.GroupKind{Group: "metrics.k8s.io", Kind: "PodMetrics"})
	s.metrics = !meta.IsNoMatchError(err)
	s.definitions.SetGroupVersionKind(schema.FromAPIVersionAndKind("apiextensions.k8s.io/v1", "CustomResourceDefinitionList"))
	s.operators, err = listOperators(ctx, c)
	return s, errors.Join(s.tolerate(operatorDeployments, err), s.tolerate("CustomResourceDefinition", c.List(ctx, &s.definitions)),
		s.addApp(ctx, c, namespace), s.addServers(ctx, c))
}

const operatorDeployments = "the Deployments of the operator"

// tolerate returns the error of a read, unless the kind is not installed or forbidden. It records the latter.
func (s *cluster) tolerate(kind string, err error) error {
	switch {
	case apierrors.IsForbidden(err):
		s.forbidden = append(s.forbidden, kind)
	case !meta.IsNoMatchError(err):
		return err
	}
	return nil
}

// addApp adds the App of a namespace that is a sandbox.
func (s *cluster) addApp(ctx context.Context, c client.Reader, namespace string) error {
	name, isSandbox := strings.CutPrefix(namespace, tend.NamespaceName(""))
	if !isSandbox {
		return nil
	}
	app := object(tend.SchemeGroupVersion.String(), "App", "", name)
	err := c.Get(ctx, client.ObjectKeyFromObject(app), app)
	if err == nil {
		s.resources = append(s.resources, newResource(app))
	}
	return s.tolerate("App", client.IgnoreNotFound(err))
}

// addServers adds the servers that teams refer to in other namespaces, or records that you may not read them.
func (s *cluster) addServers(ctx context.Context, c client.Reader) error {
	seen := map[string]bool{}
	for _, r := range s.resources {
		seen[r.key()] = true
	}
	for _, team := range slices.Clone(s.resources) {
		if team.Kind != "TerdutTeam" || seen[serverOf(team.object)] {
			continue
		}
		seen[serverOf(team.object)] = true
		namespace := cmp.Or(text(team.object, "spec", "serverRef", "namespace"), team.Namespace)
		server := object(v1alpha1.SchemeGroupVersion.String(), "TerdutServer", namespace, text(team.object, "spec", "serverRef", "name"))
		err := c.Get(ctx, client.ObjectKeyFromObject(server), server)
		if err == nil {
			s.resources = append(s.resources, newResource(server))
		}
		if err = s.tolerate(serverOf(team.object), client.IgnoreNotFound(err)); err != nil {
			return err
		}
	}
	return nil
}

// diagnose returns what all checks find.
func (s *cluster) diagnose() []finding {
	out := []finding{}
	for _, r := range s.resources {
		out = append(out, s.reported(r)...)
		out = append(out, s.unreported(r)...)
	}
	out = slices.Concat(out, s.operator(), s.unattended(), s.conflicts(), s.databases(), s.unselected())
	slices.SortFunc(out, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.Resource, b.Resource), cmp.Compare(a.Problem, b.Problem))
	})
	return slices.Compact(out)
}
