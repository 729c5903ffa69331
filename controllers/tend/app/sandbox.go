package app

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// namespace keeps the namespace of the sandbox. One that belongs to anybody else is an error.
func (p *pass) namespace(ctx context.Context) error {
	name, live := v1alpha1.NamespaceName(p.app.Name), &corev1.Namespace{}
	err := p.Live.Get(ctx, client.ObjectKey{Name: name}, live)
	switch {
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("read Namespace %s: %w", name, err)
	case err == nil && live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(p.app):
		return status.Stalled(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonNamespaceTaken,
			"Namespace %s exists and does not belong to this App: delete it, choose another name for the App, or hand it over with the annotation %s=%s",
			name, v1alpha1.AnnotationApp, sandbox.Reference(p.app))
	case err == nil && live.DeletionTimestamp != nil:
		return terminating(live)
	case err == nil && live.Annotations[apply.OwnerAnnotation] == "": // it was handed over
		before := live.DeepCopy()
		live.Annotations[apply.OwnerAnnotation] = "App/" + p.app.Name
		if err = p.Client.Patch(ctx, live, client.MergeFrom(before)); err != nil {
			return fmt.Errorf("take over Namespace %s: %w", name, err)
		}
	}
	err = p.apply(ctx, v1alpha1.ConditionNamespaceReady, p.box().Namespace())
	if err == nil {
		p.Holds(status.True(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonReady, "Namespace "+name+" exists"))
	}
	return err
}

// provision keeps what is in the namespace. Each step is ready before the next one: nobody gets
// in before there are walls. The quota is first, because nothing may hold back a suspension.
func (p *pass) provision(ctx context.Context) {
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
		config, err := p.box().Policy(policy)
		if err == nil {
			err = p.apply(ctx, v1alpha1.ConditionPerimeterReady, config)
		}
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
	for _, kind := range sandbox.PolicyKinds {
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

// caps keeps quota and defaults. It returns an error until the quota is in force: one without a
// status admits everything.
func (p *pass) caps(ctx context.Context) error {
	caps, namespace := sandbox.Caps(p.app, p.class), v1alpha1.NamespaceName(p.app.Name)
	p.Add(sandbox.CheckCaps(p.app, p.class)) // and nothing is held back: else its owner could escape the budget
	desired := p.box().Quota(p.box().Hard())
	err := p.apply(ctx, v1alpha1.ConditionCapsEnforced, desired, p.box().LimitRange())
	if err != nil {
		return err
	}
	quota := &corev1.ResourceQuota{}
	if err = p.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: sandbox.QuotaName}, quota); err != nil {
		return fmt.Errorf("read ResourceQuota %s/%s: %w", namespace, sandbox.QuotaName, err)
	}
	for name, limit := range *desired.Spec.Hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			e := status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing, "ResourceQuota %s is not in force yet", sandbox.QuotaName)
			e.After = pollInterval
			return e
		}
	}
	p.Holds(status.True(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonReady, fmt.Sprintf("%s CPU, %s memory, %s storage, %d pods", caps.CPU, caps.Memory, caps.Storage, caps.Pods)))
	return nil
}

// data tells the pods where their data is, and gives them the pull secret of the class.
func (p *pass) data(ctx context.Context) error {
	namespace := v1alpha1.NamespaceName(p.app.Name)
	if err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Data()); err != nil {
		return err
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
	want := corev1ac.Secret(from.Name, namespace).WithLabels(p.box().Labels()).WithType(source.Type).WithData(source.Data)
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

// project keeps an Argo CD project for this App alone. Its sync window stops all syncs while the
// sandbox is suspended.
func (p *pass) project(ctx context.Context) error {
	err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Project(p.class.Spec.ArgoCD))
	if apply.NotServed(err) {
		return missing(v1alpha1.ConditionAccessReady, "Argo CD")
	}
	return err
}

// access gives the owner their rights in the sandbox.
func (p *pass) access(ctx context.Context) error {
	if sandbox.Owner(p.app) == "" {
		return status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonOwnerUnknown, "nobody may use the sandbox: set spec.owner.user")
	}
	if err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Binding(p.box().Subjects())); err != nil {
		return err
	}
	p.Holds(status.True(v1alpha1.ConditionAccessReady, v1alpha1.ReasonReady, sandbox.Owner(p.app)+" may use the sandbox"))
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
