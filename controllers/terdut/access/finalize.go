package access

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=terdutalertsources.terdut.ryuvia.com;terdutdeadmanswitches.terdut.ryuvia.com;terdutescalationrules.terdut.ryuvia.com;terdutservers.terdut.ryuvia.com;terdutteams.terdut.ryuvia.com,verbs=get

// cleanupRetry replaces the backoff of a clean-up for which the deletion of its server waits.
const cleanupRetry = 10 * time.Second

// Why a resource is released without its clean-up.
const (
	forceOrphan       = "ForceOrphan"
	crdDeleted        = "CRDDeleted"
	teamGone          = "TeamGone"
	serverGone        = "ServerGone"
	serverTerminating = "ServerTerminating"
)

var orphanedBecause = map[string]string{
	forceOrphan:       "it or its TerdutServer has the annotation force-orphan",
	crdDeleted:        "its CRD is being deleted",
	teamGone:          "its TerdutTeam is gone, and its status does not name the server",
	serverGone:        "its TerdutServer is gone",
	serverTerminating: "the namespace of its TerdutServer is being deleted, and the server does not answer",
}

// Released counts these resources.
var Released = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "terdut_released_without_cleanup_total", Help: "Resources that were deleted while their objects stay on the server.",
}, []string{"kind", "reason"})

// Finalize runs the clean-up of a resource that is being deleted, and removes its
// finalizer. The clean-up goes where the record in the status leads, without asking for
// consent; references is used only if nothing was recorded. If the server is gone or the CRD is being
// deleted, nothing is cleaned up, and an Event says so.
func (r *Resolver) Finalize(
	ctx context.Context, w *status.Writer, o Resource, references func(context.Context) (*Target, error), clean func(context.Context, *Target) error,
) error {
	if !w.HasFinalizer() {
		return nil
	}
	definitionDeleted, err := w.DefinitionDeleted(ctx)
	if err != nil {
		return err
	}
	if err = w.Refresh(ctx); err != nil {
		return err
	}
	orphaned := ""
	switch record := Recorded(o); {
	case v1alpha1.IsOn(o, v1alpha1.AnnotationForceOrphan):
		orphaned = forceOrphan
	case definitionDeleted:
		orphaned = crdDeleted
	case record == nil:
		err = cleanUnrecorded(ctx, references, clean)
	case record.Server == "":
		orphaned = teamGone
	default:
		orphaned, err = r.cleanRecorded(ctx, record, clean)
	}
	if err != nil {
		return err
	}
	if orphaned != "" {
		w.Warning(v1alpha1.EventOrphaned, "what this resource made on the server stays there: %s", orphanedBecause[orphaned])
		Released.WithLabelValues(reflect.TypeOf(o).Elem().Name(), orphaned).Inc()
	}
	return w.RemoveFinalizer(ctx)
}

// cleanUnrecorded deletes what was created and not recorded any more. Where the references
// lead nowhere, nothing was created.
func cleanUnrecorded(ctx context.Context, references func(context.Context) (*Target, error), clean func(context.Context, *Target) error) error {
	at, err := references(ctx)
	var unresolved *status.Error
	if errors.As(err, &unresolved) && unresolved.Condition == v1alpha1.ConditionReferencesResolved {
		return nil
	}
	if err == nil {
		err = clean(ctx, at)
	}
	if errors.Is(err, terdutapi.ErrNotFound) {
		return nil // the team is gone
	}
	return err
}

// cleanRecorded returns why nothing was cleaned up, or "".
func (r *Resolver) cleanRecorded(ctx context.Context, record *v1alpha1.RemoteIdentity, clean func(context.Context, *Target) error) (string, error) {
	server := &v1alpha1.TerdutServer{}
	switch err := r.Live.Get(ctx, splitKey(record.Server), server); {
	case apierrors.IsNotFound(err):
		return serverGone, nil
	case err != nil:
		return "", fmt.Errorf("read TerdutServer %s: %w", record.Server, err)
	}
	deleting := !server.DeletionTimestamp.IsZero()
	if deleting && v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan) {
		return forceOrphan, nil
	}
	at, err := r.Servers.For(ctx, server)
	if err == nil {
		err = clean(ctx, &Target{Server: at, TeamID: record.TeamID})
	}
	if err == nil || errors.Is(err, terdutapi.ErrNotFound) { // the latter: its team is gone
		return "", nil
	}
	if _, throttled := errors.AsType[status.Later](err); throttled || !deleting {
		return "", err
	}
	terminating, nsErr := r.Terminating(ctx, server.Namespace)
	if terminating {
		return serverTerminating, nil
	}
	return "", errors.Join(status.RetryAfter(err, cleanupRetry), nsErr)
}

// Terminating reports whether a namespace is being deleted, or gone.
func (r *Resolver) Terminating(ctx context.Context, name string) (bool, error) {
	namespace := &corev1.Namespace{}
	err := r.Live.Get(ctx, client.ObjectKey{Name: name}, namespace)
	switch {
	case apierrors.IsNotFound(err):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("read Namespace %q: %w", name, err)
	}
	return !namespace.DeletionTimestamp.IsZero(), nil
}

func splitKey(key string) types.NamespacedName {
	namespace, name, _ := strings.Cut(key, "/")
	return types.NamespacedName{Namespace: namespace, Name: name}
}
