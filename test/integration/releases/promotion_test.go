//go:build integration

package releases_test

import (
	. "github.com/onsi/gomega"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

const (
	// inReview is the etcd key of the App that has an open pull request.
	inReview = "/registry/" + tend.Domain + "/apps/invoice-bot"
	// expired is the etcd key of an App whose promotion was rejected because the App had expired. It exists in the
	// fixtures since 0.9.
	expired = "/registry/" + tend.Domain + "/apps/late-bot"
)

// expiredPromotionStaysRejected extends the expiry date of the expired App. Its promotion must stay rejected after the
// extension, and only a new promotion request may open a pull request.
func (u upgrade) expiredPromotionStaysRejected() {
	app := u.stored.Cluster[expired]
	u.Expect(u.condition(app, tend.ConditionPromotion).Reason).To(Equal(tend.ReasonExpired))
	before, err := u.forge.dump(u.t.Context())
	u.Expect(err).NotTo(HaveOccurred())

	u.patch(app, `{"spec": {"expiry": "2100-01-01T00:00:00Z"}}`)
	u.awaitPromotion(expired, tend.ReasonExpired)
	u.Expect(u.forge.dump(u.t.Context())).To(Equal(before))
	u.Expect(field(u.current().Cluster[expired], "status", "refusedPromotion", "request")).To(Equal("1"))

	u.patch(app, `{"spec": {"promotion": {"request": "2"}}}`)
	u.awaitPromotion(expired, tend.ReasonInReview)
}

// awaitPromotion waits until an App's Promotion condition has the given reason and is up to date with the current
// generation.
func (u upgrade) awaitPromotion(key, reason string) {
	u.t.Helper()
	u.eventually(func(now *fixture, problem report) {
		app := now.Cluster[key]
		if c := u.condition(app, tend.ConditionPromotion); c.ObservedGeneration != app.GetGeneration() || c.Reason != reason {
			problem("%s has generation %d and the condition %+v", key, app.GetGeneration(), c)
		}
	})
}
