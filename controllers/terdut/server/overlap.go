package server

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// overlapPoll is the interval for checking whether the pods of the previous database have terminated.
const overlapPoll = 5 * time.Second

// isChangingDatabase reports whether an old pod of the Deployment may use another database than the current template. A
// terminating pod counts, because it still answers on open connections.
func (r *Reconciler) isChangingDatabase(ctx context.Context, d *appsv1.Deployment) (bool, error) {
	list := &corev1.PodList{}
	if err := r.Live.List(ctx, list, client.InNamespace(d.Namespace), client.MatchingLabels(d.Spec.Selector.MatchLabels)); err != nil {
		return false, fmt.Errorf("list the pods of Deployment %s: %w", client.ObjectKeyFromObject(d), err)
	}
	return slices.ContainsFunc(list.Items, func(pod corev1.Pod) bool {
		mayBeOld := pod.DeletionTimestamp != nil || !pods.RolledOut(d)
		return mayBeOld && mayAnswer(&pod) && !hasSameDatabase(&pod, d)
	}), nil
}

// mayAnswer reports whether a pod can respond to requests, now or later. A pod on a lost node cannot, and may remain
// terminating indefinitely.
func mayAnswer(pod *corev1.Pod) bool {
	problem := pods.Problem([]corev1.Pod{*pod})
	return !pods.HasEnded(pod) && (problem == nil || problem.Reason != pods.NodeLost)
}

// hasSameDatabase reports whether a pod is known to have the DSN of the Deployment's template. If the DSN comes from a
// Secret, any changed Secret may have changed it.
func hasSameDatabase(pod *corev1.Pod, d *appsv1.Deployment) bool {
	dsn := liveVariable(d, wire.EnvDatabaseURL)
	hasSameSecrets := pod.Annotations[v1alpha1.AnnotationSecretsHash] == d.Spec.Template.Annotations[v1alpha1.AnnotationSecretsHash]
	return equality.Semantic.DeepEqual(variableOf(&pod.Spec, wire.EnvDatabaseURL), dsn) && (dsn.ValueFrom == nil || hasSameSecrets)
}

// changingDatabase returns the error whose reason stops all controllers from calling the server.
func changingDatabase() error {
	return status.RetryAfter(status.Waiting(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseChanging,
		"a pod with the previous database settings is still running. The operator makes no changes on the server "+
			"until that pod has been replaced"), overlapPoll)
}

// holdsCalls reports whether the pods may still use different databases, for a reconcile that could not apply the spec
// and therefore does not observe the pods. It keeps the reason in the status, where the other controllers look for it.
func (r *Reconciler) holdsCalls(ctx context.Context, server *v1alpha1.TerdutServer, found *status.Findings) bool {
	d := &appsv1.Deployment{}
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(server), d); err != nil {
		return false
	}
	if pods.RolledOut(d) && !terdut.IsChangingDatabase(server) {
		return false
	}
	isChanging, err := r.isChangingDatabase(ctx, d)
	if isChanging {
		err = changingDatabase()
	}
	found.Add(err)
	return err != nil
}
