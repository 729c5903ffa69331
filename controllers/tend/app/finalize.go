package app

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// finalize closes the open pull request, and deletes the namespace if the App says so. Else the
// sandbox runs on behind its policies and quota.
func (p *pass) finalize(ctx context.Context) error {
	if !p.w.HasFinalizer() {
		return nil
	}
	if err := p.w.Refresh(ctx); err != nil {
		return err
	}
	deletes, err := p.deletesNamespace(ctx)
	if err != nil {
		return err
	}
	if err = p.Client.Get(ctx, client.ObjectKey{Name: p.app.Spec.ClassRef.Name}, p.class); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read AppClass %s: %w", p.app.Spec.ClassRef.Name, err)
	}
	if deletes {
		if err = p.deleteNamespace(ctx); err != nil {
			return err
		}
	} else {
		p.w.Event(v1alpha1.EventRetained, "kept Namespace %s with its policies and quota", v1alpha1.NamespaceName(p.app.Name))
	}
	if err = p.withdraw(ctx); err != nil { // one attempt: no deletion waits for Git
		p.warnNotClosed(err)
	}
	return p.w.RemoveFinalizer(ctx)
}

// deletesNamespace reports whether the namespace goes with the App. It stays if all Apps are being
// deleted because their definition is.
func (p *pass) deletesNamespace(ctx context.Context) (bool, error) {
	if p.app.Spec.DeletionPolicy != v1alpha1.Delete {
		return false, nil
	}
	definition := &metav1.PartialObjectMetadata{}
	definition.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	err := p.Live.Get(ctx, client.ObjectKey{Name: "apps." + v1alpha1.Domain}, definition)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read the definition of Apps: %w", err)
	}
	return err == nil && definition.DeletionTimestamp == nil, nil
}

// deleteNamespace deletes the namespace if it belongs to this App, and returns an error with what
// it waits for until it is gone.
func (p *pass) deleteNamespace(ctx context.Context) error {
	live := &corev1.Namespace{}
	err := p.Live.Get(ctx, client.ObjectKey{Name: v1alpha1.NamespaceName(p.app.Name)}, live)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Namespace %s: %w", v1alpha1.NamespaceName(p.app.Name), err)
	}
	if err == nil && live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(p.app) {
		return nil
	}
	// First what deploys into the namespace, which would make it again.
	if projectErr := p.pruneProjects(ctx, ""); projectErr != nil || apierrors.IsNotFound(err) {
		return projectErr
	}
	if live.DeletionTimestamp == nil {
		if err = p.Client.Delete(ctx, live, client.Preconditions{UID: ptr.To(live.UID)}); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete Namespace %s: %w", live.Name, err)
		}
		p.w.Event(v1alpha1.EventNamespaceGone, "deletes Namespace %s, as spec.deletionPolicy says", live.Name)
	}
	return terminating(live)
}

// terminating is the error for a namespace that is being deleted, with what it waits for.
func terminating(live *corev1.Namespace) error {
	var waits []string
	for _, c := range live.Status.Conditions {
		if c.Status == corev1.ConditionTrue && c.Message != "" {
			waits = append(waits, c.Message)
		}
	}
	e := status.Waiting(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonProgressing, "Namespace %s is being deleted. %s", live.Name, status.Shorten(strings.Join(waits, " ")))
	e.After = pollInterval
	return e
}
