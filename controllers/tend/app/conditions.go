package app

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// Announcements declares how the conditions of an App become Events.
var Announcements = status.Announcements{
	Intended: []string{v1alpha1.ReasonRequested, v1alpha1.ReasonSuspended, v1alpha1.ReasonInReview},
}

// ready returns a condition with the status True and the reason Ready.
func ready(conditionType, message string) metav1.Condition {
	return status.True(conditionType, v1alpha1.ReasonReady, message)
}

// notInstalled returns the error for a CRD or ClusterRole that the AppClass needs, but that is not installed in the
// cluster. The error causes a retry after status.PollInterval.
func notInstalled(condition, what string) error {
	return status.RetryAfter(status.Waiting(condition, v1alpha1.ReasonDependencyNotInstalled,
		"the AppClass needs %s, which is not installed. Ask the platform team to install it", what), status.PollInterval)
}

// warnOwner records the same warning Event twice. The Event on the App is for the platform team. The Event on the
// sandbox's ResourceQuota is for the owner, who can only read Events in the sandbox's namespace.
func warnOwner(r *status.Reporter, app *v1alpha1.App, reason, format string, args ...any) {
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: v1alpha1.NamespaceName(app.Name), Name: sandbox.QuotaName}}
	for _, o := range []runtime.Object{app, quota} {
		status.Emit(r.Recorder, o, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
	}
}
