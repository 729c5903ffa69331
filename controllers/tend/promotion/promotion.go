// Package promotion decides what an App proposes for production, and what has become of it. It has
// no client and no clock.
package promotion

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
)

// State returns the state of an App from its last promotion.
func State(now *v1alpha1.Promotion) v1alpha1.State {
	switch {
	case now == nil:
		return v1alpha1.StateSandbox
	case now.Decision == "":
		return v1alpha1.StateInReview
	case now.Decision == v1alpha1.Merged:
		return v1alpha1.StatePromoted
	}
	return v1alpha1.StateRejected
}

// Refusal returns why a promotion cannot be requested now, or nil. What it needs in the spec was
// checked by the API server.
func Refusal(app *v1alpha1.App, class *v1alpha1.AppClass, now time.Time) error {
	no := func(reason, format string, args ...any) error {
		return status.Waiting(v1alpha1.ConditionPromotion, reason, format, args...)
	}
	switch {
	case class.Spec.Git == nil:
		return no(v1alpha1.ReasonNoRepository, "AppClass %s has no repository for production: ask the platform team", class.Name)
	case !now.Before(app.Spec.Expiry.Time):
		return no(v1alpha1.ReasonExpired, "the App has expired: set a later spec.expiry")
	case app.Status.SandboxArtifact == nil:
		return no(v1alpha1.ReasonNoBuild, "there is no successful build with the results image, attestation-digest, prompt-hash and model: run an allowed pipeline")
	}
	return nil
}

// Decide writes down what has become of a pull request. Only the commit with the evidence counts.
func Decide(now *v1alpha1.Promotion, request *gitea.PullRequest) error {
	switch {
	case request.Merged && request.Head == now.SnapshotRef:
		now.Decision, now.DecidedBy = v1alpha1.Merged, request.MergedBy
		now.DecidedAt = stamp(request.MergedAt)
	case request.Merged:
		now.Decision, now.DecidedBy = v1alpha1.EvidenceChanged, request.MergedBy
		now.DecidedAt = stamp(request.MergedAt)
	case request.State == "closed":
		now.Decision, now.DecidedAt = v1alpha1.Closed, stamp(request.ClosedAt)
	case request.Head != now.SnapshotRef:
		return status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonEvidenceChanged,
			"the branch of %s has other commits than %s, for which there is no evidence: remove them, or change spec.promotion.request", now.URL, now.SnapshotRef)
	}
	return nil
}

func stamp(at *time.Time) *metav1.Time {
	if at == nil {
		return nil
	}
	return ptr.To(metav1.NewTime(*at))
}
