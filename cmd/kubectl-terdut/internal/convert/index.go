package convert

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

// index finds the objects that are related to a workload, in a time that does not depend on the number of objects.
type index struct {
	namespace string
	objects   []*unstructured.Unstructured
	byName    map[key]*unstructured.Unstructured
	// referrers maps an object to the routes, autoscalers, policies and role bindings that name it.
	referrers map[key][]*unstructured.Unstructured
	// selectors maps a namespace and a set of label values to the selectors that require exactly these labels. keySets
	// lists the combinations of label keys that occur in a namespace.
	selectors map[key][]selector
	keySets   map[string]sets.Set[string]

	// renames maps each ConfigMap that has the name of an Application to its new name.
	renames map[key]string

	sources []*source
	skipped []string
}

type key struct{ namespace, kind, name string }

// selector is a label selector of an object, such as a Service or a NetworkPolicy.
type selector struct {
	labels.Selector
	object *unstructured.Unstructured
}

// otherWorkloads lists the kinds that run pods, but that an Application cannot replace.
var otherWorkloads = sets.New("DaemonSet", "Job", "Pod", "ReplicaSet", "ReplicationController", "Rollout", "DeploymentConfig")

func newIndex(objects []*unstructured.Unstructured, namespace string) (*index, error) {
	in := &index{
		namespace: namespace, byName: map[key]*unstructured.Unstructured{}, referrers: map[key][]*unstructured.Unstructured{},
		selectors: map[key][]selector{}, keySets: map[string]sets.Set[string]{},
	}
	// As with kubectl apply, the last of two objects with the same name wins.
	for _, o := range objects {
		in.byName[in.keyOf(o)] = o
	}
	for _, o := range objects {
		if in.byName[in.keyOf(o)] != o {
			continue
		}
		if err := in.add(o); err != nil {
			return nil, err
		}
	}
	return in, in.assignServices()
}

func (in *index) keyOf(o *unstructured.Unstructured) key {
	return key{cmp.Or(o.GetNamespace(), in.namespace), o.GetKind(), cmp.Or(o.GetName(), o.GetGenerateName())}
}

func (in *index) add(o *unstructured.Unstructured) error {
	switch kind := o.GroupVersionKind().GroupKind().String(); {
	case kind == "Deployment.apps", kind == "Deployment.extensions", kind == "StatefulSet.apps", kind == "CronJob.batch":
		w, err := compare.NewWorkload(o)
		if err != nil {
			return err
		}
		if w.StatefulSet != nil && w.Replicas() > 1 {
			in.skip(o, "each of its pods has its own name and claims")
			return nil
		}
		in.sources = append(in.sources, &source{Unstructured: o, workload: w, in: in})
		return nil
	case otherWorkloads.Has(o.GetKind()), kind == "Service.serving.knative.dev":
		in.skip(o, "an Application cannot replace this kind")
	default:
		in.objects = append(in.objects, o)
	}
	if o.GetAPIVersion() == "v1" && o.GetKind() == "Service" {
		if required, _, _ := unstructured.NestedStringMap(o.Object, "spec", "selector"); len(required) > 0 {
			in.addSelector(o, &metav1.LabelSelector{MatchLabels: required})
		}
		return nil
	}
	for _, top := range []string{"spec", "subjects"} {
		walk(top, o.Object[top], func(field string, value map[string]any) { in.addField(o, field, value) })
	}
	return nil
}

func (in *index) skip(o *unstructured.Unstructured, reason string) {
	in.skipped = append(in.skipped, fmt.Sprintf("Skipped %s, because %s.", nameOf(o), reason))
}

// addField records a field of an object if it selects or names another object.
func (in *index) addField(o *unstructured.Unstructured, field string, value map[string]any) {
	name, _ := value["name"].(string)
	kind, _ := value["kind"].(string)
	namespace, _ := value["namespace"].(string)
	target := key{namespace: cmp.Or(namespace, in.keyOf(o).namespace), name: name}
	switch {
	case field == "scaleTargetRef", field == "targetRef", field == "targetRefs", field == "workloadRef", field == "subjects":
		target.kind = cmp.Or(kind, "Deployment")
	case isRoute(o) && (field == "service" || field == "backendRefs"):
		target.kind = "Service"
	case otherWorkloads.Has(o.GetKind()), o.GetKind() == "PersistentVolumeClaim":
		return
	case field == "selector", field == "podSelector", field == "endpointSelector":
		parsed := &metav1.LabelSelector{}
		if runtime.DefaultUnstructuredConverter.FromUnstructured(value, parsed) == nil && parsed.Size() > 0 {
			in.addSelector(o, parsed)
		}
	}
	if all := in.referrers[target]; target.kind != "" && (len(all) == 0 || all[len(all)-1] != o) {
		in.referrers[target] = append(all, o)
	}
}

// walk calls visit for each nested object of a decoded JSON value, with the name of the field that holds the object or
// its list.
func walk(field string, value any, visit func(field string, value map[string]any)) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			walk(field, item, visit)
		}
	case map[string]any:
		visit(field, value)
		for name, inner := range value {
			walk(name, inner, visit)
		}
	}
}

func (in *index) addSelector(o *unstructured.Unstructured, written *metav1.LabelSelector) {
	parsed, err := metav1.LabelSelectorAsSelector(written)
	if err != nil {
		// Kubernetes rejects the object too, so it selects nothing.
		return
	}
	namespace := in.keyOf(o).namespace
	keys := strings.Join(slices.Sorted(maps.Keys(written.MatchLabels)), ",")
	if in.keySets[namespace] == nil {
		in.keySets[namespace] = sets.New[string]()
	}
	in.keySets[namespace].Insert(keys)
	at := key{namespace: namespace, name: labels.Set(written.MatchLabels).String()}
	in.selectors[at] = append(in.selectors[at], selector{parsed, o})
}

// selecting returns the selectors in a namespace that match a set of labels, sorted by their object.
func (in *index) selecting(namespace string, have labels.Set) (all []selector) {
	for keys := range in.keySets[namespace] {
		values := labels.Set{}
		for name := range strings.FieldsFuncSeq(keys, func(r rune) bool { return r == ',' }) {
			values[name] = have[name]
		}
		all = append(all, in.selectors[key{namespace: namespace, name: values.String()}]...)
	}
	all = slices.DeleteFunc(all, func(s selector) bool { return !s.Matches(have) })
	slices.SortFunc(all, func(a, b selector) int { return strings.Compare(nameOf(a.object), nameOf(b.object)) })
	return all
}

// kept returns the names of the objects that none of the conversions replaces.
func (in *index) kept(sources []*source, conversions []*Conversion) (names []string) {
	replaced := sets.New[key]()
	for i, c := range conversions {
		for _, name := range c.With {
			replaced.Insert(key{namespace: in.keyOf(sources[i].Unstructured).namespace, name: name})
		}
	}
	for _, o := range in.objects {
		if !replaced.Has(key{namespace: in.keyOf(o).namespace, name: nameOf(o)}) {
			names = append(names, nameOf(o))
		}
	}
	return names
}
