package volume

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Reschedule evicts pending pods that are stuck because their pod affinity referred to other pods of the volume that no
// longer exist.
//
// This happens during a node drain. The replacement pod is created while the old pod is still running on the cordoned
// node, so its affinity cannot be satisfied. When the old pod disappears, the scheduler does not retry until its
// periodic attempt, which can take five minutes. Evicting the pending pod causes a new one to be created and scheduled,
// and does not count as a failure of a Job.
func Reschedule(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
) error {
	if !lacksPods(app, snap) {
		return nil
	}
	members, err := live.ListPods(ctx, app, reader.API, map[string]string{v1alpha1.LabelVolume: spec.Volume(app).Name})
	if err != nil {
		return err
	}
	for _, pod := range strandedPods(members) {
		switch err = apply.Evict(ctx, w.Client, pod); {
		case err == nil:
			w.Event(v1alpha1.EventRescheduled, "evicted pending pod %s so that its replacement can be scheduled. The "+
				"pod's affinity required it to run next to other pods that use the volume, but those pods no longer "+
				"exist", pod.Name)
		case apierrors.IsForbidden(err):
			w.Warning(v1alpha1.EventRescheduled, "pending pods that use the volume may wait up to 5 minutes to be "+
				"scheduled, because the operator does not have permission to create pods/eviction. Ask the platform "+
				"team to update the operator's RBAC role")
			return nil
		case !apierrors.IsNotFound(err) && !apierrors.IsConflict(err):
			return err
		}
	}
	return nil
}

// lacksPods reports whether a pod that needs the volume is not running. This is the case if the migration's pod cannot
// start, or if a Deployment that mounts the volume has fewer ready pods than desired.
func lacksPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if app.Spec.Volume != nil && snap.Migration.Stuck != nil {
		return true
	}
	return slices.ContainsFunc(spec.Processes(app), func(p spec.Process) bool {
		d := snap.PodsOf(app, p.Ref).Deployment
		return d != nil && live.HasVolume(&d.Spec.Template) && d.Status.ReadyReplicas < ptr.Deref(d.Spec.Replicas, 1)
	})
}

// strandedPods returns the pods that cannot be scheduled because of their affinity to other pods of the volume. It
// returns nil if any unfinished pod of the volume is assigned to a node, because the affinity then still has a target.
func strandedPods(members []corev1.Pod) (waiting []*corev1.Pod) {
	for i := range members {
		pod := &members[i]
		if pods.HasEnded(pod) {
			continue
		}
		if pod.Spec.NodeName != "" {
			return nil
		}
		if pod.DeletionTimestamp == nil && waitsForVolume(pod) {
			waiting = append(waiting, pod)
		}
	}
	return waiting
}

// waitsForVolume reports whether a pod is unschedulable because of its affinity to other pods of the volume. It returns
// false if the pod has additional required affinity terms, which an admission webhook may have added, because a
// replacement pod might be just as unschedulable.
func waitsForVolume(pod *corev1.Pod) bool {
	scheduled := pods.Condition(pod, corev1.PodScheduled)
	if scheduled.Status != corev1.ConditionFalse || !strings.Contains(scheduled.Message, "didn't match pod affinity rules") {
		return false
	}
	affinity := ptr.Deref(pod.Spec.Affinity, corev1.Affinity{}).PodAffinity
	return affinity != nil && len(affinity.RequiredDuringSchedulingIgnoredDuringExecution) == 1
}
