// Package sandbox renders the Kubernetes objects of a sandbox, which is the namespace of an App with its quotas,
// network policies and access rules. It also decides when a sandbox is suspended, and how its workloads are stopped and
// restarted.
//
// The package does not use a Kubernetes client or read the clock. Package app reads the inputs and applies the results.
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
	// QuotaName is the name of a sandbox's main ResourceQuota, and also of its LimitRange.
	QuotaName = "tend-caps"
	// ExtraQuotaName and PriorityQuotaName are the names of the ResourceQuotas that enforce the AppClass's extraCaps
	// and priorityClasses.
	ExtraQuotaName    = "tend-extra-caps"
	PriorityQuotaName = "tend-priority-classes"
	// BindingName is the name of the RoleBinding that gives the App's owner access to the sandbox.
	BindingName = "tend-owner"
	// OwnerRole is the name of the ClusterRole for sandbox owners, which the Helm chart installs. It allows managing
	// common workloads and their configuration, but not changing network policies or quotas.
	OwnerRole = "tend-sandbox-owner"
)

// PolicyKinds maps the name of each supported network policy kind to its GroupVersionKind.
var PolicyKinds = map[string]schema.GroupVersionKind{
	"NetworkPolicy":       {Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"},
	"CiliumNetworkPolicy": {Group: "cilium.io", Version: "v2", Kind: "CiliumNetworkPolicy"},
}

// Sandbox combines an App with its AppClass. Its methods render the objects of the App's sandbox.
type Sandbox struct {
	App   *v1alpha1.App
	Class *v1alpha1.AppClass
	// Stop is the reason why the sandbox must be suspended, as returned by [WhyStopped]. It is empty if the sandbox may
	// run.
	Stop string
	// IsNew is true if the namespace was created during this reconcile, so that it cannot contain workloads yet.
	IsNew bool
}

// Reference returns the value of the annotation that marks a namespace as belonging to an App. The value includes the
// App's UID, so that a new App with the same name, possibly from a different user, does not take over the namespace.
func Reference(app *v1alpha1.App) string { return app.Name + "/" + string(app.UID) }

// Owner returns the name of the user who owns the sandbox: spec.owner.user if it is set, and otherwise the user who
// created the App. It returns an empty string if neither is known.
func Owner(app *v1alpha1.App) string {
	if app.Spec.Owner != nil {
		return app.Spec.Owner.User
	}
	return app.Spec.RequestedBy
}

// Name returns the name of the sandbox's namespace.
func (s Sandbox) Name() string { return v1alpha1.NamespaceName(s.App.Name) }

// Labels returns the labels that are set on every object rendered for the sandbox.
func (s Sandbox) Labels() map[string]string {
	return map[string]string{
		"app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelGeneratedBy:      v1alpha1.GeneratedBy,
		v1alpha1.LabelApp:              s.App.Name,
	}
}

// Namespace returns the sandbox's Namespace, which enforces the restricted Pod Security Standard.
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

// CheckRoute returns an error if a route uses a hostname outside the sandbox's domain. A route without hostnames is
// also an error, because it would receive all traffic of its listener. If the AppClass does not set a domain, no
// route is allowed. The name parameter identifies the route in the error message, such as "Ingress web".
func (s Sandbox) CheckRoute(name string, hosts []string) error {
	if s.domain() == "" {
		return status.Conflict(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignHostname,
			"%s is not allowed, because AppClass %s has no domain. Ask the platform team to set one", name, s.Class.Name)
	}
	outside := func(host string) bool { return !strings.HasSuffix("."+host, "."+s.domain()) }
	if len(hosts) > 0 && !slices.ContainsFunc(hosts, outside) {
		return nil
	}
	return status.Conflict(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignHostname,
		"%s could receive traffic that is meant for other services. Set its hostnames, and use only names under %s",
		name, s.domain())
}

// CheckPolicies returns an error that lists the given foreign network policies, which are policies in the sandbox that
// the operator did not create. It returns nil if the list is empty.
func (s Sandbox) CheckPolicies(foreign []string) error {
	if len(foreign) == 0 {
		return nil
	}
	return status.Conflict(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignPolicy,
		"the sandbox contains network policies that do not come from its AppClass and may allow additional traffic "+
			"(%s). Ask the platform team to delete them, or to add them to AppClass %s",
		strings.Join(foreign, ", "), s.Class.Name)
}

// Policy renders a network policy for the sandbox from a template in the AppClass.
func (s Sandbox) Policy(template v1alpha1.Policy) (runtime.ApplyConfiguration, error) {
	var spec map[string]any
	text := strings.ReplaceAll(string(template.Spec.Raw), "__APP_NAMESPACE__", s.Name())
	if err := json.Unmarshal([]byte(text), &spec); err != nil {
		return nil, status.Stalled(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonApplyFailed,
			"policy %s of AppClass %s cannot be read: %v", template.Name, s.Class.Name, err)
	}
	metadata := metav1.ObjectMeta{Namespace: s.Name(), Name: template.Name, Labels: s.Labels()}
	return apply.Custom(PolicyKinds[template.Kind], metadata, spec), nil
}

// Data returns the ConfigMap that provides the URL of the data gateway and the App's data scopes to pods. It returns
// nil if the AppClass does not configure a data gateway.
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

// Subjects returns the RBAC subjects that may use the sandbox: the App's owner and, if set, the owner's group.
func (s Sandbox) Subjects() []rbacv1.Subject {
	subjects := []rbacv1.Subject{
		{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: Owner(s.App)},
		{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: ptr.Deref(s.App.Spec.Owner, v1alpha1.Owner{}).Group},
	}
	return slices.DeleteFunc(subjects, func(subject rbacv1.Subject) bool { return subject.Name == "" })
}

// Binding returns the RoleBinding that grants the sandbox owner role to the given subjects.
func (s Sandbox) Binding(subjects []rbacv1.Subject) runtime.ApplyConfiguration {
	binding := rbacv1ac.RoleBinding(BindingName, s.Name()).WithLabels(s.Labels()).
		WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("ClusterRole").WithName(OwnerRole))
	for _, subject := range subjects {
		binding.WithSubjects(apply.As[rbacv1ac.SubjectApplyConfiguration](subject))
	}
	return binding
}
