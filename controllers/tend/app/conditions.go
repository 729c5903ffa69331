package app

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// ready returns a True condition.
func ready(conditionType, message string) metav1.Condition {
	return status.True(conditionType, v1alpha1.ReasonReady, message)
}

// notInstalled is the error for an API or a role that the cluster lacks.
func notInstalled(condition, what string) error {
	return status.RetryAfter(status.Waiting(condition, v1alpha1.ReasonDependencyNotInstalled,
		"the AppClass needs %s, which is not installed: ask the platform team", what), pollInterval)
}

// onReady assigns each error without a condition to Ready, which would otherwise keep its old message.
func onReady(err error) (out error) {
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		for _, one := range joined.Unwrap() {
			out = errors.Join(out, onReady(one))
		}
		return out
	}
	if _, known := errors.AsType[*status.Error](err); known || err == nil || errors.Is(err, status.ErrStale) || apierrors.IsConflict(err) {
		return err
	}
	return status.Unknown(v1alpha1.ConditionReady, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
}

// warnOwner records a warning on the App for the platform team, and one in the sandbox for the owner.
func warnOwner(r *status.Reporter, app *v1alpha1.App, reason, format string, args ...any) {
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: v1alpha1.NamespaceName(app.Name), Name: sandbox.QuotaName}}
	for _, o := range []runtime.Object{app, quota} {
		status.Emit(r.Recorder, o, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
	}
}
