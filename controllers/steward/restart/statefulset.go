package restart

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
)

// inspectStatefulSet looks for a rolling update of the StatefulSet that runs a queue or a highly available cache. The
// operator has no permission to read StatefulSets, so it compares the revisions of their pods. Other pods, such as
// Redis Sentinels, are ignored.
func inspectStatefulSet(members []corev1.Pod, wanted int, now time.Time) observation {
	revisions := sets.New[string]()
	ready := 0
	for i := range members {
		pod := &members[i]
		revision := pod.Labels[appsv1.StatefulSetRevisionLabel]
		switch {
		case revision == "":
			continue
		// If the only instance is broken, there is no service to continue with.
		case wanted > 1 && isBroken(pod, now):
			return observation{isBlocked: true}
		case pods.IsReady(pod):
			ready++
		}
		revisions.Insert(revision)
	}
	// Without any pods, the service's own condition reports that it is down.
	if revisions.Len() == 0 || (revisions.Len() == 1 && ready >= wanted) {
		return observation{}
	}
	return observation{state: fmt.Sprintf("is restarting its instances, of which %d of %d are ready", ready, wanted)}
}
