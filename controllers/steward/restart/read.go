package restart

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

const (
	// NormalDuration is how long an instance may be unready before that no longer counts as a normal restart.
	NormalDuration = 5 * time.Minute
	// StalledAfter is how long a restart may make no progress before it needs a person's attention.
	StalledAfter = 10 * time.Minute
	// reactionTime is how long another operator may take to begin a restart after the spec of its object has changed.
	// A fixed time is necessary because none of these objects reports which generation its pods run.
	reactionTime = 8 * time.Second
	// silentShutdownTime is how long a database may look ready while it restarts for a lower connection limit.
	// CloudNativePG reports that restart only afterwards. Open connections prolong the shutdown to 15 seconds, and the
	// readiness probe takes up to 30 seconds to fail.
	silentShutdownTime = 45 * time.Second
)

// Pending describes a restart that has not finished, or that a very recent change may still cause.
type Pending struct {
	// Service is the data service that restarts, and Application is the name of the Application that defines it.
	Service     spec.DataService
	Application string
	// State is a sentence for the user that names the service's object and describes how far the restart has come.
	State string
	// LastProgress is the time of the change, or of the latest sign of progress since then.
	LastProgress time.Time
	// RecheckAfter is set if the wait may end without any change to an object.
	RecheckAfter time.Duration
}

// Find returns the pending restart of a data service whose object the operator changed at or after the given time, or
// whose image it is updating. It returns nil if there is nothing to wait for, or if a broken instance blocks the
// restart.
//
// A cache with a single server is a Deployment, whose own status shows a rollout, so Find returns nil for it. The
// reader must not be a cache, which might not contain the change yet.
func Find(
	ctx context.Context, api client.Reader, app *v1alpha1.Application, service spec.DataService, since, now time.Time,
) (*Pending, error) {
	if !service.Managed || service.Kind == kinds.Deployment || app.Spec.Suspended {
		return nil, nil
	}
	object := live.NewObject(service.Kind)
	if err := api.Get(ctx, live.Key(app, service.Name), object); err != nil {
		return nil, fmt.Errorf("read %s: %w", service.Ref, err)
	}
	if update := ImageUpdate(app, object, now); update != nil {
		return update, nil
	}
	changed := apply.LastApplied(object)
	if object.GetGeneration() <= 1 || changed.Before(since) {
		return nil, nil
	}
	members, err := live.ListPods(ctx, app, api, podLabels(app, service))
	if err != nil {
		return nil, err
	}
	found, err := inspect(app, object, service, members, changed, now)
	if err != nil || found.isBlocked {
		return nil, err
	}

	pending := &Pending{Service: service, Application: app.Name, LastProgress: lastProgress(changed, members, now)}
	wait := max(reactionTime, found.silence)
	switch age := now.Sub(changed); {
	case found.state != "":
		pending.State = fmt.Sprintf("%s %s", service.Ref, found.state)
	case age < wait:
		pending.State = fmt.Sprintf("%s is ready, but a recent change may still restart it", service.Ref)
		pending.RecheckAfter = wait - age
	default:
		return nil, nil
	}
	return pending, nil
}

// ImageUpdate returns the restart of an Application's Cluster if package staging is updating its image. The Cluster may
// be nil.
func ImageUpdate(app *v1alpha1.Application, cluster client.Object, now time.Time) *Pending {
	if cluster == nil || !staging.IsUpdating(cluster, now) {
		return nil
	}
	service := spec.Database(app)
	state := fmt.Sprintf("%s is restarting with a new PostgreSQL image", service.Ref)
	return &Pending{Service: service, Application: app.Name, State: state, LastProgress: now, RecheckAfter: reactionTime}
}

// observation is what the status and the pods of a data service show about its restart.
type observation struct {
	// state completes a sentence that begins with the service's name. It is empty if there is no sign of a restart.
	state string
	// isBlocked is true if the restart cannot continue until a broken instance has been repaired.
	isBlocked bool
	// silence is how long after the change a restart may show no sign, if that exceeds reactionTime.
	silence time.Duration
}

func inspect(
	app *v1alpha1.Application, object client.Object, service spec.DataService, members []corev1.Pod,
	changed, now time.Time,
) (observation, error) {
	switch service.Kind {
	case kinds.Cluster:
		var cluster *cnpg.Cluster
		if err := live.Decode(object, &cluster); err != nil {
			return observation{}, err
		}
		return inspectDatabase(app, cluster, members, changed, now), nil
	case kinds.RabbitmqCluster:
		var queue *live.Queue
		if err := live.Decode(object, &queue); err != nil {
			return observation{}, err
		}
		return inspectStatefulSet(members, int(queue.Spec.Replicas), now), nil
	}
	return inspectStatefulSet(members, spec.FailoverInstances, now), nil
}

func podLabels(app *v1alpha1.Application, service spec.DataService) map[string]string {
	switch service.Kind {
	case kinds.Cluster:
		return spec.DatabasePods(app)
	case kinds.RabbitmqCluster:
		return spec.QueuePods(app)
	}
	return spec.FailoverPods(app)
}

// lastProgress returns the time of the change or the creation time of the newest pod, whichever is later. It returns
// the current time while data is being copied or upgraded, which can take hours.
func lastProgress(changed time.Time, members []corev1.Pod, now time.Time) time.Time {
	last := changed
	for i := range members {
		pod := &members[i]
		if cnpg.CopiesData(pod) {
			return now
		}
		if pod.CreationTimestamp.After(last) {
			last = pod.CreationTimestamp.Time
		}
	}
	return last
}

// isBroken reports whether a pod is failing, or has been unready for longer than a normal restart takes. An
// unschedulable pod counts only after that time, because a new pod may have to wait for a node.
func isBroken(pod *corev1.Pod, now time.Time) bool {
	if pods.IsReady(pod) {
		return false
	}
	problem := pods.Problem([]corev1.Pod{*pod})
	isFailing := problem != nil && problem.Reason != pods.Unschedulable
	return isFailing || now.Sub(unreadySince(pod)) >= NormalDuration
}

// unreadySince returns the time at which an unready pod stopped being ready. For a pod that is terminating but still
// passes its readiness probe, it returns the end of the grace period.
func unreadySince(pod *corev1.Pod) time.Time {
	ready := pods.Condition(pod, corev1.PodReady)
	switch {
	case ready.Type == "":
		return pod.CreationTimestamp.Time
	case ready.Status == corev1.ConditionTrue:
		return pod.DeletionTimestamp.Time
	}
	return ready.LastTransitionTime.Time
}
