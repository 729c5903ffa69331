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

// Remember stores the route's paths and protection in an annotation of the workload's Service. It must run before the
// route is written or replaced. Otherwise, a crash could lose the paths and filters that the route still needs but that
// are no longer in the spec.
func Remember(ctx context.Context, w *status.Writer, snap *live.Snapshot, d *Decision) error {
	if d.AwaitsSibling {
		w.RequeueAfter(status.PollInterval)
	}
	if d.Recheck > 0 {
		w.RequeueAfter(d.Recheck)
	}
	service := snap.Workload.Service
	text := d.Stored.text()
	if service == nil || service.Annotations[annotationRecord] == text {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	// Record the warning before the write. The warning is not produced again after the write, so a crash in between
	// would lose it.
	if d.EarlyEnd.Text != "" {
		w.Warning(v1alpha1.EventSpecWarning, "%s", d.EarlyEnd)
	}
	return client.IgnoreNotFound(apply.Patch(ctx, w.Client, service.DeepCopy(), func(o *corev1.Service) {
		live.Annotate(o, annotationRecord, text)
		if text == "" {
			delete(o.Annotations, annotationRecord)
		}
	}))
}

// Tighten makes the security-relevant changes to each existing route that was not applied in this reconcile, for
// example because it is waiting, stalled or about to be replaced. It removes the hostnames that are no longer in the
// spec, and adds those of the spec's filters or annotations that the route can carry.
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
		isAppliedOrObsolete := res != nil && (res.Err == nil || res.Obsolete)
		if existing == nil || existing.GetDeletionTimestamp() != nil || isAppliedOrObsolete {
			continue
		}
		patched, err := patchSpec(ctx, w, existing, app.Spec.Route)
		if ingress, isIngress := patched.(*networkingv1.Ingress); isIngress && err == nil {
			err = setAnnotations(ctx, w, ingress, tightenedAnnotations(app, snap, facts))
		}
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("update the hostnames, filters or annotations of %s: %w", ref, err)
		}
	}
	return nil
}

// patchSpec removes the hostnames that are not in the Application's spec from an existing route, and adds the spec's
// filters if the route is an HTTPRoute. It returns the updated route. If no hostname would remain, it deletes the route
// and returns nil.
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

// tightenedAnnotations returns the user-defined annotations for an existing Ingress that is not applied in this
// reconcile. The result contains the ones that the Ingress already has, plus the permitted ones from
// spec.route.annotations.
//
// If the spec's filters or annotations are rejected, existing values are left unchanged, because a new value might
// depend on the annotation that was rejected.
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

// setAnnotations sets the user-defined annotations of an Ingress and leaves everything else unchanged. It uses
// server-side apply rather than a patch, because a later apply would not remove a key that a patch had added.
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
	// Invalidate the stored hash, so that the next reconcile does not skip the full apply.
	config.WithAnnotations(map[string]string{apply.HashAnnotation: "partial"})
	//nolint:forbidigo // package apply can only apply a complete object
	return w.Client.Apply(ctx, config, client.FieldOwner(apply.FieldManager), client.ForceOwnership)
}
