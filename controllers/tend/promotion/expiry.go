package promotion

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// checkExpiry rejects a new promotion request if the App has expired. The request stays rejected even if a user later
// extends the sandbox, because the Git repository may have changed in the meantime.
func checkExpiry(app *v1alpha1.App, now time.Time) error {
	rejected := phrase.PromotionRejected(app.Spec.Promotion.Request, app.Spec.Promotion.Image)
	switch {
	case !now.Before(sandbox.Expiry(app).Time):
		return reject(v1alpha1.ReasonExpired, "%s, because the App has expired. Set a later spec.expiry, or ask the "+
			"platform team for a waiver (a date in the %s annotation). Then change spec.promotion.request",
			rejected, v1alpha1.AnnotationResume)
	case WasRejectedAsExpired(app):
		return reject(v1alpha1.ReasonExpired, "%s while the App was expired. %s", rejected, newRequestAdvice)
	}
	return nil
}

// WasRejectedAsExpired reports whether the Promotion condition records that the request in the spec was rejected because
// the App had expired.
func WasRejectedAsExpired(app *v1alpha1.App) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionPromotion)
	if c == nil || c.Reason != v1alpha1.ReasonExpired || !IsNew(app) {
		return false
	}
	rejected := phrase.PromotionRejected(app.Spec.Promotion.Request, app.Spec.Promotion.Image)
	return strings.HasPrefix(c.Message, rejected) || c.Message == phrase.LegacyPromotionRejected
}
