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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// readExisting finds the children without data that the Application controls, whether or not the spec has them.
func (r *Reconciler) readExisting(ctx context.Context, s *state) error {
	for _, kind := range render.Kinds {
		if kind.NewRight && kind.Provider == "" { // children may exist, and the right may have come since the start
			if _, err := r.watches.ensure(ctx, kind); err != nil {
				return err
			}
		}
		if !r.watches.has(kind) || kind.HoldsData {
			continue
		}
		list := newList(kind)
		ofApp := client.MatchingFields{byController: string(s.app.UID)}
		switch err := r.Client.List(ctx, list, client.InNamespace(s.app.Namespace), ofApp, client.UnsafeDisableDeepCopy); {
		case apply.NotServed(err):
			continue
		case err != nil:
			return fmt.Errorf("list the children of kind %s: %w", kind.Kind, err)
		}
		err := meta.EachListItem(list, func(item runtime.Object) error {
			if object := item.(client.Object); object.GetDeletionTimestamp() == nil {
				s.remember(kind.Named(object.GetName()), object)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *state) remember(ref render.Ref, object client.Object) {
	s.existing[ref] = object
	s.inputs.Existing.Insert(ref)
}

func (s *state) forget(ref render.Ref) {
	delete(s.existing, ref)
	s.inputs.Existing.Delete(ref)
}

// readFacts reads what decides about data and services that the spec no longer has.
func (r *Reconciler) readFacts(ctx context.Context, s *state) error {
	s.facts = decide.Facts{Data: map[render.Ref]client.Object{}, Users: map[render.Ref][]string{}}
	for _, service := range render.Persistent(s.app) {
		data := s.owned(service.Ref)
		if data == nil {
			continue
		}
		s.facts.Data[service.Ref] = data
		if service.Managed && s.app.DeletionTimestamp == nil {
			continue
		}
		users, err := r.usersOf(ctx, s.app, service)
		if err != nil {
			return err
		}
		s.facts.Users[service.Ref] = users
	}
	if s.app.DeletionTimestamp != nil || !decide.NeedsPods(s.app, s.inputs, s.facts) {
		return nil
	}
	members, err := s.listPods(ctx, r.Live, render.OwnPods(s.app))
	s.facts.InUse = usedBy(members, v1alpha1.CacheName(s.app.Name))
	return err
}

// usedBy returns the Secrets and claims of the pods that have not ended. That the cache reads its own Secret does not count.
func usedBy(members []corev1.Pod, cache string) sets.Set[render.Ref] {
	used := sets.New[render.Ref]()
	for i := range members {
		pod := &members[i]
		if pods.HasEnded(pod) {
			continue
		}
		for j := range pod.Spec.Volumes {
			if claim := pod.Spec.Volumes[j].PersistentVolumeClaim; claim != nil {
				used.Insert(render.Claim.Named(claim.ClaimName))
			}
		}
		if pod.Labels[v1alpha1.LabelApplication] != cache {
			used.Insert(render.SourcesOfPod(&pod.Spec)...)
		}
	}
	return used
}
