package review

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

func (w *world) expireIn(year int) {
	w.app.Generation++
	w.app.Spec.Expiry = new(metav1.Date(year, 1, 1, 0, 0, 0, 0, time.UTC))
}

func TestExpiredRequestStaysRefused(t *testing.T) {
	for name, extend := range map[string]func(*world){
		"a later expiry": func(w *world) { w.expireIn(2099) },
		"a waiver":       func(w *world) { w.app.Annotations = map[string]string{v1alpha1.AnnotationResume: "2099-01-01"} },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.reporter.Resync = time.Hour
			w.expireIn(2000)
			w.expectReconcile("Sandbox Expired")
			w.Expect(w.message()).To(ContainSubstring(v1alpha1.AnnotationResume))

			extend(w)
			w.expectReconcile("Sandbox Expired")
			w.Expect(w.message()).To(HavePrefix(`request "1" was refused while the App was expired`))
			w.Expect(w.git.Pulls).To(BeEmpty())

			w.requestPromotion("2")
			w.expectReconcile("InReview InReview")
			w.Expect(w.git.Pulls[0].Body).To(MatchRegexp("Sandbox expires +2099-01-01"))
		})
	}
}

func TestStoredRefusals(t *testing.T) {
	image := "registry.example.com/shop@sha256:" + strings.Repeat("a", 64)
	for message, want := range map[string]string{
		"the App has expired: set a later spec.expiry": "Sandbox Expired", // the message of version 0.7
		`request "1" for ` + image + " was refused":    "Sandbox Expired",
		`request "0" for ` + image + " was refused":    "InReview InReview",
		`request "1" was refused`:                      "InReview InReview",
	} {
		w := newWorld(t)
		w.app.Spec.Promotion.Image = image
		w.app.Status.Conditions = []metav1.Condition{status.False(v1alpha1.ConditionPromotion, v1alpha1.ReasonExpired, message)}
		w.expectReconcile(want)
		// The refusal has been converted, so it no longer depends on the message.
		meta.FindStatusCondition(w.app.Status.Conditions, v1alpha1.ConditionPromotion).Message = "reworded"
		w.expectReconcile(want)
		w.requestPromotion("2")
		w.expectReconcile("InReview InReview")
		w.Expect(w.app.Status.RefusedPromotion).To(BeNil())
	}
}

// A rejected promotion request must stay rejected if the operator crashes while it opens the pull request for the
// preceding request.
func TestRefusalSurvivesACrash(t *testing.T) {
	for requests := range 20 {
		w := newWorld(t)
		w.git.Down = true
		w.expectReconcile("Sandbox Unreachable")
		w.expireIn(2000)
		w.requestPromotion("2")
		w.expectReconcile("Sandbox Expired")

		w.git.Down = false
		w.expireIn(2099)
		w.crashIn = requests
		w.reconcile()
		w.expectReconcile("InReview Expired")
		w.Expect(w.app.Status.Promotion.Request).To(Equal("1"))
	}
}
