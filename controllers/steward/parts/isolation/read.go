package isolation

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Read adds to the snapshot which other Applications use each data service that has a policy. It reads only from the
// cache.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	snap.Network.Clients = map[string][]string{}
	for _, service := range spec.DataServices(app) {
		hasPolicy := app.Spec.Network != nil || service.Managed && service.Condition == v1alpha1.ConditionCacheReady
		if !hasPolicy {
			continue
		}
		clients, err := clientsOf(ctx, reader, app, snap, service)
		if err != nil {
			return err
		}
		snap.Network.Clients[spec.NetworkPolicyOf(app, service).Name] = clients
	}
	return nil
}

// clientsOf returns the sorted names of the other Applications whose pods may use a service: by their spec, by the
// revision that they run, or because the rollout that ends their use is not complete.
func clientsOf(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, service spec.DataService,
) ([]string, error) {
	users, err := reader.UsersOf(ctx, app, service)
	if err != nil {
		return nil, err
	}
	clients := sets.New(users...)
	readsSecret := client.MatchingFields{BySharedSecret: service.ManagedSecret}
	for _, list := range []client.ObjectList{&appsv1.DeploymentList{}, &batchv1.CronJobList{}} {
		owners, listErr := ownersOf(ctx, reader, list, app.Namespace, readsSecret)
		if listErr != nil {
			return nil, fmt.Errorf("find the processes that use %s: %w", service.Ref, listErr)
		}
		clients.Insert(owners...)
	}
	if policy := snap.Children[spec.NetworkPolicyOf(app, service)]; policy != nil {
		for name := range sets.New(child.ClientsOf(policy)...).Difference(clients) {
			switch stays, rolloutErr := isRollingOut(ctx, reader, app, name); {
			case rolloutErr != nil:
				return nil, rolloutErr
			case stays:
				clients.Insert(name)
			}
		}
	}
	return sets.List(clients.Delete(app.Name)), nil
}

// ownersOf returns the names of the Applications that control the objects with an indexed value.
func ownersOf(
	ctx context.Context, reader *live.Reader, list client.ObjectList, namespace string, index client.MatchingFields,
) ([]string, error) {
	if err := reader.Cached.List(ctx, list, client.InNamespace(namespace), index, client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	var names []string
	err := meta.EachListItem(list, func(item runtime.Object) error {
		if name := ownerName(item.(client.Object)); name != "" {
			names = append(names, name)
		}
		return nil
	})
	return names, err
}

// ownerName returns the name of the Application that controls an object, or "".
func ownerName(o client.Object) string {
	if live.ControllerOf(o) == nil {
		return ""
	}
	return metav1.GetControllerOfNoCopy(o).Name
}

// isRollingOut reports whether another Application may still have pods of an earlier template.
func isRollingOut(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, name string) (bool, error) {
	other := &v1alpha1.Application{}
	err := reader.Cached.Get(ctx, live.Key(app, name), other)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read Application %s: %w", name, err)
	}
	if other.UID == "" {
		return false, nil
	}
	list := &appsv1.DeploymentList{}
	ofApp := client.MatchingFields{live.ByController: string(other.UID)}
	if err = reader.Cached.List(ctx, list, client.InNamespace(other.Namespace), ofApp, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("list the Deployments of Application %s: %w", name, err)
	}
	return slices.ContainsFunc(list.Items, func(d appsv1.Deployment) bool { return !pods.RolledOut(&d) }), nil
}
