//go:build e2e

package e2e

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// kills is how many pods of the operator were ended.
var kills int

// kill ends a pod of the operator at a random moment within a second: in order, without grace, or by SIGKILL.
func kill(ctx context.Context) (err error) {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(rand.N(time.Second)):
	}
	// The API server may be restarting.
	timeout := wait.PollUntilContextTimeout(ctx, time.Second, patience, true, func(ctx context.Context) (bool, error) {
		err = killPod(ctx)
		return err == nil, nil
	})
	return errors.Join(err, timeout)
}

func killPod(ctx context.Context) error {
	pods := &corev1.PodList{}
	err := cluster.Client.List(ctx, pods, client.InNamespace(system), client.MatchingLabels{"app.kubernetes.io/instance": chart})
	if err != nil {
		return err
	}
	pods.Items = slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool {
		idle := pod.Labels["app.kubernetes.io/name"] == chart+"-tend" // no App exists during these steps
		return idle || pod.DeletionTimestamp != nil || len(pod.Status.ContainerStatuses) == 0 || pod.Status.ContainerStatuses[0].State.Running == nil
	})
	if len(pods.Items) == 0 {
		return errors.New("no pod of the operator runs")
	}
	pod := &pods.Items[rand.IntN(len(pods.Items))]
	how := []string{"in order", "without grace", "by SIGKILL"}[rand.IntN(3)]
	switch how {
	case "in order":
		err = cluster.Client.Delete(ctx, pod)
	case "without grace":
		err = cluster.Client.Delete(ctx, pod, client.GracePeriodSeconds(0))
	default:
		for _, container := range pod.Status.ContainerStatuses {
			err = node.KillContainer(ctx, container.ContainerID)
		}
	}
	if err == nil {
		kills++
		say("      operator pod %s ended %s", pod.Name, how)
	}
	return err
}
