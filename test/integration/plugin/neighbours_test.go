//go:build integration

package plugin_test

import (
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// broken are the states of pods by the image that causes them.
var broken = map[string]corev1.PodStatus{
	"example.com/nowhere:1": {ContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}}}}},
	"example.com/crashes:1": {ContainerStatuses: []corev1.ContainerStatus{{RestartCount: 3, LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}}}},
	"example.com/fails:1":   {Phase: corev1.PodFailed},
	"example.com/huge:1":    {Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: "Insufficient memory"}}},
}

// playNeighbours plays the kubelet and the operators of databases and queues, as far as Applications see them.
func playNeighbours(ctx context.Context) error {
	c, err := client.NewWithWatch(env.Plane.Config, client.Options{})
	if err != nil {
		return err
	}
	clusters, queues := &unstructured.UnstructuredList{}, &unstructured.UnstructuredList{}
	clusters.SetAPIVersion("postgresql.cnpg.io/v1")
	clusters.SetKind("ClusterList")
	queues.SetAPIVersion("rabbitmq.com/v1beta1")
	queues.SetKind("RabbitmqClusterList")
	backups := &unstructured.UnstructuredList{}
	backups.SetAPIVersion("postgresql.cnpg.io/v1")
	backups.SetKind("BackupList")
	for _, list := range []client.ObjectList{&corev1.PodList{}, &corev1.PersistentVolumeClaimList{}, clusters, queues, backups} {
		events, err := c.Watch(ctx, list, &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
		if err != nil {
			return err
		}
		go func() {
			for event := range events.ResultChan() {
				if o, ok := event.Object.(client.Object); ok && event.Type == "ADDED" {
					go play(ctx, c, o)
				}
			}
		}()
	}
	return nil
}

// play makes a new object ready. What fails for good is seen by the test that waits for it.
func play(ctx context.Context, c client.Client, o client.Object) {
	_ = retry.OnError(retry.DefaultBackoff, apierrors.IsConflict, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
			return err
		}
		switch typed := o.(type) {
		case *corev1.Pod:
			return runPod(ctx, c, typed)
		case *corev1.PersistentVolumeClaim:
			typed.Status.Phase = corev1.ClaimBound
			return c.Status().Update(ctx, typed)
		}
		if o.GetObjectKind().GroupVersionKind().Kind == "Backup" {
			return completeRequested(ctx, c, o)
		}
		return serve(ctx, c, o.(*unstructured.Unstructured))
	})
}

// completeRequested completes a Backup that somebody waits for.
func completeRequested(ctx context.Context, c client.Client, backup client.Object) error {
	if !strings.HasSuffix(backup.GetName(), "-requested") {
		return nil
	}
	const completed = `{"status": {"phase": "completed", "backupId": "20260102T030405"}}`
	return c.Status().Patch(ctx, backup, client.RawPatch(types.MergePatchType, []byte(completed)))
}

func runPod(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	container := &pod.Spec.Containers[0]
	status, found := broken[container.Image]
	switch {
	case found:
	case pod.Spec.RestartPolicy == corev1.RestartPolicyNever:
		status.Phase = corev1.PodSucceeded
	default:
		status = corev1.PodStatus{
			Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}},
			ContainerStatuses: []corev1.ContainerStatus{{Ready: true}},
		}
	}
	pod.Status = *status.DeepCopy()
	for i := range pod.Status.ContainerStatuses {
		pod.Status.ContainerStatuses[i].Name, pod.Status.ContainerStatuses[i].Image = container.Name, container.Image
	}
	return c.Status().Update(ctx, pod)
}

// serve writes the credentials and the account of a database or queue, and that it is ready: but a database without a
// volume is not, and one
// of the name saves-db is not backed up.
func serve(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: o.GetName() + "-app"}}
	condition := map[string]any{"type": "Ready", "status": "True", "reason": "Ready", "message": "", "lastTransitionTime": time.Now().UTC().Format(time.RFC3339)}
	if o.GetKind() == "RabbitmqCluster" {
		secret.Name, condition["type"] = o.GetName()+"-default-user", "AllReplicasReady"
	}
	conditions := []any{condition}
	switch {
	case strings.HasPrefix(o.GetName(), "volume"):
		return nil
	case strings.HasPrefix(o.GetName(), "saves"):
		conditions = append(conditions, map[string]any{
			"type": "LastBackupSucceeded", "status": "False", "reason": "Failed", "message": "no such bucket", "lastTransitionTime": condition["lastTransitionTime"],
		})
	}
	password := "of-" + string(o.GetUID())
	secret.StringData = map[string]string{"uri": "scheme://app:" + password + "@host", "connection_string": "amqp://app:" + password + "@host", "password": password}
	if err := c.Create(ctx, secret); err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: o.GetName()}}
	if err := c.Create(ctx, account); client.IgnoreAlreadyExists(err) != nil {
		return err
	}
	if err := unstructured.SetNestedSlice(o.Object, conditions, "status", "conditions"); err != nil {
		return err
	}
	return c.Status().Update(ctx, o)
}
