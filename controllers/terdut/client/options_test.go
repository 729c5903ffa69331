package client

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestCircuitBreakerOptions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		down := &stub{respond: respondWith(503, "down")}
		c := clients(down)
		c.Failures, c.ProbePause = 5, time.Minute
		at := connect(t, c)
		for round, want := range []int{5, 5, 6} {
			for range 10 {
				if _, err := at.API().ListTeams(t.Context()); err == nil {
					t.Fatal("the call succeeded")
				}
			}
			if down.calls != want {
				t.Errorf("round %d: %d calls reached the server, want %d", round, down.calls, want)
			}
			<-time.After(40 * time.Second)
		}
	})
}
