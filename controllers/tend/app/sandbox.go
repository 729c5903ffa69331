package app

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// ownerRole is a ClusterRole of the chart: edit, without network policies.
	ownerRole = "tend-sandbox-owner"
	quotaName = "tend-caps"
)

var (
	policyKinds = map[string]schema.GroupVersionKind{
		"NetworkPolicy":       {Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"},
		"CiliumNetworkPolicy": {Group: "cilium.io", Version: "v2", Kind: "CiliumNetworkPolicy"},
	}
	projectKind = schema.GroupVersionKind{Group: "argoproj.io", Version: "v1alpha1", Kind: "AppProject"}
)

// reference is the value of the annotation by which a namespace belongs to an App. A new App of
// the same name has another UID, and may have another owner.
func reference(app *v1alpha1.App) string { return app.Name + "/" + string(app.UID) }

// namespace keeps the namespace of the sandbox. One that belongs to anybody else is an error.
func (p *pass) namespace(ctx context.Context) error {
	name, live := v1alpha1.NamespaceName(p.app.Name), &corev1.Namespace{}
	err := p.Live.Get(ctx, client.ObjectKey{Name: name}, live)
	switch {
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("read Namespace %s: %w", name, err)
	case err == nil && live.Annotations[v1alpha1.AnnotationApp] != reference(p.app):
		return status.Stalled(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonNamespaceTaken,
			"Namespace %s exists and does not belong to this App: delete it, choose another name for the App, or hand it over with the annotation %s=%s",
			name, v1alpha1.AnnotationApp, reference(p.app))
	case err == nil && live.DeletionTimestamp != nil:
		return terminating(live)
	case err == nil && live.Annotations[apply.OwnerAnnotation] == "": // it was handed over
		before := live.DeepCopy()
		live.Annotations[apply.OwnerAnnotation] = "App/" + p.app.Name
		if err = p.Client.Patch(ctx, live, client.MergeFrom(before)); err != nil {
			return fmt.Errorf("take over Namespace %s: %w", name, err)
		}
	}
	labels := p.labels()
	labels[v1alpha1.LabelOwner] = apply.LabelValue(ownerOf(p.app))
	labels[v1alpha1.LabelEnvironment] = "sandbox"
	labels["pod-security.kubernetes.io/enforce"] = "restricted"
	err = p.apply(ctx, v1alpha1.ConditionNamespaceReady, corev1ac.Namespace(name).WithLabels(labels).
		WithAnnotations(map[string]string{v1alpha1.AnnotationApp: reference(p.app), v1alpha1.AnnotationOwner: ownerOf(p.app)}))
	if err == nil {
		p.Holds(status.True(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonReady, "Namespace "+name+" exists"))
	}
	return err
}

// ownerOf returns who may use the sandbox, or "".
func ownerOf(app *v1alpha1.App) string {
	if app.Spec.Owner != nil {
		return app.Spec.Owner.User
	}
	return app.Spec.RequestedBy
}

// sandbox keeps what is in the namespace. Each step is ready before the next one: nobody gets
// in before there are walls. The quota is first, because nothing may hold back a suspension.
func (p *pass) sandbox(ctx context.Context) {
	for _, step := range []func(context.Context) error{p.caps, p.perimeter, p.data, p.project, p.access} {
		if err := step(ctx); err != nil {
			p.Add(err)
			return
		}
	}
	p.url(ctx)
}

// perimeter keeps the network policies of the class, and deletes those that it does not have any
// more. A policy that was made by hand may open the perimeter, and is reported.
func (p *pass) perimeter(ctx context.Context) error {
	namespace, rendered := v1alpha1.NamespaceName(p.app.Name), map[string]bool{}
	for _, policy := range p.class.Spec.Policies {
		spec := map[string]any{}
		text := strings.ReplaceAll(string(policy.Spec.Raw), "__APP_NAMESPACE__", namespace)
		if err := json.Unmarshal([]byte(text), &spec); err != nil {
			return status.Stalled(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonApplyFailed, "policy %s of AppClass %s cannot be read: %v", policy.Name, p.class.Name, err)
		}
		err := p.apply(ctx, v1alpha1.ConditionPerimeterReady, p.object(policyKinds[policy.Kind], namespace, policy.Name, spec))
		if apply.NotServed(err) {
			return missing(v1alpha1.ConditionPerimeterReady, policy.Kind)
		} else if err != nil {
			return err
		}
		rendered[policy.Kind+" "+policy.Name] = true
	}
	foreign, err := p.prune(ctx, namespace, rendered)
	if err != nil {
		return err
	}
	if len(foreign) > 0 {
		p.Add(status.Stalled(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignPolicy,
			"%s in the sandbox was not made by the operator and may open the perimeter: delete it, or add it to AppClass %s", strings.Join(foreign, ", "), p.class.Name))
		return nil
	}
	p.Holds(status.True(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonReady, fmt.Sprintf("%d network policies are in force", len(rendered))))
	return nil
}

// prune deletes the policies that are not rendered any more, and returns those of others.
func (p *pass) prune(ctx context.Context, namespace string, rendered map[string]bool) (foreign []string, err error) {
	for _, kind := range policyKinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err = p.Live.List(ctx, list, client.InNamespace(namespace)); apply.NotServed(err) {
			continue
		} else if err != nil {
			return nil, fmt.Errorf("list %s in %s: %w", kind.Kind, namespace, err)
		}
		for i := range list.Items {
			policy := &list.Items[i]
			policy.SetGroupVersionKind(kind)
			name := kind.Kind + " " + policy.Name
			switch {
			case rendered[name], metav1.GetControllerOf(policy) != nil: // an Application has one for its cache
			case policy.Labels[v1alpha1.LabelGeneratedBy] != v1alpha1.GeneratedBy:
				foreign = append(foreign, name)
			default:
				if err = p.Client.Delete(ctx, policy, client.Preconditions{UID: ptr.To(policy.UID)}); client.IgnoreNotFound(err) != nil {
					return nil, fmt.Errorf("delete %s: %w", name, err)
				}
				p.w.Event("Deleted", "deleted %s, which AppClass %s does not have", name, p.class.Name)
			}
		}
	}
	slices.Sort(foreign)
	return foreign, nil
}

// capsOf returns the limits of a sandbox: those of the App, and at most those of the class.
func capsOf(app *v1alpha1.App, class *v1alpha1.AppClass) v1alpha1.Caps {
	own, highest := ptr.Deref(app.Spec.ResourceCaps, v1alpha1.Caps{}), class.Spec.Caps
	caps := v1alpha1.Caps{
		CPU: lower(own.CPU, highest.CPU), Memory: lower(own.Memory, highest.Memory), Storage: lower(own.Storage, highest.Storage),
		Pods: highest.Pods, MonthlyCost: lower(own.MonthlyCost, highest.MonthlyCost),
	}
	if own.Pods > 0 {
		caps.Pods = min(own.Pods, highest.Pods)
	}
	return caps
}

// lower returns the limit of an App if it has one that the class allows, else that of the class.
func lower(own, highest string) string {
	if own == "" || exceeds(own, highest) {
		return highest
	}
	return own
}

// exceeds compares two quantities, which the API server has checked. An empty one is no limit.
func exceeds(own, highest string) bool {
	if own == "" || highest == "" {
		return false
	}
	wanted, allowed := resource.MustParse(own), resource.MustParse(highest)
	return wanted.Cmp(allowed) > 0
}

// tooHigh returns an error for a limit that is above that of the class, which is in force then.
func tooHigh(app *v1alpha1.App, class *v1alpha1.AppClass) error {
	own, highest := ptr.Deref(app.Spec.ResourceCaps, v1alpha1.Caps{}), class.Spec.Caps
	for _, limit := range [][3]string{
		{"cpu", own.CPU, highest.CPU}, {"memory", own.Memory, highest.Memory}, {"storage", own.Storage, highest.Storage},
		{"pods", fmt.Sprint(own.Pods), fmt.Sprint(highest.Pods)}, {"monthlyCost", own.MonthlyCost, highest.MonthlyCost},
	} {
		if exceeds(limit[1], limit[2]) {
			return status.Stalled(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonCapsTooHigh,
				"spec.resourceCaps.%s is %s, and AppClass %s allows %s: lower it, or ask the platform team", limit[0], limit[1], class.Name, limit[2])
		}
	}
	return nil
}

// caps keeps quota and defaults. It returns an error until the quota is in force: one without a
// status admits everything.
func (p *pass) caps(ctx context.Context) error {
	caps, namespace := capsOf(p.app, p.class), v1alpha1.NamespaceName(p.app.Name)
	p.Add(tooHigh(p.app, p.class)) // and nothing is held back: else its owner could escape the budget
	cpu, memory, pods := resource.MustParse(caps.CPU), resource.MustParse(caps.Memory), *resource.NewQuantity(int64(caps.Pods), resource.DecimalSI)
	if p.stop != "" {
		pods = resource.Quantity{}
	}
	hard := corev1.ResourceList{
		corev1.ResourceRequestsCPU: cpu, corev1.ResourceLimitsCPU: cpu, corev1.ResourceRequestsMemory: memory, corev1.ResourceLimitsMemory: memory,
		corev1.ResourceRequestsStorage: resource.MustParse(caps.Storage), corev1.ResourcePods: pods,
		corev1.ResourceServicesLoadBalancers: resource.MustParse("0"), corev1.ResourceServicesNodePorts: resource.MustParse("0"),
	}
	// The quota refuses containers without limits, so each gets some.
	defaults := corev1ac.LimitRangeItem().WithType(corev1.LimitTypeContainer).
		WithDefault(corev1.ResourceList{corev1.ResourceCPU: least("500m", cpu), corev1.ResourceMemory: least("512Mi", memory)}).
		WithDefaultRequest(corev1.ResourceList{corev1.ResourceCPU: least("50m", cpu), corev1.ResourceMemory: least("64Mi", memory)})
	err := p.apply(ctx, v1alpha1.ConditionCapsEnforced,
		corev1ac.ResourceQuota(quotaName, namespace).WithLabels(p.labels()).WithSpec(corev1ac.ResourceQuotaSpec().WithHard(hard)),
		corev1ac.LimitRange(quotaName, namespace).WithLabels(p.labels()).WithSpec(corev1ac.LimitRangeSpec().WithLimits(defaults)))
	if err != nil {
		return err
	}
	quota := &corev1.ResourceQuota{}
	if err = p.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: quotaName}, quota); err != nil {
		return fmt.Errorf("read ResourceQuota %s/%s: %w", namespace, quotaName, err)
	}
	for name, limit := range hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			e := status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing, "ResourceQuota %s is not in force yet", quotaName)
			e.After = lookAgain
			return e
		}
	}
	p.Holds(status.True(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonReady, fmt.Sprintf("%s CPU, %s memory, %s storage, %d pods", caps.CPU, caps.Memory, caps.Storage, caps.Pods)))
	return nil
}

func least(text string, limit resource.Quantity) resource.Quantity {
	if value := resource.MustParse(text); value.Cmp(limit) < 0 {
		return value
	}
	return limit
}

// data tells the pods where their data is, and gives them the pull secret of the class.
func (p *pass) data(ctx context.Context) error {
	namespace := v1alpha1.NamespaceName(p.app.Name)
	if p.class.Spec.Data != nil {
		scopes := make([]string, 0, len(p.app.Spec.DataScopes))
		for _, scope := range p.app.Spec.DataScopes {
			scopes = append(scopes, scope.Name+":"+scope.Access)
		}
		err := p.apply(ctx, v1alpha1.ConditionAccessReady, corev1ac.ConfigMap(v1alpha1.DataConfigMap, namespace).WithLabels(p.labels()).
			WithData(map[string]string{"DATA_URL": p.class.Spec.Data.URL, "DATA_SCOPE": strings.Join(scopes, ",")}))
		if err != nil {
			return err
		}
	}
	if from := p.class.Spec.PullSecretRef; from != nil {
		return p.pullSecret(ctx, client.ObjectKey{Namespace: from.Namespace, Name: from.Name}, namespace)
	}
	return nil
}

// pullSecret copies the pull secret of the class, and lets the pods of the sandbox use it.
func (p *pass) pullSecret(ctx context.Context, from client.ObjectKey, namespace string) error {
	source := &corev1.Secret{}
	if err := p.Live.Get(ctx, from, source); apierrors.IsNotFound(err) {
		return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonSecretNotFound, "AppClass %s names Secret %s for pulling images, which does not exist: ask the platform team", p.class.Name, from)
	} else if err != nil {
		return fmt.Errorf("read Secret %s: %w", from, err)
	}
	want := corev1ac.Secret(from.Name, namespace).WithLabels(p.labels()).WithType(source.Type).WithData(source.Data)
	replica := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: from.Name}}
	err := p.Live.Get(ctx, client.ObjectKeyFromObject(replica), replica)
	switch {
	case apierrors.IsNotFound(err):
		_, err = apply.Secret(ctx, p.Client, nil, want)
	case err == nil && replica.Labels[v1alpha1.LabelGeneratedBy] != v1alpha1.GeneratedBy:
		return status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonNameConflict,
			"Secret %s in the sandbox has the name of the pull secret of AppClass %s: rename it", from.Name, p.class.Name)
	case err == nil:
		_, err = apply.Secret(ctx, p.Client, replica, want.WithType(replica.Type)) // a type cannot change
	}
	if err != nil {
		return status.Refused(fmt.Errorf("copy Secret %s to %s: %w", from, namespace, err), v1alpha1.ConditionAccessReady, "the pull secret")
	}
	account := &corev1.ServiceAccount{}
	if err = p.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "default"}, account); err != nil {
		return fmt.Errorf("read ServiceAccount %s/default, which Kubernetes makes: %w", namespace, err)
	}
	before, pull := account.DeepCopy(), corev1.LocalObjectReference{Name: from.Name}
	if slices.Contains(account.ImagePullSecrets, pull) {
		return nil
	}
	account.ImagePullSecrets = append(account.ImagePullSecrets, pull)
	if err = p.Client.Patch(ctx, account, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("add the pull secret to ServiceAccount %s/default: %w", namespace, err)
	}
	return nil
}

// ownerKinds returns what Argo CD may deploy into a sandbox: what its owner may create there, by
// the role of the chart. With the rights of Argo CD, owners could do more through Git.
func ownerKinds() []any {
	var kinds []any
	for _, group := range [][]string{
		{"", "ConfigMap", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount"},
		{"apps", "Deployment", "StatefulSet"}, {"autoscaling", "HorizontalPodAutoscaler"}, {"batch", "CronJob", "Job"},
		{"gateway.networking.k8s.io", "HTTPRoute"}, {"networking.k8s.io", "Ingress"}, {"platform.steward.sh", "Application"},
		{"policy", "PodDisruptionBudget"},
	} {
		for _, kind := range group[1:] {
			kinds = append(kinds, map[string]any{"group": group[0], "kind": kind})
		}
	}
	return kinds
}

// project keeps an Argo CD project for this App alone. Its sync window stops all syncs while the
// sandbox is suspended.
func (p *pass) project(ctx context.Context) error {
	argo := p.class.Spec.ArgoCD
	if argo == nil {
		return nil
	}
	repositories := []any{"*"}
	if len(argo.SourceRepos) > 0 {
		repositories = nil
		for _, repository := range argo.SourceRepos {
			repositories = append(repositories, repository)
		}
	}
	spec := map[string]any{
		"description": "the sandbox of App " + p.app.Name, "sourceRepos": repositories,
		"destinations":               []any{map[string]any{"server": "https://kubernetes.default.svc", "namespace": v1alpha1.NamespaceName(p.app.Name)}},
		"namespaceResourceWhitelist": ownerKinds(),
	}
	if p.stop != "" { // always open
		spec["syncWindows"] = []any{map[string]any{"kind": "deny", "schedule": "* * * * *", "duration": "1h", "applications": []any{"*"}, "manualSync": false}}
	}
	err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.object(projectKind, argo.Namespace, v1alpha1.NamespaceName(p.app.Name), spec))
	if apply.NotServed(err) {
		return missing(v1alpha1.ConditionAccessReady, "Argo CD")
	}
	return err
}

// access gives the owner their rights in the sandbox.
func (p *pass) access(ctx context.Context) error {
	if ownerOf(p.app) == "" {
		return status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonOwnerUnknown, "nobody may use the sandbox: set spec.owner.user")
	}
	binding := rbacv1ac.RoleBinding("tend-owner", v1alpha1.NamespaceName(p.app.Name)).WithLabels(p.labels()).
		WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup("rbac.authorization.k8s.io").WithKind("ClusterRole").WithName(ownerRole)).
		WithSubjects(rbacv1ac.Subject().WithAPIGroup("rbac.authorization.k8s.io").WithKind("User").WithName(ownerOf(p.app)))
	if owner := p.app.Spec.Owner; owner != nil && owner.Group != "" {
		binding.WithSubjects(rbacv1ac.Subject().WithAPIGroup("rbac.authorization.k8s.io").WithKind("Group").WithName(owner.Group))
	}
	if err := p.apply(ctx, v1alpha1.ConditionAccessReady, binding); err != nil {
		return err
	}
	p.Holds(status.True(v1alpha1.ConditionAccessReady, v1alpha1.ReasonReady, ownerOf(p.app)+" may use the sandbox"))
	return nil
}

// url finds out where the idea runs: at the first host name that is routed into the sandbox.
func (p *pass) url(ctx context.Context) {
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(schema.GroupVersionKind{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRouteList"})
	if err := p.Live.List(ctx, routes, client.InNamespace(v1alpha1.NamespaceName(p.app.Name))); err != nil {
		if !apply.NotServed(err) {
			p.Add(fmt.Errorf("list HTTPRoutes: %w", err))
		}
		return
	}
	p.app.Status.URL = ""
	for i := range routes.Items {
		if hosts, _, err := unstructured.NestedStringSlice(routes.Items[i].Object, "spec", "hostnames"); err == nil && len(hosts) > 0 {
			p.app.Status.URL = "https://" + hosts[0]
			return
		}
	}
}

// object returns an object of a kind without Go type, for apply.
func (p *pass) object(kind schema.GroupVersionKind, namespace, name string, spec map[string]any) runtime.ApplyConfiguration {
	return client.ApplyConfigurationFromUnstructured(apply.Object(kind, namespace, name, p.labels(), spec))
}
