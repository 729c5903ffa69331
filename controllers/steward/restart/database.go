package restart

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// inspectDatabase looks for a restart of a CloudNativePG Cluster. It does not need to know which fields cause one,
// because the Cluster's Ready condition is False from the first step of a rolling update to the last.
func inspectDatabase(
	app *v1alpha1.Application, cluster *cnpg.Cluster, members []corev1.Pod, changed, now time.Time,
) observation {
	switch {
	case hasBrokenStandby(cluster, members, now), wasUnreadyLongBefore(cluster, changed):
		return observation{isBlocked: true}
	case !cnpg.IsComplete(cluster):
		return observation{state: "is applying a change: " + status.Shorten(cluster.Status.Phase)}
	case cnpg.NeedsRestart(cluster, members):
		return observation{state: "still has to restart to apply a change"}
	case mayShutDownSilently(app, cluster, changed):
		return observation{silence: silentShutdownTime}
	}
	return observation{}
}

// mayShutDownSilently reports whether the change may have lowered the connection limit, and the Cluster has not become
// ready again since. The status has only the highest limit so far, so a later change counts too.
func mayShutDownSilently(app *v1alpha1.Application, cluster *cnpg.Cluster, changed time.Time) bool {
	if app.Status.Database == nil || app.Status.Database.MaxConnections <= cluster.Spec.MaxConnections() {
		return false
	}
	ready := meta.FindStatusCondition(cluster.Status.Conditions, "Ready")
	return ready == nil || !ready.LastTransitionTime.After(changed)
}

func hasBrokenStandby(cluster *cnpg.Cluster, members []corev1.Pod, now time.Time) bool {
	missing := cluster.Status.MissingStandbys()
	return slices.ContainsFunc(members, func(pod corev1.Pod) bool {
		return slices.Contains(missing, pod.Name) && !cnpg.CopiesData(&pod) && isBroken(&pod, now)
	})
}

// wasUnreadyLongBefore reports whether the Cluster had a lasting problem before it was changed, such as a standby whose
// pod cannot be created.
func wasUnreadyLongBefore(cluster *cnpg.Cluster, changed time.Time) bool {
	ready := meta.FindStatusCondition(cluster.Status.Conditions, "Ready")
	if ready == nil || ready.Status != metav1.ConditionFalse || ready.LastTransitionTime.IsZero() {
		return false
	}
	return changed.Sub(ready.LastTransitionTime.Time) >= StalledAfter
}
