package refserver_test

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// TestSchedule runs with a fake clock, which begins on 2000-01-01.
func TestSchedule(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, _, api := start(t, refserver.Options{})
		ctx := t.Context()
		shift := func(date, username string) OmegaMatcher {
			return And(HaveField("Date", date), HaveField("Username", username))
		}
		alice, err := api.CreateUser(ctx, "alice", "alice@example.com")
		g.Expect(err).NotTo(HaveOccurred())
		bob, err := api.CreateUser(ctx, "bob", "bob@example.com")
		g.Expect(err).NotTo(HaveOccurred())
		_, err = api.GetCurrentOnCall(ctx)
		g.Expect(err).To(MatchError(terdutapi.ErrNotFound))

		request := terdutapi.AssignScheduleRequest{UserID: alice.ID, Dates: []string{"2000-01-02", "2000-01-01", "2000-01-02"}}
		g.Expect(api.AssignSchedule(ctx, request)).To(HaveExactElements(shift("2000-01-01", "alice"), shift("2000-01-02", "alice")))
		g.Expect(api.GetCurrentOnCall(ctx)).To(shift("2000-01-01", "alice"))

		for want, requests := range map[error][]terdutapi.AssignScheduleRequest{
			terdutapi.ErrConflict: {{UserID: bob.ID, Dates: []string{"1999-12-31", "2000-01-02"}}},
			terdutapi.ErrInvalid:  {{UserID: bob.ID, Dates: []string{"1999-12-31", "tomorrow"}}, {UserID: 99, Dates: []string{"1999-12-31"}}},
		} {
			for _, refused := range requests {
				_, err = api.AssignSchedule(ctx, refused)
				g.Expect(err).To(MatchError(want))
			}
		}
		g.Expect(api.GetSchedule(ctx, &terdutapi.GetScheduleParams{From: new("1999-01-01"), To: new("2000-01-01")})).
			To(HaveExactElements(shift("2000-01-01", "alice")), "a refused request assigns no date")

		request = terdutapi.AssignScheduleRequest{UserID: bob.ID, Dates: []string{"2000-01-02", "2000-01-03"}, Replace: true}
		replaced, err := api.AssignSchedule(ctx, request)
		g.Expect(err).NotTo(HaveOccurred())
		<-time.After(24 * time.Hour)
		g.Expect(api.GetSchedule(ctx, nil)).To(HaveExactElements(shift("2000-01-02", "bob"), shift("2000-01-03", "bob")))

		g.Expect(api.Generated().DeleteScheduleWithResponse(ctx, replaced[0].ID)).Error().NotTo(HaveOccurred())
		g.Expect(api.GetSchedule(ctx, nil)).To(HaveExactElements(shift("2000-01-03", "bob")))
		g.Expect(api.DeleteUser(ctx, bob.ID)).To(Succeed())
		g.Expect(api.GetSchedule(ctx, nil)).To(BeEmpty())
	})
}
