package adoption

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// readAdoptee returns the objects that still have to be adopted. obstacle is the problem that prevents their adoption,
// or nil if there is none.
func readAdoptee(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
) (old adoptee, obstacle *status.Error, err error) {
	if old, err = readOldObjects(ctx, reader, app, snap); err != nil {
		return old, nil, err
	}
	if obstacle = cannotAdopt(app, snap, old); obstacle != nil || old.Deployment == nil {
		return old, obstacle, nil
	}
	for _, ref := range workloadNeeds(app, snap) {
		if taken, readErr := foreignObject(ctx, reader, app, ref); taken != nil || readErr != nil {
			advice := cmp.Or(adviceForData(ref), "Change the old pods to use an object with a different name, and then delete "+ref.String())
			return old, status.Conflict("", v1alpha1.ReasonNameConflict,
				"the adoption is blocked because %s belongs to another owner. %s", ref, advice), readErr
		}
	}
	return old, nil, nil
}

func readOldObjects(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
) (old adoptee, err error) {
	account, err := foreignObject(ctx, reader, app, kinds.ServiceAccount.Named(app.Name))
	if err != nil {
		return old, err
	}
	old.Account, _ = account.(*metav1.PartialObjectMetadata)
	if ref := kinds.Deployment.Named(app.Name); snap.Foreign.Has(ref) {
		old.Deployment, _ = snap.Objects[ref].(*appsv1.Deployment)
	}
	// A workload without ports has no Service, so an existing Service with its name does not conflict.
	if old.Deployment == nil && len(app.Spec.Workload.AllPorts()) == 0 {
		return old, nil
	}
	service, err := foreignObject(ctx, reader, app, kinds.Service.Named(app.Name))
	old.Service, _ = service.(*corev1.Service)
	if err != nil || old.Deployment == nil {
		return old, err
	}
	old.Selectors, err = readSelectors(ctx, reader, app)
	return old, err
}

// readSelectors queries the API server, because the cache holds only the operator's own Services and NetworkPolicies.
func readSelectors(ctx context.Context, reader *live.Reader, app *v1alpha1.Application) ([]podSelector, error) {
	services := &corev1.ServiceList{}
	if err := reader.API.List(ctx, services, client.InNamespace(app.Namespace)); err != nil {
		return nil, fmt.Errorf("list the Services: %w", err)
	}
	policies := &networkingv1.NetworkPolicyList{}
	if err := reader.API.List(ctx, policies, client.InNamespace(app.Namespace)); err != nil {
		return nil, fmt.Errorf("list the NetworkPolicies: %w", err)
	}
	return selectorsOf(services.Items, policies.Items), nil
}

// foreignObject returns the referenced object if it exists and does not belong to the Application. Otherwise it returns
// nil.
func foreignObject(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, ref kinds.Ref,
) (client.Object, error) {
	o, err := reader.Get(ctx, app, ref, reader.Cached, reader.API)
	if o == nil || live.IsChild(app, o) {
		return nil, err
	}
	return o, nil
}
