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

// Read finds the other Applications that use each of this Application's data services, and adds their names to the
// snapshot. It skips services that have no NetworkPolicy, and reads only from the cache.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	snap.Network.Clients = map[string][]string{}
	for _, service := range spec.DataServices(app) {
		isManagedCache := service.Managed && service.Condition == v1alpha1.ConditionCacheReady
		hasPolicy := app.Spec.Network != nil || isManagedCache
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

// clientsOf returns the sorted names of the other Applications whose pods may connect to a data service. An Application
// is included in these cases:
//   - Its spec refers to the service.
//   - One of its existing Deployments or CronJobs reads the service's Secret.
//   - The NetworkPolicy already admits it, and it has an unfinished rollout, so that its old pods may still use the
//     service.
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

// ownersOf lists the objects in a namespace that match a cache index, and returns the names of the Applications that
// control them.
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

// ownerName returns the name of the Application that controls an object. It returns an empty string if no Application
// controls it.
func ownerName(o client.Object) string {
	if live.ControllerOf(o) == nil {
		return ""
	}
	return metav1.GetControllerOfNoCopy(o).Name
}

// isRollingOut reports whether the named Application has a Deployment with an unfinished rollout, so that pods of an
// earlier template may still be running.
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
