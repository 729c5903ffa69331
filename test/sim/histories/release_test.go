package histories

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// These tests check when the operator considers a release failed, and which spec changes it also applies to an earlier
// revision that is still running.

const (
	autoRollback = "rollout: {onFailure: Rollback}"
	// longGraceWorker has a termination grace period of 30 minutes, and shortGraceWorker has one of one minute.
	longGraceWorker  = "workers: [{name: mail, terminationGracePeriodSeconds: 1800}]"
	shortGraceWorker = "workers: [{name: mail, terminationGracePeriodSeconds: 60}]"
)

// workerImages returns the image of each running worker pod, including terminating pods.
func (s scenario) workerImages() (images []string) {
	for _, p := range s.cluster.pods {
		if p.owner == s.id("Deployment", "shop-mail") && p.isRunning() {
			images = append(images, p.image())
		}
	}
	return images
}

func (s scenario) isJobSuspended() bool {
	s.Expect(s.find("CronJob shop-tidy")).NotTo(BeNil())
	return field[bool](s.find("CronJob shop-tidy"), "spec", "suspend")
}

func TestDrainDoesNotFailARelease(t *testing.T) {
	// The old pod's grace period applies, even if the new spec has a shorter one.
	for _, worker := range []string{longGraceWorker, shortGraceWorker} {
		runScenario(t, func(s scenario) {
			s.do("create", withImage("1"+drainsSlowly), longGraceWorker, autoRollback)
			s.do("edit", withImage("2"), worker)
			s.advance(drainTime - 2*settleTime)
			s.Expect(s.condition("Stalled").Status).To(BeEmpty())
			s.Expect(s.condition("WorkersReady").Message).To(ContainSubstring("Its grace period lasts until"))

			s.advance(2 * settleTime)
			s.Expect(s.isReady()).To(BeTrue())
			s.Expect(s.workerImages()).To(ConsistOf(repository + "2"))
		})
	}
}

func TestTimeoutBeginsAfterTheDrain(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", withImage("1"+drainsSlowly), longGraceWorker)
		s.do("edit", withImage("2"+workerDies))
		s.advance(drainTime)
		s.Expect(s.condition("Stalled").Status).To(BeEmpty())
		s.advance(15 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestTimeoutWaitsForStartupSeconds(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", "workload.healthCheck: {path: /, startupSeconds: 1800}", "rollout: {timeout: 2m}")
		s.do("edit", withImage("2"+everyPodDies))
		s.advance(20 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).NotTo(Equal("RolloutFailed"))
		s.advance(20 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestPodThatOutlastsItsGracePeriodFailsARelease(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", withImage("1"+drainsSlowly), shortGraceWorker, "rollout: {timeout: 2m}")
		s.do("edit", withImage("2"))
		s.advance(3 * settleTime)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestReleaseWaitsForAPausedDeployment(t *testing.T) {
	for name, c := range map[string]struct{ deployment, strategy string }{
		"a rolling update": {"shop", "RollingUpdate"},
		"Recreate":         {"shop", "Recreate"},
		"a single worker":  {"shop-mail", "RollingUpdate"},
	} {
		t.Run(name, func(t *testing.T) {
			runScenario(t, func(s scenario) {
				s.do("create", "workload.strategy: "+c.strategy, shortGraceWorker, autoRollback)
				s.do("rollout", c.deployment, "pause")
				s.do("edit", withImage("2"))
				s.advance(time.Hour)
				s.Expect(s.condition("Stalled").Reason).To(BeEmpty())
				s.Expect(s.isReady()).To(BeFalse())

				s.do("rollout", c.deployment, "resume")
				s.Expect(s.isReady()).To(BeTrue())
				s.Expect(s.workerImages()).To(ConsistOf(repository + "2"))
			})
		})
	}
}

func TestTimeoutBeginsAfterThePause(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", shortGraceWorker)
		s.do("rollout", "shop-mail", "pause")
		s.do("edit", withImage("2"+workerDies))
		s.advance(time.Hour)
		s.do("rollout", "shop-mail", "resume")
		s.Expect(s.condition("Stalled").Reason).To(BeEmpty())
		s.advance(15 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestReturnDuringADrainStartsNoSecondPod(t *testing.T) {
	const first = repository + "1" + drainsSlowly
	for name, c := range map[string]struct {
		release string
		back    step
	}{
		"a rollback":                    {withImage("2"), newStep("rollback", "1")},
		"a reverted manifest":           {withImage("2"), newStep("revert", "1")},
		"a rollback of a removal":       {"workers: null", newStep("rollback", "1")},
		"a reverted removal":            {"workers: null", newStep("revert", "1")},
		"the end of a suspension":       {"suspended: true", newStep("revert", "1")},
		"a worker that had no replicas": {strings.Replace(longGraceWorker, "mail", "mail, replicas: 0", 1), newStep("revert", "1")},
	} {
		t.Run(name, func(t *testing.T) {
			runScenario(t, func(s scenario) {
				s.do("create", "workload.image: "+first, longGraceWorker)
				s.do("edit", c.release)
				s.do(c.back.verb, c.back.args...)
				s.Expect(s.workerImages()).To(ConsistOf(first))

				s.advance(2 * drainTime)
				s.Expect(s.workerImages()).To(ConsistOf(first))
				s.Expect(s.condition("WorkersReady").Status).To(BeEquivalentTo("True"))
			})
		})
	}
}

func TestWebPodThatCrashesLateIsRolledBack(t *testing.T) {
	for _, block := range []string{"tier: development", "workload.strategy: Recreate"} {
		runScenario(t, func(s scenario) {
			s.do("create", block, autoRollback)
			s.do("edit", withImage("2"+everyPodDies))
			s.Expect(s.isReady()).To(BeFalse())
			s.advance(20 * time.Minute)
			s.Expect(s.condition("Stalled").Reason).To(Equal("RolledBack"), block)
		})
	}
}

func TestRollbackChecksTheRevisionThatStillRuns(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", withConfig, "migration: {args: [migrate]}")
		s.do("edit", withImage("2"+migrationFails), "workload.envFrom: null")
		s.do("delete", "ConfigMap "+teamConfig)
		s.do("rollback", "1")
		s.Expect(s.condition("WorkloadReady").Message).To(HaveSuffix("This requirement comes from revision 1, which is still running"))
		s.Expect(s.app().Status.Revision.Rollback.Refusal).To(ContainSubstring(`ConfigMap "settings" does not exist`))

		s.create(object("v1", "ConfigMap", s.id("", teamConfig)))
		s.advance(settleTime)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolledBack"))

		s.do("delete", "ConfigMap "+teamConfig)
		s.Expect(s.app().Status.Revision.Rollback.Refusal).To(BeEmpty(), "a rollback in effect is not refused afterwards")
	})
}

func TestSuspendedJobEndsItsRunAndMakesNoRevision(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", withJob)
		s.runStep(step{verb: "cron", pause: time.Second})
		s.Expect(s.preview(withEdits(s.specs[0], withSuspendedJob))).To(
			ContainElement(And(HaveField("Kind", "CronJob"), HaveField("Action", preview.Stopped))))

		s.do("edit", withSuspendedJob)
		s.Expect(s.isJobSuspended()).To(BeTrue())
		s.Expect(s.cluster.activeRuns(s.find("CronJob shop-tidy"))).To(HaveLen(1))
		s.Expect(s.app().Status.Revision.Wanted).To(BeEquivalentTo(1))
		s.Expect(s.condition("JobsReady").Message).To(Equal("suspended: shop-tidy"))
		s.Expect(s.isReady()).To(BeTrue())

		s.do("edit", withJob)
		s.Expect(s.isJobSuspended()).To(BeFalse())
	})
}

func TestSuspensionOfAJobAppliesToAnEarlierRevision(t *testing.T) {
	for flaw, reason := range map[string]string{migrationFails: "MigrationFailed", neverReady: "RolledBack"} {
		runScenario(t, func(s scenario) {
			s.do("create", withJob, "migration: {args: [migrate]}", "rollout: {timeout: 2m, onFailure: Rollback}")
			s.do("edit", withImage("2"+flaw))
			s.do("edit", withSuspendedJob)
			s.Expect(s.isJobSuspended()).To(BeTrue())
			s.Expect(s.condition("Stalled").Reason).To(Equal(reason))

			s.do("edit", withImage("3"+migrationFails), "jobs: null")
			s.Expect(s.isJobSuspended()).To(BeTrue(), "its removal waits for the migration")
		})
	}
}

func TestJobIsSuspendedWhileItsCronJobCannotBeApplied(t *testing.T) {
	runScenario(t, func(s scenario) {
		s.do("create", withJob, withConfig)
		s.do("delete", "ConfigMap "+teamConfig)
		s.do("edit", withSuspendedJob)
		s.Expect(s.isJobSuspended()).To(BeTrue())
	})
}
