package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// cluster holds the cluster state that doctor has read. All checks work on this state.
type cluster struct {
	// namespace is the namespace being checked, or "" for all namespaces.
	namespace string
	// discovery is used to find out which kinds the cluster serves. It requires no special permissions.
	discovery meta.RESTMapper
	// hasCRDs is true if at least one of the operator's CRDs is installed.
	hasCRDs   bool
	resources []*resource.Resource
	// others holds the objects of built-in and third-party kinds, by kind. It has no entry for a kind that is not
	// installed, or that the user has no permission to list.
	others map[string][]unstructured.Unstructured
	// crds holds the metadata of all CRDs in the cluster.
	crds      metav1.PartialObjectMetadataList
	operators []operators.Operator
	// images contains the images of all Deployments and StatefulSets. The value for an image is true if at least one
	// Deployment or StatefulSet with that image has an available pod.
	images map[string]bool
	// retained lists the databases that are still running although no Application manages them.
	retained []retainedDatabase
	// hasBottlerocket is true if at least one node is known to run the Bottlerocket operating system.
	hasBottlerocket bool
	// forbidden lists the kinds and objects that the user has no permission to read.
	forbidden []string
}

func (s *cluster) isForbidden(kind string) bool { return slices.Contains(s.forbidden, kind) }

// scope determines which objects of a kind doctor lists.
type scope int

const (
	everywhere scope = iota
	inNamespace
	// children limits the list to the checked namespace, and to objects that the operator has created.
	children
)

// otherKinds lists the built-in and third-party kinds that doctor reads.
var otherKinds = []struct {
	apiVersion, kind string
	scope            scope
}{
	{"postgresql.cnpg.io/v1", "Cluster", children},
	{"barmancloud.cnpg.io/v1", "ObjectStore", inNamespace},
	{"monitoring.coreos.com/v1", "PrometheusRule", children},
	{"monitoring.coreos.com/v1", "ServiceMonitor", children},
	{"monitoring.coreos.com/v1", "PodMonitor", children},
	{"monitoring.coreos.com/v1", "Probe", children},
	{"monitoring.coreos.com/v1alpha1", "AlertmanagerConfig", children},
	{"monitoring.coreos.com/v1", "Prometheus", everywhere},
	{"monitoring.coreos.com/v1", "ThanosRuler", everywhere},
	{"monitoring.coreos.com/v1", "Alertmanager", everywhere},
	{"gateway.networking.k8s.io/v1", "Gateway", everywhere},
	{"networking.k8s.io/v1", "IngressClass", everywhere},
	{"v1", "Namespace", everywhere},
	{"storage.k8s.io/v1", "StorageClass", everywhere},
}

// observe reads all cluster state that the checks need.
func observe(ctx context.Context, c client.Client, namespace string) (*cluster, error) {
	resources, forbidden, err := resource.List(ctx, c, namespace)
	if err != nil && !errors.Is(err, resource.ErrNotInstalled) {
		return nil, err
	}
	s := &cluster{namespace: namespace, discovery: c.RESTMapper(), hasCRDs: err == nil, resources: resources, forbidden: forbidden}
	if err = s.readOthers(ctx, c); err != nil {
		return nil, err
	}
	isChecked := func(o unstructured.Unstructured) bool { return o.GetName() == namespace }
	if all, known := s.others["Namespace"]; known && namespace != "" && !slices.ContainsFunc(all, isChecked) {
		return nil, fmt.Errorf("namespace %s does not exist: check --namespace and --context", namespace)
	}
	s.crds.SetGroupVersionKind(schema.FromAPIVersionAndKind("apiextensions.k8s.io/v1", "CustomResourceDefinitionList"))
	err = s.tolerate("CustomResourceDefinition", c.List(ctx, &s.crds))
	// readNodes uses the operators that readWorkloads finds, so it must run afterwards.
	return s, errors.Join(
		err,
		s.readWorkloads(ctx, c),
		s.addApp(ctx, c),
		s.addServers(ctx, c),
		s.readNodes(ctx, c),
		s.readRetained(ctx, c),
	)
}

// tolerate filters the error from reading a kind. It returns nil if the kind is not installed or the user has no
// permission to read it, and records the second case in s.forbidden. It returns other errors unchanged.
func (s *cluster) tolerate(kind string, err error) error {
	switch {
	case apierrors.IsForbidden(err):
		if !s.isForbidden(kind) {
			s.forbidden = append(s.forbidden, kind)
		}
	case !meta.IsNoMatchError(err):
		return err
	}
	return nil
}

func (s *cluster) readOthers(ctx context.Context, c client.Reader) error {
	s.others = map[string][]unstructured.Unstructured{}
	for _, k := range otherKinds {
		var options []client.ListOption
		if k.scope != everywhere {
			options = append(options, client.InNamespace(s.namespace))
		}
		if k.scope == children {
			options = append(options, client.MatchingLabels{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
		}
		objects, err := resource.Read(ctx, c, schema.FromAPIVersionAndKind(k.apiVersion, k.kind), options...)
		if err == nil {
			s.others[k.kind] = objects
		}
		if err = s.tolerate(k.kind, err); err != nil {
			return err
		}
	}
	return nil
}

// readWorkloads lists all Deployments and StatefulSets, to find the operators and the images in use. Dependencies are
// recognized by their image, because their labels depend on how they were installed.
func (s *cluster) readWorkloads(ctx context.Context, c client.Reader) error {
	deployments := &appsv1.DeploymentList{}
	statefulSets := &appsv1.StatefulSetList{}
	err := errors.Join(s.tolerate("Deployment", c.List(ctx, deployments)), s.tolerate("StatefulSet", c.List(ctx, statefulSets)))
	s.operators = operators.Among(deployments.Items)
	s.images = map[string]bool{}
	add := func(pod *corev1.PodSpec, available int32) {
		for i := range pod.Containers {
			s.images[pod.Containers[i].Image] = s.images[pod.Containers[i].Image] || available > 0
		}
	}
	for i := range deployments.Items {
		add(&deployments.Items[i].Spec.Template.Spec, deployments.Items[i].Status.AvailableReplicas)
	}
	for i := range statefulSets.Items {
		add(&statefulSets.Items[i].Spec.Template.Spec, statefulSets.Items[i].Status.AvailableReplicas)
	}
	return err
}

// addApp reads the App that owns the checked namespace, if that namespace is a sandbox.
func (s *cluster) addApp(ctx context.Context, c client.Reader) error {
	name, isSandbox := strings.CutPrefix(s.namespace, tend.NamespaceName(""))
	if !isSandbox {
		return nil
	}
	return s.add(ctx, c, resource.App.Object("", name), resource.App.Kind)
}

// addServers reads the TerdutServers in other namespaces that the checked teams refer to.
func (s *cluster) addServers(ctx context.Context, c client.Reader) error {
	seen := map[string]bool{}
	for _, r := range s.resources {
		seen[r.Key()] = true
	}
	for _, team := range slices.Clone(s.resources) {
		if !team.Is(resource.Team) || seen[team.Parent()] {
			continue
		}
		seen[team.Parent()] = true
		if err := s.add(ctx, c, resource.ServerOf(team.Object), team.Parent()); err != nil {
			return err
		}
	}
	return nil
}

// add reads a custom resource, and adds it to s.resources if it exists. If the user has no permission to read it, add
// records the given name in s.forbidden instead.
func (s *cluster) add(ctx context.Context, c client.Reader, identity *unstructured.Unstructured, name string) error {
	r, err := resource.Get(ctx, c, identity)
	if err == nil {
		s.resources = append(s.resources, r)
	}
	return s.tolerate(name, client.IgnoreNotFound(err))
}
