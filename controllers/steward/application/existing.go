package application

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readExisting finds the children without data that the Application controls, whether or not the spec has them.
func readExisting(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	for _, kind := range kinds.Children {
		if kind.NewRight && kind.Provider == "" { // children may exist, and the right may have come since the start
			if _, err := reader.watches.ensure(ctx, kind); err != nil {
				return err
			}
		}
		if !reader.watches.has(kind) || kind.HoldsData {
			continue
		}
		list := newList(kind)
		ofApp := client.MatchingFields{byController: string(app.UID)}
		switch err := reader.Cached.List(ctx, list, client.InNamespace(app.Namespace), ofApp, client.UnsafeDisableDeepCopy); {
		case apply.NotServed(err):
			continue
		case err != nil:
			return fmt.Errorf("list the children of kind %s: %w", kind.Kind, err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			if object := item.(client.Object); object.GetDeletionTimestamp() == nil {
				remember(snap, kind.Named(object.GetName()), object)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func remember(snap *render.Inputs, ref kinds.Ref, object client.Object) {
	snap.Children[ref] = object
	snap.Existing.Insert(ref)
}

func forget(snap *render.Inputs, ref kinds.Ref) {
	delete(snap.Children, ref)
	snap.Existing.Delete(ref)
}

// usedBy returns the Secrets and claims of the pods that have not ended. That the cache reads its own Secret does not count.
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

// readFacts reads what decides about data and services that the spec no longer has.
func readFacts(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) (decide.Facts, error) {
	facts := decide.Facts{Data: map[kinds.Ref]client.Object{}, Users: map[kinds.Ref][]string{}}
	for _, service := range spec.Persistent(app) {
		data := owned(snap, service.Ref)
		if data == nil {
			continue
		}
		facts.Data[service.Ref] = data
		if service.Managed && app.DeletionTimestamp == nil {
			continue
		}
		users, err := usersOf(ctx, reader, app, service)
		if err != nil {
			return facts, err
		}
		facts.Users[service.Ref] = users
	}
	choice := render.Choose(app, snap)
	if app.DeletionTimestamp != nil || !decide.NeedsPods(app, snap, choice, facts) {
		return facts, nil
	}
	members, err := listPods(ctx, app, reader.API, spec.OwnPods(app))
	facts.InUse = usedBy(members, v1alpha1.CacheName(app.Name))
	return facts, err
}
