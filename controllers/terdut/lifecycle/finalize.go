package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=terdutalertsources.terdut.ryuvia.com;terdutdeadmanswitches.terdut.ryuvia.com;terdutescalationrules.terdut.ryuvia.com;terdutservers.terdut.ryuvia.com;terdutteams.terdut.ryuvia.com,verbs=get

// cleanupRetry is the delay before a failed cleanup is retried while the TerdutServer is being deleted. The deletion of
// the TerdutServer waits for that cleanup.
const cleanupRetry = 10 * time.Second

// Reasons for removing a resource's finalizer without deleting its objects from the server. They are the values of the
// reason label of the SkippedCleanups metric.
const (
	forceOrphan       = "ForceOrphan"
	crdDeleted        = "CRDDeleted"
	teamGone          = "TeamGone"
	serverGone        = "ServerGone"
	serverTerminating = "ServerTerminating"
)

// orphanedBecause maps each reason for skipping a cleanup to its explanation in the Orphaned Event.
var orphanedBecause = map[string]string{
	forceOrphan:       "the resource or its TerdutServer has the force-orphan annotation",
	crdDeleted:        "the resource's CRD is being deleted",
	teamGone:          "its TerdutTeam no longer exists and its status does not identify the server",
	serverGone:        "its TerdutServer no longer exists",
	serverTerminating: "the namespace of its TerdutServer is being deleted and the server is not responding",
}

// SkippedCleanups is a metric that counts the custom resources whose finalizer was removed without deleting their objects from
// the server.
var SkippedCleanups = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_released_without_cleanup_total", Help: "Number of resources that were deleted without removing " +
		"their objects from terdut-server.",
}, []string{"kind", "reason"})

// CleanUp is a function that deletes a custom resource's objects from the given team or server.
type CleanUp func(at *access.Target) error

// Finalize runs the cleanup for a custom resource that is being deleted, and then removes its finalizer.
//
// The cleanup runs against the server and team that are recorded in the resource's status, even if the TerdutServer no
// longer admits the resource's namespace. If the cleanup has to be skipped, for example because the TerdutServer is
// gone, Finalize emits an Event that explains why.
func Finalize(ctx context.Context, resolver *access.Resolver, w *status.Writer, resource record.Resource, cleanUp CleanUp) error {
	if !w.HasFinalizer() {
		return nil
	}
	isCRDDeleted, err := w.CRDDeleted(ctx)
	if err != nil {
		return err
	}
	if err = w.Refresh(ctx); err != nil {
		return err
	}
	orphaned := ""
	switch recorded := record.Of(resource); {
	case v1alpha1.IsOn(resource, v1alpha1.AnnotationForceOrphan):
		orphaned = forceOrphan
	case isCRDDeleted:
		orphaned = crdDeleted
	case recorded == nil:
		err = cleanUpUnrecorded(ctx, resolver, resource, cleanUp)
	case recorded.Server == "":
		orphaned = teamGone
	default:
		orphaned, err = cleanUpAt(ctx, resolver, record.PlaceOf(resource), cleanUp)
	}
	if err != nil {
		return err
	}
	if orphaned != "" {
		w.Warning(v1alpha1.EventOrphaned, "the objects that this resource created are left on the server because %s",
			orphanedBecause[orphaned])
		SkippedCleanups.WithLabelValues(record.KindOf(resource), orphaned).Inc()
	}
	return w.RemoveFinalizer(ctx)
}

// cleanUpUnrecorded runs the cleanup for a custom resource whose status records no server-side object. An object may
// exist anyway, if the operator crashed between creating the object and saving the status. The server and team are
// found through the references in the spec. If those cannot be resolved, the function assumes that nothing was created.
func cleanUpUnrecorded(ctx context.Context, resolver *access.Resolver, resource record.Resource, cleanUp CleanUp) error {
	at, err := resolver.Resolve(ctx, resource)
	if unresolved, ok := errors.AsType[*status.Error](err); ok && unresolved.Condition == v1alpha1.ConditionReferencesResolved {
		return nil
	}
	if err == nil {
		err = cleanUp(at)
	}
	if errors.Is(err, terdut.ErrTeamMissing) {
		// The server deleted the object together with its team.
		return nil
	}
	return err
}

// cleanUpAt runs a cleanup against the server and team that a resource's status has recorded. It gives up on the
// cleanup, and returns the reason, in these cases:
//
//   - The TerdutServer no longer exists.
//   - The TerdutServer is being deleted and has the `force-orphan` annotation.
//   - The cleanup fails while both the TerdutServer and its namespace are being deleted. A cleanup that was only
//     postponed by the rate limiter is retried.
func cleanUpAt(ctx context.Context, resolver *access.Resolver, place record.Place, cleanUp CleanUp) (orphaned string, err error) {
	server := &v1alpha1.TerdutServer{}
	switch err = resolver.Live.Get(ctx, place.ServerKey(), server); {
	case apierrors.IsNotFound(err):
		return serverGone, nil
	case err != nil:
		return "", fmt.Errorf("read TerdutServer %s: %w", place.Server, err)
	}
	serverDeleted := !server.DeletionTimestamp.IsZero()
	if serverDeleted && v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan) {
		return forceOrphan, nil
	}
	at, err := resolver.Servers.For(ctx, server)
	if err == nil {
		err = cleanUp(&access.Target{Server: at, TeamID: place.TeamID})
	}
	// A missing team counts as success, because the server deletes a team's objects together with the team.
	if err == nil || errors.Is(err, terdut.ErrTeamMissing) {
		return "", nil
	}
	if _, throttled := errors.AsType[status.Later](err); throttled || !serverDeleted {
		return "", err
	}
	terminating, namespaceErr := IsTerminating(ctx, resolver.Live, server.Namespace)
	if terminating {
		return serverTerminating, nil
	}
	return "", errors.Join(status.RetryAfter(err, cleanupRetry), namespaceErr)
}

// IsTerminating reports whether a namespace is being deleted or no longer exists.
func IsTerminating(ctx context.Context, live client.Reader, name string) (bool, error) {
	namespace := &corev1.Namespace{}
	switch err := live.Get(ctx, client.ObjectKey{Name: name}, namespace); {
	case apierrors.IsNotFound(err):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("read Namespace %q: %w", name, err)
	}
	return !namespace.DeletionTimestamp.IsZero(), nil
}
