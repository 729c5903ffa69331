package isolation

import (
	"context"
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// BySharedSecret is the name of the cache index that finds Deployments and CronJobs by the Secrets that they read.
	// It covers only Secrets with the credentials of another Application's database, cache or queue.
	BySharedSecret = "steward.shared-secret"
	// byClient is the name of the cache index that finds the NetworkPolicies of data services by the name of a client
	// Application that they admit.
	byClient = "steward.client"
)

// SharedSecretsOf returns the keys of a Deployment or CronJob in the [BySharedSecret] index. These are the names of the
// Secrets that its pods read and that belong to another Application's database, cache or queue.
func SharedSecretsOf(o client.Object) (names []string) {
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

// WatchClients sets up the indexes and watches that reconcile an Application when another Application's Deployment or
// CronJob starts or stops using its database, cache or queue.
func WatchClients(ctx context.Context, reader *live.Reader, mgr ctrl.Manager, c controller.Controller) error {
	admitted := func(o client.Object) []string { return child.ClientsOf(o) }
	err := mgr.GetFieldIndexer().IndexField(ctx, live.MetadataOf(kinds.NetworkPolicy), byClient, admitted)
	providers := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
		return providersOf(ctx, reader, o)
	})
	for _, process := range []client.Object{&appsv1.Deployment{}, &batchv1.CronJob{}} {
		changes := source.Kind(mgr.GetCache(), process, providers, predicate.Funcs{UpdateFunc: changesPods})
		err = errors.Join(err, mgr.GetFieldIndexer().IndexField(ctx, process, BySharedSecret, SharedSecretsOf), c.Watch(changes))
	}
	return err
}

// changesPods reports whether an update event changes the spec of a Deployment or CronJob, or marks the start or the
// end of a Deployment's rollout.
func changesPods(e event.UpdateEvent) bool {
	before, isDeployment := e.ObjectOld.(*appsv1.Deployment)
	return e.ObjectOld.GetGeneration() != e.ObjectNew.GetGeneration() ||
		(isDeployment && pods.RolledOut(before) != pods.RolledOut(e.ObjectNew.(*appsv1.Deployment)))
}

// providersOf maps a Deployment or CronJob to reconcile requests for the Applications whose data services it uses. It
// also includes the Applications whose NetworkPolicies currently admit the object's owner, because the owner may have
// stopped using their services.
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
	for _, secret := range SharedSecretsOf(process) {
		names = append(names, spec.Provider(secret))
	}
	return live.RequestsFor(process.GetNamespace(), names...)
}
