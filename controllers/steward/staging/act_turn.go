package staging

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// startNextTurn updates the first database in line. A database whose test is still to come keeps its place. That
// preserves the order of the tiers, and it makes two operator processes choose the same database, so that the patch of
// one of them fails.
func (r *Reconciler) startNextTurn(ctx context.Context, all []*database) {
	for _, db := range all {
		if db.state == Queued {
			db.try(func() error { return r.startTurn(ctx, db) })
		}
		isInLine := db.err != nil || slices.Contains([]State{Untested, Testing, Queued, Updating}, db.state)
		if isInLine && !r.isBlocked(db) {
			return
		}
	}
}

// startTurn changes a database's pin, once the API server has confirmed what the cache showed.
func (r *Reconciler) startTurn(ctx context.Context, db *database) error {
	if reason, err := r.whyNotNow(ctx, db, r.Reader.API); reason != "" || err != nil {
		db.state = reason
		return err
	}
	turns, err := r.readTurns(ctx)
	if err != nil || turns.isBusy || turns.hold(db.Namespace, db.wanted) != "" {
		return err
	}
	turn := Turn{From: db.Spec.ImageName, To: db.wanted, Since: r.Reader.Now().UTC().Truncate(time.Second)}
	err = r.patch(ctx, db, turn.To, map[string]string{AnnotationUpdate: turn.String(), AnnotationState: string(Updating)})
	if err != nil {
		return err
	}
	db.state = Updating
	r.event(db, corev1.EventTypeNormal, "ImageUpdateStarted", "Restarting Cluster %s with the image %s", db.Name, turn.To)
	return nil
}

// readTurns reads the turns of all databases from the API server.
func (r *Reconciler) readTurns(ctx context.Context) (*rollout, error) {
	namespaces := r.Namespaces
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	turns := &rollout{}
	for _, namespace := range namespaces {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kinds.Cluster.GroupVersion().WithKind("ClusterList"))
		err := r.Reader.API.List(ctx, list, client.InNamespace(namespace),
			client.MatchingLabels{"app.kubernetes.io/managed-by": apply.FieldManager})
		if err != nil {
			return nil, fmt.Errorf("list the Clusters: %w", err)
		}
		for i := range list.Items {
			if cluster := &list.Items[i]; cluster.DeletionTimestamp == nil {
				turns.add(cluster.Namespace, parseTurn(cluster.Annotations[AnnotationUpdate]), r.Reader.Now())
			}
		}
	}
	return turns, nil
}

// supervise finishes or reverts a database's turn, and replaces the pods that fail with an image that is no longer
// wanted. It does not depend on the catalog, so a revert also happens while the catalog cannot be read.
func (r *Reconciler) supervise(ctx context.Context, db *database) error {
	turn := db.turn()
	isRunning := turn != nil && !turn.Failed
	noTurn := map[string]string{AnnotationUpdate: ""}
	switch {
	// An administrator or a major upgrade has chosen another image.
	case isRunning && db.Spec.ImageName != turn.To:
		return r.patch(ctx, db, "", noTurn)
	// The database must not wake up with an image that it has never run, when nobody supervises it.
	case isRunning && db.isHibernated() && !db.isPaused():
		return r.patch(ctx, db, turn.From, noTurn)
	case db.isHibernated(), cnpg.IsUpgrading(db.Cluster), !cnpg.HasStarted(db.Cluster):
		return nil
	case !isRunning && cnpg.IsComplete(db.Cluster):
		return nil
	}
	members, err := live.ListPods(ctx, db.app, r.Reader.API, spec.DatabasePods(db.app))
	if err != nil {
		return err
	}
	members = slices.DeleteFunc(members, func(pod corev1.Pod) bool { return cnpg.InstanceImage(&pod) == "" })
	switch {
	case isRunning && isFinished(db.Cluster, members):
		if err = r.patch(ctx, db, "", noTurn); err == nil {
			r.event(db, corev1.EventTypeNormal, "ImageUpdated", "Cluster %s runs the image %s", db.Name, turn.To)
		}
		return err
	case db.isPaused():
		return nil
	case isRunning && slices.ContainsFunc(members, func(pod corev1.Pod) bool { return failingImage(&pod) == turn.To }):
		return r.revert(ctx, db, *turn)
	}
	return r.evictFailing(ctx, db, members)
}

// isFinished reports whether all instances of a Cluster are ready and run its pin. The Cluster's status alone does not
// show that, because it names the new image and stays Ready until the first pod is replaced.
func isFinished(cluster *cnpg.Cluster, members []corev1.Pod) bool {
	isBehind := func(pod corev1.Pod) bool {
		return cnpg.InstanceImage(&pod) != cluster.Spec.ImageName || !pods.IsReady(&pod)
	}
	return cnpg.IsComplete(cluster) && len(members) >= int(cluster.Spec.Instances) && !slices.ContainsFunc(members, isBehind)
}

// failingImage returns the image of an instance that cannot be pulled or keeps crashing, and "" for any other instance.
func failingImage(pod *corev1.Pod) string {
	if pod.DeletionTimestamp != nil || !cnpg.FailsToRun(pod) {
		return ""
	}
	return cnpg.InstanceImage(pod)
}

func (r *Reconciler) revert(ctx context.Context, db *database, turn Turn) error {
	turn.Failed = true
	if err := r.patch(ctx, db, turn.From, map[string]string{AnnotationUpdate: turn.String()}); err != nil {
		return err
	}
	r.event(db, corev1.EventTypeWarning, "ImageUpdateFailed",
		"An instance of Cluster %s cannot run the image %s, so the database returns to %s", db.Name, turn.To, turn.From)
	return nil
}

// evictFailing evicts the instances that fail with another image than CloudNativePG would give a new pod, because
// CloudNativePG never replaces an unready pod. A PodDisruptionBudget may refuse that for a primary, until a standby has
// taken over.
func (r *Reconciler) evictFailing(ctx context.Context, db *database, members []corev1.Pod) (errs error) {
	for i := range members {
		pod := &members[i]
		image := failingImage(pod)
		if image == "" || image == db.Status.Image || image == db.Spec.ImageName {
			continue
		}
		switch err := apply.Evict(ctx, r.Client, pod); {
		case err == nil:
			r.event(db, corev1.EventTypeNormal, "Evicted", "Evicted Pod %s, which cannot run the image %s", pod.Name, image)
		case !apierrors.IsTooManyRequests(err) && !apierrors.IsNotFound(err):
			errs = errors.Join(errs, err)
		}
	}
	return errs
}
