package faults

import (
	"fmt"
	"testing"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// These tests delete a resource whose object another resource holds by now.

func TestOldRuleLeavesThePolicyOfTheNewOwner(t *testing.T) {
	moved := settled("OperatorOnly", patch(theirTeam, "spec: {deletionPolicy: Orphan}"), remove(theirTeam), passes(time.Minute),
		team("platform"), passes(time.Minute), ready(ourTeam))
	newRule := together(apply(aRule, "platform", "policy", "7m"), passes(time.Minute), ready(ourRule))
	oldRuleGoes := together(writesAtMost(0, together(remove(theirRule), passes(time.Minute))), absent(theirRule))
	t.Run("with a rule", func(t *testing.T) {
		playOnce(t, moved.and(newRule, oldRuleGoes, serverHas("policy of Payments: repeat 2, first level 7m0s, 1 levels"))...)
	})
	t.Run("without a rule", func(t *testing.T) {
		playOnce(t, moved.and(oldRuleGoes, serverHas("policy of Payments: repeat 2, first level 5m0s, 1 levels"))...)
	})
	t.Run("whose TerdutTeam is gone too", func(t *testing.T) {
		playOnce(t, moved.and(newRule, patch(ourTeam, "spec: {deletionPolicy: Orphan}"), remove(ourTeam), passes(time.Minute), oldRuleGoes)...)
	})
	t.Run("who can still clear it", func(t *testing.T) {
		playOnce(t, moved.and(newRule, remove(ourRule), passes(time.Minute), absent(ourRule), onServer(func(s *refserver.Server) error {
			if levels := s.Escalation(oldestTeam(s)).Levels; len(levels) > 0 {
				return fmt.Errorf("the policy still has %v", levels)
			}
			return nil
		}))...)
	})
}

// The server is emptied while a team is paused, and gives that team's ID to another tenant.
func TestCleanUpLeavesTheTeamThatHasItsIDNow(t *testing.T) {
	reused := settled("Scoped", annotate(theirTeam, v1alpha1.AnnotationPaused, "true"), passes(time.Second),
		serve(everything), passes(inTime), apply(aTeam, "platform", "payments", "Platform"), apply(aRule, "platform", "policy", "7m"),
		passes(time.Minute), ready(ourTeam, ourRule), statusHas(ourTeam, "1", "teamID"), statusHas(theirTeam, "1", "teamID"))
	for _, object := range theirChain {
		t.Run(object, func(t *testing.T) {
			playOnce(t, reused.and(writesAtMost(0, together(remove(object), passes(time.Minute))), absent(object))...)
		})
	}
}
