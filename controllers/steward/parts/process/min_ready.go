package process

import (
	appsv1 "k8s.io/api/apps/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// minReadySeconds is how long a new pod must stay ready before it replaces an old pod.
const minReadySeconds int32 = 10

// setMinReady keeps a pod that crashes soon after its start from ending a rollout. It also gives a route the time to leave
// a port that only the old pods have. A value that others have set stays. existing may be nil.
func setMinReady(existing *appsv1.Deployment, choice *rollout.Choice, wanted *appsv1ac.DeploymentSpecApplyConfiguration) {
	if existing != nil && existing.Spec.MinReadySeconds == 0 && !getsAnotherRevision(existing, choice) {
		return // an upgrade of the operator changes no Deployment
	}
	seconds := minReadySeconds
	if deadline := wanted.ProgressDeadlineSeconds; deadline != nil { // Kubernetes requires the deadline to be longer
		seconds = min(seconds, *deadline/2)
	}
	differs := existing != nil && existing.Spec.MinReadySeconds != seconds
	if seconds == 0 || differs && apply.SetByOthers(existing, "spec", "minReadySeconds") {
		return
	}
	wanted.WithMinReadySeconds(seconds)
}
