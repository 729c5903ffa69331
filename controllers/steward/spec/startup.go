package spec

import (
	"strconv"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	// AnnotationStartupSeconds is the pod template annotation that stores the result of [Process.StartupSeconds], so
	// that a rollback gives the pods of an earlier revision the time that they need.
	AnnotationStartupSeconds = v1alpha1.Domain + "/startup-seconds"

	// defaultRolloutSeconds is the default of spec.rollout.timeout, and of a Deployment's progress deadline.
	defaultRolloutSeconds = 600
	// startupMarginSeconds is the time that a rollout allows on top of startupSeconds, to schedule the pod, pull its
	// images and see that it stays ready.
	startupMarginSeconds = 120
)

// StartupSeconds returns how long the containers of a process may take to start, one after the other. It counts only
// the containers whose health check sets startupSeconds. If the process still runs an earlier revision, it returns the
// time of that revision.
func (p Process) StartupSeconds() (seconds int64) {
	if p.Held != nil {
		// The annotation is absent if no container sets startupSeconds.
		stored, _ := strconv.ParseUint(p.Held.Template().Annotations[AnnotationStartupSeconds], 10, 30)
		return int64(stored)
	}
	for _, container := range p.Containers() {
		if check := container.Workload.HealthCheck; check != nil && check.StartupSeconds != 0 {
			seconds += int64(check.InitialDelaySeconds + check.StartupSeconds)
		}
	}
	return seconds
}

// RolloutSeconds returns how long a rollout of the process may make no progress. That is spec.rollout.timeout, unless
// the process needs longer to start. isDefault is true if neither affects the result.
func (p Process) RolloutSeconds() (seconds int64, isDefault bool) {
	seconds = TimeoutSeconds(ptr.Deref(p.Application.Spec.Rollout, v1alpha1.Rollout{}).Timeout)
	if seconds == 0 {
		seconds = defaultRolloutSeconds
		isDefault = true
	}
	if startup := p.StartupSeconds(); startup != 0 && startup+startupMarginSeconds > seconds {
		return startup + startupMarginSeconds, false
	}
	return seconds, isDefault
}
