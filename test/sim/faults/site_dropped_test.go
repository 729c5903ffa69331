package faults

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// TestSiteDropped plays an upgrade without the earlier values, and what people do afterwards.
func TestSiteDropped(t *testing.T) {
	const (
		theRules    = "PrometheusRule platform/shop"
		plugins     = "{.spec.plugins[*].parameters.barmanObjectName}"
		repository  = `{..env[?(@.name=="RESTIC_REPOSITORY")].value}`
		storeAlerts = `{..rules[?(@.alert=="DatabaseBackupTooOld")].alert} {..rules[?(@.alert=="VolumeBackupTooOld")].alert}`
		endOfVolume = "Warning SpecWarning: the volume is no longer backed up. The Secret or ObjectStore"
		endOfData   = "Warning SpecWarning: the database is no longer backed up, because"
	)
	start := steps{together(backupNamespace(), restartWithout()), application("shop", siteWorkload+siteData), firstSnapshot, isBackedUp}
	dropAll := restartWithout(slices.Collect(maps.Keys(siteFlags))...)
	dropped := start.and(dropAll)
	selected := func(objects ...string) step {
		return each(objects, func(object string) step { return shows(object, "{.metadata.labels.release}", "prometheus") })
	}
	writesTo := func(bucket string) step {
		return on(theVolumeSchedule, func(r *run, schedule *unstructured.Unstructured) error {
			folder := schedule.GetAnnotations()["platform.steward.sh/made-for"]
			return shows(theVolumeSchedule, repository, "s3:https://s3.amazonaws.com/"+bucket+"/"+folder).do(r)
		})
	}

	for name, all := range map[string]steps{
		"backups, alerts and drills stay": dropped.and(
			isBackedUp, ready(theShop), selected(theRules), shows(theDatabase, plugins, "backups"),
			shows(theRules, storeAlerts, "DatabaseBackupTooOld VolumeBackupTooOld"),
			shows(theVolumeSchedule, "{..serviceAccountName} {..image}", "bucket example.com/restic:0.18"),
			messageHas(steward.ConditionBackupReady, "site.backupStore", 1),
			messageHas(steward.ConditionVolumeBackupReady, "site.backupStore", 1),
			messageHas(steward.ConditionVolumeBackupReady, "site.volumeBackupSecret", 1),
			eventsHave("Warning SpecWarning: the operator no longer has", 3),
			annotate(theShop, steward.AnnotationBackup, "1"), firstSnapshot,
			shows(theShop, "{.status.backup.database.phase} {.status.backup.volume.phase}", "Succeeded Succeeded"),
		),
		"the values come back": dropped.and(
			restartWithout(), isBackedUp,
			messageHas(steward.ConditionBackupReady, "warning", 0), messageHas(steward.ConditionVolumeBackupReady, "warning", 0),
		),
		"a release keeps the SELinux level": dropped.and(
			patch(theShop, "spec: {workload: {image: 'example.com/shop:2'}}"), ready(theShop),
			checks(func(r *run) error { return hasLevel(r, thePods) }),
		),
		"a failed backup has the warning once": dropped.and(
			annotate(theShop, steward.AnnotationBackup, "1"),
			patch("Job platform/shop.backup-now", "status: {conditions: [{type: Failed, status: 'True'}]}"),
			says(theShop, steward.ConditionVolumeBackupReady, "False BackupFailed"),
			messageHas(steward.ConditionVolumeBackupReady, "site.volumeBackupSecret", 1),
		),
		"a suspension keeps them": dropped.and(
			patch(theShop, "spec: {suspended: true}"), messageHas(steward.ConditionBackupReady, "site.backupStore", 1),
			patch(theShop, "spec: {suspended: false}"), isBackedUp,
		),
		"the spec ends them": dropped.and(
			patch(theShop, "spec: {database: {backup: {enabled: false, drill: null}}, volume: {backup: {enabled: false}}}"),
			absent(theSchedule, theVolumeSchedule), shows(theDatabase, plugins, ""), eventsHave(endOfData, 0), eventsHave(endOfVolume, 0),
		),
		"the store is retired": dropped.and(
			remove(theStore), absent(theSchedule, theVolumeSchedule), shows(theDatabase, plugins, ""),
			says(theShop, steward.ConditionBackupReady, "False NoBackupStore"), eventsHave(endOfData, 1), eventsHave(endOfVolume, 1),
		),
		"the password is retired": dropped.and(
			remove(thePassword), absent(theVolumeSchedule), eventsHave(endOfVolume, 1), shows(theDatabase, plugins, "backups"),
		),
		"the volume stays with its store": start.and(
			together(apply(storeOnS3, "archive", "another"), dropAll), writesTo("bucket"),
			apply(storeOnS3, "backups", "moved"), writesTo("moved"),
		),
		"a database gains none from the volume": start.and(
			patch(theShop, "spec: {database: {backup: {enabled: false, drill: null}}}"), dropAll,
			patch(theShop, "spec: {database: {backup: null}}"), absent(theSchedule), shows(theDatabase, plugins, ""), writesTo("bucket"),
		),
		"a volume gains none from the database": start.and(
			patch(theShop, "spec: {volume: {backup: {enabled: false}}}"), restartWithout("backup-store"),
			patch(theShop, "spec: {volume: {backup: null}}"), absent(theVolumeSchedule), shows(theDatabase, plugins, "backups"),
		),
		"a new Application gets none": dropped.and(
			application("blog", siteWorkload+siteData), absent("ScheduledBackup platform/blog-db", "CronJob platform/blog.backup"),
		),
		"deleted rules come back with their labels": dropped.and(remove(theRules), selected(theRules)),
		"labels of others do not spread": dropped.and(
			patch(theRules, "metadata: {labels: {mine: a}}"), shows("ServiceMonitor platform/shop", "{.metadata.labels.mine}", ""),
		),
		"a retained database keeps labels and backups": dropped.and(
			remove(theShop), selected("PrometheusRule platform/shop-db.retained", "PodMonitor platform/shop-db.retained"),
			application("shop", "database: {}"), selected(theRules), says(theShop, steward.ConditionBackupReady, "True Ready"),
		),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				r := newSiteRun(t)
				r.doWithinADay(t, all...)
				NewWithT(t).Expect(r.wrong).To(BeEmpty())
			})
		})
	}
}

// messageHas checks how often the message of a condition of the shop has a text.
func messageHas(condition, text string, want int) step {
	return checks(func(r *run) error {
		c := meta.FindStatusCondition(get[steward.Application](r, "platform/shop").Status.Conditions, condition)
		if c == nil || strings.Count(c.Message, text) != want {
			return fmt.Errorf("%s does not have %q %d times: %v", condition, text, want, c)
		}
		return nil
	})
}

// eventsHave checks how many Events have a text.
func eventsHave(text string, want int) step {
	return checks(func(r *run) error {
		if got := strings.Count(strings.Join(r.events, "\n"), text); got != want {
			return fmt.Errorf("%d Events have %q, not %d", got, text, want)
		}
		return nil
	})
}

// hasLevel returns an error if the pods of a Deployment have no SELinux level.
func hasLevel(r *run, deployment string) error {
	if !strings.Contains(fmt.Sprint(r.find(deployment).Object["spec"]), "seLinuxOptions") {
		return fmt.Errorf("%s has no SELinux level", deployment)
	}
	return nil
}
