package argocd

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Status is a subset of the status of an Argo CD Application.
type Status struct {
	Sync           struct{ Status, Revision string }
	Health         Health
	OperationState struct{ Phase, Message, StartedAt string }
	Conditions     []struct{ Type, Message string }
	Resources      []Resource
}

// Resource describes a Kubernetes object that an Argo CD Application manages. Its Status is "Synced" or "OutOfSync".
type Resource struct {
	Kind, Name, Status string
	Health             Health
}

// Health is the result of an Argo CD health check. It is empty if Argo CD has no health check for the object's kind.
type Health struct{ Status, Message string }

// HealthOf returns the health of the first managed resource of the given kind.
func (s Status) HealthOf(kind string) Health {
	for _, resource := range s.Resources {
		if resource.Kind == kind {
			return resource.Health
		}
	}
	return Health{}
}

// Status returns the status of the named Argo CD Application.
func (a *ArgoCD) Status(ctx context.Context, name string) (status Status, err error) {
	o := application(name)
	if err = a.client.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
		return status, err
	}
	text, err := json.Marshal(o.Object["status"])
	if err == nil {
		err = json.Unmarshal(text, &status)
	}
	return status, err
}

// Refresh makes Argo CD fetch an Application's Git repository immediately, as a push webhook would. It waits until Argo
// CD has compared the repository with the cluster and has decided whether to sync.
func (a *ArgoCD) Refresh(ctx context.Context, name string) error {
	const annotation = "argocd.argoproj.io/refresh"
	o := application(name)
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"normal"}}}`, annotation)
	err := a.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, patch))
	if err == nil {
		err = wait.PollUntilContextTimeout(ctx, 500*time.Millisecond, 3*time.Minute, false, func(ctx context.Context) (bool, error) {
			getErr := a.client.Get(ctx, client.ObjectKeyFromObject(o), o)
			return o.GetAnnotations()[annotation] == "", getErr
		})
	}
	if err != nil {
		return fmt.Errorf("refresh Argo CD Application %s: %w", name, err)
	}
	return nil
}

func application(name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion("argoproj.io/v1alpha1")
	o.SetKind("Application")
	o.SetNamespace(Namespace)
	o.SetName(name)
	return o
}
