// Package neighbours drives the stand-ins of packages cnpg, rabbitmq and workload on a real API server, as controllers of a
// manager. Everything succeeds at once, unless a test's hook says otherwise.
package neighbours

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/rabbitmq"
)

// CloudNativePG serves Clusters. A hook may change the status, or return false to leave the Cluster alone until it changes.
func CloudNativePG(mgr ctrl.Manager, hooks ...func(*cnpg.Cluster, *cnpg.Status) bool) error {
	return Operate(mgr, cnpg.APIVersion, "Cluster", func(cluster *cnpg.Cluster) (any, []client.Object) {
		status := cluster.Healthy()
		serves := !cluster.IsIgnored()
		for _, hook := range hooks {
			serves = serves && hook(cluster, status)
		}
		if !serves {
			return nil, nil
		}
		return status, cluster.Children(true)
	})
}

// RabbitMQ serves RabbitmqClusters.
func RabbitMQ(mgr ctrl.Manager) error {
	return Operate(mgr, "rabbitmq.com/v1beta1", "RabbitmqCluster", func(queue *metav1.PartialObjectMetadata) (any, []client.Object) {
		return rabbitmq.Healthy(queue), []client.Object{rabbitmq.Secret(queue)}
	})
}

// Operate serves a custom resource: it creates the missing children, and then writes the status. It does neither for a nil status.
func Operate[T any](mgr ctrl.Manager, apiVersion, kind string, serve func(*T) (status any, children []client.Object)) error {
	sample := &unstructured.Unstructured{}
	sample.SetAPIVersion(apiVersion)
	sample.SetKind(kind)
	return watch(mgr, sample, func(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
		var typed T
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &typed); err != nil {
			return err
		}
		status, children := serve(&typed)
		if status == nil || o.GetDeletionTimestamp() != nil {
			return nil
		}
		for _, child := range children {
			child.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(o, o.GroupVersionKind())})
			if err := c.Create(ctx, child); client.IgnoreAlreadyExists(err) != nil {
				return err
			}
		}
		o.Object["status"] = status
		return c.Status().Update(ctx, o)
	}, &corev1.Secret{})
}

// watch calls play whenever an object of the sample's kind changes, or a child of one of the owned kinds.
func watch[T client.Object](mgr ctrl.Manager, sample T, play func(context.Context, client.Client, T) error, owned ...client.Object) error {
	builder := ctrl.NewControllerManagedBy(mgr).For(sample)
	for _, kind := range owned {
		builder = builder.Owns(kind)
	}
	return builder.Complete(reconcile.Func(func(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
		o := sample.DeepCopyObject().(T)
		err := mgr.GetCache().Get(ctx, request.NamespacedName, o)
		if err == nil {
			err = play(ctx, mgr.GetClient(), o)
		}
		if apierrors.IsConflict(err) { // the event of the newer version follows
			return ctrl.Result{}, nil
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}))
}
