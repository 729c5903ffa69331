package histories

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// These tests say how a release is judged, and what applies to the revision that runs.

const (
	autoRollback = "rollout: {onFailure: Rollback}"
	// patientWorker has half an hour to finish its job, and hastyWorker a minute.
	patientWorker = "workers: [{name: mail, terminationGracePeriodSeconds: 1800}]"
	hastyWorker   = "workers: [{name: mail, terminationGracePeriodSeconds: 60}]"
)

func withImage(tag string) string { return "workload.image: " + repository + tag }

// workers returns the image of each pod of the worker that runs, including those that are ending.
func (s story) workers() (images []string) {
	for _, p := range s.cluster.pods {
		if p.owner == s.id("Deployment", "shop-mail") && p.runs() {
			images = append(images, p.image())
		}
	}
	return images
}

func (s story) isJobSuspended() bool {
	s.Expect(s.find("CronJob shop-tidy")).NotTo(BeNil())
	return field[bool](s.find("CronJob shop-tidy"), "spec", "suspend")
}

func TestDrainDoesNotFailARelease(t *testing.T) {
	// The grace period that counts is the old pod's.
	for _, worker := range []string{patientWorker, hastyWorker} {
		tell(t, func(s story) {
			s.then("create", withImage("1"+drainsSlowly), patientWorker, autoRollback)
			s.then("edit", withImage("2"), worker)
			s.pass(drainTime - 2*settled)
			s.Expect(s.condition("Stalled").Status).To(BeEmpty())
			s.Expect(s.condition("WorkersReady").Message).To(ContainSubstring("Its grace period lasts until"))

			s.pass(2 * settled)
			s.Expect(s.isReady()).To(BeTrue())
			s.Expect(s.workers()).To(ConsistOf(repository + "2"))
		})
	}
}

func TestTimeoutBeginsAfterTheDrain(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", withImage("1"+drainsSlowly), patientWorker)
		s.then("edit", withImage("2"+workerDies))
		s.pass(drainTime)
		s.Expect(s.condition("Stalled").Status).To(BeEmpty())
		s.pass(15 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestPodThatOutlastsItsGracePeriodFailsARelease(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", withImage("1"+drainsSlowly), hastyWorker, "rollout: {timeout: 2m}")
		s.then("edit", withImage("2"))
		s.pass(3 * settled)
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
			tell(t, func(s story) {
				s.then("create", "workload.strategy: "+c.strategy, hastyWorker, autoRollback)
				s.then("rollout", c.deployment, "pause")
				s.then("edit", withImage("2"))
				s.pass(time.Hour)
				s.Expect(s.condition("Stalled").Reason).To(BeEmpty())
				s.Expect(s.isReady()).To(BeFalse())

				s.then("rollout", c.deployment, "resume")
				s.Expect(s.isReady()).To(BeTrue())
				s.Expect(s.workers()).To(ConsistOf(repository + "2"))
			})
		})
	}
}

func TestTimeoutBeginsAfterThePause(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", hastyWorker)
		s.then("rollout", "shop-mail", "pause")
		s.then("edit", withImage("2"+workerDies))
		s.pass(time.Hour)
		s.then("rollout", "shop-mail", "resume")
		s.Expect(s.condition("Stalled").Reason).To(BeEmpty())
		s.pass(15 * time.Minute)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolloutFailed"))
	})
}

func TestReturnDuringADrainStartsNoSecondPod(t *testing.T) {
	const first = repository + "1" + drainsSlowly
	for name, c := range map[string]struct {
		release string
		back    step
	}{
		"a rollback":                    {withImage("2"), do("rollback", "1")},
		"a reverted manifest":           {withImage("2"), do("revert", "1")},
		"a rollback of a removal":       {"workers: null", do("rollback", "1")},
		"a reverted removal":            {"workers: null", do("revert", "1")},
		"the end of a suspension":       {"suspended: true", do("revert", "1")},
		"a worker that had no replicas": {strings.Replace(patientWorker, "mail", "mail, replicas: 0", 1), do("revert", "1")},
	} {
		t.Run(name, func(t *testing.T) {
			tell(t, func(s story) {
				s.then("create", "workload.image: "+first, patientWorker)
				s.then("edit", c.release)
				s.then(c.back.verb, c.back.args...)
				s.Expect(s.workers()).To(ConsistOf(first))

				s.pass(2 * drainTime)
				s.Expect(s.workers()).To(ConsistOf(first))
				s.Expect(s.condition("WorkersReady").Status).To(BeEquivalentTo("True"))
			})
		})
	}
}

func TestWebPodThatCrashesLateIsRolledBack(t *testing.T) {
	for _, block := range []string{"tier: development", "workload.strategy: Recreate"} {
		tell(t, func(s story) {
			s.then("create", block, autoRollback)
			s.then("edit", withImage("2"+everyPodDies))
			s.Expect(s.isReady()).To(BeFalse())
			s.pass(20 * time.Minute)
			s.Expect(s.condition("Stalled").Reason).To(Equal("RolledBack"), block)
		})
	}
}

func TestRollbackChecksTheRevisionThatStillRuns(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", withConfig, "migration: {args: [migrate]}")
		s.then("edit", withImage("2"+migrationFails), "workload.envFrom: null")
		s.then("delete", "ConfigMap "+teamConfig)
		s.then("rollback", "1")
		s.Expect(s.condition("WorkloadReady").Message).To(HaveSuffix("This requirement comes from revision 1, which is still running"))
		s.Expect(s.app().Status.Revision.Rollback.Refusal).To(ContainSubstring(`ConfigMap "settings" does not exist`))

		s.create(object("v1", "ConfigMap", s.id("", teamConfig)))
		s.pass(settled)
		s.Expect(s.condition("Stalled").Reason).To(Equal("RolledBack"))

		s.then("delete", "ConfigMap "+teamConfig)
		s.Expect(s.app().Status.Revision.Rollback.Refusal).To(BeEmpty(), "a rollback in effect is not refused afterwards")
	})
}

func TestSuspendedJobEndsItsRunAndMakesNoRevision(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", withJob)
		s.take(step{verb: "cron", pause: time.Second})
		s.Expect(s.preview(edited(s.specs[0], withSuspendedJob))).To(
			ContainElement(And(HaveField("Kind", "CronJob"), HaveField("Action", preview.Stopped))))

		s.then("edit", withSuspendedJob)
		s.Expect(s.isJobSuspended()).To(BeTrue())
		s.Expect(s.cluster.runsOf(s.find("CronJob shop-tidy"))).To(HaveLen(1))
		s.Expect(s.app().Status.Revision.Wanted).To(BeEquivalentTo(1))
		s.Expect(s.condition("JobsReady").Message).To(Equal("suspended: shop-tidy"))
		s.Expect(s.isReady()).To(BeTrue())

		s.then("edit", withJob)
		s.Expect(s.isJobSuspended()).To(BeFalse())
	})
}

func TestSuspensionOfAJobAppliesToAnEarlierRevision(t *testing.T) {
	for flaw, reason := range map[string]string{migrationFails: "MigrationFailed", neverReady: "RolledBack"} {
		tell(t, func(s story) {
			s.then("create", withJob, "migration: {args: [migrate]}", "rollout: {timeout: 2m, onFailure: Rollback}")
			s.then("edit", withImage("2"+flaw))
			s.then("edit", withSuspendedJob)
			s.Expect(s.isJobSuspended()).To(BeTrue())
			s.Expect(s.condition("Stalled").Reason).To(Equal(reason))

			s.then("edit", withImage("3"+migrationFails), "jobs: null")
			s.Expect(s.isJobSuspended()).To(BeTrue(), "its removal waits for the migration")
		})
	}
}

func TestJobIsSuspendedWhileItsCronJobCannotBeApplied(t *testing.T) {
	tell(t, func(s story) {
		s.then("create", withJob, withConfig)
		s.then("delete", "ConfigMap "+teamConfig)
		s.then("edit", withSuspendedJob)
		s.Expect(s.isJobSuspended()).To(BeTrue())
	})
}
