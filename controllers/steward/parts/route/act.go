package route

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Remember stores the record of the route on the Service of the workload. It runs before the route is written or replaced,
// so that a crash cannot forget what the route keeps.
func Remember(ctx context.Context, w *status.Writer, snap *live.Snapshot, d *Decision) error {
	if d.AwaitsSibling {
		w.RequeueAfter(status.PollInterval)
	}
	service := snap.Workload.Service
	text := d.Stored.text()
	if service == nil || service.Annotations[annotationRecord] == text {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	if d.EarlyEnd.Text != "" { // before the write, so that a crash cannot lose it
		w.Warning(v1alpha1.EventSpecWarning, "%s", d.EarlyEnd)
	}
	return client.IgnoreNotFound(apply.Patch(ctx, w.Client, service.DeepCopy(), func(o *corev1.Service) {
		live.Annotate(o, annotationRecord, text)
		if text == "" {
			delete(o.Annotations, annotationRecord)
		}
	}))
}

// Tighten makes the changes that never wait in each route that was not applied, because it waits, is stalled or is being
// replaced. It removes the hostnames that the spec no longer has, and adds the protection that the route can have.
func Tighten(
	ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, done child.Results,
) error {
	if app.Spec.Route == nil {
		return nil
	}
	for _, kind := range kinds.Routes {
		ref := kind.Named(app.Name)
		existing := snap.Owned(ref)
		res := done.Find(ref)
		if existing == nil || existing.GetDeletionTimestamp() != nil || res != nil && (res.Err == nil || res.Obsolete) {
			continue
		}
		patched, err := patchSpec(ctx, w, existing, app.Spec.Route)
		if ingress, isIngress := patched.(*networkingv1.Ingress); isIngress && err == nil {
			err = setAnnotations(ctx, w, ingress, tightenedAnnotations(app, snap, facts))
		}
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("remove hostnames from %s, or protect it: %w", ref, err)
		}
	}
	return nil
}

// patchSpec removes all other hostnames from a route, and adds the wanted filters to an HTTPRoute. It returns the route
// afterwards, or nil if it has deleted a route without hostnames.
func patchSpec(ctx context.Context, w *status.Writer, existing client.Object, wanted *v1alpha1.Route) (client.Object, error) {
	next := existing.DeepCopyObject().(client.Object)
	isRemoved := func(hostname string) bool { return !slices.Contains(wanted.Hostnames, hostname) }
	if err := route.RemoveHostnames(next, isRemoved); err != nil {
		return nil, err
	}
	if httpRoute, isHTTPRoute := next.(*unstructured.Unstructured); isHTTPRoute {
		if err := route.AddFilters(httpRoute, protectionOf(wanted).filters()); err != nil {
			return nil, err
		}
	}
	if equality.Semantic.DeepEqual(existing, next) {
		return existing, nil
	}
	if err := w.CheckFresh(ctx); err != nil {
		return nil, err
	}
	if len(route.Hostnames(next)) == 0 {
		return nil, apply.Delete(ctx, w.Client, existing, apply.Background)
	}
	return next, apply.PatchFrom(ctx, w.Client, existing, next)
}

// tightenedAnnotations returns the team's annotations for an Ingress that is not applied: those that it has, and the
// permitted ones of the spec. A stalled spec changes no value, because the new value may rely on the key that is refused.
func tightenedAnnotations(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) map[string]string {
	annotations := teamAnnotations(facts.Ingress)
	isStalled := protectionProblem(app, snap, facts) != nil
	for key, value := range app.Spec.Route.Annotations {
		_, exists := facts.Ingress.Annotations[key]
		if snap.Site.PermitsAnnotation(key) && (!exists || !isStalled) {
			annotations[key] = value
		}
	}
	return annotations
}

// setAnnotations gives an Ingress the annotations of its team, and changes nothing else. It applies them, because a later
// apply would not remove a key that a patch has added.
func setAnnotations(ctx context.Context, w *status.Writer, ingress *networkingv1.Ingress, annotations map[string]string) error {
	if maps.Equal(teamAnnotations(ingress), annotations) {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	config, err := networkingv1ac.ExtractIngress(ingress, apply.FieldManager)
	if err != nil {
		return err
	}
	config.WithUID(ingress.UID).WithResourceVersion(ingress.ResourceVersion).WithAnnotations(withKeyList(annotations))
	config.WithAnnotations(map[string]string{apply.HashAnnotation: "partial"}) // no rendering may count as applied
	//nolint:forbidigo // the engine applies only whole renderings
	return w.Client.Apply(ctx, config, client.FieldOwner(apply.FieldManager), client.ForceOwnership)
}
