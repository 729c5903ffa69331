package process

import (
	appsv1 "k8s.io/api/apps/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// minReadySeconds is how long a new pod must stay ready before it replaces an old pod, where that is not at once.
const minReadySeconds int32 = 10

// setMinReady delays a rollout in two cases. A container without a probe is ready from its start, even if it is about
// to crash. And a route needs time to leave a port that only the old pods have. A value that others have set stays.
func setMinReady(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process,
	wanted *appsv1ac.DeploymentSpecApplyConfiguration,
) {
	existing := snap.PodsOf(app, p.Ref).Deployment
	lacksProbe := wanted.Template.Spec.Containers[0].ReadinessProbe == nil && takesMinReady(existing, choice)
	if !lacksProbe && !traffic.DropsPort(app, snap, p) {
		return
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

// takesMinReady reports whether a Deployment is new, has the field, or gets another revision. An upgrade of the operator
// changes no Deployment.
func takesMinReady(existing *appsv1.Deployment, choice *rollout.Choice) bool {
	if existing == nil || existing.Spec.MinReadySeconds > 0 {
		return true
	}
	has := revision.KeyOf(existing.Annotations).Number
	return has != 0 && has != choice.Run.Number
}
