package resource

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Resource is one of the operator's custom resources, with its decoded conditions. Commands print it in this form for
// JSON and YAML output.
type Resource struct {
	Kind       string             `json:"kind"`
	Namespace  string             `json:"namespace,omitempty"`
	Name       string             `json:"name"`
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// Pending lists the actions that were requested by annotation and that the operator has not handled yet.
	Pending []Request `json:"pending,omitempty"`
	// Children are the custom resources that belong to this one, such as the teams of a server. [Tree] sets them.
	Children []*Resource `json:"children,omitempty"`

	// Warnings are the warnings in the status. The output shows them in the messages of the conditions.
	Warnings warning.Stored `json:"-"`
	// Object is the complete object as it was read from the cluster.
	Object *unstructured.Unstructured `json:"-"`
}

// New wraps an unstructured object in a Resource, and decodes its conditions and pending requests.
func New(o *unstructured.Unstructured) *Resource {
	var decoded struct {
		Status struct {
			Conditions []metav1.Condition `json:"conditions"`
			Warnings   []warning.Entry    `json:"warnings"`
		} `json:"status"`
	}
	// The API server has already validated the types of these fields.
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &decoded)
	return &Resource{
		Kind: o.GetKind(), Namespace: o.GetNamespace(), Name: o.GetName(),
		Conditions: decoded.Status.Conditions, Pending: pending(o), Object: o,
		Warnings: warning.InStatus(decoded.Status.Conditions, decoded.Status.Warnings),
	}
}

// Key returns the kind, namespace and name of the resource, such as "Application payments/shop".
func (r *Resource) Key() string { return Key(r.Kind, r.Namespace, r.Name) }

// Is reports whether the resource is of kind k.
func (r *Resource) Is(k *Kind) bool { return r.Kind == k.Kind }

// Parent returns the key of the resource that r belongs to: the server of a team, or the team of an escalation rule,
// dead man's switch or alert source. It returns "" for other kinds.
func (r *Resource) Parent() string {
	switch KindOf(r.Kind) {
	case Team:
		server := ServerOf(r.Object)
		return Key(Server.Kind, server.GetNamespace(), server.GetName())
	case Rule, Switch, Source:
		return Key(Team.Kind, r.Namespace, Text(r.Object, "spec", "teamRef", "name"))
	}
	return ""
}

// ReasonNotSeen is the reason that the plugin reports if a resource still has no Ready condition some time after its
// creation. It suggests that no operator is reconciling the resource.
const ReasonNotSeen = "NotSeen"

// firstStatusDelay is how long a new resource may remain without a status before the plugin suspects that no operator
// is reconciling it.
const firstStatusDelay = 30 * time.Second

// IsNew reports whether the resource was just created and does not have a Ready condition yet.
func (r *Resource) IsNew() bool {
	hasStatus := meta.FindStatusCondition(r.Conditions, v1alpha1.ConditionReady) != nil
	return !hasStatus && time.Since(r.Object.GetCreationTimestamp().Time) < firstStatusDelay
}

// Ready returns the effective Ready condition of the resource. Its status is Unknown if the operator has not written
// the condition yet, or if the condition is True but refers to an earlier generation.
func (r *Resource) Ready() metav1.Condition {
	c := meta.FindStatusCondition(r.Conditions, v1alpha1.ConditionReady)
	switch {
	case r.IsNew():
		return unknown(v1alpha1.ReasonProgressing, "the resource was just created, and the operator has not handled "+
			"it yet")
	case c == nil:
		return unknown(ReasonNotSeen,
			"the operator has not reconciled this resource. Check that the operator is installed, runs the module "+
				"for this kind, and watches the namespace")
	case r.IsOutdated() && c.Status == metav1.ConditionTrue:
		return unknown(v1alpha1.ReasonProgressing, "the operator has not handled the last change yet")
	}
	return *c
}

func unknown(reason, message string) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}

// IsReady reports whether the resource is ready with its current spec.
func (r *Resource) IsReady() bool { return r.Ready().Status == metav1.ConditionTrue }

// IsOutdated reports whether the Ready condition refers to an earlier generation of the resource.
func (r *Resource) IsOutdated() bool {
	c := meta.FindStatusCondition(r.Conditions, v1alpha1.ConditionReady)
	return c != nil && c.ObservedGeneration < r.Object.GetGeneration()
}

// TrueCondition returns the condition of the given type if its status is True. Otherwise it returns nil.
func (r *Resource) TrueCondition(conditionType string) *metav1.Condition {
	if !meta.IsStatusConditionTrue(r.Conditions, conditionType) {
		return nil
	}
	return meta.FindStatusCondition(r.Conditions, conditionType)
}

// CannotPage returns the condition that explains why alerts for a team or an Application do not page anybody. It
// returns nil if there is no such condition. It always returns nil for an alert source, which only repeats the
// condition of its team.
func (r *Resource) CannotPage() *metav1.Condition {
	return r.pagingCondition(v1alpha1.ReasonServerDown, v1alpha1.ReasonNobodyToPage)
}

// MayNotPage returns the condition that explains why the operator cannot verify that alerts page somebody. It returns
// nil if there is no such condition.
func (r *Resource) MayNotPage() *metav1.Condition {
	return r.pagingCondition(v1alpha1.ReasonOperatorKeyRejected)
}

func (r *Resource) pagingCondition(reasons ...string) *metav1.Condition {
	i := slices.IndexFunc(r.Conditions, func(c metav1.Condition) bool { return slices.Contains(reasons, c.Reason) })
	if i < 0 || r.Is(Source) {
		return nil
	}
	return &r.Conditions[i]
}

// Tree adds each resource to the Children of its parent, such as a team to its server. It returns the roots: the
// resources that have no parent in the list.
func Tree(all []*Resource) []*Resource {
	byKey := map[string]*Resource{}
	for _, r := range all {
		byKey[r.Key()] = r
	}
	roots := []*Resource{}
	for _, r := range all {
		if parent := byKey[r.Parent()]; parent != nil {
			parent.Children = append(parent.Children, r)
		} else {
			roots = append(roots, r)
		}
	}
	return roots
}

// Flatten returns all resources of a tree, with each parent before its children.
func Flatten(roots []*Resource) []*Resource {
	var all []*Resource
	for _, r := range roots {
		all = append(all, r)
		all = append(all, Flatten(r.Children)...)
	}
	return all
}
