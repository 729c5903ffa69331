// Package sandbox renders the objects of a sandbox, and decides when and how its workloads stop.
// It has no client and no clock.
package sandbox

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// QuotaName is the name of the ResourceQuota and of the LimitRange.
	QuotaName = "tend-caps"
	// ExtraQuotaName and PriorityQuotaName are the ResourceQuotas for extraCaps and priorityClasses of the class.
	ExtraQuotaName    = "tend-extra-caps"
	PriorityQuotaName = "tend-priority-classes"
	// BindingName is the name of the owner's RoleBinding.
	BindingName = "tend-owner"
	// OwnerRole is a ClusterRole of the chart: edit, without network policies.
	OwnerRole = "tend-sandbox-owner"
)

// PolicyKinds are the kinds of network policies, by name.
var PolicyKinds = map[string]schema.GroupVersionKind{
	"NetworkPolicy":       {Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"},
	"CiliumNetworkPolicy": {Group: "cilium.io", Version: "v2", Kind: "CiliumNetworkPolicy"},
}

// Sandbox renders the objects of one App.
type Sandbox struct {
	App   *v1alpha1.App
	Class *v1alpha1.AppClass
	// Stop is the reason why nothing may run, or "".
	Stop string
}

// Reference is the value of the annotation by which a namespace belongs to an App. A new App of
// the same name has another UID, and may have another owner.
func Reference(app *v1alpha1.App) string { return app.Name + "/" + string(app.UID) }

// Owner returns who may use the sandbox, or "".
func Owner(app *v1alpha1.App) string {
	if app.Spec.Owner != nil {
		return app.Spec.Owner.User
	}
	return app.Spec.RequestedBy
}

// Name returns the name of the namespace.
func (s Sandbox) Name() string { return v1alpha1.NamespaceName(s.App.Name) }

// Labels returns the labels of all rendered objects.
func (s Sandbox) Labels() map[string]string {
	return map[string]string{
		"app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelGeneratedBy:      v1alpha1.GeneratedBy,
		v1alpha1.LabelApp:              s.App.Name,
	}
}

// Namespace returns the namespace, which admits only restricted pods.
func (s Sandbox) Namespace() runtime.ApplyConfiguration {
	annotations := map[string]string{v1alpha1.AnnotationApp: Reference(s.App), v1alpha1.AnnotationOwner: Owner(s.App)}
	if domain := s.domain(); domain != "" {
		annotations[v1alpha1.AnnotationDomain] = domain
	}
	return corev1ac.Namespace(s.Name()).WithAnnotations(annotations).WithLabels(s.Labels()).WithLabels(map[string]string{
		v1alpha1.LabelOwner:                  apply.LabelValue(Owner(s.App)),
		v1alpha1.LabelEnvironment:            "sandbox",
		"pod-security.kubernetes.io/enforce": "restricted",
	})
}

func (s Sandbox) domain() string {
	return strings.ReplaceAll(s.Class.Spec.Domain, "__APP__", s.App.Name)
}

// CheckRoute returns an error for a route outside of the domain, such as "Ingress web". One without host names gets all of its listener.
func (s Sandbox) CheckRoute(name string, hosts []string) error {
	outside := func(host string) bool { return !strings.HasSuffix("."+host, "."+s.domain()) }
	if s.domain() == "" || len(hosts) > 0 && !slices.ContainsFunc(hosts, outside) {
		return nil
	}
	return status.Conflict(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignHostname,
		"%s may take the traffic of others: give it only host names under %s", name, s.domain())
}

// CheckPolicies returns an error if there are network policies that were made by hand.
func (s Sandbox) CheckPolicies(foreign []string) error {
	if len(foreign) == 0 {
		return nil
	}
	return status.Conflict(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignPolicy,
		"%s in the sandbox was not made by the operator and may open the perimeter: "+
			"have the platform team delete it, or add it to AppClass %s", strings.Join(foreign, ", "), s.Class.Name)
}

// Policy returns a network policy from its template in the class.
func (s Sandbox) Policy(template v1alpha1.Policy) (runtime.ApplyConfiguration, error) {
	var spec map[string]any
	text := strings.ReplaceAll(string(template.Spec.Raw), "__APP_NAMESPACE__", s.Name())
	if err := json.Unmarshal([]byte(text), &spec); err != nil {
		return nil, status.Stalled(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonApplyFailed, "policy %s of AppClass %s cannot be read: %v", template.Name, s.Class.Name, err)
	}
	return apply.Custom(PolicyKinds[template.Kind], metav1.ObjectMeta{Namespace: s.Name(), Name: template.Name, Labels: s.Labels()}, spec), nil
}

// Data returns the ConfigMap that tells pods where their data is, or nil without a data gateway.
func (s Sandbox) Data() runtime.ApplyConfiguration {
	if s.Class.Spec.Data == nil {
		return nil
	}
	var scopes []string
	for _, scope := range s.App.Spec.DataScopes {
		scopes = append(scopes, scope.Name+":"+cmp.Or(scope.Access, v1alpha1.ReadOnly))
	}
	return corev1ac.ConfigMap(v1alpha1.DataConfigMap, s.Name()).WithLabels(s.Labels()).
		WithData(map[string]string{"DATA_URL": s.Class.Spec.Data.URL, "DATA_SCOPE": strings.Join(scopes, ",")})
}

// Subjects returns who may use the sandbox.
func (s Sandbox) Subjects() []rbacv1.Subject {
	subjects := []rbacv1.Subject{
		{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: Owner(s.App)},
		{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: ptr.Deref(s.App.Spec.Owner, v1alpha1.Owner{}).Group},
	}
	return slices.DeleteFunc(subjects, func(subject rbacv1.Subject) bool { return subject.Name == "" })
}

// Binding returns the RoleBinding that gives subjects the rights of an owner.
func (s Sandbox) Binding(subjects []rbacv1.Subject) runtime.ApplyConfiguration {
	binding := rbacv1ac.RoleBinding(BindingName, s.Name()).WithLabels(s.Labels()).
		WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("ClusterRole").WithName(OwnerRole))
	for _, subject := range subjects {
		binding.WithSubjects(apply.As[rbacv1ac.SubjectApplyConfiguration](subject))
	}
	return binding
}
