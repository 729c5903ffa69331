package application

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// bySharedSecret finds the Deployments and CronJobs that read the credentials of another Application's service.
	bySharedSecret = "steward.shared-secret"
	// byClient finds the NetworkPolicies that admit an Application as a user of their service.
	byClient = "steward.client"
)

// readNetwork reads what NetworkPolicies depend on, all from the cache.
func readNetwork(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	network := &snap.Network

	network.Clients = map[string][]string{}
	for _, service := range spec.DataServices(app) {
		hasPolicy := app.Spec.Network != nil || service.Managed && service.Condition == v1alpha1.ConditionCacheReady
		if !hasPolicy {
			continue
		}
		clients, err := clientsOf(ctx, reader, app, snap, service)
		if err != nil {
			return err
		}
		network.Clients[spec.PolicyOf(app, service).Name] = clients
	}
	return nil
}

// otherApplication returns another Application of the namespace, which is empty if it does not exist.
func otherApplication(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, name string) (*v1alpha1.Application, error) {
	other := &v1alpha1.Application{}
	if err := reader.Cached.Get(ctx, live.Key(app, name), other); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read Application %s: %w", name, err)
	}
	return other, nil
}

// clientsOf returns the sorted names of the other Applications whose pods may use a service: by their spec, by the
// revision that they run, or because the rollout that ends their use is not complete.
func clientsOf(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, service spec.DataService) ([]string, error) {
	users, err := reader.UsersOf(ctx, app, service)
	if err != nil {
		return nil, err
	}
	clients := sets.New(users...)
	for _, list := range []client.ObjectList{&appsv1.DeploymentList{}, &batchv1.CronJobList{}} {
		owners, listErr := ownersOf(ctx, reader, list, app.Namespace, client.MatchingFields{bySharedSecret: service.ManagedSecret})
		if listErr != nil {
			return nil, fmt.Errorf("find the processes that use %s: %w", service.Ref, listErr)
		}
		clients.Insert(owners...)
	}
	if policy := snap.Children[spec.PolicyOf(app, service)]; policy != nil {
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
func ownersOf(ctx context.Context, reader *live.Reader, list client.ObjectList, namespace string, index client.MatchingFields) ([]string, error) {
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
	other, err := otherApplication(ctx, reader, app, name)
	if err != nil || other.UID == "" {
		return false, err
	}
	list := &appsv1.DeploymentList{}
	ofApp := client.MatchingFields{live.ByController: string(other.UID)}
	if err = reader.Cached.List(ctx, list, client.InNamespace(other.Namespace), ofApp, client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("list the Deployments of Application %s: %w", name, err)
	}
	return slices.ContainsFunc(list.Items, func(d appsv1.Deployment) bool { return !pods.RolledOut(&d) }), nil
}

// sharedSecretsOf returns the Secrets of other Applications' services that a Deployment or CronJob reads.
func sharedSecretsOf(o client.Object) (names []string) {
	var pod *corev1.PodSpec
	switch process := o.(type) {
	case *appsv1.Deployment:
		pod = &process.Spec.Template.Spec
	case *batchv1.CronJob:
		pod = &process.Spec.JobTemplate.Spec.Template.Spec
	default:
		return nil
	}
	for _, ref := range spec.SourcesOfPod(pod) {
		if provider := spec.Provider(ref.Name); ref.Kind == kinds.Secret && provider != "" && provider != ownerName(o) {
			names = append(names, ref.Name)
		}
	}
	return names
}

// watchClients reconciles an Application when a process of another begins or ceases to use its services.
func watchClients(ctx context.Context, reader *live.Reader, mgr ctrl.Manager, c controller.Controller) error {
	admitted := func(o client.Object) []string { return child.ClientsOf(o) }
	err := mgr.GetFieldIndexer().IndexField(ctx, live.MetadataOf(kinds.NetworkPolicy), byClient, admitted)
	providers := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
		return providersOf(ctx, reader, o)
	})
	for _, process := range []client.Object{&appsv1.Deployment{}, &batchv1.CronJob{}} {
		changes := source.Kind(mgr.GetCache(), process, providers, predicate.Funcs{UpdateFunc: changesPods})
		err = errors.Join(err, mgr.GetFieldIndexer().IndexField(ctx, process, bySharedSecret, sharedSecretsOf), c.Watch(changes))
	}
	return err
}

// changesPods reports whether a Deployment or CronJob has a new spec, or a rollout has ended.
func changesPods(e event.UpdateEvent) bool {
	before, isDeployment := e.ObjectOld.(*appsv1.Deployment)
	return e.ObjectOld.GetGeneration() != e.ObjectNew.GetGeneration() ||
		isDeployment && pods.RolledOut(before) != pods.RolledOut(e.ObjectNew.(*appsv1.Deployment))
}

// providersOf returns the Applications whose services a process uses, and those whose policies admit it as a user.
func providersOf(ctx context.Context, reader *live.Reader, process client.Object) []reconcile.Request {
	owner := ownerName(process)
	if owner == "" {
		return nil
	}
	policies := live.NewList(kinds.NetworkPolicy)
	names, err := ownersOf(ctx, reader, policies, process.GetNamespace(), client.MatchingFields{byClient: owner})
	if err != nil {
		logf.FromContext(ctx).Error(err, "find the NetworkPolicies that admit an Application")
	}
	for _, secret := range sharedSecretsOf(process) {
		names = append(names, spec.Provider(secret))
	}
	return live.RequestsFor(process.GetNamespace(), names...)
}

// networkCondition reports on spec.network. Whether the network plugin enforces policies cannot be observed.
func networkCondition(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	switch policies := rep.Results.Of(v1alpha1.ConditionNetworkReady, kinds.NetworkPolicy); {
	case app.Spec.Network == nil:
		return "", nil
	case snap.Network.Sandbox:
		return "the perimeter of the sandbox applies, and spec.network takes effect after a promotion", nil
	case len(policies) == 0:
		return "there is no workload, database or queue to isolate", nil
	}
	return "the NetworkPolicies are applied; the network plugin of the cluster has to enforce them", nil
}
