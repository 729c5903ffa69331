package promotion

import (
	"fmt"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// Refusal returns the value for status.refusedPromotion, which is nil unless the spec has a new request that was made
// while the App was expired. The request stays refused even if a user later extends the sandbox, because the Git
// repository may have changed in the meantime.
func Refusal(app *v1alpha1.App, now time.Time) *v1alpha1.RefusedPromotion {
	if !IsNew(app) {
		return nil
	}
	request := v1alpha1.RefusedPromotion{Request: app.Spec.Promotion.Request, Image: app.Spec.Promotion.Image}
	stored := app.Status.RefusedPromotion
	wasRefused := (stored != nil && *stored == request) || (stored == nil && hasLegacyRefusal(app))
	if wasRefused || hasExpired(app, now) {
		return &request
	}
	return nil
}

func hasExpired(app *v1alpha1.App, now time.Time) bool { return !now.Before(sandbox.Expiry(app).Time) }

// checkExpiry returns an error that explains the [Refusal] of a new request, if there is one.
func checkExpiry(app *v1alpha1.App, now time.Time) error {
	refused := Refusal(app, now)
	if refused == nil {
		return nil
	}
	request := fmt.Sprintf("request %q", refused.Request)
	if refused.Image != "" {
		request += " for " + refused.Image
	}
	if hasExpired(app, now) {
		return reject(v1alpha1.ReasonExpired, "%s was refused, because the App has expired. Set a later spec.expiry, "+
			"or ask the platform team for a waiver (a date in the %s annotation). Then change spec.promotion.request",
			request, v1alpha1.AnnotationResume)
	}
	return reject(v1alpha1.ReasonExpired, "%s was refused while the App was expired. %s", request, newRequestAdvice)
}
