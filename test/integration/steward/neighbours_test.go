//go:build integration

package steward_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

const (
	// unknownImage is an image that no registry has.
	unknownImage = "registry.example.com/nowhere:1"
	// unknownVersion is a version of PostgreSQL whose image no registry has.
	unknownVersion = "81"
	// A Job with slowImage runs until the test ends its pod. Others succeed at once.
	slowImage = "example.com/shop:slow"
	// playedByTest is the annotation of pods whose status a test writes.
	playedByTest = "test/played"
)

var (
	clusterKind = schema.GroupVersionKind{Group: "postgresql.cnpg.io", Version: "v1", Kind: "Cluster"}
	rabbitKind  = schema.GroupVersionKind{Group: "rabbitmq.com", Version: "v1beta1", Kind: "RabbitmqCluster"}
)

// broken are the namespaces in which databases do not start.
var broken sync.Map

// startNeighbours plays the kubelet and the operators of databases and queues, as far as
// Applications see them.
func startNeighbours(ctx context.Context, c *rest.Config) error {
	mgr, err := ctrl.NewManager(c, ctrl.Options{
		Scheme: controllers.Scheme(), Metrics: metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: ptr.To(true), MaxConcurrentReconciles: 4},
		Client:     client.Options{Cache: &client.CacheOptions{Unstructured: true}},
	})
	if err != nil {
		return err
	}
	add := func(object client.Object, play func(context.Context, client.Client, client.Object) (ctrl.Result, error)) {
		if err == nil {
			err = ctrl.NewControllerManagedBy(mgr).For(object).Complete(reconcile.Func(func(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
				o := object.DeepCopyObject().(client.Object)
				if getErr := mgr.GetClient().Get(ctx, req.NamespacedName, o); getErr != nil || o.GetDeletionTimestamp() != nil {
					return ctrl.Result{}, client.IgnoreNotFound(getErr)
				}
				result, playErr := play(ctx, mgr.GetClient(), o)
				if apierrors.IsConflict(playErr) || apierrors.IsNotFound(playErr) {
					return ctrl.Result{RequeueAfter: 20 * time.Millisecond}, nil
				}
				return result, playErr
			}))
		}
	}
	add(&corev1.Pod{}, runPod)
	add(&corev1.PersistentVolumeClaim{}, bindClaim)
	for kind, play := range map[schema.GroupVersionKind]func(context.Context, client.Client, client.Object) (ctrl.Result, error){clusterKind: runDatabase, rabbitKind: runQueue} {
		object := &unstructured.Unstructured{}
		object.SetGroupVersionKind(kind)
		add(object, play)
	}
	if err == nil {
		go func() { _ = mgr.Start(ctx) }() // it ends with the process
	}
	return err
}

// runPod makes a pod ready, unless its image does not exist.
func runPod(ctx context.Context, c client.Client, o client.Object) (ctrl.Result, error) {
	pod := o.(*corev1.Pod)
	if pod.Status.Phase == corev1.PodRunning || len(pod.Status.ContainerStatuses) > 0 || pod.Annotations[playedByTest] != "" {
		return ctrl.Result{}, nil
	}
	container := corev1.ContainerStatus{Name: pod.Spec.Containers[0].Name, Image: pod.Spec.Containers[0].Image}
	if container.Image == unknownImage || strings.Contains(container.Image, ":"+unknownVersion) {
		container.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}
	} else {
		container.Ready, container.State.Running = true, &corev1.ContainerStateRunning{}
		pod.Status.Phase = corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	}
	if container.Ready && pod.Spec.RestartPolicy == corev1.RestartPolicyNever && container.Image != slowImage {
		pod.Status.Phase = corev1.PodSucceeded
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{container}
	return ctrl.Result{}, c.Status().Update(ctx, pod)
}

func bindClaim(ctx context.Context, c client.Client, o client.Object) (ctrl.Result, error) {
	o.(*corev1.PersistentVolumeClaim).Status.Phase = corev1.ClaimBound
	return ctrl.Result{}, c.Status().Update(ctx, o)
}

func runDatabase(ctx context.Context, c client.Client, o client.Object) (ctrl.Result, error) {
	if _, found := broken.Load(o.GetNamespace()); found {
		return ctrl.Result{RequeueAfter: 100 * time.Millisecond}, nil
	}
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: o.GetName()}}
	if err := c.Create(ctx, account); client.IgnoreAlreadyExists(err) != nil {
		return ctrl.Result{}, err
	}
	name, password := o.GetName(), "database-password-"+string(o.GetUID())
	return serve(ctx, c, o, "Ready", name+"-app", map[string]string{
		"username": "app", "password": password, "dbname": "app", "host": name + "-rw", "port": "5432",
		"uri": fmt.Sprintf("postgresql://app:%s@%s-rw.%s:5432/app", password, name, o.GetNamespace()),
	})
}

func runQueue(ctx context.Context, c client.Client, o client.Object) (ctrl.Result, error) {
	name, password := o.GetName(), "queue-password-"+string(o.GetUID())
	return serve(ctx, c, o, "AllReplicasReady", name+"-default-user", map[string]string{
		"username": "default_user", "password": password, "host": name + "." + o.GetNamespace() + ".svc", "port": "5672",
		"connection_string": fmt.Sprintf("amqp://default_user:%s@%s.%s.svc:5672/", password, name, o.GetNamespace()),
	})
}

// serve writes the credentials once, and then the condition.
func serve(ctx context.Context, c client.Client, o client.Object, condition, secret string, content map[string]string) (ctrl.Result, error) {
	credentials := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: secret}, StringData: content}
	if err := c.Create(ctx, credentials); err != nil && !apierrors.IsAlreadyExists(err) {
		return ctrl.Result{}, err
	}
	u := o.(*unstructured.Unstructured)
	if conditions, _, _ := unstructured.NestedSlice(u.Object, "status", "conditions"); len(conditions) > 0 {
		return ctrl.Result{}, nil
	}
	err := unstructured.SetNestedSlice(u.Object, []any{map[string]any{
		"type": condition, "status": "True", "reason": strings.TrimSpace(condition), "message": "", "lastTransitionTime": time.Now().UTC().Format(time.RFC3339),
	}}, "status", "conditions")
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, c.Status().Update(ctx, u)
}
