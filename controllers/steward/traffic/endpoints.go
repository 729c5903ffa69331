package traffic

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
)

// endpointDelay is the time that a Service gets to list a pod that has just become ready. The Deployment's status can
// count that pod seconds earlier, because the EndpointSlice controller retries after one second, and then after two
// more. A proxy rejects requests for a Service without endpoints.
//
// The delay must stay well below the Deployment's minReadySeconds, after which a rolling update terminates an old pod.
const endpointDelay = 4 * time.Second

// endpointWait returns how much longer the new pods of a Deployment may be missing from the endpoints of their Service.
// It returns zero if d is nil, if no new pod is ready, or if a new pod has been ready for minReadySeconds.
//
// Kubernetes updates the Progressing condition whenever another pod of a rollout becomes ready, so the delay is
// measured from that update.
func endpointWait(d *appsv1.Deployment, now time.Time) time.Duration {
	if d == nil {
		return 0
	}
	oldPods := d.Status.Replicas - d.Status.UpdatedReplicas
	if d.Status.ReadyReplicas <= oldPods || d.Status.AvailableReplicas > oldPods {
		return 0
	}
	for _, condition := range d.Status.Conditions {
		if condition.Type == appsv1.DeploymentProgressing {
			return max(condition.LastUpdateTime.Add(endpointDelay).Sub(now), 0)
		}
	}
	return 0
}
