package application_test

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const (
	singleCache   = "Deployment shop-cache"
	failoverCache = "RedisFailover shop-cache"
	withFailover  = "cache: {highAvailability: true}\n"
	valkey8       = "docker.io/valkey/valkey:8.1"
	valkey9       = "docker.io/valkey/valkey:9.1"
	mirrored      = "mirror.example.com/valkey:9.2"
)

func cacheSays(f *stewardtest.Fixture, reason string) {
	f.App.Status.Conditions = []metav1.Condition{status.False(v1alpha1.ConditionCacheReady, reason, "")}
}

func TestImageOfASingleCache(t *testing.T) {
	f := stewardtest.New(t, "cache: {}")
	has := func() string { return f.Field(singleCache, stewardtest.ContainerPath+".image}") }
	f.Expect(has()).To(Equal(valkey9))
	f.Applied()

	f.Snap.Site.CacheImage = mirrored
	f.App.Spec.Cache.Size = "large"
	f.TakeDefaults("0.4")
	cacheSays(f, v1alpha1.ReasonNotReady)
	f.Expect(has()).To(Equal(valkey9), "it keeps its image through a restart and an outage")
	f.Facts.Cache.Pods.Deployment.Spec.Template.Spec.Containers[0].Image = mirrored
	f.Expect(has()).To(Equal(valkey9), "drift is undone")

	for _, reason := range []string{"ImagePullFailed", "RolloutFailed"} {
		cacheSays(f, reason)
		f.Expect(has()).To(Equal(mirrored), reason)
	}
	f.App.Status.Conditions = nil
	f.Facts.Cache.Pods.Deployment = nil
	f.Expect(has()).To(Equal(mirrored), "a new one")

	f = stewardtest.New(t, readFile(f, "testdata", "full.yaml"))
	f.Snap.Site.CacheImage = mirrored
	stored(f, "0.3", "full.yaml")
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
			f := stewardtest.New(t, withFailover)
			if c.created != "" {
				f.Snap.Site.CacheImage = c.created
				f.Applied()
			}
			f.Snap.Site.CacheImage = c.site
			if c.reason != "" {
				cacheSays(f, c.reason)
			}
			f.Expect(f.Field(failoverCache, "{.spec.redis.image} {.spec.sentinel.image}")).To(Equal(c.want + " " + c.want))
			f.Expect(f.Child(failoverCache).Obsolete).To(Equal(c.replaced))
		})
	}
}

func TestFailoverNamesItsOperator(t *testing.T) {
	const group = `{.metadata.labels.redis-failover\.freshworks\.com/operator-group}`
	f := stewardtest.New(t, withFailover)
	f.Expect(f.Field(failoverCache, group)).To(BeEmpty())
	f.Applied()
	f.Snap.Site.RedisOperatorGroup = "main"
	f.Expect(f.Field(failoverCache, group)).To(Equal("main"))
	f.Expect(f.Child(failoverCache).Obsolete).To(BeFalse())
}

func TestSentinelVariables(t *testing.T) {
	const values = "{..env[*].value}"
	for manifest, want := range map[string]string{
		stewardtest.Web + withFailover:                                              "rfs-shop-cache 26379 mymaster",
		stewardtest.Web + "cache: {}":                                               "",
		withFailover + "workload: {injectCredentials: false}":                       "",
		withFailover + "workload: {env: [{name: REDIS_SENTINEL_MASTER, value: a}]}": "rfs-shop-cache 26379 a",
	} {
		f := stewardtest.New(t, manifest)
		f.Expect(f.Field(stewardtest.Workload, values)).To(Equal(want), manifest)
	}

	f := stewardtest.New(t, stewardtest.Web+withFailover)
	old := process.ProcessPod(f.App, f.Snap, spec.WorkloadOf(f.App), defaults.Release03)
	f.Exists(child.Deployment(f.App, "shop", "shop", false, child.WithHash(old, f.Snap.Workload.Hash), nil))
	f.App.Status.ObservedGeneration = f.App.Generation
	for range 2 {
		f.Expect(f.Field(stewardtest.Workload, values)).To(BeEmpty(), "an upgrade restarts no pod")
		f.Expect(rollout.Choose(f.App, f.Snap).Wanted.Number).To(BeEquivalentTo(1))
		f.Applied()
	}
	f.App.Spec.Workload.Image = "example.com/shop:2"
	f.Expect(f.Field(stewardtest.Workload, values)).To(Equal("rfs-shop-cache 26379 mymaster"))
}

func TestLongNameOfAQueue(t *testing.T) {
	for length, warnings := range map[int]int{39: 0, 40: 1} {
		f := stewardtest.New(t, "queue: {}")
		f.App.Name = strings.Repeat("a", length)
		queue := f.Child("RabbitmqCluster " + f.App.Name + "-queue")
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
		f := stewardtest.New(t, "database: {restore: {archive: "+name+"}}")
		for range 2 {
			got := strings.Join(f.Child(stewardtest.Cluster).Warnings, "; ")
			f.Expect(strings.Contains(got, "is of another namespace")).To(Equal(warns), name)
			f.Applied()
		}
	}
}

func TestAlertsOnWhatTheOperatorHasSeen(t *testing.T) {
	f := stewardtest.New(t, "{workload: {image: shop:1}, migration: {}, jobs: [{name: tidy, schedule: '@daily'}]}")
	firing := func() string {
		return f.Field("PrometheusRule shop", `{.spec.groups[0].rules[?(@.expr=="vector(1)")].alert}`)
	}
	f.Snap.Migration = live.Migration{Job: apply.As[batchv1.Job](f.Child("Job shop-migration").Object)}
	f.Expect(firing()).To(BeEmpty())
	f.Snap.Migration.ExitCode = ptr.To[int32](3)
	f.Expect(firing()).To(Equal("MigrationFailed"), "beside an injected container")

	f.Snap.Migration.Job.UID = "job"
	f.Snap.Revisions.History = revision.NewHistory([]revision.Record{history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))[0].Record})
	f.Snap.Migration = live.Migration{}
	f.Expect(firing()).To(Equal("MigrationFailed"), "without its Job")
	f.App.Spec.Workload.Image = "shop:2"
	f.Expect(firing()).To(BeEmpty())

	f.Snap.Processes[kinds.CronJob.Named("shop-tidy")] = live.Pods{Run: live.Run{Problem: status.Waiting("", v1alpha1.ReasonJobNotStarted, "")}}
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
