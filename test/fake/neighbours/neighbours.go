// Package neighbours provides fake versions of the controllers that the operator depends on: CloudNativePG, the
// RabbitMQ operator, and parts of Kubernetes such as the kubelet. They run in a controller-runtime manager against a
// real API server, and use the cnpg, rabbitmq and workload packages to compute their results. Every operation succeeds
// immediately, unless a test changes the outcome with a hook.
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

// CloudNativePG registers a fake controller for CloudNativePG Clusters. Each hook may modify the status before it is
// written. If a hook returns false, the controller skips the Cluster until the Cluster changes again.
func CloudNativePG(mgr ctrl.Manager, hooks ...func(*cnpg.Cluster, *cnpg.Status) bool) error {
	return RegisterController(mgr, cnpg.APIVersion, "Cluster", func(cluster *cnpg.Cluster) (any, []client.Object) {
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

// RabbitMQ registers a fake controller that creates the credentials Secret of each RabbitmqCluster and reports the
// RabbitmqCluster as healthy.
func RabbitMQ(mgr ctrl.Manager) error {
	return RegisterController(mgr, "rabbitmq.com/v1beta1", "RabbitmqCluster", func(queue *metav1.PartialObjectMetadata) (any, []client.Object) {
		return rabbitmq.Healthy(queue), []client.Object{rabbitmq.Secret(queue)}
	})
}

// RegisterController registers a fake controller for a custom resource. The serve function computes the status and the child
// objects of a resource. The controller creates the children that are missing, and then writes the status. If the
// status is nil, it does neither.
func RegisterController[T any](mgr ctrl.Manager, apiVersion, kind string, serve func(*T) (status any, children []client.Object)) error {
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

// watch registers a controller that calls the given function whenever an object of the same kind as the sample argument
// changes. It also calls the function when a child of that object changes, if the child's kind is listed in the owned
// argument.
func watch[T client.Object](mgr ctrl.Manager, sample T, handle func(context.Context, client.Client, T) error, owned ...client.Object) error {
	builder := ctrl.NewControllerManagedBy(mgr).For(sample)
	for _, kind := range owned {
		builder = builder.Owns(kind)
	}
	return builder.Complete(reconcile.Func(func(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
		o := sample.DeepCopyObject().(T)
		err := mgr.GetCache().Get(ctx, request.NamespacedName, o)
		if err == nil {
			err = handle(ctx, mgr.GetClient(), o)
		}
		// A conflict needs no retry, because the watch event for the newer version triggers another reconcile.
		if apierrors.IsConflict(err) {
			return ctrl.Result{}, nil
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}))
}
