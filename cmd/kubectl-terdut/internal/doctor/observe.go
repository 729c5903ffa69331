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
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// cluster holds the cluster state that doctor has read. All checks work on this state.
type cluster struct {
	// namespace is the namespace being checked, or "" for all namespaces.
	namespace string
	// discovery is used to find out which kinds the cluster serves. It requires no special permissions.
	discovery meta.RESTMapper
	// hasCRDs is true if at least one of the operator's CRDs is installed.
	hasCRDs bool
	// resources holds the custom resources, and keys and childKinds index them. Use addResources to add to them.
	resources  []*resource.Resource
	keys       sets.Set[string]
	childKinds sets.Set[childKind]
	// others holds the objects of built-in and third-party kinds, by kind. It has no entry for a kind that is not
	// installed, or that the user has no permission to list.
	others map[string][]unstructured.Unstructured
	// crds holds the metadata of all CRDs in the cluster.
	crds      metav1.PartialObjectMetadataList
	operators []operators.Operator
	// deployments holds the Deployments of the whole cluster. It is empty if the user has no permission to list them.
	deployments appsv1.DeploymentList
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

// childKind records that the resource with the key parent has a child of a kind.
type childKind struct{ parent, kind string }

func (s *cluster) addResources(all ...*resource.Resource) {
	if s.keys == nil {
		s.keys, s.childKinds = sets.New[string](), sets.New[childKind]()
	}
	for _, r := range all {
		s.resources = append(s.resources, r)
		s.keys.Insert(r.Key())
		s.childKinds.Insert(childKind{r.Parent(), r.Kind})
	}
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

func (s scope) options(namespace string) (options []client.ListOption) {
	if s != everywhere {
		options = append(options, client.InNamespace(namespace))
	}
	if s == children {
		options = append(options, client.MatchingLabels{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
	}
	return options
}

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
	s := &cluster{namespace: namespace, discovery: c.RESTMapper()}
	if err := s.readLists(ctx, c); err != nil {
		return nil, err
	}
	isChecked := func(o unstructured.Unstructured) bool { return o.GetName() == namespace }
	if all, known := s.others["Namespace"]; known && namespace != "" && !slices.ContainsFunc(all, isChecked) {
		return nil, fmt.Errorf("namespace %s does not exist: check --namespace and --context", namespace)
	}
	return s, errors.Join(s.addApp(ctx, c), s.addServers(ctx, c), s.readNodes(ctx, c), s.readRetained(ctx, c))
}

// readLists concurrently reads the lists that do not depend on each other.
func (s *cluster) readLists(ctx context.Context, c client.Client) error {
	type list struct {
		kind string
		read func() error
	}
	var lists []list
	others := make([][]unstructured.Unstructured, len(otherKinds))
	for i, k := range otherKinds {
		lists = append(lists, list{k.kind, func() (err error) {
			others[i], err = resource.Read(ctx, c, schema.FromAPIVersionAndKind(k.apiVersion, k.kind), k.scope.options(s.namespace)...)
			return err
		}})
	}
	s.crds.SetGroupVersionKind(schema.FromAPIVersionAndKind("apiextensions.k8s.io/v1", "CustomResourceDefinitionList"))
	statefulSets := &appsv1.StatefulSetList{}
	lists = append(lists,
		list{"CustomResourceDefinition", func() error { return c.List(ctx, &s.crds) }},
		list{"Deployment", func() error { return c.List(ctx, &s.deployments) }},
		list{"StatefulSet", func() error { return c.List(ctx, statefulSets) }},
	)
	var errs []error
	err := parallel.Do(func() error { return s.readResources(ctx, c) }, func() (err error) {
		errs, err = parallel.Map(lists, func(l list) (outcome, _ error) { return l.read(), nil })
		return err
	})
	if err != nil {
		return err
	}
	// Evaluate the results in a fixed order, which is also the order of the forbidden kinds in the output.
	s.others = map[string][]unstructured.Unstructured{}
	for i, l := range lists {
		if err = s.tolerate(l.kind, errs[i]); err != nil {
			return err
		}
		if i < len(others) && errs[i] == nil {
			s.others[l.kind] = others[i]
		}
	}
	s.inspectWorkloads(s.deployments.Items, statefulSets.Items)
	return nil
}

func (s *cluster) readResources(ctx context.Context, c client.Client) error {
	all, forbidden, err := resource.List(ctx, c, s.namespace, resource.Kinds)
	s.addResources(all...)
	s.forbidden = forbidden
	s.hasCRDs = err == nil
	if errors.Is(err, resource.ErrNotInstalled) {
		return nil
	}
	return err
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

// inspectWorkloads finds the operators and the images in use. Dependencies are recognized by their image, because their
// labels depend on how they were installed.
func (s *cluster) inspectWorkloads(deployments []appsv1.Deployment, statefulSets []appsv1.StatefulSet) {
	s.operators = operators.Among(deployments)
	s.images = map[string]bool{}
	add := func(pod *corev1.PodSpec, available int32) {
		for i := range pod.Containers {
			s.images[pod.Containers[i].Image] = s.images[pod.Containers[i].Image] || available > 0
		}
	}
	for i := range deployments {
		add(&deployments[i].Spec.Template.Spec, deployments[i].Status.AvailableReplicas)
	}
	for i := range statefulSets {
		add(&statefulSets[i].Spec.Template.Spec, statefulSets[i].Status.AvailableReplicas)
	}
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
	seen := s.keys.Clone()
	for _, team := range slices.Clone(s.resources) {
		if !team.Is(resource.Team) || seen.Has(team.Parent()) {
			continue
		}
		seen.Insert(team.Parent())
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
		s.addResources(r)
	}
	return s.tolerate(name, client.IgnoreNotFound(err))
}
