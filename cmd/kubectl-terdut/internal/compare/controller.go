package compare

import (
	"cmp"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// DefaultProgressSeconds is Kubernetes' default for a Deployment's progressDeadlineSeconds.
const DefaultProgressSeconds = 600

// controller compares the settings outside the pod template.
func (c *comparer) controller() {
	if c.Before.CronJob != nil {
		c.cronJob(c.Before.CronJob, c.After.CronJob)
		return
	}
	if was, is := c.Before.Replicas(), c.After.Replicas(); was != is && !c.Before.IsAutoscaled && !c.After.IsAutoscaled {
		c.Change("The number of pods changes from %d to %d.", was, is)
	}
	switch was, is := c.Before.StopsFirst(), c.After.StopsFirst(); {
	case was && !is:
		c.Lose("An update no longer stops the old pods first, so old and new pods run together.")
	case is && !was:
		c.Lose("An update now stops all old pods first, which interrupts the service.")
	}
	if c.Before.StatefulSet != nil {
		c.statefulSet(c.Before.StatefulSet)
		return
	}
	c.deployment(c.Before.Deployment, c.After.Deployment)
}

func (c *comparer) deployment(before, after *appsv1.DeploymentSpec) {
	was := ptr.Deref(before.Strategy.RollingUpdate, appsv1.RollingUpdateDeployment{})
	text := func(value *intstr.IntOrString) string { return cmp.Or(value, new(intstr.FromString("25%"))).String() }
	// The operator keeps all pods available, which is at least as careful as the default.
	keepsEnough := text(was.MaxUnavailable) == "25%" || strings.TrimSuffix(text(was.MaxUnavailable), "%") == "0"
	if !c.Before.StopsFirst() && !c.After.StopsFirst() && (text(was.MaxSurge) != "25%" || !keepsEnough) {
		c.Change("An update starts up to 25%% more pods and keeps all available, instead of maxSurge %s and maxUnavailable %s.",
			text(was.MaxSurge), text(was.MaxUnavailable))
	}
	c.minReady(before.MinReadySeconds)
	deadline := ptr.Deref(before.ProgressDeadlineSeconds, DefaultProgressSeconds)
	if now := ptr.Deref(after.ProgressDeadlineSeconds, DefaultProgressSeconds); now < deadline {
		c.Change("A rollout counts as failed after %d seconds without progress, instead of %d.", now, deadline)
	}
	c.remainder("spec.", before, after,
		"replicas", "selector", "template", "strategy", "minReadySeconds", "progressDeadlineSeconds", "revisionHistoryLimit")
}

func (c *comparer) minReady(before int32) {
	if now := c.After.Deployment.MinReadySeconds; now < before {
		c.Change("A new pod replaces an old one after it has been ready for %d seconds, instead of %d.", now, before)
	}
}

func (c *comparer) statefulSet(before *appsv1.StatefulSetSpec) {
	c.Change("The pod has another hostname after each restart, and no DNS record of its own.")
	if before.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType {
		c.Change("An update replaces the pod without waiting for you to delete it.")
	}
	c.minReady(before.MinReadySeconds)
	c.remainder("spec.", before, nil, "replicas", "selector", "template", "volumeClaimTemplates", "serviceName",
		"podManagementPolicy", "updateStrategy", "revisionHistoryLimit", "minReadySeconds", "ordinals",
		"persistentVolumeClaimRetentionPolicy")
}

func (c *comparer) cronJob(before, after *batchv1.CronJobSpec) {
	zone := func(cron *batchv1.CronJobSpec) string {
		return strings.TrimPrefix(ptr.Deref(cron.TimeZone, "UTC"), "Etc/")
	}
	if spec.SundayAsZero(spec.ExpandSchedule(before.Schedule)) != after.Schedule || zone(before) != zone(after) {
		c.Lose("The job runs at other times.")
	}
	if before.ConcurrencyPolicy != after.ConcurrencyPolicy {
		c.Change("A run is skipped while the previous run is still active.")
	}
	c.remainder("spec.", before, after,
		"schedule", "timeZone", "concurrencyPolicy", "jobTemplate", "successfulJobsHistoryLimit", "failedJobsHistoryLimit")

	was, is := &before.JobTemplate.Spec, &after.JobTemplate.Spec
	if ptr.Deref(was.BackoffLimit, 1) > ptr.Deref(is.BackoffLimit, 1) {
		c.Change("A failed run is not retried before its next scheduled time.")
	}
	if !ptr.Equal(was.ActiveDeadlineSeconds, is.ActiveDeadlineSeconds) && is.ActiveDeadlineSeconds != nil {
		c.Change("A run is stopped after %s. If it needs longer, raise the job's timeout.",
			time.Duration(*is.ActiveDeadlineSeconds)*time.Second)
	}
	if was.PodFailurePolicy != nil {
		c.Change("The job's podFailurePolicy is replaced with one that only repeats an evicted run.")
	}
	c.remainder("spec.jobTemplate.spec.", was, is,
		"template", "backoffLimit", "activeDeadlineSeconds", "ttlSecondsAfterFinished", "podFailurePolicy")
	c.annotations("The Jobs lose", before.JobTemplate.Annotations, after.JobTemplate.Annotations)
}
