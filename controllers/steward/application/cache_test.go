package application

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	singleCache   = "Deployment shop-cache"
	failoverCache = "RedisFailover shop-cache"
	withFailover  = "cache: {highAvailability: true}\n"
	valkey8       = "docker.io/valkey/valkey:8.1"
	valkey9       = "docker.io/valkey/valkey:9.1"
	mirrored      = "mirror.example.com/valkey:9.2"
)

func (f *fixture) cacheSays(reason string) {
	f.app.Status.Conditions = []metav1.Condition{status.False(v1alpha1.ConditionCacheReady, reason, "")}
}

func TestImageOfASingleCache(t *testing.T) {
	f := newFixture(t, "cache: {}")
	has := func() string { return f.field(singleCache, containerPath+".image}") }
	f.Expect(has()).To(Equal(valkey9))
	f.applied()

	f.in.Site.CacheImage = mirrored
	f.app.Spec.Cache.Size = "large"
	f.takeDefaults("0.4")
	f.cacheSays(v1alpha1.ReasonNotReady)
	f.Expect(has()).To(Equal(valkey9), "it keeps its image through a restart and an outage")
	f.facts.Cache.Pods.Deployment.Spec.Template.Spec.Containers[0].Image = mirrored
	f.Expect(has()).To(Equal(valkey9), "drift is undone")

	for _, reason := range []string{"ImagePullFailed", "RolloutFailed"} {
		f.cacheSays(reason)
		f.Expect(has()).To(Equal(mirrored), reason)
	}
	f.app.Status.Conditions = nil
	f.facts.Cache.Pods.Deployment = nil
	f.Expect(has()).To(Equal(mirrored), "a new one")

	f = newFixture(t, f.read("testdata", "full.yaml"))
	f.in.Site.CacheImage = mirrored
	f.stored("0.3", "full.yaml")
	f.Expect(has()).To(Equal(valkey8))
}

func TestImageOfAFailover(t *testing.T) {
	for name, c := range map[string]struct {
		created, site, reason, want string
		replaced                    bool
	}{
		"new":                      {"", "", "", valkey9, false},
		"new, with the site's":     {"", mirrored, "", mirrored, false},
		"existing":                 {valkey9, mirrored, "", valkey9, false},
		"existing and down":        {valkey9, mirrored, "NotReady", valkey9, false},
		"of 0.3 and ready":         {valkey8, "", "", valkey8, false},
		"of 0.3 and never ready":   {valkey8, "", "Progressing", valkey9, false},
		"of 0.3 and not ready":     {valkey8, mirrored, "NotReady", mirrored, false},
		"the site corrects a typo": {"typo", mirrored, "ImagePullFailed", mirrored, true},
		"the site keeps its typo":  {"typo", "typo", "ImagePullFailed", "typo", false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, withFailover)
			if c.created != "" {
				f.in.Site.CacheImage = c.created
				f.applied()
			}
			f.in.Site.CacheImage = c.site
			if c.reason != "" {
				f.cacheSays(c.reason)
			}
			f.Expect(f.field(failoverCache, "{.spec.redis.image} {.spec.sentinel.image}")).To(Equal(c.want + " " + c.want))
			f.Expect(f.child(failoverCache).Obsolete).To(Equal(c.replaced))
		})
	}
}

func TestFailoverNamesItsOperator(t *testing.T) {
	const group = `{.metadata.labels.redis-failover\.freshworks\.com/operator-group}`
	f := newFixture(t, withFailover)
	f.Expect(f.field(failoverCache, group)).To(BeEmpty())
	f.applied()
	f.in.Site.RedisOperatorGroup = "main"
	f.Expect(f.field(failoverCache, group)).To(Equal("main"))
	f.Expect(f.child(failoverCache).Obsolete).To(BeFalse())
}

func TestSentinelVariables(t *testing.T) {
	const values = "{..env[*].value}"
	for manifest, want := range map[string]string{
		web + withFailover: "rfs-shop-cache 26379 mymaster",
		web + "cache: {}":  "",
		withFailover + "workload: {injectCredentials: false}":                       "",
		withFailover + "workload: {env: [{name: REDIS_SENTINEL_MASTER, value: a}]}": "rfs-shop-cache 26379 a",
	} {
		f := newFixture(t, manifest)
		f.Expect(f.field(workloadChild, values)).To(Equal(want), manifest)
	}

	f := newFixture(t, web+withFailover)
	old := process.ProcessPod(f.app, f.in, spec.WorkloadOf(f.app), defaults.Release03)
	f.exists(child.Deployment(f.app, "shop", "shop", false, child.WithHash(old, f.in.Workload.Hash), nil))
	f.app.Status.ObservedGeneration = f.app.Generation
	for range 2 {
		f.Expect(f.field(workloadChild, values)).To(BeEmpty(), "an upgrade restarts no pod")
		f.Expect(rollout.Choose(f.app, f.in).Wanted.Number).To(BeEquivalentTo(1))
		f.applied()
	}
	f.app.Spec.Workload.Image = "example.com/shop:2"
	f.Expect(f.field(workloadChild, values)).To(Equal("rfs-shop-cache 26379 mymaster"))
}

func TestLongNameOfAQueue(t *testing.T) {
	for length, warnings := range map[int]int{39: 0, 40: 1} {
		f := newFixture(t, "queue: {}")
		f.app.Name = strings.Repeat("a", length)
		queue := f.child("RabbitmqCluster " + f.app.Name + "-queue")
		f.Expect(queue.Object).NotTo(BeNil())
		f.Expect(queue.SkipApply).To(BeNil())
		f.Expect(queue.Warnings).To(HaveLen(warnings))
	}
}

func TestArchiveOfAnotherNamespace(t *testing.T) {
	for name, warns := range map[string]bool{
		"blue-shop-db-20261203t091200-17":  true,
		"products-shop-db-20261203t091200": true,
		"prod-shop-db-20261203t091200-17":  false,
		"prod-other-db-20261203t091200-17": false,
		"shop-db":                          false,
	} {
		f := newFixture(t, "database: {restore: {archive: "+name+"}}")
		for range 2 {
			got := strings.Join(f.child(clusterChild).Warnings, "; ")
			f.Expect(strings.Contains(got, "is of another namespace")).To(Equal(warns), name)
			f.applied()
		}
	}
}

func TestAlertsOnWhatTheOperatorHasSeen(t *testing.T) {
	f := newFixture(t, "{workload: {image: shop:1}, migration: {}, jobs: [{name: tidy, schedule: '@daily'}]}")
	firing := func() string {
		return f.field("PrometheusRule shop", `{.spec.groups[0].rules[?(@.expr=="vector(1)")].alert}`)
	}
	f.in.Migration = live.Migration{Job: apply.As[batchv1.Job](f.child("Job shop-migration").Object)}
	f.Expect(firing()).To(BeEmpty())
	f.in.Migration.ExitCode = ptr.To[int32](3)
	f.Expect(firing()).To(Equal("MigrationFailed"), "beside an injected container")

	f.in.Migration.Job.UID = "job"
	f.in.Revisions.History = revision.NewHistory([]revision.Record{history.Records(f.app, f.in, rollout.Choose(f.app, f.in))[0].Record})
	f.in.Migration = live.Migration{}
	f.Expect(firing()).To(Equal("MigrationFailed"), "without its Job")
	f.app.Spec.Workload.Image = "shop:2"
	f.Expect(firing()).To(BeEmpty())

	f.in.Processes[kinds.CronJob.Named("shop-tidy")] = live.Pods{Run: live.Run{Problem: status.Waiting("", v1alpha1.ReasonJobNotStarted, "")}}
	f.Expect(firing()).To(Equal("JobNotStarted"))
}

func TestNextRun(t *testing.T) {
	g := NewWithT(t)
	c := &batchv1.CronJob{Spec: batchv1.CronJobSpec{Schedule: "0 3 * * *", TimeZone: ptr.To("Europe/Stockholm")}}
	c.CreationTimestamp = metav1.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
	g.Expect(live.NextRun(c)).To(BeTemporally("==", time.Date(2026, 7, 2, 1, 0, 0, 0, time.UTC)))
	c.Status.LastScheduleTime = ptr.To(metav1.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC))
	g.Expect(live.NextRun(c)).To(BeTemporally("==", time.Date(2026, 12, 2, 2, 0, 0, 0, time.UTC)))
	c.Spec.Schedule = "0 0 30 2 *"
	g.Expect(live.NextRun(c).IsZero()).To(BeTrue())
}
