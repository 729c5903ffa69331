package decide

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Read collects the facts that determine whether data services that are no longer in the spec can be deleted.
func Read(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice,
) (Facts, error) {
	facts := Facts{Data: map[kinds.Ref]metav1.Object{}, Users: map[kinds.Ref][]string{}}
	for _, service := range spec.Persistent(app) {
		data := snap.Owned(service.Ref)
		if data == nil {
			continue
		}
		facts.Data[service.Ref] = data
		if service.Managed && app.DeletionTimestamp == nil {
			continue
		}
		users, err := reader.UsersOf(ctx, app, service)
		if err != nil {
			return facts, err
		}
		facts.Users[service.Ref] = users
	}
	if app.DeletionTimestamp != nil || !needsPods(app, snap, choice, facts) {
		return facts, nil
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.OwnPods(app))
	cache := v1alpha1.CacheName(app.Name)
	// Count the pod template of the cache's Deployment as a pod. Otherwise the cache's volume claim would look unused
	// between the end of one cache pod and the creation of the next. The check for earlier revisions does not prevent
	// that, because the cache's template is not part of any revision.
	if d := snap.OwnedDeployment(cache); d != nil {
		members = append(members, corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec})
	}
	facts.InUse = usedBy(members, cache)
	return facts, err
}

// usedBy returns the Secrets and volume claims used by the pods that have not terminated. The Secrets of the cache's
// own pods are ignored, so that the cache does not prevent its own deletion.
func usedBy(members []corev1.Pod, cache string) sets.Set[kinds.Ref] {
	used := sets.New[kinds.Ref]()
	for i := range members {
		pod := &members[i]
		if pods.HasEnded(pod) {
			continue
		}
		for j := range pod.Spec.Volumes {
			if claim := pod.Spec.Volumes[j].PersistentVolumeClaim; claim != nil {
				used.Insert(kinds.Claim.Named(claim.ClaimName))
			}
		}
		if pod.Labels[v1alpha1.LabelApplication] != cache {
			used.Insert(spec.SourcesOfPod(&pod.Spec)...)
		}
	}
	return used
}
