package database

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// reactionTime is how long CloudNativePG may take to report that a changed spec requires a restart. A fixed time is
// necessary because the Cluster's status has no observedGeneration.
const reactionTime = 8 * time.Second

// AwaitedRestart returns a progress message if the Cluster's spec was changed at or after the time in the since
// parameter, and the resulting restart may not have finished. It returns an empty string if there is nothing to wait
// for, or if a broken standby is blocking the restart.
//
// The kubectl plugin uses it when it waits for a change. The Application's Ready condition is not enough for that: it
// stays True before the restart begins, and while standbys keep the database available.
func AwaitedRestart(ctx context.Context, api client.Reader, app *v1alpha1.Application, since, now time.Time) (string, error) {
	service := spec.Database(app)
	if !service.Managed || app.Spec.Suspended {
		return "", nil
	}
	object := live.NewObject(service.Kind)
	if err := api.Get(ctx, live.Key(app, service.Name), object); err != nil {
		return "", fmt.Errorf("read %s: %w", service.Ref, err)
	}
	changed := apply.LastApplied(object)
	if object.GetGeneration() <= 1 || changed.Before(since) {
		return "", nil
	}
	var cluster *cnpg.Cluster
	if err := live.Decode(object, &cluster); err != nil {
		return "", err
	}
	members, err := live.ListPods(ctx, app, api, spec.DatabasePods(app))
	switch {
	case err != nil:
		return "", err
	case hasBrokenStandby(cluster, members, now):
		return "", nil
	case !cnpg.IsComplete(cluster):
		return fmt.Sprintf("%s is applying a change: %s", service.Ref, status.Shorten(cluster.Status.Phase)), nil
	case cnpg.NeedsRestart(cluster, members):
		return fmt.Sprintf("%s still has to restart to apply a change", service.Ref), nil
	case now.Sub(changed) < reactionTime:
		return fmt.Sprintf("%s is ready, but a recent change may still restart it", service.Ref), nil
	}
	return "", nil
}

// hasBrokenStandby reports whether the pod of a standby is failing, or has been unready for longer than a normal
// restart takes. An unschedulable pod counts only after that time, because a new pod may have to wait for a node.
func hasBrokenStandby(cluster *cnpg.Cluster, members []corev1.Pod, now time.Time) bool {
	missing := cluster.Status.MissingStandbys()
	return slices.ContainsFunc(members, func(pod corev1.Pod) bool {
		if !slices.Contains(missing, pod.Name) || pods.IsReady(&pod) {
			return false
		}
		problem := pods.Problem([]corev1.Pod{pod})
		isFailing := problem != nil && problem.Reason != pods.Unschedulable
		return isFailing || now.Sub(unreadySince(&pod)) >= restartTime
	})
}

// unreadySince returns the time at which an unready pod's Ready condition last changed. It returns the pod's creation
// time if the pod does not have that condition.
func unreadySince(pod *corev1.Pod) time.Time {
	if ready := pods.Condition(pod, corev1.PodReady); ready.Type != "" {
		return ready.LastTransitionTime.Time
	}
	return pod.CreationTimestamp.Time
}
