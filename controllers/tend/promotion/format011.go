package promotion

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// hasLegacyRefusal reports whether an operator version up to 0.11 refused the request in the spec because the App had
// expired. These versions recorded the refusal only in the message of the Promotion condition.
func hasLegacyRefusal(app *v1alpha1.App) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionPromotion)
	if c == nil || c.Reason != v1alpha1.ReasonExpired {
		return false
	}
	want := app.Spec.Promotion
	prefix := fmt.Sprintf("request %q was refused", want.Request)
	if want.Image != "" {
		prefix = fmt.Sprintf("request %q for %s was refused", want.Request, want.Image)
	}
	// Up to 0.7, the message did not name the request.
	return strings.HasPrefix(c.Message, prefix) || c.Message == "the App has expired: set a later spec.expiry"
}
